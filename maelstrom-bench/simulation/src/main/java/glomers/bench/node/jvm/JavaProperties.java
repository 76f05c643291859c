package glomers.bench.node.jvm;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

/**
 * The system properties of one simulated Java node. They begin as the JVM's properties, without the
 * values that other nodes have set. Each new value is also set in the JVM, because the JDK's own
 * classes read only those properties.
 */
final class JavaProperties extends Properties {
  private static final long serialVersionUID = 1L;

  /** The last value that a node has set in the JVM, and the JVM's own value. */
  private record Change(Object value, Optional<Object> original) {}

  /** Guarded by itself. */
  private static final Map<Object, Change> CHANGES = new HashMap<>();

  JavaProperties() {
    synchronized (CHANGES) {
      for (Object key : System.getProperties().keySet()) {
        original(key).ifPresent(value -> super.put(key, value));
      }
    }
  }

  /** Returns the value that a property would have if no node had set it. */
  private static Optional<Object> original(Object key) {
    Object current = System.getProperties().get(key);
    return CHANGES.get(key) instanceof Change change && change.value.equals(current)
        ? change.original
        : Optional.ofNullable(current);
  }

  @Override
  public synchronized Object put(Object key, Object value) {
    Object previous = super.put(key, value);
    setInJvm(key, value);
    return previous;
  }

  /** Shows a node's value to the JDK's own classes, but not to nodes that start later. */
  static void setInJvm(Object key, Object value) {
    synchronized (CHANGES) {
      CHANGES.put(key, new Change(value, original(key)));
      System.getProperties().put(key, value);
    }
  }

  @Override
  public synchronized void putAll(Map<?, ?> values) {
    values.forEach(this::put);
  }
}
