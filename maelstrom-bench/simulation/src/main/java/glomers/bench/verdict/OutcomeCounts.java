package glomers.bench.verdict;

import static glomers.bench.text.PlainText.format;

import glomers.bench.history.Operation;
import glomers.bench.text.PlainText;
import java.util.Map;

/**
 * How the operations of a run ended.
 *
 * @param unknown the operations with an unknown outcome, other than client crashes
 * @param clientCrashes the operations in which the Kafka workload crashed a client on purpose. They
 *     reach no node, but Maelstrom counts them against the availability, and so does the bench
 */
public record OutcomeCounts(long ok, long failed, long unknown, long clientCrashes) {
  public static final String CLIENT_CRASHES_MEANING =
      "The Kafka workload crashes clients on purpose, which lowers the availability.";

  private static final String CRASH = "crash";

  /** Extracts the counts from the results of the bench or of Maelstrom. */
  public static OutcomeCounts of(Map<?, ?> results) {
    // The bench and Maelstrom have different keys for the counts by function.
    long crashes =
        count(results, "stats", "by-function", CRASH, "info-count")
            + count(results, "stats", "by-f", CRASH, "info-count");
    return new OutcomeCounts(
        count(results, "stats", "ok-count"),
        count(results, "stats", "fail-count"),
        count(results, "stats", "info-count") - crashes,
        crashes);
  }

  private static long count(Map<?, ?> results, String... path) {
    return (long) RunMetrics.number(results, path).orElse(0);
  }

  /**
   * Recognizes a client crash by its function, because Maelstrom's histories have no error kinds.
   */
  public static boolean isClientCrash(Operation operation) {
    return operation.function().equals(CRASH) && operation.outcome() == Operation.Outcome.INFO;
  }

  public long total() {
    return ok + failed + unknown + clientCrashes;
  }

  /** Lists the counts, as in {@code 5 operations: 4 ok, 1 failed, 0 unknown}. */
  public String describe() {
    return format(
        "%s: %,d ok, %,d failed, %,d unknown%s",
        PlainText.count(total(), "operation"),
        ok,
        failed,
        unknown,
        clientCrashes == 0
            ? ""
            : format(", %,d in which the workload crashed a client on purpose", clientCrashes));
  }
}
