package glomers.bench.runner;

import glomers.bench.network.Services;
import glomers.bench.node.Guest;
import glomers.bench.node.ProgramSource;
import glomers.bench.options.TestOptions;
import glomers.bench.options.TestOptions.Demands;
import glomers.bench.recording.RunRecord;
import glomers.bench.run.RunObserver;
import glomers.bench.run.SeedTest;
import glomers.bench.seed.ClusterPool;
import glomers.bench.seed.Repetition;
import glomers.bench.seed.SeedPool;
import glomers.bench.seed.SeedRun;
import glomers.bench.seed.SeedRun.Detail;
import glomers.bench.verdict.Validity;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Performs runs in parallel, and combines their verdicts in the order of the runs, so the result
 * does not depend on timing. An instance serves one call.
 */
public final class Runner {

  private static final int MIN_SAMPLE = 3;

  /** A request that has been open for longer than this is stuck in the node's loop. */
  private static final long MAX_PENDING_NANOS = 50_000_000;

  /** The most runs of processes that are queued at once. */
  private static final int MAX_QUEUED_CLUSTERS = 1_000;

  private static final Comparator<Finished> MILDEST_FIRST =
      Comparator.comparingInt(run -> run.outcome().harshConditions().size());

  /** Receives the progress of the runs. */
  @FunctionalInterface
  public interface Listener {
    Listener NONE = _ -> {};

    /** Receives each run that has ended, in order, on the caller's thread. */
    void finished(Finished run);

    /** Returns the observer of a run that is about to start. Any thread may call this method. */
    default RunObserver observe(Trial trial) {
      return RunObserver.NONE;
    }

    /** Receives a sentence about a change in how the runs are performed. */
    default void note(String sentence) {}
  }

  private final Policy policy;
  private final Listener listener;
  private final Tally tally = new Tally();
  private final Map<String, Finished> failuresByFinding = new LinkedHashMap<>();

  /** The outcomes of runs that several series share; see {@link #performShared}. */
  private final Map<SeedTest, SeedOutcome> shared = new ConcurrentHashMap<>();

  private Optional<Finished> firstStricterFailure = Optional.empty();
  private List<Series> all = List.of();
  private Optional<ProgramSource> processes = Optional.empty();
  private boolean isTooSlowToSimulate;
  private boolean isOneAtATime;
  private boolean hasNotedSlowSetup;
  private boolean isStopped;

  private Runner(Policy policy, Listener listener) {
    this.policy = policy;
    this.listener = listener;
  }

  /** Performs the runs of each series in turn, until the policy stops them. */
  public static Result run(List<Series> series, Policy policy, Listener listener) {
    Runner runner = new Runner(policy, listener);
    runner.all = series;
    runner.performAll();
    return runner.result();
  }

  /** Performs the runs that a search samples, until the search is over or the policy stops it. */
  public static Result search(Search search, Policy policy, Listener listener) {
    return new Runner(policy, listener).addAll(search.tasks(policy.shard()));
  }

  /**
   * Simulates the runs of a series to estimate a failure rate, and stops after the given time, or
   * at the first run that needs that much processor time or that the simulator refuses.
   */
  public static Tally sample(Series series, int seconds) {
    long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    Policy policy =
        Policy.SWEEP.stopping((last, tally) ->
            last.outcome().isOutOfTime()
                || tally.seeds() >= MIN_SAMPLE && System.nanoTime() - endNanos >= 0);
    Stream<Supplier<Optional<Finished>>> tasks =
        IntStream.range(0, series.size())
            .mapToObj(index -> new Trial(series, index, series.tests().apply(index)))
            .map(trial ->
                () ->
                    ProcessorBudget.perform(
                        trial,
                        () ->
                            trial.performGuarded(Repetition.NEVER, Detail.BRIEF, RunObserver.NONE),
                        () -> seconds,
                        () -> false));
    var runner = new Runner(policy, Listener.NONE);
    try {
      return runner.addAll(tasks.iterator()).tally();
    } catch (Guest.Unsupported _) {
      return runner.tally; // the caller already has a verdict, which a refusal must not replace
    }
  }

  private Result addAll(Iterator<Supplier<Optional<Finished>>> tasks) {
    try (Stream<Optional<Finished>> runs = SeedPool.inOrder(tasks)) {
      for (Iterator<Optional<Finished>> next = runs.iterator(); !isStopped && next.hasNext(); ) {
        next.next().ifPresent(this::add);
      }
    }
    return result();
  }

  private Result result() {
    return new Result(
        tally,
        failuresByFinding.values().stream().sorted(MILDEST_FIRST).toList(),
        firstStricterFailure,
        policy);
  }

  private void add(Finished run) {
    tally.add(run.outcome(), run.isWithinLimits(), run.trial().series().isExploratory());
    if (run.preventsPass() && !run.outcome().isValid()) {
      failuresByFinding.merge(
          run.outcome().findings().stream().findFirst().orElse(""),
          run,
          BinaryOperator.minBy(MILDEST_FIRST));
    }
    if (firstStricterFailure.isEmpty() && run.breaksOnlyStricterRules()) {
      firstStricterFailure = Optional.of(run);
    }
    listener.finished(run);
    isStopped = policy.stop().isDue(run, tally);
  }

  private void performAll() {
    while (!isStopped && remaining().findFirst().isPresent()) {
      try (Stream<Finished> runs = start()) {
        for (Iterator<Finished> next = runs.iterator(); !isStopped && next.hasNext(); ) {
          Finished run = next.next();
          if (fallsBackAfter(run) || slowsDownAfter(run)) {
            break;
          }
          if (run.hasSlowSetup()) {
            noteSlowSetup();
            add(run.uncounted());
          } else {
            add((isTooSlowToSimulate ? run.excusingOwnLoad() : run).excusingBusyMachine());
          }
        }
      } catch (Guest.Unsupported e) {
        processes = Optional.of(policy.fallback().orElseThrow(() -> e).afterRefusal(e));
      }
    }
  }

  private void noteSlowSetup() {
    if (!hasNotedSlowSetup) {
      hasNotedSlowSetup = true;
      listener.note("The nodes' setup timed out with added latency, so such runs do not count.");
    }
  }

  /** Returns the runs of this shard that have not ended. */
  private Stream<Trial> remaining() {
    int total = Math.clamp(all.stream().mapToLong(Series::size).sum(), 0, Integer.MAX_VALUE);
    return policy.shard().places(total).skip(tally.seeds()).mapToObj(this::trial);
  }

  private Trial trial(int position) {
    int order = 0;
    int index = position;
    while (index >= all.get(order).size()) {
      index -= all.get(order++).size();
    }
    SeedTest test = all.get(order).tests().apply(index);
    return new Trial(all.get(order), index, processes.map(test::withProgram).orElse(test));
  }

  /** Starts the remaining runs. Closing the stream cancels those that have not ended. */
  private Stream<Finished> start() {
    return remaining().findFirst().orElseThrow().test().isSimulated()
        ? SeedPool.inOrder(remaining().map(this::task).iterator())
        : ClusterPool.inOrder(remaining().limit(MAX_QUEUED_CLUSTERS).map(this::job).toList());
  }

  private ClusterPool.Job<Finished> job(Trial trial) {
    TestOptions options = trial.test().options();
    return new ClusterPool.Job<>(
        options.nodes().size(),
        options.load().rate(),
        runsAlone(trial),
        pool -> {
          Finished run =
              trial.performAsProcesses(policy.detail(), () -> listener.observe(trial).and(pool));
          // A single test, which keeps all details, reports what happened, as Maelstrom does.
          return runsAlone(trial) && policy.detail() != Detail.FULL ? run.excusingOtherLoad() : run;
        });
  }

  /** Other clusters would distort the metrics of a run that has limits. */
  private boolean runsAlone(Trial trial) {
    return isOneAtATime
        || !trial.series().limits().equals(Limits.NONE)
        || all.size() == 1 && all.getFirst().size() == 1;
  }

  /** Stops running clusters side by side if they may have made this run fail. */
  private boolean slowsDownAfter(Finished run) {
    if (runsAlone(run.trial()) || !run.mayBeDueToBusyMachine()) {
      return false;
    }
    listener.note("A run failed on a busy machine. Repeating it, with one run at a time.");
    isOneAtATime = true;
    return true;
  }

  private Supplier<Finished> task(Trial trial) {
    Repetition repetition = policy.repetition().apply(trial.index());
    if (policy.detail() == Detail.BRIEF) {
      return () -> performShared(trial, repetition);
    }
    if (policy.fallback().isEmpty()) {
      return () -> trial.perform(repetition, policy.detail(), listener.observe(trial));
    }
    Supplier<Finished> run = () -> performWithinAllowance(trial, repetition);
    return () ->
        ProcessorBudget.perform(
                trial, run, policy.fallback().get()::maxSimulationSeconds, () -> false)
            .orElseThrow();
  }

  private Finished performWithinAllowance(Trial trial, Repetition repetition) {
    RunObserver observer = listener.observe(trial);
    OptionalDouble limit = trial.series().limits().messagesPerOperation();
    if (limit.isEmpty()) {
      return trial.performGuarded(repetition, policy.detail(), observer);
    }
    var allowance =
        new MessageAllowance(
            trial.test().options().load(),
            limit.getAsDouble(),
            policy.fallback().orElseThrow().maxSecondsOverLimit());
    return allowance.applyTo(
        trial.performGuarded(repetition, policy.detail(), observer.and(allowance)));
  }

  /**
   * Simulates a run once for all series that differ only in their checks. If the run passes their
   * combined checks, it is valid for each. Otherwise it is simulated again with its own checks.
   */
  private Finished performShared(Trial trial, Repetition repetition) {
    List<Demands> alike =
        all.stream()
            .filter(series -> trial.index() < series.size())
            .map(series -> series.tests().apply(trial.index()))
            .filter(trial.test()::runsLike)
            .map(test -> test.options().demands())
            .toList();
    if (alike.size() > 1) {
      SeedTest joint = trial.test().demanding(alike.stream().reduce(Demands::and).orElseThrow());
      long startNanos = System.nanoTime();
      if (!shared.containsKey(joint)) {
        shared.put(
            joint,
            trial.with(joint).performGuarded(repetition, Detail.BRIEF, RunObserver.NONE).outcome());
      }
      if (shared.get(joint).isValid()) {
        return new Finished(
            trial, shared.get(joint), Optional.empty(), (System.nanoTime() - startNanos) / 1e9);
      }
    }
    return trial.performGuarded(repetition, Detail.BRIEF, RunObserver.NONE);
  }

  /**
   * Returns whether a run exceeded its budget of work in requests to services, while its nodes kept
   * serving their clients. Such a loop is wasteful, but no bug. Only a simulation is aborted for a
   * storm.
   */
  private static boolean onlyPollsServices(SeedRun run) {
    RunRecord record = run.record();
    boolean isStorm =
        record
            .failure()
            .flatMap(RunRecord.Failure::runaway)
            .equals(Optional.of(RunRecord.Runaway.STORM));
    if (!isStorm || run.verdict().validity() != Validity.UNKNOWN) {
      return false;
    }
    long toServices =
        record.messages().stream().filter(one -> Services.NAMES.contains(one.dest())).count();
    return 3 * toServices > record.messages().size() // each of them has a reply
        && record.history().stream()
            .allMatch(
                one -> one.isOk() || one.completedNanos() - one.invokedNanos() < MAX_PENDING_NANOS);
  }

  /** Switches to processes if the nodes need too much processor time to be simulated. */
  private boolean fallsBackAfter(Finished run) {
    boolean isPolling = run.run().filter(Runner::onlyPollsServices).isPresent();
    if (policy.fallback().isEmpty() || !isPolling && !run.outcome().isOutOfTime()) {
      return false;
    }
    String reason =
        isPolling
            ? "Simulating a program that polls a key-value service without a pause is slower than running it"
            : "Simulating this program is slower than running it";
    processes = Optional.of(policy.fallback().get().processes(reason));
    isTooSlowToSimulate = !isPolling;
    isOneAtATime |= isTooSlowToSimulate; // one cluster of these nodes already uses all cores
    return true;
  }
}
