package glomers.bench.explain;

import glomers.bench.history.Operation;
import glomers.bench.text.PlainText;
import java.util.List;
import java.util.stream.Stream;

/** The evidence that is printed for every failed run. */
public final class Digest {

  private Digest() {}

  /**
   * Returns the digest as lines for a terminal.
   *
   * @param involved the operations that show the first anomaly; they select the events and the
   *     lines of STDERR
   */
  public static List<String> of(RecordedRun run, List<Operation> involved) {
    return Stream.of(
            Observations.lines(run, involved),
            MessageTable.lines(run),
            LogExcerpt.lines(run.record(), involved))
        .flatMap(List::stream)
        .map(PlainText::line)
        .toList();
  }
}
