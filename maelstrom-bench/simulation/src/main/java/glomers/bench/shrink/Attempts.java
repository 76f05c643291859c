package glomers.bench.shrink;

import glomers.bench.engine.Clock;
import glomers.bench.engine.EventLoop;
import glomers.bench.engine.LimitClock;
import glomers.bench.explain.Trial;
import glomers.bench.history.Operation;
import glomers.bench.json.JsonSummary;
import glomers.bench.network.MessageJournal;
import glomers.bench.network.Packet;
import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.node.Guest;
import glomers.bench.node.ProgramSource;
import glomers.bench.node.Watchdog;
import glomers.bench.options.TestOptions;
import glomers.bench.plan.Plan;
import glomers.bench.recording.RunRecord;
import glomers.bench.run.ActiveRun;
import glomers.bench.run.OriginReplay;
import glomers.bench.run.RunObserver;
import glomers.bench.run.RunSpec;
import glomers.bench.seed.CheckedRun;
import glomers.bench.seed.SeedPool;
import glomers.bench.verdict.RunChecker;
import glomers.bench.verdict.Validity;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs the candidate plans of a {@link Shrinker} until a deadline, and keeps the latest plan that
 * reproduced the symptom.
 *
 * <p>The candidates are simulated on all cores, with the same result as a sequential search.
 */
sealed class Attempts permits ProcessAttempts {

  /**
   * An in-process simulation with at most this many events ends almost at once, so it may finish
   * even after the deadline.
   */
  private static final int MAX_UNTIMED_EVENTS = 5_000;

  /**
   * The size limit for caching a rejected plan. Larger plans are seldom tried twice, and would use
   * too much memory.
   */
  private static final int MAX_REMEMBERED_SIZE = 300;

  private static final int MAX_COMPARED_MESSAGES = 1_000;

  final ProgramSource program;
  final Symptom symptom;
  final LimitClock clock;
  final TimeLimit limit;
  private final IntConsumer progress;
  private final AtomicInteger count = new AtomicInteger();
  private final AtomicBoolean hasHung = new AtomicBoolean();
  private final Set<Plan> rejected = Collections.synchronizedSet(new HashSet<>());

  /** The run of the smallest failing plan so far. The plan is stored in the run's record. */
  private volatile CheckedRun best;

  /**
   * Whether the simulator has refused a smaller cluster. A program that relies on its number of
   * nodes may loop for ever there, and each refusal then takes seconds.
   */
  private volatile boolean needsAllNodes;

  /** Starts from a failed run, whose record must include its plan. */
  Attempts(
      ProgramSource program,
      CheckedRun failed,
      Symptom symptom,
      LimitClock clock,
      TimeLimit limit,
      IntConsumer progress) {
    this.program = program;
    this.best = failed;
    this.symptom = symptom;
    this.clock = clock;
    this.limit = limit;
    this.progress = progress;
  }

  CheckedRun best() {
    return best;
  }

  Plan plan() {
    return best.record().plan().orElseThrow();
  }

  int count() {
    return count.get();
  }

  void countAttempt() {
    count.incrementAndGet();
  }

  boolean isTimeUp() {
    return limit.isUp(clock.nanoTime());
  }

  boolean accept(Plan candidate) {
    return accept(List.of(candidate));
  }

  boolean accept(List<Plan> candidates) {
    return accept(candidates.size(), candidates::get).isPresent();
  }

  /** Adopts the first candidate that has the symptom, if any, and returns its index. */
  OptionalInt accept(int candidates, IntFunction<Plan> candidate) {
    return adoptFirst(IntStream.range(0, candidates), index -> attempt(candidate.apply(index)));
  }

  /**
   * Runs the test with new seeds, and adopts the first run that has the symptom. Returns whether
   * there was such a run.
   *
   * @param options returns the options of each run, including its seed
   * @param maxOperations the number of operations after which the clients stop
   * @param endNanos the clock's time after which no further run starts
   */
  boolean acceptSeed(
      int seeds, IntFunction<TestOptions> options, int maxOperations, long endNanos) {
    List<String> arguments = plan().arguments();
    IntStream indexes = IntStream.range(0, seeds).takeWhile(_ -> clock.nanoTime() - endNanos < 0);
    return adoptFirst(
            indexes,
            index -> run(new RunSpec(options.apply(index), program, arguments), maxOperations))
        .isPresent();
  }

  private OptionalInt adoptFirst(IntStream indexes, IntFunction<Optional<CheckedRun>> attempt) {
    Stream<Supplier<Optional<CheckedRun>>> tasks =
        indexes.takeWhile(_ -> !isTimeUp()).mapToObj(index -> () -> attempt.apply(index));
    try (Stream<Optional<CheckedRun>> results = SeedPool.inOrder(tasks.iterator())) {
      int index = 0;
      for (Iterator<Optional<CheckedRun>> each = results.iterator(); each.hasNext(); index++) {
        Optional<CheckedRun> failed = each.next();
        failed.ifPresent(this::adopt);
        reportProgress();
        if (failed.isPresent()) {
          return OptionalInt.of(index);
        }
      }
    }
    return OptionalInt.empty();
  }

  void reportProgress() {
    progress.accept(count());
  }

  void adopt(CheckedRun run) {
    int before = Shrunk.elements(plan());
    best = run;
    if (Shrunk.elements(plan()) < before) {
      limit.gained(clock.nanoTime());
    }
  }

  private Optional<CheckedRun> attempt(Plan candidate) {
    boolean isRemembered =
        candidate.operations().size() + candidate.decisions().size() <= MAX_REMEMBERED_SIZE;
    if (candidate.equals(plan()) || isRemembered && rejected.contains(candidate)) {
      return Optional.empty();
    }
    Optional<CheckedRun> failed =
        isTimeUp() ? Optional.empty() : run(RunSpec.of(candidate, program), Integer.MAX_VALUE);
    if (failed.isEmpty() && isRemembered && !Thread.currentThread().isInterrupted()) {
      rejected.add(candidate);
    }
    // Reject a run whose recorded plan equals the current one. That happens if the candidate's
    // changes had no effect.
    return failed.filter(run -> !run.record().plan().orElseThrow().equals(plan()));
  }

  /** Runs a test, and returns the run if it has the symptom. */
  private Optional<CheckedRun> run(RunSpec spec, int maxOperations) {
    if (needsAllNodes && hasFewerNodes(spec.options())) {
      return Optional.empty();
    }
    countAttempt();
    var earlyStop = EarlyStop.atSymptom(spec.options(), symptom, maxOperations);
    boolean hasMessages = program.isCostlyToSimulate() || best.record().failure().isPresent();
    Optional<CheckedRun> failed =
        run(spec, hasMessages, earlyStop, limit.deadlineNanos())
            .filter(run -> symptom.in(run).isPresent());
    // If the clients were stopped early, verify the recorded plan by replaying it. Events at the
    // time of the stop may be ordered differently in a replay.
    if (failed.isPresent() && earlyStop.hasStopped()) {
      failed =
          run(
                  RunSpec.of(failed.get().record().plan().orElseThrow(), program),
                  hasMessages,
                  RunObserver.NONE,
                  limit.deadlineNanos())
              .filter(run -> symptom.in(run).isPresent());
    }
    return failed.filter(this::keepsTheBug);
  }

  boolean hasFewerNodes(TestOptions options) {
    return options.nodes().size() < plan().options().nodes().size();
  }

  /**
   * Returns whether a run fails for the same reason as the current one, as far as its number of
   * nodes is concerned. A program may rely on that number, and a smaller cluster then fails because
   * of a different bug. The smaller cluster must therefore pass an undisturbed run, or else fail it
   * as the current cluster does, with the same types of messages.
   */
  private boolean keepsTheBug(CheckedRun candidate) {
    if (!hasFewerNodes(candidate.options())) {
      return true;
    }
    Plan control = Simplifications.undisturbed(candidate.record().plan().orElseThrow());
    Optional<CheckedRun> small = ifUndisturbed(candidate).or(() -> runControl(control));
    if (small.isEmpty() || !small.get().verdict().hasSymptom()) {
      return small.isPresent();
    }
    return ifUndisturbed(best)
        .or(() ->
            runControl(control.withOptions(control.options().withNodes(plan().options().nodes()))))
        .filter(large ->
            large.verdict().hasSymptom() && Symptom.of(large).equals(Symptom.of(small.get())))
        .filter(large -> messageTypes(large).equals(messageTypes(small.get())))
        .isPresent();
  }

  /** Returns a run if it can serve as its own control. */
  private static Optional<CheckedRun> ifUndisturbed(CheckedRun run) {
    Plan plan = run.record().plan().orElseThrow();
    return Optional.of(run)
        .filter(_ ->
            !run.record().messages().isEmpty() && plan.equals(Simplifications.undisturbed(plan)));
  }

  private Optional<CheckedRun> runControl(Plan control) {
    return run(RunSpec.of(control, program), true, RunObserver.NONE, limit.deadlineNanos());
  }

  static Set<String> messageTypes(CheckedRun run) {
    return run.record().messages().stream()
        .filter(message -> !message.involvesClient())
        .limit(MAX_COMPARED_MESSAGES)
        .map(message -> JsonSummary.type(JsonSummary.body(message.json())))
        .collect(Collectors.toSet());
  }

  /**
   * Runs a plan as an experiment.
   *
   * @param endNanos the clock's time at which to give up with UNKNOWN
   */
  Trial trial(Plan plan, long endNanos) {
    if (clock.nanoTime() - endNanos > 0) {
      return new Trial(Validity.UNKNOWN);
    }
    return run(RunSpec.of(plan, program), true, RunObserver.NONE, endNanos)
        .map(control -> Trial.of(validityOfControl(control), control.record()))
        .orElse(new Trial(Validity.UNKNOWN));
  }

  /**
   * A control has only hidden the failure from the checkers if a request still hangs, or if the
   * nodes refuse every operation of a function that succeeded in the failing run.
   */
  Validity validityOfControl(CheckedRun control) {
    Set<String> refused = functions(best, Operation::isOk);
    refused.retainAll(functions(control, one -> one.errorKind() == Operation.ErrorKind.REFUSED));
    refused.removeAll(functions(control, Operation::isOk));
    return control.record().hasHungRequest() || !refused.isEmpty()
        ? Validity.INVALID
        : control.verdict().validity();
  }

  private static Set<String> functions(CheckedRun run, Predicate<Operation> isSelected) {
    return run.record().history().stream()
        .filter(isSelected)
        .map(Operation::function)
        .collect(Collectors.toCollection(HashSet::new));
  }

  /** Returns a run's record with its messages. Reruns the test if they were not recorded. */
  RunRecord withMessages(CheckedRun run) {
    RunRecord record = run.record();
    return record.messages().isEmpty() && program.clock() == Clock.VIRTUAL
        ? RunSpec.of(record.plan().orElseThrow(), program)
            .run(RunObserver.NONE, new MessageJournal())
        : record;
  }

  /**
   * Returns a run's record with its messages, and with the source lines that sent them if the run
   * is short or time is left.
   */
  RunRecord withOrigins(CheckedRun run) {
    if (run.record().history().size() > CheckedRun.MAX_SHORT_OPERATIONS && isTimeUp()) {
      return withMessages(run);
    }
    RunSpec spec = RunSpec.of(run.record().plan().orElseThrow(), program);
    return Watchdog.runWhileShrinking(
        hasHung, () -> OriginReplay.addOrigins(withMessages(run), spec));
  }

  /**
   * Runs and checks a test; empty if it was cancelled or refused, or had not ended by the given
   * time.
   */
  Optional<CheckedRun> run(RunSpec spec, boolean hasMessages, RunObserver observer, long endNanos) {
    try {
      return Watchdog.runWhileShrinking(
          hasHung, () -> runVariant(best, spec, hasMessages, observer, clock, endNanos));
    } catch (CancellationException e) {
      return Optional.empty(); // an earlier candidate was adopted
    } catch (Guest.Unsupported e) {
      if (hasFewerNodes(spec.options())) {
        needsAllNodes = true;
      }
      return Optional.empty(); // the refusal of another run must not replace the verdict
    }
  }

  /**
   * Runs and checks a variant of a failed run; empty if it had not ended by the given time, or if
   * the simulator refused a call that the failed run did not make.
   */
  static Optional<CheckedRun> runVariant(
      CheckedRun failed,
      RunSpec spec,
      boolean hasMessages,
      RunObserver observer,
      LimitClock clock,
      long endNanos) {
    var deadline = new Deadline(spec.program(), clock, endNanos);
    RunRecord record =
        spec.record(
            observer.and(deadline), hasMessages ? new MessageJournal() : new MessageJournal(0));
    boolean hasNewRefusal =
        record.logs().refusedCall().isPresent() && failed.record().logs().refusedCall().isEmpty();
    return deadline.hasExpired || hasNewRefusal
        ? Optional.empty()
        : Optional.of(new CheckedRun(record, RunChecker.check(record, true, _ -> {})));
  }

  /** Aborts a run when the time limit expires. The incomplete run is not checked. */
  private static final class Deadline implements RunObserver {

    private final ProgramSource program;
    private final LimitClock clock;
    private final long endNanos;
    private EventLoop loop;
    private long events;
    private boolean hasExpired;

    Deadline(ProgramSource program, LimitClock clock, long endNanos) {
      this.program = program;
      this.clock = clock;
      this.endNanos = endNanos;
    }

    @Override
    public void starts(ActiveRun run) {
      loop = run.loop();
      if (program.clock() == Clock.REAL) {
        loop.after(Math.max(0, endNanos - clock.nanoTime()), this::expire);
      }
    }

    @Override
    public void saw(Packet packet, Fate fate, long nowNanos) {
      if ((++events > MAX_UNTIMED_EVENTS || program.isCostlyToSimulate())
          && clock.nanoTime() - endNanos >= 0) {
        expire();
      }
    }

    private void expire() {
      hasExpired = true;
      loop.stop();
    }
  }
}
