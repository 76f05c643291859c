package glomers.bench.node.jvm;

import glomers.bench.node.Watchdog;
import java.lang.constant.Constable;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Finds static fields whose contents may change. The analysis is conservative: a false positive
 * only slows the simulation down, whereas a false negative would let nodes share state.
 */
final class StaticFields {

  /** The immutable classes and packages of the JDK. */
  private static final List<String> FIXED =
      List.of(
          "java.lang.Object",
          "java.lang.ScopedValue",
          "java.math.",
          "java.net.URI",
          "java.time.",
          "java.util.HexFormat",
          "java.util.Locale",
          "java.util.OptionalDouble",
          "java.util.OptionalInt",
          "java.util.OptionalLong",
          "java.util.UUID",
          "java.util.regex.Pattern");

  private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());

  private final JavaEnvironment environment;

  private StaticFields(JavaEnvironment environment) {
    this.environment = environment;
  }

  /**
   * Returns the static fields that nodes cannot share, with their classes. Classes are inspected
   * lazily.
   *
   * @param secondLoader loads a second copy of each class, whose constants must equal the first's
   * @param environment runs the static initializers of the first copy
   */
  static Stream<String> changing(
      Collection<String> classes,
      ClassLoader loader,
      ClassLoader secondLoader,
      JavaEnvironment environment) {
    var look = new StaticFields(environment);
    return classes.stream()
        .flatMap(name -> look.changingOf(name, loader, secondLoader).stream())
        .map(field ->
            field.getDeclaringClass().getName().replaceFirst(".*\\.", "").replace('$', '.')
                + "."
                + field.getName());
  }

  private List<Field> changingOf(String name, ClassLoader loader, ClassLoader secondLoader) {
    try {
      // Skip the synthetic fields that the compiler generates for enums, which never change.
      List<Field> fields =
          Arrays.stream(Class.forName(name, false, loader).getDeclaredFields())
              .filter(field -> Modifier.isStatic(field.getModifiers()) && !field.isSynthetic())
              .toList();
      List<Field> changing =
          fields.stream()
              .filter(field -> !isFixed(field, null) || differsBetweenLoads(field, secondLoader))
              .toList();
      // A random number or a time may be hidden in any field, for example inside a record.
      return changing.isEmpty() && environment.hasBeenRead() ? fields.reversed() : changing;
    } catch (ClassNotFoundException | LinkageError e) {
      return List.of(); // the program cannot load this class either
    }
  }

  private boolean isFixed(Field field, Object owner) {
    if (!Modifier.isFinal(field.getModifiers())) {
      return false;
    }
    if (field.getType().isPrimitive() || field.getType() == String.class) {
      return true;
    }
    return isFixed(read(field, owner, environment));
  }

  /** Detects a constant that each process would compute differently, such as a random ID. */
  private boolean differsBetweenLoads(Field field, ClassLoader secondLoader) {
    Object value = read(field, null, environment);
    // Only the JDK's value classes, which are comparable, can be equal across class loaders.
    if (!(value instanceof Comparable) || value.getClass().getClassLoader() != null) {
      return false;
    }
    try (var other = JavaEnvironment.forInspection()) {
      Class<?> copy = Class.forName(field.getDeclaringClass().getName(), false, secondLoader);
      return !value.equals(read(copy.getDeclaredField(field.getName()), null, other));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Reads a field, which may run the static initializer of its class. */
  private static Object read(Field field, Object owner, JavaEnvironment environment) {
    field.setAccessible(true);
    try {
      return Watchdog.runWhileLoading(() -> environment.call(() -> field.get(owner)));
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }

  private boolean isFixed(Object value) {
    if (value == null || !seen.add(value)) {
      return true; // already visited; a cycle does not make a structure mutable
    }
    Class<?> type = value.getClass();
    String name = type.getName();
    boolean isCollection =
        name.startsWith("java.util.ImmutableCollections")
            || name.startsWith("java.util.Collections$Empty");
    return switch (value) {
      case Map<?, ?> map when isCollection ->
          areFixed(map.keySet().toArray()) && areFixed(map.values().toArray());
      case Collection<?> elements when isCollection -> areFixed(elements.toArray());
      case Optional<?> optional -> isFixed(optional.orElse(null));
      case ObjectMapper _, Charset _, System.Logger _, java.util.logging.Logger _ -> true;
      case JsonNode node when node.isValueNode() -> true;
      case Object _ when type.isArray() -> false;
      // Strings, numbers, enums, classes and the JDK's own lambdas are immutable.
      case Object _ when type.getClassLoader() == null ->
          value instanceof Constable
              || value instanceof Comparator
              || type.isHidden()
              || FIXED.stream().anyMatch(name::startsWith);
      default -> hasFixedFields(value);
    };
  }

  private boolean areFixed(Object... values) {
    return Arrays.stream(values).allMatch(this::isFixed);
  }

  private boolean hasFixedFields(Object value) {
    Class<?> type = value.getClass();
    while (type.getClassLoader() != null) {
      for (Field field : type.getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers()) && !isFixed(field, value)) {
          return false;
        }
      }
      type = type.getSuperclass();
    }
    return type == Object.class || type == Record.class || type == Enum.class;
  }
}
