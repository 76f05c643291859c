package glomers.core.runtime.wire;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.databind.JsonNode;

/** Finds the field that a received body lacks. */
final class Completeness {
  private Completeness() {}

  /**
   * Returns a key that occurs more often in a complete body than in the received one. Keys are
   * counted rather than matched by position, because a set may change its order.
   */
  static Optional<String> missingKey(JsonNode received, JsonNode complete) {
    return missingKey(received, complete, _ -> true);
  }

  /** Returns whether a missing key has the value that Java gives to a primitive by default. */
  static boolean lacksZero(JsonNode received, JsonNode complete) {
    Predicate<JsonNode> isZero =
        value ->
            value.isNumber() ? value.numberValue().doubleValue() == 0 : !value.booleanValue(true);
    return missingKey(received, complete, isZero).isPresent();
  }

  private static Optional<String> missingKey(
      JsonNode received, JsonNode complete, Predicate<JsonNode> isCounted) {
    Map<String, Integer> counts = new LinkedHashMap<>();
    keys(complete, isCounted).forEach(key -> counts.merge(key, 1, Integer::sum));
    keys(received, isCounted).forEach(key -> counts.merge(key, -1, Integer::sum));
    return counts.keySet().stream().filter(key -> counts.get(key) > 0).findFirst();
  }

  private static Stream<String> keys(JsonNode json, Predicate<JsonNode> isCounted) {
    return Stream.concat(
        json.propertyNames().stream().filter(key -> isCounted.test(json.get(key))),
        json.valueStream().flatMap(child -> keys(child, isCounted)));
  }

  /** Rejects a record that has no value for one of its own required components. */
  static void requireComponents(Object body) {
    if (body instanceof Record record) {
      for (RecordComponent component : record.getClass().getRecordComponents()) {
        if (isRequired(component) && valueOf(component, record) == null) {
          throw missingOrNull("'" + component.getName() + "'");
        }
      }
    }
  }

  /** Rejects null in a value's records and containers. JSON's null in a tree is a value. */
  static void requireNoNulls(Object value, String name) {
    switch (value) {
      case null -> throw missingOrNull("an element of '" + name + "'");
      case Record record -> {
        requireComponents(record);
        for (RecordComponent component : record.getClass().getRecordComponents()) {
          if (valueOf(component, record) instanceof Object present) {
            requireNoNulls(present, component.getName());
          }
        }
      }
      case Collection<?> elements -> elements.forEach(element -> requireNoNulls(element, name));
      case Object[] elements -> requireNoNulls(Arrays.asList(elements), name);
      case Map<?, ?> map -> requireNoNulls(map.values(), name);
      case Optional<?> optional -> optional.ifPresent(content -> requireNoNulls(content, name));
      default -> {}
    }
  }

  private static StreamReadException missingOrNull(String subject) {
    return new StreamReadException(null, subject + " is missing or null");
  }

  /** Returns whether a type is a record that has a required component of the given name. */
  static boolean requires(Class<?> type, String name) {
    return type.isRecord()
        && Arrays.stream(type.getRecordComponents())
            .anyMatch(component -> component.getName().equals(name) && isRequired(component));
  }

  /** A component is required unless an annotation says that its key may be left out. */
  private static boolean isRequired(RecordComponent component) {
    return !component.getAccessor().isAnnotationPresent(JsonIgnore.class)
        && !component.getAccessor().isAnnotationPresent(JsonInclude.class)
        && !component.getDeclaringRecord().isAnnotationPresent(JsonInclude.class);
  }

  private static Object valueOf(RecordComponent component, Record record) {
    try {
      component.getAccessor().setAccessible(true);
      return component.getAccessor().invoke(record);
    } catch (ReflectiveOperationException e) {
      throw new StreamReadException(null, "cannot read '" + component.getName() + "'", e);
    }
  }
}
