package glomers.bench.runner;

import static glomers.bench.text.PlainText.count;
import static glomers.bench.text.PlainText.format;
import static java.util.stream.Collectors.joining;

import glomers.bench.history.Operation;
import glomers.bench.network.Packet;
import glomers.bench.network.TracedMessage;
import glomers.bench.options.TestOptions;
import glomers.bench.run.RunObserver;
import glomers.bench.run.TestRun;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Ends a slow simulation that has already sent more messages than its limit per operation allows
 * for the whole run. Such a run fails however it goes on, so the verdict does not depend on when it
 * is ended. A fast simulation finishes, and reports all of its metrics.
 */
final class MessageAllowance implements RunObserver {

  /** The number of operations is random, but stays below its mean by this factor and margin. */
  private static final double OPERATIONS_FACTOR = 1.2;

  private static final int OPERATIONS_MARGIN = 100;

  private final double limit;
  private final double allowance;
  private final long patienceNanos;
  private final Map<String, Long> countsByType = new TreeMap<>();

  private TestRun run;
  private long startNanos;
  private long messages;
  private long operations;
  private boolean hasStopped;

  /**
   * Creates the allowance for one run.
   *
   * @param limit the limit on messages between servers per operation
   * @param patienceSeconds the real time for which the run may go on in any case
   */
  MessageAllowance(TestOptions.Load load, double limit, int patienceSeconds) {
    double maxOperations =
        OPERATIONS_FACTOR * load.rate() * load.timeLimitSeconds()
            + OPERATIONS_MARGIN
            + load.concurrency(); // the final reads
    this.limit = limit;
    this.allowance = limit * maxOperations;
    this.patienceNanos = TimeUnit.SECONDS.toNanos(patienceSeconds);
  }

  @Override
  public void starts(TestRun started) {
    run = started;
    startNanos = System.nanoTime();
  }

  @Override
  public void operation(Operation operation) {
    operations = Math.max(operations, operation.index() + 1L);
  }

  @Override
  public void saw(Packet packet, TracedMessage.Fate fate, long nowNanos) {
    if (hasStopped || fate != TracedMessage.Fate.PENDING || packet.involvesClient()) {
      return;
    }
    countsByType.merge(packet.type(), 1L, Long::sum);
    if (++messages > allowance && System.nanoTime() - startNanos >= patienceNanos) {
      hasStopped = true;
      run.loop().stop();
    }
  }

  /** Returns the run unchanged or, if it was ended early, as a failure without a history. */
  Finished applyTo(Finished finished) {
    if (!hasStopped) {
      return finished;
    }
    String reason =
        format(
            "the servers had sent each other %,d messages (%s) after %s, which is more than the limit of %s per operation allows for the whole run. The slow simulation was ended there; to finish it, add --simulate",
            messages, mostFrequentTypes(), count(operations, "operation"), Limits.grouped(limit));
    return new Finished(
        finished.trial(),
        SeedOutcome.overLimit(finished.outcome().seed(), reason),
        Optional.empty(),
        finished.seconds());
  }

  private String mostFrequentTypes() {
    return countsByType.entrySet().stream()
        .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
        .limit(3)
        .map(type -> format("%,d %s", type.getValue(), type.getKey()))
        .collect(joining(", "));
  }
}
