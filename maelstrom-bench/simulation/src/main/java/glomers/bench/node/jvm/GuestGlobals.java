package glomers.bench.node.jvm;

import java.io.PrintStream;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.logging.FileHandler;
import java.util.logging.Filter;
import java.util.logging.Handler;
import java.util.logging.Logger;
import java.util.stream.Stream;

/**
 * The replacements for the JDK methods in {@link InterceptedCalls} that use state of the whole JVM.
 * They give each node its own standard streams, system properties and log handlers. Only a node's
 * rewritten code calls them.
 */
public final class GuestGlobals {
  /** The value of each system property before any node changed it. */
  private static final Map<String, Optional<String>> ORIGINAL_PROPERTIES =
      new ConcurrentHashMap<>();

  private static final Map<Handler, JavaEnvironment> OWNERS = new ConcurrentHashMap<>();

  private GuestGlobals() {}

  public static PrintStream out() {
    return JavaEnvironment.current().map(node -> node.streams.out()).orElse(System.out);
  }

  public static PrintStream err() {
    return JavaEnvironment.current().map(node -> node.streams.err()).orElse(System.err);
  }

  public static void setOut(PrintStream stream) {
    changingEnvironment().streams.setOut(stream);
  }

  public static void setErr(PrintStream stream) {
    changingEnvironment().streams.setErr(stream);
  }

  public static Properties getProperties() {
    return propertiesOf(changingEnvironment());
  }

  /** Returns a node's properties, which begin as a copy of the JVM's original ones. */
  private static Properties propertiesOf(JavaEnvironment node) {
    Properties own = node.properties;
    if (own.isEmpty()) {
      own.putAll(System.getProperties());
      ORIGINAL_PROPERTIES.forEach((key, value) -> own.compute(key, (_, _) -> value.orElse(null)));
    }
    return own;
  }

  public static String getProperty(String key) {
    return getProperty(key, null);
  }

  public static String getProperty(String key, String defaultValue) {
    return propertiesOf(GuestSystem.environment()).getProperty(key, defaultValue);
  }

  /** Also sets the JVM's property, because the JDK's own classes read only that. */
  public static String setProperty(String key, String value) {
    ORIGINAL_PROPERTIES.computeIfAbsent(key, _ -> Optional.ofNullable(System.getProperty(key)));
    System.setProperty(key, value);
    return (String) getProperties().setProperty(key, value);
  }

  public static String clearProperty(String key) {
    return (String) getProperties().remove(key);
  }

  public static boolean getBoolean(String key) {
    return parse(key, Boolean::valueOf, false);
  }

  public static Integer getInteger(String key) {
    return getInteger(key, null);
  }

  public static Integer getInteger(String key, int defaultValue) {
    return getInteger(key, Integer.valueOf(defaultValue));
  }

  public static Integer getInteger(String key, Integer defaultValue) {
    return parse(key, Integer::decode, defaultValue);
  }

  public static Long getLong(String key) {
    return getLong(key, null);
  }

  public static Long getLong(String key, long defaultValue) {
    return getLong(key, Long.valueOf(defaultValue));
  }

  public static Long getLong(String key, Long defaultValue) {
    return parse(key, Long::decode, defaultValue);
  }

  private static <T> T parse(String key, Function<String, T> parser, T defaultValue) {
    try {
      return Optional.ofNullable(key)
          .map(GuestGlobals::getProperty)
          .map(parser)
          .orElse(defaultValue);
    } catch (NumberFormatException e) {
      return defaultValue;
    }
  }

  /** Returns a logger's handlers, without those of other nodes. */
  public static Handler[] getHandlers(Logger logger) {
    return Stream.of(logger.getHandlers()).filter(GuestGlobals::isVisible).toArray(Handler[]::new);
  }

  private static boolean isVisible(Handler handler) {
    JavaEnvironment owner = OWNERS.get(handler);
    return owner == null || JavaEnvironment.current().equals(Optional.of(owner));
  }

  /** Adds a handler that receives only this node's records, and is removed when the node ends. */
  public static void addHandler(Logger logger, Handler handler) {
    JavaEnvironment node = changingEnvironment();
    Filter own = handler.getFilter();
    handler.setFilter(record -> isVisible(handler) && (own == null || own.isLoggable(record)));
    OWNERS.put(handler, node);
    logger.addHandler(handler);
    node.onEnd(() -> {
      logger.removeHandler(handler);
      OWNERS.remove(handler);
      if (handler instanceof FileHandler) {
        handler.close();
      }
    });
  }

  private static JavaEnvironment changingEnvironment() {
    JavaEnvironment node = GuestSystem.environment();
    node.markGlobalsChanged();
    return node;
  }
}
