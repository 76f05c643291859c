package glomers.core.testing;

import com.fasterxml.jackson.annotation.JsonCreator;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** Generates random values of the types that messages contain. */
public final class RandomValues {

  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
  private static final int MAX_SIZE = 3;
  private static final String[] TEXTS = {"", "n0", "é\u2028\ud83d\ude00", "a\"\\\n\u0000", "type"};

  private final RandomGenerator random;
  private final boolean hasExactDecimals;
  private final boolean hasNulls;

  /** Creates a generator that uses the given source of randomness. */
  public RandomValues(RandomGenerator random) {
    this(random, true, false);
  }

  private RandomValues(RandomGenerator random, boolean hasExactDecimals, boolean hasNulls) {
    this.hasNulls = hasNulls;
    this.random = random;
    this.hasExactDecimals = hasExactDecimals;
  }

  /** Creates a generator for mappers that read decimals as doubles, which is Jackson's default. */
  public static RandomValues withinDoublePrecision(RandomGenerator random) {
    return new RandomValues(random, false, false);
  }

  /** Also makes some components, list elements and map values null. */
  public static RandomValues withNulls(RandomGenerator random) {
    return new RandomValues(random, false, true);
  }

  /** Leaves out the types that have a value of their own for JSON's null. */
  private Object orNull(Type type, Map<String, Type> variables) {
    boolean isNullable =
        !(type instanceof Class<?> plain && plain.isPrimitive())
            && type != JsonNode.class
            && !type.getTypeName().startsWith("java.util.Optional");
    return hasNulls && isNullable && random.nextInt(5) == 0 ? null : of(type, variables);
  }

  /** Returns a random value of the type. Transaction operations are always well-formed. */
  public Object of(Class<?> type) {
    return of(type, Map.of());
  }

  private Object of(Type type, Map<String, Type> variables) {
    return switch (type) {
      case TypeVariable<?> variable -> of(variables.get(variable.getName()), variables);
      case ParameterizedType generic -> ofGeneric(generic, variables);
      case Class<?> plain -> ofClass(plain, variables);
      default -> throw new IllegalArgumentException("no values of type " + type);
    };
  }

  private Object ofGeneric(ParameterizedType type, Map<String, Type> variables) {
    Class<?> raw = (Class<?>) type.getRawType();
    Type[] arguments = type.getActualTypeArguments();
    Supplier<Object> last = () -> orNull(arguments[arguments.length - 1], variables);
    if (raw == List.class || raw == Collection.class) {
      return Stream.generate(last).limit(random.nextInt(MAX_SIZE)).toList();
    }
    if (raw == Set.class) {
      return new HashSet<>(Stream.generate(last).limit(random.nextInt(MAX_SIZE)).toList());
    }
    if (raw == Map.class || raw == SortedMap.class) {
      Map<Object, Object> map = raw == Map.class ? new LinkedHashMap<>() : new TreeMap<>();
      Stream.generate(() -> of(arguments[0], variables))
          .limit(random.nextInt(MAX_SIZE))
          .forEach(key -> map.put(key, last.get()));
      return map;
    }
    if (raw == Optional.class) {
      return random.nextBoolean() ? Optional.empty() : Optional.ofNullable(last.get());
    }
    Map<String, Type> bound = new TreeMap<>();
    for (int i = 0; i < arguments.length; i++) {
      bound.put(raw.getTypeParameters()[i].getName(), arguments[i]);
    }
    return ofClass(raw, bound);
  }

  private Object ofClass(Class<?> type, Map<String, Type> variables) {
    if (type == long.class || type == Long.class) {
      return random.nextLong() >>> random.nextInt(1, Long.SIZE);
    }
    if (type == int.class || type == Integer.class) {
      return random.nextInt() >>> random.nextInt(1, Integer.SIZE);
    }
    if (type == boolean.class || type == Boolean.class) {
      return random.nextBoolean();
    }
    if (type == double.class) {
      return random.nextBoolean() ? random.nextDouble() : Double.NaN;
    }
    if (type == UUID.class) {
      return new UUID(random.nextLong(), random.nextLong());
    }
    if (type == String.class) {
      return text();
    }
    if (type == OptionalLong.class) {
      return random.nextBoolean() ? OptionalLong.empty() : OptionalLong.of(random.nextInt());
    }
    if (type == JsonNode.class) {
      return json();
    }
    if (type.isEnum()) {
      return type.getEnumConstants()[random.nextInt(type.getEnumConstants().length)];
    }
    if (type.isSealed()) {
      Class<?>[] members = type.getPermittedSubclasses();
      return ofClass(members[random.nextInt(members.length)], variables);
    }
    return made(type, variables);
  }

  /** Creates an instance with the canonical constructor of a record, or with a Jackson creator. */
  private Object made(Class<?> type, Map<String, Type> variables) {
    try {
      Executable maker =
          type.isRecord()
              ? type.getDeclaredConstructor(
                  Stream.of(type.getRecordComponents())
                      .map(RecordComponent::getType)
                      .toArray(Class<?>[]::new))
              : Stream.concat(
                      Stream.of(type.getDeclaredConstructors()),
                      Stream.of(type.getDeclaredMethods()))
                  .filter(executable -> executable.isAnnotationPresent(JsonCreator.class))
                  .findFirst()
                  .orElseThrow();
      List<Object> arguments = new ArrayList<>();
      for (Type parameter : maker.getGenericParameterTypes()) {
        arguments.add(orNull(parameter, variables));
      }
      maker.setAccessible(true);
      return maker instanceof Constructor<?> constructor
          ? constructor.newInstance(arguments.toArray())
          : ((Method) maker).invoke(null, arguments.toArray());
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException("no values of type " + type, e);
    }
  }

  private String text() {
    return TEXTS[random.nextInt(TEXTS.length)];
  }

  /** Returns a random JSON value. */
  public JsonNode json() {
    return switch (random.nextInt(12)) {
      case 0 -> NODES.nullNode();
      case 1 -> NODES.booleanNode(random.nextBoolean());
      case 2 -> NODES.numberNode(random.nextInt());
      case 3 -> NODES.numberNode(random.nextLong());
      case 4 -> NODES.numberNode(BigInteger.TWO.pow(70).negate());
      case 5 -> NODES.numberNode(new BigDecimal(hasExactDecimals ? "1.50" : "1.5"));
      case 6 -> NODES.numberNode(new BigDecimal(hasExactDecimals ? "6.5E+400" : "0.25"));
      case 7 -> NODES.arrayNode().add(json()).add(json());
      case 8 -> NODES.objectNode().set(text(), json()).set(text(), json());
      case 9 -> NODES.numberNode(random.nextInt(3));
      default -> NODES.stringNode(text());
    };
  }
}
