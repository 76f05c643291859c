package glomers.bench.flag;

import static glomers.bench.text.PlainText.label;

import glomers.bench.text.PlainText;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** Builds records from command-line options, with a readable error for each invalid value. */
public final class Flags {

  private Flags() {}

  /** Returns the flags of a record and of its nested records. */
  public static List<Flag> of(Class<?> type) {
    return flagged(type).map(component -> component.getAnnotation(Flag.class)).toList();
  }

  private static Stream<Field> flagged(Class<?> type) {
    return components(type).stream()
        .flatMap(component ->
            component.isAnnotationPresent(Flag.class)
                ? Stream.of(component)
                : flagged(component.getType()));
  }

  public static String name(Flag flag) {
    return flag.value()[flag.value().length - 1];
  }

  /**
   * Splits a string such as {@code --loss 0.2 --nemesis kill} into options and their values.
   *
   * @throws IllegalArgumentException if an option has no value
   */
  public static Map<String, String> split(String text) {
    Map<String, String> values = new LinkedHashMap<>();
    List<String> words = new ArrayList<>();
    for (ShellWords.Token token : ShellWords.split(text, ShellWords.Syntax.SUITE)) {
      require(token.kind() == ShellWords.Kind.WORD, "'%s' is not expected here", token.source());
      // An equals sign may separate an option from its value, with or without spaces.
      words.addAll(
          token.value().isEmpty()
              ? List.of("")
              : Stream.of(token.value().split("=", 2)).filter(part -> !part.isEmpty()).toList());
    }
    for (int i = 0; i < words.size(); i += 2) {
      require(words.get(i).startsWith("-"), "'%s' is not expected here", words.get(i));
      require(i + 1 < words.size(), "%s has no value", words.get(i));
      values.put(words.get(i), words.get(i + 1));
    }
    return values;
  }

  /** Formats a value as a user would write it. */
  public static String text(Object value) {
    return switch (value) {
      case Number number -> decimal(number).stripTrailingZeros().toPlainString();
      case Enum<?> constant -> label(constant);
      case Collection<?> items -> PlainText.join(items.stream().map(Flags::text), ",");
      default -> value.toString();
    };
  }

  /**
   * Parses options into numbers, strings, enum constants and collections. An empty string unsets an
   * optional number.
   *
   * @param words the given options, under any of their names
   * @param types the records that declare the options
   * @return the values by each option's longest name
   * @throws IllegalArgumentException if an option is unknown, or its value has the wrong type
   */
  public static Map<String, Object> parse(Map<String, String> words, Class<?>... types) {
    Map<String, Field> known = new LinkedHashMap<>();
    for (Field component : Stream.of(types).flatMap(Flags::flagged).toList()) {
      Stream.of(component.getAnnotation(Flag.class).value())
          .forEach(name -> known.put(name, component));
    }
    Map<String, Object> values = new LinkedHashMap<>();
    words.forEach((name, text) -> {
      String all = String.join(", ", known.keySet());
      require(known.containsKey(name), "%s is unknown. The known options are: %s", name, all);
      Flag flag = known.get(name).getAnnotation(Flag.class);
      values.put(name(flag), parse(known.get(name), flag, text));
    });
    return values;
  }

  /**
   * Builds a record from parsed options, with defaults for the others.
   *
   * @throws IllegalArgumentException if a number is out of range
   */
  public static <R extends Record> R build(Class<R> type, Map<String, ?> values) {
    return type.cast(record(type, values, Optional.empty()));
  }

  /**
   * Returns a copy of a record in which the given parsed options are changed.
   *
   * @throws IllegalArgumentException if a number is out of range
   */
  public static <R extends Record> R with(R record, Map<String, ?> values) {
    @SuppressWarnings("unchecked")
    Class<R> type = (Class<R>) record.getClass();
    return type.cast(record(type, values, Optional.of(record)));
  }

  /** Returns the values of a record's options by name, without those that are unset. */
  public static Map<String, Object> values(Record record) {
    Map<String, Object> values = new LinkedHashMap<>();
    for (Field component : components(record.getClass())) {
      Object value = present(component, record);
      if (!component.isAnnotationPresent(Flag.class)) {
        values.putAll(values((Record) value));
        continue;
      }
      String name = name(component.getAnnotation(Flag.class));
      switch (value) {
        case OptionalInt number -> number.ifPresent(known -> values.put(name, known));
        case OptionalDouble number -> number.ifPresent(known -> values.put(name, known));
        default -> values.put(name, value);
      }
    }
    return values;
  }

  /**
   * Returns the fields that hold a record's components, in order. TeaVM's reflection does not
   * support record components.
   */
  private static List<Field> components(Class<?> type) {
    return Stream.of(type.getDeclaredFields())
        .filter(field -> !Modifier.isStatic(field.getModifiers()))
        .toList();
  }

  private static Object present(Field component, Object record) {
    try {
      component.setAccessible(true);
      return component.get(record);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot read " + component, e);
    }
  }

  /**
   * Builds a record. A missing option keeps its value from {@code former} if that is present, and
   * otherwise takes its default.
   */
  private static Object record(Class<?> type, Map<String, ?> values, Optional<?> former) {
    List<Field> components = components(type);
    Class<?>[] types = new Class<?>[components.size()];
    Object[] arguments = new Object[components.size()];
    try {
      for (int i = 0; i < types.length; i++) {
        Field component = components.get(i);
        types[i] = component.getType();
        arguments[i] = value(component, values, former.map(record -> present(component, record)));
      }
      Constructor<?> constructor = type.getDeclaredConstructor(types);
      constructor.setAccessible(true);
      return constructor.newInstance(arguments);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot create a " + type, e);
    }
  }

  private static Object value(Field component, Map<String, ?> values, Optional<Object> former) {
    Flag flag = component.getAnnotation(Flag.class);
    Class<?> type = component.getType();
    if (flag == null) {
      return record(type, values, former);
    }
    boolean isGiven = values.containsKey(name(flag));
    if (!isGiven && former.isPresent()) {
      return former.get();
    }
    Object value = isGiven ? values.get(name(flag)) : parse(component, flag, flag.preset());
    try {
      return switch (type.getSimpleName()) {
        case "int" -> inRange(flag, value).intValueExact();
        case "long" -> inRange(flag, value).longValueExact();
        case "double" -> inRange(flag, value).doubleValue();
        case "OptionalInt" ->
            value.equals("")
                ? OptionalInt.empty()
                : OptionalInt.of(inRange(flag, value).intValueExact());
        case "OptionalDouble" ->
            value.equals("")
                ? OptionalDouble.empty()
                : OptionalDouble.of(inRange(flag, value).doubleValue());
        default -> value;
      };
    } catch (ArithmeticException e) {
      throw notANumber(flag, type, text(value));
    }
  }

  private static Object parse(Field component, Flag flag, String text) {
    Class<?> type = component.getType();
    try {
      return switch (type.getSimpleName()) {
        case "String" -> text;
        case "int", "long", "double" -> new BigDecimal(text);
        case "OptionalInt", "OptionalDouble" -> text.isEmpty() ? text : new BigDecimal(text);
        case "List" -> items(text).toList();
        case "Set" -> {
          var item = ((ParameterizedType) component.getGenericType()).getActualTypeArguments()[0];
          yield new LinkedHashSet<>(
              items(text).map(name -> constant(flag, (Class<?>) item, name)).toList());
        }
        default -> constant(flag, type, text);
      };
    } catch (NumberFormatException e) {
      throw notANumber(flag, type, text);
    }
  }

  private static IllegalArgumentException notANumber(Flag flag, Class<?> type, String text) {
    String kind = type == double.class || type == OptionalDouble.class ? "a number" : "an integer";
    return new IllegalArgumentException(
        PlainText.format("%s must be %s, not '%s'", name(flag), kind, text));
  }

  private static BigDecimal decimal(Object number) {
    return new BigDecimal(number.toString());
  }

  private static Stream<String> items(String list) {
    return list.isBlank() ? Stream.empty() : Stream.of(list.strip().split("\\s*,\\s*", -1));
  }

  /** Returns the enum constant with the given command-line spelling. */
  private static Object constant(Flag flag, Class<?> type, String name) {
    Map<String, Object> known = new LinkedHashMap<>();
    for (Object constant : type.getEnumConstants()) {
      known.put(label((Enum<?>) constant), constant);
    }
    String all = String.join(", ", known.keySet());
    require(known.containsKey(name), "%s must be one of %s, not '%s'", name(flag), all, name);
    return known.get(name);
  }

  private static BigDecimal inRange(Flag flag, Object value) {
    BigDecimal number = decimal(value);
    require(number.signum() >= 0, "%s must not be negative", name(flag));
    require(number.signum() > 0 || !flag.isPositive(), "%s must be positive", name(flag));
    require(
        number.doubleValue() <= flag.max(),
        "%s must be from %d to %.0f",
        name(flag),
        flag.isPositive() ? 1 : 0,
        flag.max());
    return number;
  }

  /**
   * Throws an {@link IllegalArgumentException} with the formatted message if the condition is
   * false.
   */
  public static void require(boolean condition, String sentence, Object... parts) {
    if (!condition) {
      throw new IllegalArgumentException(PlainText.format(sentence, parts));
    }
  }
}
