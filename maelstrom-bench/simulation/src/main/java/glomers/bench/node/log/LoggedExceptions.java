package glomers.bench.node.log;

import glomers.bench.text.PlainText;

/**
 * The exceptions whose stack traces appear in the nodes' logs.
 *
 * @param node the node that logged the first exception
 * @param first that exception's message and source line
 * @param firstNanos when it was logged, on the loop's clock
 */
public record LoggedExceptions(long count, String node, String first, long firstNanos) {
  /** The type of the warning that {@link #line} replaces on the screen. */
  public static final String WARNING = "logged-exception";

  /** Adds the count of exceptions that were logged later. */
  public LoggedExceptions followedBy(LoggedExceptions later) {
    return new LoggedExceptions(count + later.count, node, first, firstNanos);
  }

  /**
   * Returns the line to print below a verdict.
   *
   * @param runs names the runs that logged the exceptions
   */
  public String line(String runs) {
    return PlainText.format(
        "  exceptions    %,d logged in %s; %s %s: %s",
        count, runs, count == 1 ? "by" : "the first by", node, PlainText.line(first));
  }
}
