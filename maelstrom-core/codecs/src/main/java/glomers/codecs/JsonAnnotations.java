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
 * The Jackson annotations on one program element. An annotation is identified by its simple name,
 * such as {@code JsonProperty}, and an attribute by a name such as {@code JsonProperty.required}.
 */
final class JsonAnnotations {

  /** Attribute values as strings. The annotation's own name maps to the empty string. */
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
    boolean isBundle =
        type.asElement().getAnnotationMirrors().stream().anyMatch(JsonAnnotations::isJacksons);
    if ((isJacksons(mirror) || isBundle) && !has(name)) {
      values.put(name, "");
      mirror
          .getElementValues()
          .forEach((key, value) -> values.put(name + "." + key.getSimpleName(), format(value)));
    }
  }

  private static boolean isJacksons(AnnotationMirror mirror) {
    return mirror.getAnnotationType().toString().matches("(com\\.fasterxml|tools)\\.jackson\\..*");
  }

  /** Formats a value: an enum constant as its name, and an array like {@link List#toString}. */
  private static String format(AnnotationValue value) {
    return switch (value.getValue()) {
      case VariableElement constant -> constant.getSimpleName().toString();
      case List<?> list ->
          list.stream().map(each -> format((AnnotationValue) each)).toList().toString();
      case Object other -> other.toString();
    };
  }

  boolean has(String name) {
    return values.containsKey(name);
  }

  boolean includes(JsonAnnotations other) {
    return values.entrySet().containsAll(other.values.entrySet());
  }

  boolean hasValue(String attribute, String value) {
    return value.equals(values.get(attribute));
  }

  String valueOf(String attribute, String defaultValue) {
    return values.getOrDefault(attribute, defaultValue);
  }

  /**
   * Rejects every annotation and attribute other than the given attributes and their annotations.
   */
  void requireOnly(String... supported) throws UnsupportedTypeException {
    for (String name : values.keySet()) {
      if (Stream.of(supported)
          .noneMatch(each -> each.equals(name) || each.startsWith(name + "."))) {
        throw new UnsupportedTypeException("@" + name);
      }
    }
  }

  /** Rejects Jackson annotations on the type's members, except on those that are exempt. */
  static void requireUnannotatedMembers(Element type, Predicate<Element> isExempt)
      throws UnsupportedTypeException {
    for (Element member : type.getEnclosedElements()) {
      boolean isType = member.getKind().isClass() || member.getKind().isInterface();
      if (!isType && !isExempt.test(member) && !new JsonAnnotations(member).values.isEmpty()) {
        throw new UnsupportedTypeException("annotations on " + type + "." + member);
      }
    }
  }
}
