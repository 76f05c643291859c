package glomers.bench.exchange;

import glomers.bench.history.Operation;
import glomers.bench.text.PlainText;
import java.io.IOException;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Collects the lines of a {@code history.jsonl} by their index. An unfinished run has one line for
 * an operation's invocation, with an unknown outcome, and a later one for its completion.
 */
public final class OperationLines {

  private record Line(int number, Operation operation) {}

  private final SortedMap<Integer, Line> byIndex = new TreeMap<>();

  /**
   * Adds an operation, or completes its invocation.
   *
   * @throws IOException if another operation has its index, as in two joined histories
   */
  public void add(Operation operation, int line) throws IOException {
    Line earlier = byIndex.put(operation.index(), new Line(line, operation));
    if (earlier != null && !isInvocationOf(earlier.operation, operation)) {
      throw new IOException(
          PlainText.format(
              "lines %d and %d both have the index %d. Give each operation its own index, and check joined histories separately",
              earlier.number, line, operation.index()));
    }
  }

  private static boolean isInvocationOf(Operation earlier, Operation later) {
    return earlier.outcome() == Operation.Outcome.INFO
        && earlier.process() == later.process()
        && earlier.invokedNanos() == later.invokedNanos();
  }

  boolean isEmpty() {
    return byIndex.isEmpty();
  }

  /** Returns the operations in the order of their indexes. */
  public List<Operation> toList() {
    return byIndex.values().stream().map(Line::operation).toList();
  }
}
