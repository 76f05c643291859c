package glomers.codecs;

import glomers.codecs.JsonShape.Presence;
import glomers.codecs.JsonShape.Property;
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
 * Determines the {@link JsonShape} that Jackson Databind gives a type. Throws {@link
 * UnsupportedTypeException} for anything that might make Databind use a different shape.
 */
final class ShapeResolver {

  private final ProcessingEnvironment env;
  private final PackageElement codecPackage;

  /** Creates a resolver for a codec in the given package. */
  ShapeResolver(ProcessingEnvironment env, PackageElement codecPackage) {
    this.env = env;
    this.codecPackage = codecPackage;
  }

  /** Returns the shape for reading a type, which follows its {@code @JsonCreator} if it has one. */
  JsonShape forReading(TypeMirror type) throws UnsupportedTypeException {
    TypeElement element = elementOf(type);
    Optional<ExecutableElement> creator = findAnnotated(element, "JsonCreator");
    if (creator.isPresent() && element.getKind() != ElementKind.ENUM) {
      return creatorShape((DeclaredType) type, creator.get());
    }
    if (element.getKind() == ElementKind.RECORD) {
      requirePlainMembers(element);
    }
    return defaultShape((DeclaredType) type, element);
  }

  /** Returns the shape for writing a type, which follows its {@code @JsonValue} if it has one. */
  JsonShape forWriting(TypeMirror type) throws UnsupportedTypeException {
    TypeElement element = elementOf(type);
    Optional<ExecutableElement> value = findAnnotated(element, "JsonValue");
    if (value.isPresent() && element.getKind() != ElementKind.ENUM) {
      requireAccessible(value.get());
      new JsonAnnotations(value.get()).requireOnly("JsonValue");
      return new JsonShape.Converted(
          returnType((DeclaredType) type, value.get()), "%s." + value.get());
    }
    return defaultShape((DeclaredType) type, element);
  }

  private TypeElement elementOf(TypeMirror type) throws UnsupportedTypeException {
    if (type instanceof DeclaredType declared
        && declared.asElement() instanceof TypeElement element
        && element.getTypeParameters().size() == declared.getTypeArguments().size()) {
      requireAccessible(element);
      return element;
    }
    throw new UnsupportedTypeException("values of type " + type);
  }

  private JsonShape defaultShape(DeclaredType type, TypeElement element)
      throws UnsupportedTypeException {
    List<? extends TypeMirror> arguments = type.getTypeArguments();
    return switch (element.getQualifiedName().toString()) {
      case "java.util.Optional" -> new JsonShape.Nullable(arguments.getFirst());
      case "java.util.List", "java.util.Collection" -> new JsonShape.Sequence(arguments.getFirst());
      case "java.util.Map" -> dictionary("java.util.LinkedHashMap", arguments);
      case "java.util.SortedMap" -> dictionary("java.util.TreeMap", arguments);
      default ->
          switch (element.getKind()) {
            case ENUM -> constant(element);
            case RECORD -> recordShape(type, element);
            default -> throw new UnsupportedTypeException("values of type " + type);
          };
    };
  }

  private static JsonShape dictionary(String implementation, List<? extends TypeMirror> arguments)
      throws UnsupportedTypeException {
    if (!isString(arguments.getFirst())) {
      throw new UnsupportedTypeException("keys of type " + arguments.getFirst());
    }
    return new JsonShape.Dictionary(implementation, arguments.getLast());
  }

  private JsonShape constant(TypeElement type) throws UnsupportedTypeException {
    new JsonAnnotations(type).requireOnly();
    Optional<ExecutableElement> value = findAnnotated(type, "JsonValue");
    JsonAnnotations.requireUnannotatedMembers(type, member -> value.equals(Optional.of(member)));
    if (type.getQualifiedName().toString().startsWith("java.")
        || value.isPresent() && !isString(value.get().getReturnType())) {
      throw new UnsupportedTypeException("values of type " + type);
    }
    if (value.isEmpty()) {
      return new JsonShape.Label();
    }
    requireAccessible(value.get());
    return new JsonShape.Constant(value.get().toString());
  }

  private JsonShape creatorShape(DeclaredType type, ExecutableElement creator)
      throws UnsupportedTypeException {
    requireAccessible(creator);
    var annotations = new JsonAnnotations(creator);
    annotations.requireOnly("JsonCreator.mode");
    Element owner = type.asElement();
    boolean isDelegating =
        annotations.hasValue("JsonCreator.mode", "DELEGATING")
            || owner.getKind() == ElementKind.CLASS
                && findAnnotated(owner, "JsonValue").isPresent();
    if (!isDelegating
        || creator.getParameters().size() != 1
        || !type.getTypeArguments().isEmpty()) {
      throw new UnsupportedTypeException("the creator of " + type);
    }
    boolean isConstructor = creator.getKind() == ElementKind.CONSTRUCTOR;
    String call = isConstructor ? "new " + type : type + "." + creator.getSimpleName();
    return new JsonShape.Converted(creator.getParameters().getFirst().asType(), call + "(%s)");
  }

  private JsonShape recordShape(DeclaredType type, TypeElement record)
      throws UnsupportedTypeException {
    var annotations = new JsonAnnotations(record);
    annotations.requireOnly("JsonTypeName.value", "JsonFormat.shape", "JsonPropertyOrder.value");
    List<Property> properties = new ArrayList<>();
    for (RecordComponentElement component : record.getRecordComponents()) {
      properties.add(property(component, returnType(type, component.getAccessor())));
    }
    List<String> keys = properties.stream().map(Property::key).toList();
    if (annotations.has("JsonPropertyOrder")
        && !annotations.hasValue("JsonPropertyOrder.value", keys.toString())) {
      throw new UnsupportedTypeException("a property order that differs from the component order");
    }
    if (!annotations.hasValue("JsonFormat.shape", "ARRAY")) {
      return new JsonShape.Struct(properties);
    }
    for (Property property : properties) {
      if (Set.of(Presence.EMPTY_IF_ABSENT, Presence.OMITTED_IF_FALSE)
          .contains(property.presence())) {
        throw new UnsupportedTypeException(
            "annotations on the array element " + property.component());
      }
    }
    return new JsonShape.Tuple(properties);
  }

  private static Property property(RecordComponentElement component, TypeMirror type)
      throws UnsupportedTypeException {
    String name = component.getSimpleName().toString();
    var annotations = new JsonAnnotations(component);
    List<String> supported =
        new ArrayList<>(List.of("JsonProperty.value", "JsonProperty.required"));
    // Generated codecs already reject null in lists and maps, unless the elements are JsonNodes.
    if (annotations.hasValue("JsonSetter.contentNulls", "FAIL")
        && !type.toString().contains("JsonNode")) {
      supported.add("JsonSetter.contentNulls");
    }
    boolean isOptional =
        type.toString().startsWith("java.util.Optional")
            && !annotations.hasValue("JsonProperty.required", "true");
    Presence presence = isOptional ? Presence.OPTIONAL : Presence.REQUIRED;
    if (isString(type) && annotations.hasValue("JsonSetter.nulls", "AS_EMPTY")) {
      supported.add("JsonSetter.nulls");
      presence = Presence.EMPTY_IF_ABSENT;
    }
    if (type.toString().equals("boolean")
        && annotations.hasValue("JsonInclude.value", "NON_DEFAULT")) {
      supported.add("JsonInclude.value");
      presence = Presence.OMITTED_IF_FALSE;
    }
    annotations.requireOnly(supported.toArray(String[]::new));
    String key = annotations.valueOf("JsonProperty.value", name);
    return new Property(name, type, requirePlainName(key), presence);
  }

  /**
   * Rejects a name that Jackson replaces with a default, or that a string literal cannot contain.
   */
  static String requirePlainName(String name) throws UnsupportedTypeException {
    if (!name.matches("[^\"\\\\\\p{Cntrl}]+")) {
      throw new UnsupportedTypeException("the name \"" + name + "\"");
    }
    return name;
  }

  /**
   * Rejects methods, constructors and supertypes that would change how Databind maps the record.
   */
  private void requirePlainMembers(TypeElement record) throws UnsupportedTypeException {
    List<String> components =
        record.getRecordComponents().stream().map(each -> each.getSimpleName().toString()).toList();
    JsonAnnotations.requireUnannotatedMembers(
        record,
        member ->
            components.contains(member.getSimpleName().toString())
                && !new JsonAnnotations(member).has("JsonValue"));
    requireAnnotationsOnAccessors(record);
    for (ExecutableElement method :
        ElementFilter.methodsIn(env.getElementUtils().getAllMembers(record))) {
      if (method.toString().matches("(?!getClass\\()(get|is)[A-Z].*\\(\\)")
          && !method.getModifiers().contains(Modifier.STATIC)
          && !components.contains(method.getSimpleName().toString())) {
        throw new UnsupportedTypeException("the getter-style method " + method);
      }
    }
    requirePlainSupertypes(record);
  }

  /**
   * Rejects an annotation that Databind finds only on a field or on a constructor's parameter. That
   * happens if the record declares the accessor or the constructor explicitly.
   */
  private static void requireAnnotationsOnAccessors(TypeElement record)
      throws UnsupportedTypeException {
    List<Element> variables = new ArrayList<>(ElementFilter.fieldsIn(record.getEnclosedElements()));
    ElementFilter.constructorsIn(record.getEnclosedElements())
        .forEach(constructor -> variables.addAll(constructor.getParameters()));
    for (Element variable : variables) {
      var annotations = new JsonAnnotations(variable);
      boolean isOnAccessor =
          record.getRecordComponents().stream()
              .filter(component -> component.getSimpleName().equals(variable.getSimpleName()))
              .anyMatch(component -> new JsonAnnotations(component).includes(annotations));
      if (!isOnAccessor) {
        annotations.requireOnly();
      }
    }
  }

  private void requirePlainSupertypes(TypeElement type) throws UnsupportedTypeException {
    for (TypeMirror mirror : type.getInterfaces()) {
      TypeElement supertype = (TypeElement) env.getTypeUtils().asElement(mirror);
      if (!supertype.getQualifiedName().contentEquals(CodecProcessor.BODY)) {
        new JsonAnnotations(supertype).requireOnly();
      }
      JsonAnnotations.requireUnannotatedMembers(supertype, _ -> false);
      requirePlainSupertypes(supertype);
    }
  }

  private void requireAccessible(Element element) throws UnsupportedTypeException {
    boolean isSamePackage = env.getElementUtils().getPackageOf(element).equals(codecPackage);
    for (Element e = element; e.getKind() != ElementKind.PACKAGE; e = e.getEnclosingElement()) {
      // No other file can name the implicit class of a compact source file.
      boolean isImplicitClass =
          e instanceof TypeElement type
              && !type.equals(env.getElementUtils().getTypeElement(type.getQualifiedName()));
      if (isImplicitClass
          || e.getModifiers().contains(Modifier.PRIVATE)
          || !isSamePackage && !e.getModifiers().contains(Modifier.PUBLIC)) {
        throw new UnsupportedTypeException("the inaccessible element " + e);
      }
    }
  }

  /** Finds the type's method or constructor that has the given annotation. */
  private static Optional<ExecutableElement> findAnnotated(Element type, String annotation) {
    return type.getEnclosedElements().stream()
        .filter(member -> member instanceof ExecutableElement)
        .filter(member -> new JsonAnnotations(member).has(annotation))
        .map(ExecutableElement.class::cast)
        .findFirst();
  }

  private TypeMirror returnType(DeclaredType owner, ExecutableElement method) {
    return ((ExecutableType) env.getTypeUtils().asMemberOf(owner, method)).getReturnType();
  }

  private static boolean isString(TypeMirror type) {
    return type.toString().equals("java.lang.String");
  }
}
