package glomers.core.runtime.wire;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.util.JsonGeneratorDelegate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A generator that finds the data that a message silently loses, because Jackson cannot access a
 * field. It keeps the last object of each ordinary class that it writes, and compares that object
 * with a copy that has made the round trip. Records need no such check. Not thread-safe.
 */
final class HiddenFields extends JsonGeneratorDelegate {
  private final Map<Class<?>, Object> samples = new LinkedHashMap<>();

  HiddenFields(JsonGenerator out, Object body) {
    super(out);
    sample(body);
  }

  @Override
  public JsonGenerator writeStartObject(Object value) {
    sample(value);
    return super.writeStartObject(value);
  }

  private void sample(Object value) {
    if (value != null
        && !(value instanceof Record || value instanceof Map || value instanceof JsonNode)) {
      samples.put(value.getClass(), value);
    }
  }

  /**
   * Describes each class that loses data.
   *
   * @param mayBeReadAsOtherType whether the receiver may read the JSON as other classes, so that
   *     only data that is not written counts as lost
   */
  List<String> losses(JsonMapper mapper, boolean mayBeReadAsOtherType) {
    List<String> losses = new ArrayList<>();
    for (Object sent : samples.values()) {
      try {
        JsonNode json = mapper.valueToTree(sent);
        // A boolean usually comes from a method such as isEmpty.
        if (!mayBeReadAsOtherType || json.valueStream().allMatch(JsonNode::isBoolean)) {
          lossOf(sent, json, mapper).ifPresent(losses::add);
        }
      } catch (RuntimeException | IllegalAccessException e) {
        // The object cannot make the round trip by itself, so there is no copy to compare.
      }
    }
    return losses;
  }

  private static Optional<String> lossOf(Object sent, JsonNode json, JsonMapper mapper)
      throws IllegalAccessException {
    Class<?> type = sent.getClass();
    Object copy = mapper.treeToValue(json, type);
    List<Field> lost = new ArrayList<>();
    for (Field field : dataFields(type)) {
      boolean isLost =
          field.trySetAccessible()
              ? isEmpty(field.get(copy)) && !isEmpty(field.get(sent))
              : !json.equals(mapper.valueToTree(copy));
      if (isLost) {
        lost.add(field);
      }
    }
    return lost.isEmpty() ? Optional.empty() : Optional.of(describe(type, lost));
  }

  private static boolean isEmpty(Object value) {
    return switch (value) {
      case null -> true;
      case Boolean flag -> !flag;
      case Number number -> number.doubleValue() == 0;
      case CharSequence text -> text.isEmpty();
      case Collection<?> elements -> elements.isEmpty();
      case Map<?, ?> map -> map.isEmpty();
      case Object _ when value.getClass().isArray() -> hasOnlyEmptyElements(value);
      default -> false;
    };
  }

  private static boolean hasOnlyEmptyElements(Object array) {
    return IntStream.range(0, Array.getLength(array)).allMatch(i -> isEmpty(Array.get(array, i)));
  }

  /** Returns a class's instance fields, except for those that the program has excluded. */
  static List<Field> dataFields(Class<?> type) {
    List<Field> fields = new ArrayList<>();
    for (Class<?> owner = type; owner != null; owner = owner.getSuperclass()) {
      var ignored = owner.getAnnotation(JsonIgnoreProperties.class);
      for (Field field : owner.getDeclaredFields()) {
        if ((field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0
            && !field.isSynthetic()
            && !field.isAnnotationPresent(JsonIgnore.class)
            && (ignored == null || !List.of(ignored.value()).contains(field.getName()))) {
          fields.add(field);
        }
      }
    }
    return fields;
  }

  /** Names a class that loses the given fields, and the remedy. */
  static String describe(Class<?> type, List<Field> lost) {
    if (type.getClassLoader() == null) {
      return type.getSimpleName()
          + " arrives empty, because Jackson cannot access its fields."
          + " Send its contents as a list, an array or a record";
    }
    return type.getSimpleName()
        + " arrives without "
        + String.join(", ", lost.stream().map(field -> "'" + field.getName() + "'").toList())
        + ", which Jackson cannot access. Make the class a record, or mark each field as"
        + " @JsonProperty or transient";
  }
}
