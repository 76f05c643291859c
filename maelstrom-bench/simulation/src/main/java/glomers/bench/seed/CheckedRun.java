package glomers.bench.seed;

import glomers.bench.checker.RuleSet;
import glomers.bench.engine.EventLoop;
import glomers.bench.explain.Explainer;
import glomers.bench.explain.Trace;
import glomers.bench.explain.TraceSelector;
import glomers.bench.network.MessageJournal;
import glomers.bench.network.Packet;
import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.node.Guest;
import glomers.bench.options.TestOptions;
import glomers.bench.recording.RunRecord;
import glomers.bench.run.ActiveRun;
import glomers.bench.run.OriginReplay;
import glomers.bench.run.RunObserver;
import glomers.bench.run.RunSpec;
import glomers.bench.verdict.RunChecker;
import glomers.bench.verdict.RunVerdict;
import glomers.bench.verdict.SmallMachine;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * A run's record with its verdict.
 *
 * @param verdict the verdict that {@link RunChecker} computed from the record
 */
public record CheckedRun(RunRecord record, RunVerdict verdict) {

  /** How many message events of an expensive run are simulated again to check determinism. */
  private static final int REPEATED_EVENTS = 200;

  /** A run with at most this many operations is cheap to record or to replay. */
  public static final int MAX_SHORT_OPERATIONS = 500;

  /**
   * Checks a run with all metrics, and explains its verdict.
   *
   * @param progress receives each checker's name when it starts
   */
  public static CheckedRun check(RunRecord record, Consumer<String> progress) {
    return new CheckedRun(
        record, Explainer.explained(RunChecker.check(record, false, progress), record));
  }

  public TestOptions options() {
    return record.options();
  }

  /** How much of a run is recorded and computed. The verdict does not depend on it. */
  public enum Detail {
    /** Skips the expensive metrics, such as the strongest consistency model that held. */
    BRIEF,
    /** Computes all metrics. */
    METRICS,
    /** Also keeps the messages, and explains the verdict. */
    FULL
  }

  /** Runs and checks a test with all metrics, and repeats it if the policy requires. */
  public static CheckedRun of(RunSpec spec, Repetition repetition) {
    return of(spec, repetition, Detail.METRICS, RunObserver.NONE);
  }

  /** Runs a test once, and keeps its messages and its plan, which reports and the shrinker need. */
  public static CheckedRun recorded(RunSpec spec) {
    return check(
        OriginReplay.addOrigins(spec.record(RunObserver.NONE, new MessageJournal()), spec),
        _ -> {});
  }

  /** Returns this failed run of a test, explained anew with the origins that a replay records. */
  public CheckedRun withOrigins(RunSpec spec) {
    RunRecord located = OriginReplay.addOrigins(record, spec);
    return located == record ? this : check(located, _ -> {});
  }

  /**
   * Returns this valid run with the lines at which its handlers wait. Only a replay records them.
   */
  public CheckedRun withWaitingHandlers(RunSpec spec) {
    RunRecord recorded =
        record.messages().isEmpty() && record.isRepeatable()
            ? replayed(spec, record).record()
            : record;
    return check(OriginReplay.addOrigins(recorded, spec), _ -> {});
  }

  /**
   * Simulates a failed test again with its messages and its plan, and explains it. If the replay
   * differs, it explains nothing: the result is then the original run, marked as not repeatable.
   */
  public static CheckedRun replayed(RunSpec spec, RunRecord original) {
    RunRecord replay = spec.record(RunObserver.NONE, new MessageJournal());
    Optional<Difference> difference = Difference.between(original, replay);
    if (difference.isEmpty() && original.isRepeatable()) {
      return check(replay, _ -> {});
    }
    RunRecord marked =
        original.isRepeatable()
            ? original.with(difference.orElseThrow().toViolation(spec.program()))
            : original;
    RunRecord planned = marked.withPlan(original.plan().or(replay::plan).orElseThrow());
    return planned.messages().isEmpty()
        ? new CheckedRun(planned, RunChecker.check(planned))
        : check(planned, _ -> {});
  }

  /** Runs and checks a test. The observer is not notified during the determinism check. */
  public static CheckedRun of(
      RunSpec spec, Repetition repetition, Detail detail, RunObserver observer) {
    boolean isBrief = detail == Detail.BRIEF;

    // Recording a short run of a script costs less than simulating it again after a failure.
    boolean isRecorded =
        detail == Detail.METRICS && spec.program().program().isEmpty() && isShort(spec);
    MessageJournal messages =
        isRecorded
                || detail == Detail.FULL
                || !spec.isSimulated()
                || spec.program().isCostlyToSimulate()
            ? new MessageJournal()
            : new MessageJournal(0);
    RunRecord record =
        isRecorded && spec.plan().isEmpty()
            ? spec.record(observer, messages)
            : spec.run(observer, messages);
    int operations = record.history().size();
    RunVerdict verdict =
        RunChecker.check(record, isBrief, checker -> observer.checks(checker, operations));
    if (repetition.isDue(verdict, messages)
        && !record.endsInHang()
        && repeatUnlessCancelled(spec, record, messages).orElse(null)
            instanceof Difference difference) {
      record = record.with(difference.toViolation(spec.program()));
      verdict = RunChecker.check(record, isBrief, _ -> {});
    }
    if (record.isRunaway() && record.messages().isEmpty() && record.isRepeatable()) {
      // Run the test again with its messages recorded, which are needed to explain a message storm.
      return replayed(spec, record);
    }
    boolean isExplained = detail == Detail.FULL || record.isRunaway();
    return new CheckedRun(record, isExplained ? Explainer.explained(verdict, record) : verdict);
  }

  private static boolean isShort(RunSpec spec) {
    TestOptions.Load load = spec.options().load();
    double operations =
        spec.plan().isPresent()
            ? spec.plan().get().operations().size()
            : load.rate() * load.timeLimitSeconds();
    return operations <= MAX_SHORT_OPERATIONS;
  }

  /** Checks that a run is reproducible. If the check is cancelled, the run keeps its verdict. */
  private static Optional<Difference> repeatUnlessCancelled(
      RunSpec spec, RunRecord first, MessageJournal firstMessages) {
    try {
      return repeat(spec, first, firstMessages);
    } catch (CancellationException e) {
      return Optional.empty();
    }
  }

  /** Simulates the test again with freshly loaded classes; empty if both runs are identical. */
  private static Optional<Difference> repeat(
      RunSpec spec, RunRecord first, MessageJournal firstMessages) {
    if (spec.program().isCostlyToSimulate()) {
      requireSameStart(spec, firstMessages);
      return Optional.empty();
    }
    MessageJournal secondMessages = new MessageJournal();
    RunRecord second = spec.withFreshClasses().run(secondMessages::saw);
    Optional<Difference> difference =
        Difference.between(first, firstMessages, second, secondMessages);
    if (difference.isEmpty()) {
      return difference;
    }

    // The first run may have kept only a hash of its messages. Record a third run, and compare it
    // with the second to find the difference.
    MessageJournal thirdMessages = new MessageJournal();
    RunRecord third = spec.run(thirdMessages::saw);
    return Difference.between(third, thirdMessages, second, secondMessages).or(() -> difference);
  }

  /**
   * Checks determinism by repeating only the start of an expensive run. The bench controls such a
   * program from the outside, so two runs can differ only because of an uncontrolled input.
   * Programs typically read such inputs at startup.
   */
  private static void requireSameStart(RunSpec spec, MessageJournal first) {
    MessageJournal second = new MessageJournal();
    spec.run(
        new RunObserver() {
          private EventLoop loop;

          @Override
          public void starts(ActiveRun run) {
            loop = run.loop();
          }

          @Override
          public void saw(Packet packet, Fate fate, long nowNanos) {
            second.saw(packet, fate, nowNanos);
            if (second.eventCount() >= REPEATED_EVENTS) {
              loop.stop();
            }
          }
        });
    if (IntStream.range(0, REPEATED_EVENTS)
        .anyMatch(index -> !first.event(index).equals(second.event(index)))) {
      throw new Guest.Unsupported(
          "Two runs of seed " + spec.options().seed() + " differ",
          spec.program().uncontrolledInputs().orElse(""));
    }
  }

  /** Returns whether the run might be valid under the given rules if its nodes had been faster. */
  public boolean hasOnlySlownessSymptoms(RuleSet rules) {
    return SmallMachine.mayExplain(record, verdict, rules);
  }

  /** Returns the trace of a failed run. */
  public Trace trace() {
    return TraceSelector.of(verdict, record);
  }
}
