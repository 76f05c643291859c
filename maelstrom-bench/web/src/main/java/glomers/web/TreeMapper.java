package glomers.web;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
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
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Converts between JSON trees and records, collections and scalars. It replaces Jackson's object
 * mapper, which TeaVM cannot compile.
 */
public final class TreeMapper {

  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  private TreeMapper() {}

  /** Converts a value to a JSON tree. */
  public static JsonNode tree(Object value) {
    return switch (value) {
      case null -> NODES.nullNode();
      case JsonNode tree -> tree;
      case String text -> NODES.stringNode(text);
      case Boolean flag -> NODES.booleanNode(flag);
      case Integer number -> NODES.numberNode(number.intValue());
      case Long number -> NODES.numberNode(number.longValue());
      case Double number -> NODES.numberNode(number.doubleValue());
      case BigDecimal number -> NODES.numberNode(number);
      case Enum<?> constant -> NODES.stringNode(constant.toString());
      case Optional<?> optional -> tree(optional.orElse(null));
      case OptionalLong optional ->
          optional.isPresent() ? tree(optional.getAsLong()) : NODES.nullNode();
      case OptionalInt optional ->
          optional.isPresent() ? tree(optional.getAsInt()) : NODES.nullNode();
      case OptionalDouble optional ->
          optional.isPresent() ? tree(optional.getAsDouble()) : NODES.nullNode();
      case Map<?, ?> map -> {
        ObjectNode object = NODES.objectNode();
        map.forEach((key, item) -> object.set(key.toString(), tree(item)));
        yield object;
      }
      case Collection<?> list -> {
        ArrayNode array = NODES.arrayNode();
        list.forEach(item -> array.add(tree(item)));
        yield array;
      }
      case Record record -> tree(record);
      default -> throw new IllegalArgumentException("cannot convert to JSON: " + value.getClass());
    };
  }

  private static JsonNode tree(Record record) {
    ObjectNode object = NODES.objectNode();
    try {
      for (Field component : components(record.getClass())) {
        component.setAccessible(true);
        object.set(component.getName(), tree(component.get(record)));
      }
      for (Method method : record.getClass().getDeclaredMethods()) {
        if (method.getAnnotation(JsonProperty.class) != null && !object.has(method.getName())) {
          method.setAccessible(true);
          object.set(method.getName(), tree(method.invoke(record)));
        }
      }
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot read a " + record.getClass(), e);
    }
    return object;
  }

  private static List<Field> components(Class<?> type) {
    return Stream.of(type.getDeclaredFields())
        .filter(field -> !Modifier.isStatic(field.getModifiers()))
        .toList();
  }

  /** Converts a JSON tree to a value of the given type. */
  public static <T> T convert(JsonNode tree, Class<T> type) {
    return type.cast(read(tree, type));
  }

  private static Object read(JsonNode tree, Type type) {
    if (type instanceof ParameterizedType generic) {
      Type item = generic.getActualTypeArguments()[0];
      if (generic.getRawType() == Optional.class) {
        return tree.isNull() || tree.isMissingNode()
            ? Optional.empty()
            : Optional.of(read(tree, item));
      }
      if (generic.getRawType() == Map.class) {
        Map<Object, Object> map = new LinkedHashMap<>();
        tree.forEachEntry((key, value) ->
            map.put(
                item == Integer.class ? Integer.valueOf(key) : key,
                read(value, generic.getActualTypeArguments()[1])));
        return map;
      }
      Collection<Object> items =
          generic.getRawType() == Set.class ? new LinkedHashSet<>() : new ArrayList<>();
      tree.forEach(element -> items.add(read(element, item)));
      return items;
    }

    Class<?> rawType = (Class<?>) type;
    if (JsonNode.class.isAssignableFrom(rawType)) {
      return tree;
    }
    if (rawType == String.class) {
      return tree.asString();
    }
    if (rawType == long.class) {
      return tree.asLong();
    }
    if (rawType == int.class) {
      return tree.asInt();
    }
    if (rawType == double.class || rawType == Double.class) {
      return tree.asDouble();
    }
    if (rawType == OptionalInt.class) {
      return tree.isNull() ? OptionalInt.empty() : OptionalInt.of(tree.asInt());
    }
    if (rawType == OptionalDouble.class) {
      return tree.isNull() ? OptionalDouble.empty() : OptionalDouble.of(tree.asDouble());
    }
    if (rawType == boolean.class || rawType == Boolean.class) {
      return tree.asBoolean();
    }
    if (rawType.isEnum()) {
      return Stream.of(rawType.getEnumConstants())
          .filter(constant -> constant.toString().equals(tree.asString()))
          .findFirst()
          .orElseThrow(
              () -> new IllegalArgumentException(tree + " is not a constant of " + rawType));
    }
    List<Field> components = components(rawType);
    Class<?>[] types = components.stream().map(Field::getType).toArray(Class<?>[]::new);
    Object[] values =
        components.stream()
            .map(component -> read(tree.path(component.getName()), component.getGenericType()))
            .toArray();
    try {
      Constructor<?> constructor = rawType.getDeclaredConstructor(types);
      constructor.setAccessible(true);
      return constructor.newInstance(values);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot create a " + rawType, e);
    }
  }
}
