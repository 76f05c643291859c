package glomers.core.json;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.util.JsonGeneratorDelegate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A generator that finds the data that a message or a stored value silently loses, because Jackson
 * cannot access a field. It keeps a few objects of each ordinary class that it writes, and compares
 * each with a copy that has made the round trip. Records need no such check. Not thread-safe.
 */
public final class HiddenFields extends JsonGeneratorDelegate {
  /** A larger stored value is not checked, because the heap may have no room for its copy. */
  public static final int MAX_STORED_BYTES = 2 << 20;

  private static final int MAX_SAMPLES = 8;
  private static final int MAX_DEPTH = 2;

  private final Map<Class<?>, List<Object>> samples = new LinkedHashMap<>();

  /** Creates a generator that passes everything on to {@code out}. */
  public HiddenFields(JsonGenerator out) {
    super(out);
  }

  @Override
  public JsonGenerator writeStartObject(Object value) {
    sample(value);
    return super.writeStartObject(value);
  }

  /** Includes an object in the check, such as one whose fields are written unwrapped. */
  public void sample(Object value) {
    if (value != null
        && !(value instanceof Record || value instanceof Map || value instanceof JsonNode)) {
      List<Object> kept = samples.computeIfAbsent(value.getClass(), _ -> new ArrayList<>());
      if (kept.size() == MAX_SAMPLES) {
        kept.removeLast(); // the first objects and the very last remain
      }
      kept.add(value);
    }
  }

  /**
   * Describes each class that loses data.
   *
   * @param mayBeReadAsOtherType whether the receiver may read the JSON as other classes, so that
   *     only data that is not written counts as lost
   */
  public List<String> losses(JsonMapper mapper, boolean mayBeReadAsOtherType) {
    return samples.values().stream()
        .flatMap(List::stream)
        .flatMap(sent -> lossOf(sent, mapper, mayBeReadAsOtherType).stream())
        .distinct()
        .toList();
  }

  private static Optional<String> lossOf(
      Object sent, JsonMapper mapper, boolean mayBeReadAsOtherType) {
    Class<?> type = sent.getClass();
    List<Field> lost = new ArrayList<>();
    try {
      JsonNode json = mapper.valueToTree(sent);
      Object copy = mapper.treeToValue(json, type);
      boolean readsAllThatItWrites = json.equals(mapper.valueToTree(copy));
      // A boolean usually comes from a method such as isEmpty, and is not the object's data.
      if (mayBeReadAsOtherType
          && !readsAllThatItWrites
          && !json.valueStream().allMatch(JsonNode::isBoolean)) {
        return Optional.empty();
      }
      for (Field field : dataFields(type)) {
        if (field.trySetAccessible()
            ? differ(field.get(sent), field.get(copy), MAX_DEPTH) && !isCachedHash(field)
            : !readsAllThatItWrites) {
          lost.add(field);
        }
      }
    } catch (RuntimeException | IllegalAccessException e) {
      // The object cannot make the round trip by itself, so there is no copy to compare.
    }
    return lost.isEmpty() ? Optional.empty() : Optional.of(describe(type, lost));
  }

  /** Decides by the field's name, because the program's {@code hashCode} may not terminate. */
  private static boolean isCachedHash(Field field) {
    return (field.getType() == int.class || field.getType() == Integer.class)
        && field.getName().matches("(?i)_?(cached|memoized)?hash(code)?(cache)?");
  }

  /**
   * Compares two values by their fields, because the program's getters may have side effects.
   * Collections and maps are compared only by size, because a copy may have another order.
   */
  private static boolean differ(Object sent, Object copy, int depth) throws IllegalAccessException {
    return switch (sent) {
      case null -> false;
      case Object _ when copy == null -> true;
      case Collection<?> elements when copy instanceof Collection<?> others ->
          elements.size() != others.size();
      case Map<?, ?> map when copy instanceof Map<?, ?> other -> map.size() != other.size();
      case Object _ when sent.getClass() != copy.getClass() -> false;
      case Object[] elements -> differInAnElement(elements, (Object[]) copy, depth);
      case Optional<?> optional ->
          differ(optional.orElse(null), ((Optional<?>) copy).orElse(null), depth);
      case AtomicReference<?> reference ->
          depth > 0 && differ(reference.get(), ((AtomicReference<?>) copy).get(), depth - 1);
      case AtomicBoolean _, StringBuilder _ -> !sent.toString().equals(copy.toString());
      case Object _ when sent.getClass().isArray() -> !Objects.deepEquals(sent, copy);
      case Number number ->
          Double.compare(number.doubleValue(), ((Number) copy).doubleValue()) != 0;
      case String _, Boolean _, Character _, Enum<?> _, BitSet _, UUID _, Instant _, Duration _ ->
          !sent.equals(copy);
      default -> depth > 0 && differInAField(sent, copy, depth - 1);
    };
  }

  private static boolean differInAnElement(Object[] sent, Object[] copy, int depth)
      throws IllegalAccessException {
    if (sent.length != copy.length) {
      return true;
    }
    for (int index = 0; depth > 0 && index < sent.length; index++) {
      if (differ(sent[index], copy[index], depth - 1)) {
        return true;
      }
    }
    return false;
  }

  private static boolean differInAField(Object sent, Object copy, int depth)
      throws IllegalAccessException {
    for (Field field : dataFields(sent.getClass())) {
      if (field.trySetAccessible()
          && !isCachedHash(field)
          && differ(field.get(sent), field.get(copy), depth)) {
        return true;
      }
    }
    return false;
  }

  /** Returns a class's instance fields, except for those that the program has excluded. */
  public static List<Field> dataFields(Class<?> type) {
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
          + " would arrive empty, because Jackson cannot access its fields."
          + " Put its contents into a list, an array or a record";
    }
    return type.getSimpleName()
        + " would arrive without "
        + String.join(", ", lost.stream().map(field -> "'" + field.getName() + "'").toList())
        + ", which Jackson cannot access. Make the class a record, or mark each field as"
        + " @JsonProperty. Use transient only for a field that is derived from the others";
  }
}
