package glomers.bench.node;

import java.io.PrintStream;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.FileHandler;
import java.util.logging.Filter;
import java.util.logging.Handler;
import java.util.logging.Logger;

/**
 * The replacements for the JDK methods in {@link InterceptedCalls} that use state of the whole JVM.
 * They give each node its own standard streams, system properties and log handlers. Only a node's
 * rewritten code calls them.
 */
public final class GuestGlobals {
  /** The value of each system property before any node changed it. */
  private static final Map<String, Optional<String>> ORIGINAL_PROPERTIES =
      new ConcurrentHashMap<>();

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

  public static String getProperty(String key) {
    return getProperty(key, null);
  }

  public static String getProperty(String key, String defaultValue) {
    Optional<String> shared = Optional.ofNullable(System.getProperty(key));
    Optional<String> original = ORIGINAL_PROPERTIES.getOrDefault(key, shared);
    return GuestSystem.environment().properties.getOrDefault(key, original).orElse(defaultValue);
  }

  /** Also sets the JVM's property, because the JDK's own classes read only that. */
  public static String setProperty(String key, String value) {
    String previous = changeProperty(key, Optional.of(value));
    System.setProperty(key, value);
    return previous;
  }

  public static String clearProperty(String key) {
    return changeProperty(key, Optional.empty());
  }

  private static String changeProperty(String key, Optional<String> value) {
    String previous = getProperty(key);
    ORIGINAL_PROPERTIES.computeIfAbsent(key, _ -> Optional.ofNullable(System.getProperty(key)));
    changingEnvironment().properties.put(key, value);
    return previous;
  }

  /** Adds a handler that receives only this node's records, and is removed when the node ends. */
  public static void addHandler(Logger logger, Handler handler) {
    JavaEnvironment node = changingEnvironment();
    Filter own = handler.getFilter();
    handler.setFilter(record ->
        JavaEnvironment.current().equals(Optional.of(node))
            && (own == null || own.isLoggable(record)));
    logger.addHandler(handler);
    node.onEnd(() -> {
      logger.removeHandler(handler);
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
