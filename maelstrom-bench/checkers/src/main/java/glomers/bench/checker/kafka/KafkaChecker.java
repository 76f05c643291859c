package glomers.bench.checker.kafka;

import glomers.bench.checker.Anomaly;
import glomers.bench.checker.AnomalyList;
import glomers.bench.checker.Checker;
import glomers.bench.checker.PerformanceChecker;
import glomers.bench.checker.Verdict;
import glomers.bench.checker.kafka.KeyLog.Message;
import glomers.bench.history.Operation;
import glomers.bench.history.Operation.Outcome;
import glomers.bench.text.PlainText;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks a history of the {@code kafka} workload. Every acknowledged message must be in the log
 * exactly once, at an offset on which all clients agree, and clients must read the log in order and
 * without gaps.
 *
 * <p>For sends and polls outside transactions, it reports the same anomalies as Maelstrom's
 * checker, {@code jepsen.tests.kafka}, under the same names and with the same effect on the
 * verdict. It also reports a few violations that Maelstrom accepts; {@link LogAnomaly} lists them
 * all. Like Maelstrom, it allows write cycles and interleaved messages from different producers. A
 * message may become visible late, and a poll may return only part of the log: this lag is
 * {@linkplain KeyLog#lagsNanos measured}, but is not a violation.
 *
 * <p>Unlike in Maelstrom, an acknowledged message that was never polled is a violation only if the
 * run had a final phase that should have polled it. Otherwise it is only counted.
 *
 * <p>The cost is one pass over the history plus a few steps per polled message. Stateless and
 * thread-safe.
 *
 * <p>Jepsen's checker crashes on a history with a {@code phantom}, so the verdict by Maelstrom's
 * rules is unknown, unless the history also breaks one of them.
 */
public final class KafkaChecker implements Checker {

  /** The type of the warning about offsets that are too high for Maelstrom's checker. */
  public static final String HUGE_OFFSETS = "huge-offsets";

  /**
   * Jepsen's checker builds a vector for each key that is as long as the key's highest offset.
   * Vectors of about this total length exhaust a heap of 2 GB, which is Java's default on a machine
   * with 8 GB.
   */
  private static final double MAX_TOTAL_LENGTH = 200e6;

  public KafkaChecker() {}

  /**
   * {@inheritDoc}
   *
   * @throws IllegalArgumentException if the history sends the same message to a key twice, because
   *     polls could then not distinguish the two
   */
  @Override
  public Verdict check(List<Operation> history) {
    return check(history, true);
  }

  /** Returns a checker that calls a message lost only if a poll has read past its offset. */
  @Override
  public Checker withoutConvergence() {
    return history -> check(history, false);
  }

  private static Verdict check(List<Operation> history, boolean isComplete) {
    boolean hasFinalPhase = history.reversed().stream().anyMatch(Operation::isFinal);
    AnomalyList anomalies =
        new AnomalyList(Arrays.stream(LogAnomaly.values()).map(kind -> kind.type).toList());
    KafkaHistory read = new KafkaHistory(history, anomalies);
    long polled = 0;
    long unseen = 0;
    long sendSkips = 0;
    long highest = -1;
    double totalLength = 0;
    for (KeyLog log : read.logs()) {
      LogRules rules = new LogRules(log, anomalies);
      rules.check(read, isComplete, hasFinalPhase);
      unseen += log.messages.stream().filter(Message::isUnseen).count();
      sendSkips += rules.sendSkips();
      polled += log.batches.stream().mapToLong(batch -> batch.entries().size()).sum();
      if (!log.byOffset.isEmpty()) {
        highest = Math.max(highest, log.byOffset.lastKey());
        totalLength += Math.max(0, log.byOffset.lastKey());
      }
    }
    if (totalLength > MAX_TOTAL_LENGTH) {
      warnOfHugeOffsets(totalLength, anomalies);
    }
    List<Operation> sends =
        history.stream().filter(operation -> operation.function().equals("send")).toList();
    Map<String, Object> metrics = new LinkedHashMap<>();
    metrics.put("attempt-count", (long) sends.size());
    metrics.put("acknowledged-count", (long) Outcome.OK.count(sends));
    metrics.put("indeterminate-count", (long) Outcome.INFO.count(sends));
    metrics.put("failed-count", (long) Outcome.FAIL.count(sends));
    metrics.put("key-count", (long) read.logs().size());
    metrics.put("polled-count", polled);
    metrics.put("lost-count", (long) anomalies.count(LogAnomaly.LOST_WRITE.type));
    metrics.put("unseen-count", unseen);
    metrics.put("duplicated-count", (long) anomalies.count(LogAnomaly.DUPLICATE.type));
    metrics.put("send-skip-count", sendSkips);
    metrics.put("highest-offset", highest);
    long[] lags = read.logs().stream().flatMapToLong(KeyLog::lagsNanos).sorted().toArray();
    Map<String, Double> quantiles = new LinkedHashMap<>();
    quantiles.put("0.5", PerformanceChecker.millis(lags, 50));
    quantiles.put("1", PerformanceChecker.millis(lags, 100));
    metrics.put("realtime-lag-millis", quantiles);
    Verdict verdict = anomalies.toVerdict(metrics);
    return verdict.with(verdict.anomalies().stream().map(Anomaly::withLegend).toList());
  }

  private static void warnOfHugeOffsets(double sum, AnomalyList anomalies) {
    anomalies.addWarning(
        HUGE_OFFSETS,
        () ->
            PlainText.format(
                "the highest offsets of all keys add up to %,.0f, which exceeds %,.0f. Maelstrom's checker needs memory for every lower offset of each key, and can run out of it. Count each key's offsets from 0",
                sum, MAX_TOTAL_LENGTH));
  }
}
