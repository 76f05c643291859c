package glomers.bench.shrink;

import glomers.bench.engine.Clock;
import glomers.bench.engine.Decisions.Kind;
import glomers.bench.engine.LimitClock;
import glomers.bench.explain.Explainer;
import glomers.bench.node.Guest;
import glomers.bench.node.ProgramSource;
import glomers.bench.options.Setting;
import glomers.bench.options.Settings;
import glomers.bench.options.TestOptions;
import glomers.bench.options.TestOptions.NemesisKind;
import glomers.bench.plan.DecisionName;
import glomers.bench.plan.Plan;
import glomers.bench.plan.PlannedOperation;
import glomers.bench.recording.RunRecord;
import glomers.bench.run.RunObserver;
import glomers.bench.run.RunSpec;
import glomers.bench.seed.CheckedRun;
import glomers.bench.shrink.Shrunk.Extent;
import glomers.bench.verdict.RunChecker;
import glomers.bench.verdict.RunVerdict;
import glomers.bench.verdict.WrongReplies;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntConsumer;

/**
 * Searches for the smallest run that has the same {@link Symptom} as a failing run.
 *
 * <p>The cost of an attempt is proportional to the length of its run, so the steps that can remove
 * the most come first: truncating the run at the anomaly, keeping only what the anomaly involves,
 * and searching very short runs with new seeds. Delta debugging removes the rest (Zeller and
 * Hildebrandt, "Simplifying and Isolating Failure-Inducing Input", 2002), and a last step makes the
 * result easier to read. With processes, the steps work in rounds; see {@link ProcessAttempts}.
 *
 * <p>These rules also apply:
 *
 * <ul>
 *   <li>A simulated result is called <em>smallest</em> only if no single element could be removed.
 *       Its values are renumbered only if it still fails that way.
 *   <li>The final phase is removed only if the failure does not need it. A plan without it never
 *       fails because the nodes have not converged, so no value counts as {@code lost}.
 *   <li>A correct node may refuse the few requests of a tiny run. A missed fraction of availability
 *       is therefore not shrunk. Unless the node {@linkplain WrongReplies#isRejection rejected} the
 *       request, {@code never-ok} needs a recovery deadline, which only a simulation can be given
 *       afterwards.
 *   <li>A failure before the clients start is not shrunk. Only the {@code shrink} command shrinks a
 *       hang.
 *   <li>All simulated failures share one time limit, which includes the replays of the original
 *       run. The experiments that find the cause may take another quarter of that time.
 * </ul>
 */
public final class Shrinker {

  /** How often a plan is tried on real time, where it is not deterministic. */
  public static final int REAL_TIME_TRIES = 5;

  /** Delta debugging is cheap for a run with this many operations. */
  private static final int FEW_OPERATIONS = 10;

  /** The largest number of operations for which all pairs are tried. */
  private static final int MAX_PAIRED = 30;

  /**
   * The operation counts of the short runs with new seeds, in the order in which they are tried.
   */
  private static final List<Integer> TINY_SIZES = List.of(4, 12, 30, 80);

  private static final int SEEDS_PER_SIZE = 12;
  private static final int SEEDS_PER_DEEP_SIZE = 600;
  private static final int SEEDS_PER_REMOVAL = 100;

  /** The experiments on the smallest run may take one part in this many of the time limit. */
  private static final int EXPERIMENT_SHARE = 4;

  /** Processes need a larger share, which must also cover the replays of the smallest plan. */
  private static final int PROCESS_EXPERIMENT_SHARE = 2;

  private final Attempts attempts;
  private final LimitClock clock;
  private final TimeLimit limit;
  private final Symptom symptom;
  private final long startNanos;
  private final long budgetNanos;
  private final boolean isSimulated;
  private final boolean isCostly;

  /** Whether the original run had random message loss. If not, a smaller run may not add any. */
  private final boolean canLose;

  private final TestOptions originalOptions;

  private Shrinker(
      ProgramSource program,
      CheckedRun failed,
      Symptom symptom,
      LimitClock clock,
      long startNanos,
      int maxSeconds,
      IntConsumer progress) {
    this.symptom = symptom;
    this.clock = clock;
    this.startNanos = startNanos;
    this.budgetNanos = TimeUnit.SECONDS.toNanos(maxSeconds);
    this.limit = new TimeLimit(startNanos, budgetNanos);
    this.isSimulated = program.clock() == Clock.VIRTUAL;
    this.attempts =
        isSimulated
            ? new Attempts(program, failed, symptom, clock, limit, progress)
            : new ProcessAttempts(program, failed, symptom, clock, limit, progress);
    this.isCostly = program.isCostlyToSimulate();
    this.canLose = !plan().named(Set.of(Kind.LOSS)).isEmpty() && !plan().hasAdaptiveDrops();
    this.originalOptions = plan().options();
  }

  /**
   * Shrinks a run that has failed, without first reproducing the failure.
   *
   * @param failed the failed run, recorded with its messages and its plan
   * @param startNanos the clock's time from which the time limit counts
   * @return the smallest run found; empty if a correct node could also fail a smaller run
   */
  public static Optional<Shrunk> shrink(
      ProgramSource program,
      CheckedRun failed,
      LimitClock clock,
      long startNanos,
      int maxSeconds,
      IntConsumer progress) {
    long endNanos = startNanos + TimeUnit.SECONDS.toNanos(maxSeconds);
    CheckedRun start = withRecoveryDeadline(failed, program, clock, endNanos).orElse(failed);
    return Symptom.of(start)
        .map(symptom ->
            new Shrinker(program, start, symptom, clock, startNanos, maxSeconds, progress)
                .shrink());
  }

  /**
   * Repeats a simulation that failed with {@code never-ok}, and lets the clients retry for as long
   * as the test took. A smaller run then still gives a correct node the time to become ready.
   */
  private static Optional<CheckedRun> withRecoveryDeadline(
      CheckedRun failed, ProgramSource program, LimitClock clock, long endNanos) {
    if (program.clock() != Clock.VIRTUAL || canShrink(failed) || !Symptom.isNeverOk(failed)) {
      return Optional.empty();
    }
    Plan plan = failed.record().plan().orElseThrow();
    TestOptions.Load load = plan.options().load();
    TestOptions options =
        Settings.NONE
            .with(Setting.RECOVERY_DEADLINE, load.timeLimitSeconds() + load.recoverySeconds())
            .applyTo(plan.options());
    RunSpec retrying = RunSpec.of(plan.withOptions(options).withFinalPhase(), program);
    try {
      return Attempts.runVariant(failed, retrying, true, RunObserver.NONE, clock, endNanos)
          .filter(Symptom::isNeverOk);
    } catch (Guest.Unsupported _) {
      return Optional.empty(); // the refusal of a longer run must not replace the verdict
    }
  }

  /**
   * Returns whether a failed run has an anomaly that would indicate a bug in a smaller run too. If
   * not, a simulation may still be shrunk under a recovery deadline.
   */
  public static boolean canShrink(CheckedRun failed) {
    return Symptom.of(failed).isPresent();
  }

  private Plan plan() {
    return attempts.plan();
  }

  private boolean isAdaptive() {
    return originalOptions.adversity().isAdaptive();
  }

  private Shrunk shrink() {
    return attempts instanceof ProcessAttempts rounds ? shrinkInRounds(rounds) : shrinkInSteps();
  }

  /** Omits the steps that only make a run easier to read, because each would take a round. */
  private Shrunk shrinkInRounds(ProcessAttempts rounds) {
    CheckedRun original = attempts.best();
    boolean isMinimal = false;
    while (!attempts.isTimeUp()) {
      takeBigSteps();
      removeAllThatCanGo();
      isMinimal = !rounds.hasProposals() && !attempts.isTimeUp();
      if (isMinimal || !rounds.hasTimeForRound()) {
        break;
      }
      rounds.runRound();
    }
    long endNanos = clock.nanoTime() + budgetNanos / PROCESS_EXPERIMENT_SHARE;
    return result(original, attempts.best(), isMinimal, rounds.replays(endNanos), endNanos);
  }

  private Shrunk shrinkInSteps() {
    CheckedRun original = attempts.best();
    takeBigSteps();
    Optional<CheckedRun> minimal = Optional.empty();
    for (Plan before = null; !plan().equals(before) && !attempts.isTimeUp(); ) {
      removeAllThatCanGo();
      if (!attempts.isTimeUp()) {
        minimal = Optional.of(attempts.best());
        expectLittleGain();
      }
      if (attempts.best().record().isRunaway()) {
        break; // each further attempt would use up the whole budget of work, for little gain
      }
      before = plan();
      simplify();
      if (plan().equals(before) && plan().operations().size() <= MAX_PAIRED) {
        removeWhatCannotGoAlone();
      }
    }
    // If time ran out during the last round, prefer the earlier result that is known to be minimal,
    // unless it is larger.
    CheckedRun smallest =
        minimal
            .filter(run ->
                Shrunk.elements(run.record().plan().orElseThrow()) <= Shrunk.elements(plan()))
            .orElse(attempts.best());
    boolean isMinimal = minimal.filter(run -> run == smallest).isPresent();
    long endNanos = clock.nanoTime() + budgetNanos / EXPERIMENT_SHARE;
    return result(original, smallest, isMinimal, Optional.empty(), endNanos);
  }

  /**
   * Explains the smallest run. The experiments have their own time limit, because shrinking may use
   * all. If a plan seldom fails, a smaller or changed plan may pass by chance, which proves
   * nothing.
   */
  private Shrunk result(
      CheckedRun original,
      CheckedRun smallest,
      boolean isMinimal,
      Optional<Replays> replays,
      long endNanos) {
    RunRecord record = attempts.withOrigins(smallest);
    CheckedRun checked = new CheckedRun(record, RunChecker.check(record));
    RunVerdict verdict = checked.verdict().startingWith(symptom.in(checked).orElseThrow());
    boolean isReliable = isSimulated || replays.filter(Replays::areReliable).isPresent();
    CheckedRun explained =
        new CheckedRun(
            record,
            isReliable
                ? Explainer.tested(
                    verdict,
                    record,
                    original.record(),
                    plan -> attempts.trial(plan, endNanos),
                    isMinimal)
                : Explainer.explained(verdict, record, original.record()));
    Extent ifFinished = isReliable ? Extent.MINIMAL : Extent.INTERMITTENT;
    Plan smallestPlan = smallest.record().plan().orElseThrow();
    // A crash ends the run anyway, and the final phase tests more of a fixed program.
    return new Shrunk(
        record.failure().isPresent() && !smallestPlan.hasFinalPhase()
            ? smallestPlan.withFinalPhase()
            : smallestPlan,
        explained,
        symptom.in(explained).orElseThrow(),
        attempts.count(),
        (clock.nanoTime() - startNanos) / 1e9,
        isMinimal ? ifFinished : smallest == original ? Extent.NONE : Extent.PARTIAL,
        replays);
  }

  /**
   * Lets shrinking end early. An attempt on real time is too slow for that, and under adaptive
   * faults a long search with other seeds still removes operations.
   */
  private void expectLittleGain() {
    if (isSimulated && !isAdaptive()) {
      limit.expectLittleGain(clock.nanoTime());
    }
  }

  // ------------------------------------------------------------------------------------ big steps

  private Slices slices() {
    return new Slices(attempts.best(), symptom);
  }

  private boolean isLarge() {
    return plan().operations().size() > FEW_OPERATIONS && !attempts.isTimeUp();
  }

  private void takeBigSteps() {
    if (attempts.accept(slices().tiny())) {
      return;
    }
    // A run that needs its final phase cannot be truncated, so each attempt on it is as slow as the
    // original run. In that case, search short runs with new seeds first.
    boolean searchesFirst = symptom.needsFinalPhase() && !isAdaptive();
    if (searchesFirst) {
      searchTinyRuns();
    }
    Plan slice = slices().aboutTheSubject();
    attempts.accept(List.of(Simplifications.withoutTiming(slice), slice, slices().cutOff()));
    attempts.accept(plan().withFaults(List.of()));
    removeKindsOfDecisions();
    if (!searchesFirst && searchTinyRuns()) {
      attempts.accept(slices().cutOff());
      removeKindsOfDecisions();
    }
    if (isAdaptive()) {
      mergeIntoPartitions();
    }
    if (isLarge()) {
      attempts.accept(slices().aboutTheSubject());
    }
    cutTheEnd();
  }

  /**
   * Searches for the symptom in short runs with new seeds and an increasing number of operations.
   */
  private boolean searchTinyRuns() {
    var tests = new TinyTests(originalOptions, plan());
    long endNanos = clock.nanoTime() + budgetNanos / 2;
    for (int size : TINY_SIZES) {
      // Under adaptive faults, a deep bug takes several elections and appears in few seeds, so the
      // larger sizes get more seeds.
      int seeds =
          isAdaptive() && size > TINY_SIZES.getFirst() ? SEEDS_PER_DEEP_SIZE : SEEDS_PER_SIZE;
      long sizeEndNanos = endNanos - (endNanos - clock.nanoTime()) / 4;
      if (isLarge()
          && 3 * size <= 2 * plan().operations().size()
          && attempts.acceptSeed(seeds, index -> tests.get(size, index), size, sizeEndNanos)) {
        return true;
      }
    }
    return false;
  }

  /** Tries to remove all decisions at once, and then each group, such as all preemptions. */
  private void removeKindsOfDecisions() {
    if (!attempts.accept(plan().withOnly(Set.of()))
        && !attempts.accept(Simplifications.withoutTiming(plan()))) {
      Simplifications.TIMING.forEach(kinds -> attempts.accept(plan().without(plan().named(kinds))));
    }
    attempts.accept(Simplifications.duplicatingOnly(plan(), List.of()));
  }

  /**
   * Replaces the many individual messages that the adaptive nemesis dropped with a few partitions.
   */
  private void mergeIntoPartitions() {
    keepFewer(plan -> plan.named(Set.of(Kind.COPY)), Simplifications::duplicatingOnly);
    keepFewer(Simplifications::heldMessages, Simplifications::holdingOnly);
    if (plan().faults().stream().noneMatch(fault -> fault.kind() == NemesisKind.PARTITION)
        && !attempts.isTimeUp()) {
      merge(MergedLosses.in(plan(), attempts.withMessages(attempts.best()).messages()));
    }
  }

  /**
   * Tries to apply all the partitions at once. If the symptom disappears, tries each half
   * recursively.
   */
  private void merge(List<MergedLosses> partitions) {
    Plan merged = plan();
    for (MergedLosses partition : partitions) {
      merged = partition.applyTo(merged);
    }
    if (!attempts.accept(merged) && partitions.size() > 1) {
      merge(partitions.subList(0, partitions.size() / 2));
      merge(partitions.subList(partitions.size() / 2, partitions.size()));
    }
  }

  /** Truncates the run to its shortest failing prefix, doubling the length in each attempt. */
  private void cutTheEnd() {
    List<Plan> prefixes = new ArrayList<>();
    for (int count = 4; count < plan().operations().size(); count *= 2) {
      prefixes.add(Simplifications.firstOf(plan(), count));
    }
    // If the anomaly occurs before the final phase, the run has already been truncated at the
    // anomaly.
    if (symptom.needsFinalPhase()) {
      attempts.accept(prefixes);
    } else if (attempts.best().record().failure().isPresent() && !plan().faults().isEmpty()) {
      // The end of a fault may have caused the crash, and the final phase ends the faults earlier.
      attempts.accept(prefixes.stream().map(Plan::withFinalPhase).toList());
    }
  }

  // ------------------------------------------------------------------------------ delta debugging

  /** Removes elements until no single one can be removed, or until time is up. */
  private void removeAllThatCanGo() {
    for (Plan before = null; !plan().equals(before) && !attempts.isTimeUp(); ) {
      before = plan();
      attempts.accept(slices().cutOff());
      attempts.accept(plan().withFaults(List.of()));
      if (!symptom.needsFinalPhase()) {
        attempts.accept(plan().withoutFinalPhase());
      }
      attempts.accept(plan().withoutProbes());
      attempts.accept(Simplifications.firstOf(plan(), plan().operations().size()));
      if (plan().named(Set.of(Kind.LOSS)).size() > 1 && !isLarge()) {
        attempts.accept(Simplifications.withCut(plan()));
      }
      keepSome(plan -> plan.options().nodes(), Plan::withNodes);
      keepFewer(Plan::operations, Plan::withOperations);
      if (plan().operations().size() <= 1) {
        expectLittleGain();
      }
      keepFewer(Plan::faults, Plan::withFaults);
      attempts.accept(Simplifications.withoutIdleClients(plan()));
      keepFewer(
          plan -> List.copyOf(plan.clients().keySet()),
          (plan, kept) -> plan.withClients(new HashSet<>(kept)::contains));
      removeKindsOfDecisions();
      removeFromSingleElements();
    }
  }

  private void removeFromSingleElements() {
    for (int index = plan().faults().size() - 2; index >= 0; index--) {
      attempts.accept(Simplifications.joiningPartitions(plan(), index));
    }
    for (int index = 0; index < plan().faults().size(); index++) {
      int fault = index;
      keepSome(
          plan -> fault < plan.faults().size() ? plan.faults().get(fault).nodes() : List.of(),
          (plan, kept) -> Simplifications.affecting(plan, fault, kept));
    }
    for (int index = 0; index < plan().operations().size() && !attempts.isTimeUp(); index++) {
      int operation = index;
      keepSome(
          plan -> Simplifications.accesses(plan, operation),
          (plan, kept) -> Simplifications.accessing(plan, operation, kept));
    }
    keepFewer(
        plan -> plan.named(EnumSet.complementOf(EnumSet.of(Kind.SCHEDULER_VERSION))),
        (plan, kept) -> plan.withOnly(new HashSet<>(kept)));
  }

  /**
   * Removes as many items as possible: large chunks first, then smaller ones, then single items.
   *
   * @param items returns a plan's items
   * @param keep builds the plan that has only the given items
   */
  private <E> void keepFewer(Function<Plan, List<E>> items, BiFunction<Plan, List<E>, Plan> keep) {
    for (int size = items.apply(plan()).size();
        size >= 1 && !attempts.isTimeUp();
        size = size == 1 ? 0 : (size + 1) / 2) {
      int chunk = size;
      OptionalInt removed = OptionalInt.of(0);
      for (int from = 0; removed.isPresent(); from += removed.orElse(0) * chunk) {
        Plan plan = plan();
        List<E> all = items.apply(plan);
        int first = from;
        removed =
            attempts.accept(
                Math.ceilDiv(all.size() - first, chunk),
                index -> keep.apply(plan, without(all, first + index * chunk, chunk)));
      }
    }
  }

  /** Removes as many items as possible, but keeps at least one. */
  private <E> void keepSome(Function<Plan, List<E>> items, BiFunction<Plan, List<E>, Plan> keep) {
    keepFewer(items, (plan, kept) -> kept.isEmpty() ? plan : keep.apply(plan, kept));
  }

  private static <E> List<E> without(List<E> items, int start, int count) {
    List<E> rest = new ArrayList<>(items.subList(0, start));
    rest.addAll(items.subList(Math.min(items.size(), start + count), items.size()));
    return rest;
  }

  /**
   * Removes operations that cannot be removed one at a time. Some operations must stay balanced,
   * such as the increments of two logical clocks, so this method tries to remove pairs. Other
   * operations matter only because they shift the nodes' random timeouts, so it also tries other
   * seeds, which may produce the same elections without those operations.
   */
  private void removeWhatCannotGoAlone() {
    Plan before = plan();
    List<PlannedOperation> all = before.operations();
    if (isAdaptive()) {
      int seeds = isCostly ? 0 : SEEDS_PER_REMOVAL;
      for (int i = 1; i <= seeds && plan() == before && !attempts.isTimeUp(); i++) {
        TestOptions reseeded = before.options().withSeed(before.options().seed() + i);
        keepFewer(
            Plan::operations, (plan, kept) -> plan.withOperations(kept).withOptions(reseeded));
      }
    } else if (!attempts.accept(Simplifications.withEarlierStaleResponse(before))
        && all.size() > 2) {
      for (int one = 0; one < all.size() - 1 && plan() == before; one++) {
        int first = one;
        attempts.accept(
            all.size() - one - 1,
            index -> before.withOperations(without(without(all, first + 1 + index, 1), first, 1)));
      }
    }
  }

  // ------------------------------------------------------------------------------- easier to read

  private void simplify() {
    if (canLose) {
      attempts.accept(Simplifications.withLoss(plan()));
    }

    attempts.accept(Simplifications.withOnePreemption(plan()));
    attempts.accept(Simplifications.withSmallDiskLosses(plan()));
    attempts.accept(Simplifications.withShortValues(plan()));
    attempts.accept(Simplifications.withoutLatency(plan()));
    attempts.accept(Renumbering.of(plan()));
    attempts.accept(Simplifications.withShortGaps(plan()));
    // Adaptive faults depend on the nodes' timeouts, so moving them earlier seldom preserves the
    // failure.
    if (!isAdaptive() || !isCostly) {
      moveEventsEarlier();
    }
  }

  private void moveEventsEarlier() {
    for (DecisionName name : plan().named(Set.of(Kind.LOSS, Kind.COPY))) {
      if (plan().decisions().containsKey(name) && !attempts.isTimeUp()) {
        attempts.accept(Simplifications.earlier(plan(), name));
      }
    }
    for (int index = 0;
        !attempts.isTimeUp() && index < Simplifications.times(plan()).size();
        index++) {
      attempts.accept(Simplifications.withGap(plan(), index));
    }
  }
}
