package glomers.bench.runner;

import glomers.bench.engine.LimitClock;
import glomers.bench.node.Guest;
import glomers.bench.node.ProgramSource;
import glomers.bench.options.TestOptions;
import glomers.bench.options.TestOptions.Demands;
import glomers.bench.run.RunObserver;
import glomers.bench.run.RunSpec;
import glomers.bench.runner.Ruling.AllowedRuntimes;
import glomers.bench.runner.RunAttempt.Ending;
import glomers.bench.seed.CheckedRun.Detail;
import glomers.bench.seed.ClusterPool;
import glomers.bench.seed.Repetition;
import glomers.bench.seed.SeedPool;
import glomers.bench.verdict.Diagnostic;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Performs runs in parallel, and combines their verdicts in the order of the runs, so the result
 * does not depend on timing. {@link Ruling} decides what follows each attempt at a run. An instance
 * serves one call.
 */
public final class Runner {

  private static final int MIN_SAMPLE = 3;

  /** The most runs of processes that are queued at once. */
  private static final int MAX_QUEUED_CLUSTERS = 1_000;

  private static final Comparator<RunAttempt> MILDEST_FIRST =
      Comparator.comparingInt(run -> run.summary().harshConditions().size());

  /** Receives the progress of the runs. */
  @FunctionalInterface
  public interface Listener {
    Listener NONE = _ -> {};

    /** Receives each run that has ended, in order, on the caller's thread. */
    void finished(RunAttempt run);

    /** Returns the observer of a run that is about to start. Any thread may call this method. */
    default RunObserver observe(ScheduledRun scheduled) {
      return RunObserver.NONE;
    }

    /**
     * Receives an attempt whose summary does not count, on the caller's thread. The ruling repeats
     * its run, or gives the run another summary.
     */
    default void overruled(RunAttempt attempt, Ruling ruling) {}

    /** Receives the series before each call of {@link #finished}. The last of them may grow. */
    default void planned(List<Series> series) {}
  }

  private final Policy policy;
  private final Listener listener;
  private final Tally tally = new Tally();
  private final Hangs hangs;
  private final Map<String, RunAttempt> failuresByFinding = new LinkedHashMap<>();

  /** The summaries of runs that several series share; see {@link #performShared}. */
  private final Map<RunSpec, RunSummary> shared = new ConcurrentHashMap<>();

  /** The attempts that were followed by another attempt at their run. */
  private final List<RunAttempt> repeated = new ArrayList<>();

  /**
   * The attempts with processes that have ended, and are waiting for earlier runs to be decided.
   */
  private final Map<ScheduledRun, RunAttempt> waiting = new ConcurrentHashMap<>();

  private Optional<RunAttempt> firstStricterFailure = Optional.empty();
  private volatile List<Series> all = List.of();
  private SeedBudget seedBudget = new SeedBudget(_ -> false);

  /** The programs that have left their first runtime. */
  private final Map<Policy.Fallback, ProgramSource> nextRuntimes = new ConcurrentHashMap<>();

  /** The latest run that has to be repeated. */
  private Optional<ScheduledRun> overruled = Optional.empty();

  private boolean isOneAtATime;

  private boolean isStopped;

  private Runner(Policy policy, Listener listener) {
    this.policy = policy;
    this.listener = listener;
    this.hangs = new Hangs(policy.detail(), tally);
  }

  /** Performs the runs of each series in turn, until the policy stops them. */
  public static CombinedResult run(List<Series> series, Policy policy, Listener listener) {
    return run(series, new SeedBudget(_ -> false), policy, listener);
  }

  /** Performs the runs of each series in turn, and as many more of the last as a budget allows. */
  public static CombinedResult run(
      List<Series> series, SeedBudget budget, Policy policy, Listener listener) {
    Runner runner = new Runner(policy, listener);
    runner.all = series;
    runner.seedBudget = budget;
    return runner.decideAll(runner::start);
  }

  /**
   * Performs the runs that a search samples, until the search is over or the policy stops it.
   *
   * @param search creates the search for the program's current runtime
   */
  public static CombinedResult search(Supplier<Search> search, Policy policy, Listener listener) {
    Runner runner = new Runner(policy, listener);
    return runner.decideAll(() ->
        inOrder(
            search
                .get()
                .tasks(policy.shard(), runner.overruled.map(ScheduledRun::index).orElse(0))));
  }

  /**
   * Simulates the runs of a series to estimate a failure rate, and stops after the given time, or
   * at the first run that needs that much processor time or that the simulator refuses.
   */
  public static Tally sample(Series series, LimitClock clock, int seconds) {
    long endNanos = clock.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    Policy policy =
        Policy.SWEEP.stopping((last, tally) ->
            last.summary().isOutOfTime()
                || tally.seeds() >= MIN_SAMPLE && clock.nanoTime() - endNanos >= 0);
    Stream<Supplier<Optional<RunAttempt>>> tasks =
        IntStream.range(0, series.size())
            .mapToObj(index -> new ScheduledRun(series, index, series.specs().apply(index)))
            .map(scheduled ->
                () ->
                    TimeGuard.perform(
                        scheduled,
                        () ->
                            scheduled.performGuarded(
                                Repetition.NEVER, Detail.BRIEF, RunObserver.NONE),
                        clock,
                        () -> seconds,
                        () -> false));
    var runner = new Runner(policy, Listener.NONE);
    try {
      return runner.decideAll(() -> inOrder(tasks.iterator())).tally();
    } catch (Guest.Unsupported _) {
      return runner.tally; // the caller already has a verdict, which a refusal must not replace
    }
  }

  private static Stream<RunAttempt> inOrder(Iterator<Supplier<Optional<RunAttempt>>> tasks) {
    return SeedPool.inOrder(tasks).filter(Optional::isPresent).map(Optional::orElseThrow);
  }

  private CombinedResult result() {
    return new CombinedResult(
        tally,
        List.copyOf(repeated),
        failuresByFinding.values().stream().sorted(MILDEST_FIRST).toList(),
        firstStricterFailure,
        policy);
  }

  private void add(RunAttempt run) {
    tally.add(run.summary(), run.validityUnderLimits(), run.scheduled().series().isExploratory());
    if (run.preventsPass() && !run.summary().isValid()) {
      failuresByFinding.merge(
          run.summary().findings().stream().findFirst().orElse(""),
          run,
          BinaryOperator.minBy(MILDEST_FIRST));
    }
    if (firstStricterFailure.isEmpty() && run.breaksOnlyStricterRules()) {
      firstStricterFailure = Optional.of(run);
    }
    all = seedBudget.revise(all, run);
    listener.planned(all);
    listener.finished(run);
    isStopped = policy.stop().test(run, tally);
  }

  /**
   * Decides the attempts in order. If a run has to be repeated, the later attempts are cancelled.
   *
   * @param start starts the runs that have no summary yet
   */
  private CombinedResult decideAll(Supplier<Stream<RunAttempt>> start) {
    boolean isAccepted;
    do {
      isAccepted = true;
      try (Stream<RunAttempt> attempts = start.get()) {
        Iterator<RunAttempt> next = attempts.iterator();
        while (isAccepted && !isStopped && next.hasNext()) {
          isAccepted = decide(hangs.examine(next.next()));
        }
        if (isStopped && tally.failed() == 0) {
          addWaitingFailure();
        }
      }
    } while (!isAccepted || !isStopped && remaining().findFirst().isPresent());
    return result();
  }

  /** Keeps a run without a verdict from hiding a bug that a later run has already shown. */
  private void addWaitingFailure() {
    List<RunAttempt> ended =
        waiting.values().stream()
            .sorted(
                Comparator.comparingInt((RunAttempt run) -> all.indexOf(run.scheduled().series()))
                    .thenComparingInt(run -> run.scheduled().index()))
            .toList();
    for (RunAttempt run : ended) {
      if (Ruling.after(repeated, run, allowedRuntimes(run.scheduled()))
              instanceof Ruling.Accept(RunSummary summary)
          && summary.validity().isFailure()) {
        failuresByFinding.clear(); // the run without a verdict no longer explains the result
        add(run.accepting(summary));
        return;
      }
    }
  }

  /** Applies the ruling on an attempt, and returns whether its run has a summary. */
  private boolean decide(RunAttempt run) {
    if (!run.scheduled().spec().isSimulated()) {
      waiting.remove(run.scheduled());
    }
    Ruling ruling = Ruling.after(repeated, run, allowedRuntimes(run.scheduled()));
    if (!ruling.equals(new Ruling.Accept(run.summary()))) {
      if (!run.mayBeDueToRefusal()) {
        tally.addWarnings(run.summary());
      }
      listener.overruled(run, ruling);
    }
    if (ruling instanceof Ruling.Accept(RunSummary summary)) {
      add(run.accepting(summary));
      return true;
    }
    repeated.add(run.with(run.summary(), Optional.empty())); // its events may be large
    overruled = Optional.of(run.scheduled());
    if (ruling == Ruling.Repeat.ON_NEXT_RUNTIME) {
      Policy.Fallback runtimes =
          policy
              .fallback()
              .apply(run.scheduled().series())
              .orElseThrow(() -> run.refusal().orElseThrow());
      nextRuntimes.put(runtimes, runtimeAfter(run, runtimes));
    }
    // One cluster of nodes that exceed the budget already uses all cores.
    isOneAtATime |= ruling == Ruling.Repeat.ALONE || run.ending() == Ending.OVER_BUDGET;
    return false;
  }

  private AllowedRuntimes allowedRuntimes(ScheduledRun scheduled) {
    if (policy.fallback().apply(scheduled.series()).orElse(null)
        instanceof Policy.Fallback runtimes) {
      return runtimes.allowsProcesses() ? AllowedRuntimes.ALL : AllowedRuntimes.SIMULATORS;
    }
    return scheduled.spec().plan().isPresent() ? AllowedRuntimes.SAME : AllowedRuntimes.SIMULATORS;
  }

  private static ProgramSource runtimeAfter(RunAttempt attempt, Policy.Fallback runtimes) {
    if (attempt.mayBeDueToRefusal()) {
      return runtimes.afterRefusal(attempt.refusal().orElseThrow());
    }
    String program =
        attempt.ending() == Ending.POLLING
            ? "a program that polls a key-value service without a pause"
            : "this program";
    return runtimes.processes("Simulating " + program + " is slower than running it");
  }

  /** Returns the runs of this shard that have not ended. */
  private Stream<ScheduledRun> remaining() {
    int total = Math.clamp(all.stream().mapToLong(Series::size).sum(), 0, Integer.MAX_VALUE);
    return policy.shard().places(total).skip(tally.seeds()).mapToObj(this::scheduled);
  }

  private ScheduledRun scheduled(int position) {
    int order = 0;
    int index = position;
    while (index >= all.get(order).size()) {
      index -= all.get(order++).size();
    }
    RunSpec spec = all.get(order).specs().apply(index);
    Optional<ProgramSource> nextRuntime =
        policy.fallback().apply(all.get(order)).map(nextRuntimes::get);
    return new ScheduledRun(all.get(order), index, nextRuntime.map(spec::withProgram).orElse(spec));
  }

  /** Starts the remaining runs. Closing the stream cancels those that have not ended. */
  private Stream<RunAttempt> start() {
    return remaining().findFirst().map(next -> next.spec().isSimulated()).orElse(true)
        ? SeedPool.inOrder(remaining().map(this::task).iterator())
        : ClusterPool.inOrder(remaining().limit(MAX_QUEUED_CLUSTERS).map(this::job).toList());
  }

  /** Processes are not deterministic, so an attempt that has ended is kept when others restart. */
  private ClusterPool.Job<RunAttempt> job(ScheduledRun scheduled) {
    TestOptions options = scheduled.spec().options();
    boolean isAlone = runsAlone(scheduled);
    boolean stopsEarly = repeated.stream().noneMatch(one -> one.ending() == Ending.WRONG_REPLY);
    return new ClusterPool.Job<>(
        options.nodes().size(),
        options.load().rate(),
        isAlone,
        pool -> {
          if (waiting.containsKey(scheduled)) {
            return waiting.get(scheduled);
          }
          RunAttempt run =
              scheduled.performAsProcesses(
                  policy.detail(), listener.observe(scheduled).and(pool), isAlone, stopsEarly);
          // Cancellation can look like a node's crash.
          if (!Thread.currentThread().isInterrupted()) {
            waiting.put(scheduled, run);
          }
          return run;
        });
  }

  /** Other clusters would distort the metrics of a run that has limits. */
  private boolean runsAlone(ScheduledRun scheduled) {
    return isOneAtATime
        || !scheduled.series().limits().equals(Limits.NONE)
        || all.size() == 1 && all.getFirst().size() == 1;
  }

  private Supplier<RunAttempt> task(ScheduledRun scheduled) {
    Repetition repetition = policy.repetition().apply(scheduled.index());
    if (policy.detail() == Detail.BRIEF) {
      return () -> performShared(scheduled, repetition);
    }
    if (allowedRuntimes(scheduled) != AllowedRuntimes.ALL) {
      return () -> scheduled.perform(repetition, policy.detail(), observer(scheduled));
    }
    Policy.Fallback fallback = policy.fallback().apply(scheduled.series()).orElseThrow();
    Supplier<RunAttempt> run =
        () ->
            scheduled.performWithin(
                fallback.maxWork(scheduled.spec()), policy.detail(), observer(scheduled));
    return () ->
        TimeGuard.perform(scheduled, run, policy.limitClock(), fallback::guardSeconds, () -> false)
            .orElseThrow();
  }

  private RunObserver observer(ScheduledRun scheduled) {
    return seedBudget.observe(all, scheduled, listener.observe(scheduled));
  }

  /**
   * Simulates a run once for all series that differ only in their checks. If the run passes their
   * combined checks, it is valid for each. Otherwise it is simulated again with its own checks. A
   * run with an {@code unanswered-call} warning is also simulated again, because {@link Hangs}
   * needs its record.
   */
  private RunAttempt performShared(ScheduledRun scheduled, Repetition repetition) {
    List<Demands> alike =
        all.stream()
            .filter(series -> scheduled.index() < series.size())
            .map(series -> series.specs().apply(scheduled.index()))
            .filter(scheduled.spec()::runsLike)
            .map(spec -> spec.options().demands())
            .toList();
    if (alike.size() > 1) {
      RunSpec joint = scheduled.spec().demanding(alike.stream().reduce(Demands::and).orElseThrow());
      long startNanos = System.nanoTime();
      if (!shared.containsKey(joint)) {
        shared.put(
            joint,
            scheduled
                .with(joint)
                .performGuarded(repetition, Detail.BRIEF, RunObserver.NONE)
                .summary());
      }
      if (shared.get(joint).isValid()
          && !shared.get(joint).hasWarning(Diagnostic.UNANSWERED_CALL)) {
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        return new RunAttempt(
            scheduled,
            Ending.COMPLETE,
            shared.get(joint),
            Optional.empty(),
            seconds,
            Optional.empty());
      }
    }
    return scheduled.performGuarded(repetition, Detail.BRIEF, RunObserver.NONE);
  }
}
