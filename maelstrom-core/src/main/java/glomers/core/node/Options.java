package glomers.core.node;

import glomers.core.message.WireSize;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A node's command-line options, given as {@code --name value} pairs. The values are immutable, but
 * an instance tracks which options have been read so that it can reject unknown ones.
 */
public final class Options {

  private static final long MAX_MILLIS = Duration.ofDays(3_650).toMillis();
  private static final long MESSAGE_BYTES_CAP = 4 << 20;

  private final Map<String, String> values = new LinkedHashMap<>();
  private final Map<String, String> defaults = new LinkedHashMap<>();

  private Options() {}

  /**
   * Parses a command line.
   *
   * @throws IllegalArgumentException if the arguments are not {@code --name value} pairs
   */
  public static Options parse(List<String> arguments) {
    Options options = new Options();
    for (int i = 0; i < arguments.size(); i += 2) {
      String name = arguments.get(i);
      if (!name.startsWith("--")) {
        throw new IllegalArgumentException("expected an option such as --name, not '" + name + "'");
      }
      if (name.contains("=")) {
        throw new IllegalArgumentException(
            "separate an option from its value with a space: " + name.replaceFirst("=", " "));
      }
      if (i + 1 == arguments.size()) {
        throw new IllegalArgumentException(name + " needs a value");
      }
      options.values.put(name, arguments.get(i + 1));
    }
    return options;
  }

  /** Returns whether the command line has an option, even with an empty value. */
  public boolean isGiven(String name) {
    return values.containsKey(name);
  }

  /** Returns the value of a string option. */
  public String text(String name, String defaultValue) {
    defaults.put(name, defaultValue);
    return values.getOrDefault(name, defaultValue);
  }

  /**
   * Returns the value of an integer option.
   *
   * @throws IllegalArgumentException if the value is not an integer, or is less than {@code min}
   */
  public long number(String name, long defaultValue, long min) {
    String value = text(name, Long.toString(defaultValue));
    try {
      long number = Long.parseLong(value);
      if (number >= min) {
        return number;
      }
    } catch (NumberFormatException _) {
      // Reported below, with the same message as a value that is too small.
    }
    throw new IllegalArgumentException(
        name + " must be an integer of at least " + min + ", not '" + value + "'");
  }

  /**
   * Returns the value of a 32-bit integer option.
   *
   * @throws IllegalArgumentException if the value is not an {@code int}, or is less than {@code
   *     min}
   */
  public int count(String name, int defaultValue, int min) {
    long number = number(name, defaultValue, min);
    if (number > Integer.MAX_VALUE) {
      throw new IllegalArgumentException(
          name + " must be at most " + Integer.MAX_VALUE + ", not " + number);
    }
    return (int) number;
  }

  /**
   * Returns the value of a duration option, given in milliseconds and at least {@code minMillis}. A
   * duration above ten years counts as ten years, so that timers cannot overflow.
   */
  public Duration millis(String name, long defaultMillis, long minMillis) {
    return Duration.ofMillis(Math.min(number(name, defaultMillis, minMillis), MAX_MILLIS));
  }

  /**
   * Returns {@code --max-message-bytes}, the size at which a node stops adding data to a peer
   * message. The size is capped at 4 MiB, so that a message that ends with the largest value still
   * fits into {@link WireSize#MAX_LINE_BYTES}.
   */
  public long maxMessageBytes() {
    long bytes = number("--max-message-bytes", WireSize.MAX_MESSAGE_BYTES, 1);
    return Math.min(bytes, MESSAGE_BYTES_CAP);
  }

  /** Returns whether the node has a {@link Journal} that survives a crash. */
  public boolean hasDisk() {
    return !text(Journal.OPTION, "").isEmpty();
  }

  /**
   * Returns the default value of each option that the program has read so far, by name. If it has
   * read an option more than once, the latest default counts.
   */
  public Map<String, String> defaults() {
    return Collections.unmodifiableMap(defaults);
  }

  /**
   * Checks that the program has read every option on the command line.
   *
   * @throws IllegalArgumentException if an option is unknown; the message lists the known options
   */
  public void rejectUnknown() {
    for (String name : values.keySet()) {
      if (!defaults.containsKey(name)) {
        throw new IllegalArgumentException(
            "unknown option "
                + name
                + (defaults.isEmpty()
                    ? "; this program has no options"
                    : "; known: " + String.join(", ", defaults.keySet())));
      }
    }
  }
}
