package glomers.core.json;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Logs each loss that {@link HiddenFields} finds, once. A loss is only a warning, because the
 * program may not need the field. Not thread-safe.
 */
public final class LossLog {
  private final String subject;
  private final Consumer<String> log;
  private final Set<String> reported = new HashSet<>();

  /**
   * Creates a log that has reported nothing yet.
   *
   * @param subject names what loses data, such as {@code a message}
   */
  public LossLog(String subject, Consumer<String> log) {
    this.subject = subject;
    this.log = log;
  }

  /** Logs the new losses with a stack trace, which shows the line that has written the value. */
  public void report(List<String> losses) {
    for (String loss : losses) {
      if (reported.add(loss)) {
        var trace = new StringWriter();
        new IllegalArgumentException(loss).printStackTrace(new PrintWriter(trace));
        log.accept("lost data in " + subject + ": " + trace.toString().stripTrailing());
      }
    }
  }
}
