package glomers.core.json;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Logs each loss that {@link HiddenFields} finds, once. A loss is only a warning, because the
 * program may not need the field. Not thread-safe.
 */
public final class LossLog {
  private final Consumer<String> log;
  private final Set<String> reported = new HashSet<>();

  /** Creates a log that passes on the description of each new loss. */
  public LossLog(Consumer<String> log) {
    this.log = log;
  }

  /**
   * Creates the log of the values that a node stores in a place, such as {@code the journal}. Its
   * lines have no stack trace, which the bench would take for an exception of a correct node.
   */
  public static LossLog ofValuesIn(String place, Consumer<String> log) {
    return new LossLog(loss -> log.accept("warning: lost data in " + place + ": " + loss));
  }

  /** Logs the losses that have not been logged yet. */
  public void report(List<String> losses) {
    for (String loss : losses) {
      if (reported.add(loss)) {
        log.accept(loss);
      }
    }
  }
}
