package glomers.bench.runner;

import static glomers.bench.text.PlainText.count;
import static glomers.bench.text.PlainText.format;
import static java.util.stream.Collectors.joining;

import glomers.bench.history.Operation;
import glomers.bench.network.Packet;
import glomers.bench.network.TracedMessage;
import glomers.bench.node.ProgramSource;
import glomers.bench.options.TestOptions;
import glomers.bench.run.ActiveRun;
import glomers.bench.run.RunObserver;
import glomers.bench.run.RunSpec;
import glomers.bench.runner.RunAttempt.Ending;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;

/**
 * Ends a simulation that is not worth finishing. It counts simulated work, so a seed ends at the
 * same event on every machine. A unit of work is one step of a node, in which the node handles a
 * message or its timers, or a share of the bytes that it sends.
 *
 * <p>That share is 512 bytes. The limit is 450,000 units for Go and traced programs, 900,000 for
 * Python, JavaScript and WebAssembly, and 15 million for Java on {@code maelstrom-core}. It grows
 * in proportion if {@code --time-limit} plus {@code --recovery} exceeds 30 s. {@code --simulate}
 * and {@code --deep} lift this limit and the limit on processor time, but not the budget for
 * runaway programs.
 *
 * <p>A simulation of 3d or 3e also ends early, as invalid, if it has sent more messages than the
 * whole run may send, and has used a third of its work limit.
 */
public final class SimulationBudget implements RunObserver {
  /**
   * With more work than this in each virtual second, running Go or a traced program is typically
   * faster than simulating it. The steps of the other runtimes cost less.
   */
  private static final long NATIVE_WORK_PER_SECOND = 15_000;

  private static final long SCRIPT_WORK_PER_SECOND = 30_000;
  private static final long JAVA_WORK_PER_SECOND = 500_000;

  /** A shorter run still gets the budget of the course's usual scenario. */
  private static final int MIN_SECONDS = 30;

  static final int BYTES_PER_UNIT = 512;

  /** A run that cannot meet its limit may use this part of the budget to complete its metrics. */
  private static final double PART_OVER_LIMIT = 1.0 / 3;

  /** The number of operations is random, but stays below its mean by this factor and margin. */
  private static final double OPERATIONS_FACTOR = 1.2;

  private static final int OPERATIONS_MARGIN = 100;
  private static final long CHECK_INTERVAL_NANOS = 100_000_000;

  private final long maxWork;
  private final OptionalDouble messagesPerOperation;
  private final double maxOperations;
  private final Map<String, Long> countsByType = new TreeMap<>();
  private ActiveRun run;
  private long bytes;
  private long messages;
  private long operations;
  private Optional<Ending> ending = Optional.empty();

  SimulationBudget(ScheduledRun scheduled, long maxWork) {
    TestOptions.Load load = scheduled.spec().options().load();
    this.maxWork = maxWork;
    this.messagesPerOperation = scheduled.series().limits().messagesPerOperation();
    this.maxOperations =
        OPERATIONS_FACTOR * load.rate() * load.timeLimitSeconds()
            + OPERATIONS_MARGIN
            + load.concurrency(); // the final reads
  }

  /** Returns the units of work that a test may take. */
  public static long defaultWork(RunSpec spec) {
    TestOptions.Load load = spec.options().load();
    double seconds = Math.max(MIN_SECONDS, load.timeLimitSeconds() + load.recoverySeconds());
    ProgramSource program = spec.program();
    long external = program.isCostlyToSimulate() ? NATIVE_WORK_PER_SECOND : SCRIPT_WORK_PER_SECOND;
    return (long) (seconds * (program.program().isPresent() ? JAVA_WORK_PER_SECOND : external));
  }

  /** Returns why the budget aborted the run; empty if it did not. */
  Optional<Ending> ending() {
    return ending;
  }

  @Override
  public void starts(ActiveRun started) {
    run = started;
    run.loop().after(CHECK_INTERVAL_NANOS, this::check);
  }

  @Override
  public void operation(Operation operation) {
    operations = Math.max(operations, operation.index() + 1L);
  }

  @Override
  public void saw(Packet packet, TracedMessage.Fate fate, long nowNanos) {
    if (fate == TracedMessage.Fate.PENDING) {
      bytes += packet.json().length;
      if (messagesPerOperation.isPresent() && !packet.involvesClient()) {
        messages++;
        countsByType.merge(packet.type(), 1L, Long::sum);
      }
    }
  }

  private void check() {
    long steps = run.steps();
    long work = steps + bytes / BYTES_PER_UNIT;
    boolean isOverLimit =
        messagesPerOperation.isPresent()
            && messages > messagesPerOperation.getAsDouble() * maxOperations;
    if (isOverLimit && work > PART_OVER_LIMIT * maxWork) {
      ending = Optional.of(Ending.OVER_LIMIT);
      run.abort(
          format(
              "the servers had sent each other %,d messages (%s) after %s, which is more than the limit of %s per operation allows for the whole run. The simulation was ended there; to finish it, add --simulate",
              messages,
              mostFrequentTypes(),
              count(operations, "operation"),
              Limits.grouped(messagesPerOperation.getAsDouble())));
    } else if (work > maxWork) {
      ending = Optional.of(Ending.OVER_BUDGET);
      run.abort(
          format(
              "after %s, the nodes had handled %,d messages and timers, and sent %,d bytes",
              count(operations, "operation"), steps, bytes));
    } else {
      run.loop().after(CHECK_INTERVAL_NANOS, this::check);
    }
  }

  private String mostFrequentTypes() {
    return countsByType.entrySet().stream()
        .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
        .limit(3)
        .map(type -> format("%,d %s", type.getValue(), type.getKey()))
        .collect(joining(", "));
  }
}
