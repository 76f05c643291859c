package glomers.core.runtime.wire;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.exc.StreamReadException;

/** The checks of {@link Validation}. Each throws a Jackson exception that names the field. */
final class Completeness {
  private Completeness() {}

  /**
   * Rejects a body for which Jackson has filled in null, zero or false. Writing the bound body
   * again shows which keys its sender must have written, whatever annotations its types have. Keys
   * are counted rather than matched by position, because a set may change its order.
   */
  static void requireKeys(JsonParser received, JsonParser rewritten) {
    Map<String, Integer> missingCounts = new HashMap<>();
    Set<String> keysWithDefault = new LinkedHashSet<>();
    while (rewritten.nextToken() != null) {
      if (rewritten.hasToken(JsonToken.PROPERTY_NAME)) {
        String key = rewritten.currentName();
        missingCounts.merge(key, 1, Integer::sum);
        rewritten.nextToken();
        if (isDefault(rewritten)) {
          keysWithDefault.add(key);
        }
      }
    }
    while (!keysWithDefault.isEmpty() && received.nextToken() != null) {
      if (received.hasToken(JsonToken.PROPERTY_NAME)) {
        missingCounts.merge(received.currentName(), -1, Integer::sum);
      }
    }
    for (String key : keysWithDefault) {
      if (missingCounts.get(key) > 0) {
        throw new StreamReadException(null, "'" + key + "' is missing");
      }
    }
  }

  private static boolean isDefault(JsonParser value) {
    return switch (value.currentToken()) {
      case VALUE_NULL, VALUE_FALSE -> true;
      case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> value.getDoubleValue() == 0;
      default -> false;
    };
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
