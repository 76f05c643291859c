package glomers.codecs;

import glomers.codecs.Form.Presence;
import glomers.codecs.Form.Property;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.PackageElement;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.ExecutableType;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

/**
 * Finds the {@link Form} that Jackson gives a type. Whatever might make Jackson do anything else is
 * {@link NotKnown}.
 */
final class Forms {

  private final ProcessingEnvironment env;
  private final PackageElement home;

  /** Forms for a codec in the given package. */
  Forms(ProcessingEnvironment env, PackageElement home) {
    this.env = env;
    this.home = home;
  }

  /** The form in which a type is read: that of its {@code @JsonCreator}'s parameter, if any. */
  Form read(TypeMirror type) throws NotKnown {
    TypeElement element = elementOf(type);
    Optional<ExecutableElement> creator = annotated(element, "JsonCreator");
    if (creator.isPresent() && element.getKind() != ElementKind.ENUM) {
      return created((DeclaredType) type, creator.get());
    }
    if (element.getKind() == ElementKind.RECORD) {
      membersMustSayNothing(element);
    }
    return plain((DeclaredType) type, element);
  }

  /** The form in which a type is written: that of its {@code @JsonValue}, if any. */
  Form written(TypeMirror type) throws NotKnown {
    TypeElement element = elementOf(type);
    Optional<ExecutableElement> value = annotated(element, "JsonValue");
    if (value.isPresent() && element.getKind() != ElementKind.ENUM) {
      mustBeAccessible(value.get());
      return new Form.Converted(returnType((DeclaredType) type, value.get()), "%s." + value.get());
    }
    return plain((DeclaredType) type, element);
  }

  private TypeElement elementOf(TypeMirror type) throws NotKnown {
    if (type instanceof DeclaredType declared
        && declared.asElement() instanceof TypeElement element
        && element.getTypeParameters().size() == declared.getTypeArguments().size()) {
      mustBeAccessible(element);
      return element;
    }
    throw new NotKnown("values of type " + type);
  }

  private Form plain(DeclaredType type, TypeElement element) throws NotKnown {
    List<? extends TypeMirror> arguments = type.getTypeArguments();
    return switch (element.getQualifiedName().toString()) {
      case "java.util.Optional" -> new Form.Nullable(arguments.getFirst());
      case "java.util.List", "java.util.Collection" -> new Form.Sequence(arguments.getFirst());
      case "java.util.Map" -> dictionary("java.util.LinkedHashMap", arguments);
      case "java.util.SortedMap" -> dictionary("java.util.TreeMap", arguments);
      default ->
          switch (element.getKind()) {
            case ENUM -> constant(element);
            case RECORD -> components(type, element);
            default -> throw new NotKnown("values of type " + type);
          };
    };
  }

  private static Form dictionary(String implementation, List<? extends TypeMirror> arguments)
      throws NotKnown {
    if (!isText(arguments.getFirst())) {
      throw new NotKnown("keys of type " + arguments.getFirst());
    }
    return new Form.Dictionary(implementation, arguments.getLast());
  }

  private Form constant(TypeElement type) throws NotKnown {
    new JsonAnnotations(type).mustBeAmong();
    Optional<ExecutableElement> value = annotated(type, "JsonValue");
    JsonAnnotations.mustBeSilent(type, member -> value.equals(Optional.of(member)));
    if (type.getQualifiedName().toString().startsWith("java.")
        || value.isPresent() && !isText(value.get().getReturnType())) {
      throw new NotKnown("values of type " + type);
    }
    return new Form.Constant(value.map(Object::toString).orElse("name()"));
  }

  private Form created(DeclaredType type, ExecutableElement creator) throws NotKnown {
    mustBeAccessible(creator);
    var annotations = new JsonAnnotations(creator);
    annotations.mustBeAmong("JsonCreator.mode");
    Element owner = type.asElement();
    boolean isDelegating =
        annotations.says("JsonCreator.mode", "DELEGATING")
            || owner.getKind() == ElementKind.CLASS && annotated(owner, "JsonValue").isPresent();
    if (!isDelegating
        || creator.getParameters().size() != 1
        || !type.getTypeArguments().isEmpty()) {
      throw new NotKnown("the creator of " + type);
    }
    boolean isConstructor = creator.getKind() == ElementKind.CONSTRUCTOR;
    String call = isConstructor ? "new " + type : type + "." + creator.getSimpleName();
    return new Form.Converted(creator.getParameters().getFirst().asType(), call + "(%s)");
  }

  private Form components(DeclaredType type, TypeElement record) throws NotKnown {
    var annotations = new JsonAnnotations(record);
    annotations.mustBeAmong("JsonTypeName.value", "JsonFormat.shape", "JsonPropertyOrder.value");
    List<Property> properties = new ArrayList<>();
    for (RecordComponentElement component : record.getRecordComponents()) {
      properties.add(property(component, returnType(type, component.getAccessor())));
    }
    List<String> keys = properties.stream().map(Property::key).toList();
    if (annotations.has("JsonPropertyOrder")
        && !annotations.says("JsonPropertyOrder.value", keys.toString())) {
      throw new NotKnown("an order that is not that of the components");
    }
    if (!annotations.says("JsonFormat.shape", "ARRAY")) {
      return new Form.Struct(properties);
    }
    for (Property property : properties) {
      if (Set.of(Presence.TEXT_OR_NOTHING, Presence.IF_TRUE).contains(property.presence())) {
        throw new NotKnown("annotations within an array: " + property.component());
      }
    }
    return new Form.Tuple(properties);
  }

  private static Property property(RecordComponentElement component, TypeMirror type)
      throws NotKnown {
    String name = component.getSimpleName().toString();
    var annotations = new JsonAnnotations(component);
    List<String> known = new ArrayList<>(List.of("JsonProperty.value", "JsonProperty.required"));
    // A codec refuses null in a list or a map anyway, unless that holds any JSON value.
    if (annotations.says("JsonSetter.contentNulls", "FAIL")
        && !type.toString().contains("JsonNode")) {
      known.add("JsonSetter.contentNulls");
    }
    Presence presence =
        type.toString().startsWith("java.util.Optional") ? Presence.OPTIONAL : Presence.REQUIRED;
    if (isText(type) && annotations.says("JsonSetter.nulls", "AS_EMPTY")) {
      known.add("JsonSetter.nulls");
      presence = Presence.TEXT_OR_NOTHING;
    }
    if (type.toString().equals("boolean") && annotations.says("JsonInclude.value", "NON_DEFAULT")) {
      known.add("JsonInclude.value");
      presence = Presence.IF_TRUE;
    }
    annotations.mustBeAmong(known.toArray(String[]::new));
    return new Property(name, type, annotations.text("JsonProperty.value", name), presence);
  }

  /** Jackson also heeds a record's methods, constructors and supertypes. */
  private void membersMustSayNothing(TypeElement record) throws NotKnown {
    List<String> components =
        record.getRecordComponents().stream().map(each -> each.getSimpleName().toString()).toList();
    JsonAnnotations.mustBeSilent(
        record,
        member ->
            components.contains(member.getSimpleName().toString())
                && !new JsonAnnotations(member).has("JsonValue"));
    for (ExecutableElement method : ElementFilter.methodsIn(record.getEnclosedElements())) {
      if (method.toString().matches("(get|is)[A-Z].*\\(\\)")
          && !method.getModifiers().contains(Modifier.STATIC)
          && !components.contains(method.getSimpleName().toString())) {
        throw new NotKnown("a method that is named as a property: " + method);
      }
    }
    supertypesMustSayNothing(record);
  }

  private void supertypesMustSayNothing(TypeElement type) throws NotKnown {
    for (TypeMirror mirror : type.getInterfaces()) {
      TypeElement supertype = (TypeElement) env.getTypeUtils().asElement(mirror);
      if (!supertype.getQualifiedName().contentEquals(CodecProcessor.BODY)) {
        new JsonAnnotations(supertype).mustBeAmong();
      }
      JsonAnnotations.mustBeSilent(supertype, _ -> false);
      supertypesMustSayNothing(supertype);
    }
  }

  private void mustBeAccessible(Element element) throws NotKnown {
    boolean isAtHome = env.getElementUtils().getPackageOf(element).equals(home);
    for (Element e = element; e.getKind() != ElementKind.PACKAGE; e = e.getEnclosingElement()) {
      if (e.getModifiers().contains(Modifier.PRIVATE)
          || !isAtHome && !e.getModifiers().contains(Modifier.PUBLIC)) {
        throw new NotKnown("what no other class may use: " + e);
      }
    }
  }

  /** The type's method or constructor that has the annotation. */
  private static Optional<ExecutableElement> annotated(Element type, String annotation) {
    return type.getEnclosedElements().stream()
        .filter(member -> member instanceof ExecutableElement)
        .filter(member -> new JsonAnnotations(member).has(annotation))
        .map(ExecutableElement.class::cast)
        .findFirst();
  }

  private TypeMirror returnType(DeclaredType owner, ExecutableElement method) {
    return ((ExecutableType) env.getTypeUtils().asMemberOf(owner, method)).getReturnType();
  }

  private static boolean isText(TypeMirror type) {
    return type.toString().equals("java.lang.String");
  }
}
