package glomers.bench.node.log;

import glomers.bench.text.PlainText;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;

/**
 * Keeps one node's STDERR with timestamps, for reports. It keeps as many of the first lines as its
 * memory budget allows, as well as the most recent lines. Thread-safe.
 *
 * <p>A line is truncated after 500 characters. A line has the time at which the bench read it. With
 * processes, it can therefore appear slightly out of order with the node's messages.
 */
public final class LogRecorder {

  private static final int MAX_LINE_CHARS = 500;
  private static final int TAIL_LINES = 200;

  /** The approximate memory that a line takes besides its characters. */
  private static final int LINE_OVERHEAD_BYTES = 80;

  private final String node;
  private final List<LogLine> head = new ArrayList<>();
  private final Deque<LogLine> tail = new ArrayDeque<>();
  private long budgetBytes;
  private long count;

  public LogRecorder(String node) {
    this.node = node;
  }

  /** Sets how much memory the lines may take. Without a budget, only the last lines are kept. */
  public synchronized void setBudget(long bytes) {
    budgetBytes = bytes;
  }

  public synchronized void add(long loopNanos, String text) {
    LogLine line = new LogLine(loopNanos, node, PlainText.cut(text, MAX_LINE_CHARS));
    count++;
    if (budgetBytes > 0) {
      budgetBytes -= line.text().length() + LINE_OVERHEAD_BYTES;
      head.add(line);
    } else {
      tail.addLast(line);
      if (tail.size() > TAIL_LINES) {
        tail.removeFirst();
      }
    }
  }

  /** Returns how many lines the node wrote, including those that were not kept. */
  public synchronized long count() {
    return count;
  }

  /**
   * Returns the lines that were kept, with times counted from the given time on the loop's clock.
   */
  public synchronized List<LogLine> lines(long originNanos) {
    return Stream.concat(head.stream(), tail.stream())
        .map(line -> new LogLine(line.timeNanos() - originNanos, node, line.text()))
        .toList();
  }
}
