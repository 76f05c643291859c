package glomers.bench.suite;

import static glomers.bench.text.PlainText.format;

import glomers.bench.history.Operation;
import glomers.bench.network.TracedMessage;
import glomers.bench.runner.Limits;
import glomers.bench.store.StoredRun;
import glomers.bench.verdict.RunMetrics;
import java.util.Optional;
import java.util.OptionalDouble;

/** Recognizes a run that may have missed a latency limit only because its processes stalled. */
public final class Overload {

  /**
   * A request can wait behind a message that is in transit, and then for a round trip between
   * nodes. The network therefore explains a wait of up to three message delays.
   */
  private static final int DELAYS_OF_A_REQUEST = 3;

  private Overload() {}

  /**
   * Returns a remark if the slowest client request took longer than the network explains, and by
   * enough to account for the missed limits. The remark does not change the verdict.
   */
  public static Optional<String> remark(StoredRun run, Limits limits) {
    RunMetrics metrics = StoredRun.metrics(run.results());
    double excessMillis =
        Math.max(
            excess(metrics.medianMillis(), limits.medianMillis()),
            excess(metrics.maxMillis(), limits.maxMillis()));
    if (run.isSimulated() || excessMillis < 0) {
      return Optional.empty();
    }
    double slowestMillis = slowestRequestMillis(run);
    if (slowestMillis <= excessMillis
        || slowestMillis <= DELAYS_OF_A_REQUEST * medianDelayMillis(run)) {
      return Optional.empty();
    }
    return Optional.of(
        format(
            "Client requests, which have no network delay, took up to %,.0f ms. Unless the nodes"
                + " delay their replies, this machine was overloaded; run the test again when it is idle.",
            slowestMillis));
  }

  /**
   * Returns by how much a value exceeds its limit; negative if it is lower, or either is absent.
   */
  private static double excess(OptionalDouble value, OptionalDouble limit) {
    return value.isPresent() && limit.isPresent() ? value.getAsDouble() - limit.getAsDouble() : -1;
  }

  private static double slowestRequestMillis(StoredRun run) {
    return run.history().stream()
        .filter(Operation::isOk)
        .mapToDouble(operation -> (operation.completedNanos() - operation.invokedNanos()) / 1e6)
        .max()
        .orElse(0);
  }

  private static double medianDelayMillis(StoredRun run) {
    long[] delayNanos =
        run.messages().stream()
            .filter(TracedMessage::hasArrived)
            .filter(message -> !message.involvesClient())
            .mapToLong(message -> message.endNanos() - message.sentNanos())
            .sorted()
            .toArray();
    return delayNanos.length == 0 ? 0 : delayNanos[delayNanos.length / 2] / 1e6;
  }
}
