package glomers.bench.shrink;

import static java.util.function.Predicate.not;

import glomers.bench.engine.Decisions.Kind;
import glomers.bench.engine.LimitClock;
import glomers.bench.explain.Trial;
import glomers.bench.history.Operation;
import glomers.bench.node.ProgramSource;
import glomers.bench.options.TestOptions;
import glomers.bench.plan.DecisionName;
import glomers.bench.plan.Plan;
import glomers.bench.recording.RunRecord;
import glomers.bench.run.RunObserver;
import glomers.bench.run.RunSpec;
import glomers.bench.seed.CheckedRun;
import glomers.bench.seed.ClusterPool;
import glomers.bench.verdict.Validity;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs the candidates of a {@link Shrinker} as processes. One run can take half a minute, most of
 * it waiting, so there is time for only a few in sequence. The shrinker's steps therefore only
 * propose their candidates. A <em>round</em> then runs all of them side by side, and adopts the
 * smallest that fails.
 *
 * <p>Processes are not deterministic, so each plan runs several times.
 *
 * <p>A plan runs up to five times. Shrinking may take 60 s by default, or 300 s in the {@code
 * shrink} command, and the experiments that find the cause may take another half of that time.
 */
final class ProcessAttempts extends Attempts {

  /** The most plans in one round. The steps propose the others again for the next round. */
  private static final int MAX_PLANS = 48;

  /** The most seeds that are tried for one size of run. */
  private static final int MAX_SEEDS = 12;

  /**
   * A test that may replace the current plan.
   *
   * @param operations the most operations that it invokes
   * @param size the number of elements that its plan has, or is expected to have
   * @param runs how often it is run
   */
  private record Candidate(RunSpec spec, int operations, int size, int runs) {}

  private final Set<Candidate> proposed = new LinkedHashSet<>();

  /** The combined verdict of each candidate that has completed all its runs. */
  private final Map<Candidate, Validity> verdicts = new HashMap<>();

  private int proposedPlans;
  private boolean isFirstRound = true;
  private Optional<Replays> replays = Optional.empty();

  ProcessAttempts(
      ProgramSource program,
      CheckedRun failed,
      Symptom symptom,
      LimitClock clock,
      TimeLimit limit,
      IntConsumer progress) {
    super(program, failed, symptom, clock, limit, progress);
  }

  /** Proposes the candidates for the next round, and adopts none. */
  @Override
  OptionalInt accept(int candidates, IntFunction<Plan> candidate) {
    for (int index = 0; index < candidates && proposedPlans < MAX_PLANS; index++) {
      Plan plan = candidate.apply(index);
      // A run without operations can fail only if a node crashes by itself.
      boolean mayFail = !plan.operations().isEmpty() || best().record().failure().isPresent();
      // Processes vary more in their start than these decisions do.
      Candidate next =
          candidate(withoutNeedlessProbes(plan.without(plan.named(Set.of(Kind.START)))));
      Optional<Candidate> control = control(next);
      boolean isOwnControl = control.filter(one -> one.spec().equals(next.spec())).isPresent();
      if (mayFail && (!isOwnControl || isUndisturbed(plan())) && propose(next)) {
        control.filter(_ -> !isOwnControl).ifPresent(this::propose);
        proposedPlans++;
      }
    }
    return OptionalInt.empty();
  }

  /** Proposes the seeds for the next round, and adopts none. */
  @Override
  boolean acceptSeed(
      int seeds, IntFunction<TestOptions> options, int maxOperations, long endNanos) {
    List<TestOptions> sameSize =
        IntStream.range(0, seeds)
            .mapToObj(options)
            .filter(not(this::hasFewerNodes))
            .limit(MAX_SEEDS)
            .toList();
    for (TestOptions seeded : sameSize) {
      var spec = new RunSpec(seeded, program, plan().arguments());
      // Expect a decision for each operation, and one for the start of each node.
      int size = 2 * (spec.options().nodes().size() + maxOperations);
      propose(new Candidate(spec, maxOperations, size, 1));
    }
    return false;
  }

  private Candidate candidate(Plan plan) {
    return new Candidate(
        RunSpec.of(plan, program),
        plan.operations().size(),
        Shrunk.elements(plan),
        Shrinker.REAL_TIME_TRIES);
  }

  /** Spares a round for removing the probes, if the anomaly precedes them. */
  private Plan withoutNeedlessProbes(Plan plan) {
    List<Operation> evidence = symptom.in(best()).orElseThrow().operations();
    return evidence.stream().anyMatch(Operation::isOk)
            && evidence.stream().noneMatch(Operation::isRecovery)
        ? plan.withoutProbes()
        : plan;
  }

  /**
   * Returns the undisturbed run that a candidate with fewer nodes must pass, because a program may
   * rely on the number of nodes. It is ordered before the candidate.
   */
  private Optional<Candidate> control(Candidate candidate) {
    return candidate
        .spec()
        .plan()
        .filter(plan -> hasFewerNodes(plan.options()))
        .map(Simplifications::undisturbed)
        .map(plan ->
            new Candidate(
                RunSpec.of(plan, program), plan.operations().size(), Shrunk.elements(plan), 1));
  }

  /** Returns whether both clusters fail without faults, and send the same types of messages. */
  private boolean failsLikeBest(CheckedRun smaller) {
    return isUndisturbed(plan()) && messageTypes(smaller).equals(messageTypes(best()));
  }

  /** Ignores the timing, which varies between runs of processes anyway. */
  private static boolean isUndisturbed(Plan plan) {
    return Simplifications.withoutTiming(plan).equals(Simplifications.undisturbed(plan));
  }

  private boolean passesControl(Candidate candidate) {
    return control(candidate).stream()
        .allMatch(control -> verdicts.containsKey(control) && !verdicts.get(control).isFailure());
  }

  private boolean propose(Candidate candidate) {
    return candidate.size() < Shrunk.elements(plan())
        && !verdicts.containsKey(candidate)
        && proposed.add(candidate);
  }

  /** Returns whether a step has proposed a candidate that has not been tried. */
  boolean hasProposals() {
    return !proposed.isEmpty();
  }

  /** Returns whether a round could end before the deadline. The first round is always tried. */
  boolean hasTimeForRound() {
    RunRecord record = best().record();
    long waitNanos = isFirstRound ? 0 : record.timing().elapsedNanos() - plan().endNanos();
    return !isTimeUp() && limit.deadlineNanos() - clock.nanoTime() > waitNanos;
  }

  /** Runs the proposed candidates, and adopts the smallest that reproduces the symptom. */
  void runRound() {
    List<Candidate> candidates = new ArrayList<>(proposed);
    candidates.sort(Comparator.comparingInt(Candidate::size));
    proposed.clear();
    proposedPlans = 0;
    isFirstRound = false;
    run(candidates, limit.deadlineNanos());
  }

  /**
   * Returns how often the current plan fails; empty if that could not be measured in time.
   *
   * @param endNanos the clock's time at which to give up
   */
  Optional<Replays> replays(long endNanos) {
    run(List.of(), endNanos);
    return replays;
  }

  /** Runs candidates until one is adopted, and then the current plan if it is still unmeasured. */
  private void run(List<Candidate> candidates, long endNanos) {
    Candidate current = candidate(plan());
    List<Candidate> all =
        Stream.concat(candidates.stream(), Stream.of(current).filter(_ -> replays.isEmpty()))
            .toList();
    try (Stream<Optional<CheckedRun>> stream = start(all, endNanos)) {
      Iterator<Optional<CheckedRun>> results = stream.iterator();
      for (Candidate candidate : all) {
        List<CheckedRun> runs = take(results, candidate);
        if (runs.size() < candidate.runs()) {
          return;
        }
        countAttempt();
        List<CheckedRun> failed = runs.stream().filter(this::hasSymptom).toList();
        var outcome = new Replays(failed.size(), runs.size());
        if (candidate == current) {
          replays = Optional.of(outcome);
        } else if (isGoodEnough(outcome)
            && (passesControl(candidate) || failsLikeBest(failed.getFirst()))) {
          adopt(withDecisionsOfAll(failed.getFirst(), runs));
          replays = Optional.of(outcome).filter(_ -> candidate.spec().plan().isPresent());
          reportProgress();
          return;
        }
        reportProgress();
      }
    }
  }

  private boolean hasSymptom(CheckedRun run) {
    return run.verdict().hasSymptom() && symptom.in(run).isPresent();
  }

  /** A plan that usually fails is worth more than a smaller one that seldom does. */
  private boolean isGoodEnough(Replays outcome) {
    return outcome.areReliable()
        || outcome.failed() > 0 && replays.filter(Replays::areReliable).isEmpty();
  }

  /**
   * Returns a run whose plan has the decisions that any of the given runs used. That plan describes
   * each of those runs, so their outcomes are its replays.
   */
  private static CheckedRun withDecisionsOfAll(CheckedRun run, List<CheckedRun> all) {
    SortedMap<DecisionName, Long> used = new TreeMap<>();
    all.forEach(one -> used.putAll(one.record().plan().orElseThrow().decisions()));
    RunRecord record = run.record();
    return new CheckedRun(
        record.withPlan(record.plan().orElseThrow().withDecisions(used)), run.verdict());
  }

  /** Runs a plan several times, and returns VALID only if all those runs pass. */
  @Override
  Trial trial(Plan plan, long endNanos) {
    Candidate control = candidate(plan);
    double recoveryNanos = plan.hasFinalPhase() ? 1e9 * plan.options().load().recoverySeconds() : 0;
    if (!verdicts.containsKey(control)
        && endNanos - clock.nanoTime() > plan.endNanos() + recoveryNanos) {
      try (Stream<Optional<CheckedRun>> results = start(List.of(control), endNanos)) {
        take(results.iterator(), control);
      }
    }
    return new Trial(verdicts.getOrDefault(control, Validity.UNKNOWN));
  }

  /** Returns a candidate's runs, and records its verdict unless time ran out before their end. */
  private List<CheckedRun> take(Iterator<Optional<CheckedRun>> results, Candidate candidate) {
    List<CheckedRun> runs = new ArrayList<>();
    while (runs.size() < candidate.runs()
        && results.next().orElse(null) instanceof CheckedRun run) {
      runs.add(run);
    }
    if (runs.size() == candidate.runs()) {
      verdicts.put(candidate, Collections.max(runs.stream().map(this::validityOfControl).toList()));
    }
    return runs;
  }

  private Stream<Optional<CheckedRun>> start(List<Candidate> candidates, long endNanos) {
    return ClusterPool.inOrder(
        candidates.stream()
            .flatMap(one -> Collections.nCopies(one.runs(), job(one, endNanos)).stream())
            .toList());
  }

  private ClusterPool.Job<Optional<CheckedRun>> job(Candidate candidate, long endNanos) {
    RunSpec spec = candidate.spec();
    TestOptions options = spec.options();
    return new ClusterPool.Job<>(
        options.nodes().size(),
        Math.min(options.load().rate(), candidate.operations()),
        false,
        observer -> {
          RunObserver stop =
              spec.plan().isPresent()
                  ? RunObserver.NONE
                  : EarlyStop.atSymptom(options, symptom, candidate.operations());
          return clock.nanoTime() - endNanos < 0
              ? program.isolated(
                  own -> run(spec.withProgram(own), true, observer.and(stop), endNanos))
              : Optional.empty();
        });
  }
}
