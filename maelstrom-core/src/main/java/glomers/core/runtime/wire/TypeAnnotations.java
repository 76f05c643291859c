package glomers.core.runtime.wire;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeName;
import glomers.core.message.Body;
import java.util.ArrayList;
import java.util.List;

/** Reads the Jackson annotations that name message types. That is slow in a cold JVM. */
final class TypeAnnotations {
  private TypeAnnotations() {}

  /**
   * Returns a type's names. As in Jackson, its own name precedes those that its families give it.
   */
  static List<String> namesOf(Class<? extends Body> type) {
    List<String> names = new ArrayList<>();

    if (type.getAnnotation(JsonTypeName.class) instanceof JsonTypeName own) {
      names.add(own.value());
    }
    addListedNames(type, type, names);
    names.removeIf(String::isEmpty);
    return names;
  }

  private static void addListedNames(Class<?> type, Class<?> family, List<String> names) {
    for (JsonSubTypes.Type entry : entries(family)) {
      if (entry.value() == type) {
        names.add(entry.name());
        names.addAll(List.of(entry.names()));
      }
    }
    for (Class<?> parent : family.getInterfaces()) {
      addListedNames(type, parent, names);
    }
  }

  /** Returns the types that a family's {@code @JsonSubTypes} lists. */
  static List<Class<?>> listedSubtypes(Class<?> family) {
    return entries(family).stream().<Class<?>>map(JsonSubTypes.Type::value).toList();
  }

  private static List<JsonSubTypes.Type> entries(Class<?> family) {
    JsonSubTypes listed = family.getAnnotation(JsonSubTypes.class);
    return listed == null ? List.of() : List.of(listed.value());
  }
}
