package glomers.codecs;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.AnnotationValue;
import javax.lang.model.element.Element;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.DeclaredType;

/**
 * What Jackson's annotations at one element say. An annotation is named as {@code JsonProperty},
 * and one of its elements as {@code JsonProperty.required}.
 */
final class JsonAnnotations {

  /** The values of the elements as texts; an annotation itself has the empty one. */
  private final Map<String, String> values = new LinkedHashMap<>();

  JsonAnnotations(Element element) {
    element.getAnnotationMirrors().forEach(this::add);
    if (element instanceof RecordComponentElement component) {
      component.getAccessor().getAnnotationMirrors().forEach(this::add);
    }
  }

  private void add(AnnotationMirror mirror) {
    DeclaredType type = mirror.getAnnotationType();
    String name = type.asElement().getSimpleName().toString();
    if (type.toString().matches("(com\\.fasterxml|tools)\\.jackson\\..*") && !has(name)) {
      values.put(name, "");
      mirror
          .getElementValues()
          .forEach((key, value) -> values.put(name + "." + key.getSimpleName(), text(value)));
    }
  }

  /** An enum's constant is its name, and an array looks as a list does. */
  private static String text(AnnotationValue value) {
    return switch (value.getValue()) {
      case VariableElement constant -> constant.getSimpleName().toString();
      case List<?> list ->
          list.stream().map(each -> text((AnnotationValue) each)).toList().toString();
      case Object other -> other.toString();
    };
  }

  boolean has(String name) {
    return values.containsKey(name);
  }

  boolean says(String element, String value) {
    return value.equals(values.get(element));
  }

  String text(String element, String otherwise) {
    return values.getOrDefault(element, otherwise);
  }

  /** Makes sure that nothing is said but these elements, and their annotations. */
  void mustBeAmong(String... known) throws NotKnown {
    for (String name : values.keySet()) {
      if (Stream.of(known).noneMatch(each -> each.equals(name) || each.startsWith(name + "."))) {
        throw new NotKnown("@" + name);
      }
    }
  }

  /** Makes sure that the members of a type say nothing, apart from some. */
  static void mustBeSilent(Element type, Predicate<Element> isApart) throws NotKnown {
    for (Element member : type.getEnclosedElements()) {
      boolean isType = member.getKind().isClass() || member.getKind().isInterface();
      if (!isType && !isApart.test(member) && !new JsonAnnotations(member).values.isEmpty()) {
        throw new NotKnown(type + "." + member);
      }
    }
  }
}
