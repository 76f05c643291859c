package glomers.bench.search;

import glomers.bench.checker.Anomaly;
import glomers.bench.checker.AnomalyType;
import glomers.bench.checker.Rule;
import glomers.bench.checker.RuleSet;
import glomers.bench.client.Invocation;
import glomers.bench.engine.Decisions.Kind;
import glomers.bench.engine.EventLoop;
import glomers.bench.explain.FailedRun;
import glomers.bench.explain.Hint;
import glomers.bench.explain.Hints;
import glomers.bench.history.Operation;
import glomers.bench.network.Packet;
import glomers.bench.network.TracedMessage;
import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.node.ProgramSource;
import glomers.bench.options.TestOptions;
import glomers.bench.options.TestOptions.NemesisKind;
import glomers.bench.run.FaultSpan;
import glomers.bench.run.Plan;
import glomers.bench.run.PlannedOperation;
import glomers.bench.run.RunObserver;
import glomers.bench.run.SeedTest;
import glomers.bench.run.TestRun;
import glomers.bench.run.Validity;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Searches for the smallest run that reproduces a failure, by replacing the current plan with
 * smaller ones that fail in the same way (delta debugging: Zeller and Hildebrandt, "Simplifying and
 * Isolating Failure-Inducing Input", 2002). It removes external events first, then decisions about
 * single messages (Scott et al., "Minimizing Faulty Executions of Distributed Systems", NSDI 2016),
 * and then simplifies the rest.
 *
 * <p>Simulated candidates run on all cores, with the same result as a sequential search. On real
 * time a plan is not deterministic, so each candidate is tried three times in sequence before it is
 * rejected, and single messages are not considered.
 */
public final class Shrinker {

  /** The largest number of operations for which all pairs are tried. */
  private static final int MAX_PAIRED = 30;

  /** How often a plan is tried on real time before it is rejected. */
  private static final int REAL_TRIES = 3;

  private static final int SEEDS_PER_SMALLER_TEST = 400;
  private static final int SEEDS_PER_REMOVAL = 100;

  private final long startNanos = System.nanoTime();
  private final long endNanos;
  private final boolean isSimulated;

  /** Whether the whole run lost messages. If not, a smaller one must not lose any either. */
  private boolean canLose;

  private final ProgramSource program;
  private final Consumer<Plan> onTry;
  private final AtomicInteger attempts = new AtomicInteger();
  private AnomalyType wanted;

  /** Why the whole run failed, if that is known: a smaller one has to fail for the same reason. */
  private Optional<Hint> cause = Optional.empty();

  /** The smallest plan so far that reproduces the failure. */
  private Plan plan;

  /** A run of that plan. On virtual time, a run of the original plan is equivalent. */
  private SeedRun shown;

  private Shrinker(SeedTest test, int maxSeconds, Consumer<Plan> onTry) {

    this.program = test.program();
    this.onTry = onTry;
    this.endNanos = startNanos + TimeUnit.SECONDS.toNanos(maxSeconds);
    this.isSimulated = test.isSimulated();
  }

  /**
   * Shrinks a failing run.
   *
   * @param test a test that was not valid
   * @param maxSeconds the wall-clock time limit. Runs in progress are then aborted, and the
   *     smallest one is simulated once more
   * @param onTry notified of each run that starts, on any thread
   * @return the smallest run found; empty if the test is now valid, if its failure cannot be
   *     reproduced, if time ran out before the whole run was repeated, or if it was aborted because
   *     of a message storm, which every smaller run would have as well
   */
  public static Optional<Shrunk> shrink(SeedTest test, int maxSeconds, Consumer<Plan> onTry) {
    Shrinker shrinker = new Shrinker(test, maxSeconds, onTry);
    try {
      return shrinker.reproduce(test) ? Optional.of(shrinker.shrink()) : Optional.empty();
    } catch (CancellationException e) {
      return Optional.empty();
    }
  }

  /**
   * Shrinks a simulated run that has just failed, without repeating it first.
   *
   * @param failed the test's run, with its messages
   */
  public static Optional<Shrunk> shrink(SeedTest test, SeedRun failed, int maxSeconds) {
    Shrinker shrinker = new Shrinker(test, maxSeconds, _ -> {});
    return shrinker.record(test) && shrinker.target(failed)
        ? Optional.of(shrinker.shrink())
        : Optional.empty();
  }

  /** Finds the test's plan, and returns whether there was time for that. */
  private boolean record(SeedTest test) {
    Deadline deadline = new Deadline();
    plan = test.toPlan(deadline);
    canLose = !plan.named(Set.of(Kind.LOSS)).isEmpty();
    return !deadline.hasExpired();
  }

  /**
   * Extracts the failure that smaller runs must reproduce, and returns whether it can be shrunk.
   */
  private boolean target(SeedRun whole) {
    Optional<AnomalyType> decisive = decisive(whole);
    if (decisive.isEmpty() || whole.record().isAbortedStorm()) {
      return false;
    }
    shown = whole;
    wanted = decisive.get();
    cause = Hints.shownBy(failed(whole));
    return true;
  }

  /** Runs the whole test again to find out what to look for, and returns whether to go on. */
  private boolean reproduce(SeedTest test) {
    if (!record(test)) {
      return false;
    }
    for (int i = 0; i < tries(); i++) {
      if (target(run(plan, new Deadline()))) {
        return true;
      }
    }
    return false;
  }

  private Shrunk shrink() {
    Plan whole = plan;
    if (isSimulated && plan.options().adversity().isAdaptive()) {
      searchSmallerSeeds();
      mergeIntoPartitions();
    }
    Plan before;
    do {
      before = plan;
      takeAway();
      if (isSimulated && !isTimeUp()) {
        takeFromSingleThings();
        simplify();
        if (plan.equals(before) && plan.operations().size() <= MAX_PAIRED) {
          if (plan.options().adversity().isAdaptive()) {
            keepFewerWithOtherSeeds();
          } else {
            keepFewerPairs();
          }
        }
      }
    } while (!plan.equals(before) && !isTimeUp());
    boolean isMinimal = !isTimeUp();
    SeedRun smallest = isSimulated && plan != whole ? run(plan, RunObserver.NONE) : shown;
    Anomaly anomaly = first(smallest, wanted).orElseThrow();
    double seconds = (System.nanoTime() - startNanos) / 1e9;
    return new Shrunk(
        plan, smallest, anomaly, attempts.get(), seconds, isMinimal, passesWithoutFaults());
  }

  /** Tests whether the faults cause the failure, by simulating the smallest run without them. */
  private boolean passesWithoutFaults() {
    Plan calm = plan.withFaults(List.of()).without(plan.named(Set.of(Kind.LOSS, Kind.COPY)));
    try {
      return isSimulated
          && !calm.equals(plan)
          && !isTimeUp()
          && runBriefly(calm).judgement().validity() == Validity.VALID;
    } catch (CancellationException e) {
      return false;
    }
  }

  private int tries() {
    return isSimulated ? 1 : REAL_TRIES;
  }

  private boolean isTimeUp() {
    return System.nanoTime() >= endNanos;
  }

  // ---------------------------------------------------------------------------------------- trying

  /** Aborts a run when time is up. The run is then never checked, because it is incomplete. */
  private final class Deadline implements RunObserver {
    /** A simulation this small ends almost at once, so it is allowed to finish. */
    private static final int MAX_UNTIMED_EVENTS = 5_000;

    private EventLoop loop;
    private long events;

    boolean hasExpired() {
      return loop != null && (!isSimulated || events > MAX_UNTIMED_EVENTS) && isTimeUp();
    }

    @Override
    public void starts(TestRun run) {
      loop = run.loop();
      if (!isSimulated) {
        loop.after(Math.max(0, endNanos - System.nanoTime()), loop::stop);
      }
    }

    @Override
    public void saw(Packet packet, Fate fate, long nowNanos) {
      events++;
      if (hasExpired()) {
        loop.stop();
      }
    }

    @Override
    public void checks(String checker, int operations) {
      if (hasExpired()) {
        throw new CancellationException("the time limit for shrinking was reached");
      }
    }
  }

  /** Runs a plan, and keeps its messages. */
  private SeedRun run(Plan tried, RunObserver observer) {
    onTry.accept(tried);
    return SeedRun.of(SeedTest.of(tried, program), Repetition.NEVER, observer);
  }

  private SeedRun runBriefly(Plan tried) {
    onTry.accept(tried);
    return SeedRun.briefly(SeedTest.of(tried, program), cause.isPresent(), new Deadline());
  }

  private boolean isShownBy(Plan candidate) {
    // Without operations, a run can fail only if a node crashes by itself.
    boolean isHopeless = candidate.operations().isEmpty() && shown.record().failure().isEmpty();
    if (candidate.equals(plan) || !isSimulated && isHopeless) {
      return false;
    }
    attempts.incrementAndGet();
    try {
      for (int i = 0; i < tries() && (isSimulated || !isTimeUp()); i++) {
        SeedRun run = isSimulated ? runBriefly(candidate) : run(candidate, new Deadline());
        if (first(run, wanted).isPresent()
            && cause.stream().allMatch(hint -> hint.in(failed(run)).isPresent())) {
          shown = isSimulated ? shown : run;
          return true;
        }
      }
    } catch (CancellationException e) {
      // Another one was found, or time is up.
    }
    return false;
  }

  /** Adopts the first candidate that reproduces the failure, if any, and returns its index. */
  private OptionalInt accept(int count, IntFunction<Plan> candidates) {
    Stream<Supplier<Optional<Plan>>> tries =
        IntStream.range(0, count)
            .takeWhile(unused -> !isTimeUp())
            .mapToObj(place -> () -> Optional.of(candidates.apply(place)).filter(this::isShownBy));
    try (Stream<Optional<Plan>> tried =
        isSimulated ? SeedPool.inOrder(tries.iterator()) : tries.map(Supplier::get)) {
      int place = 0;
      for (Iterator<Optional<Plan>> each = tried.iterator(); each.hasNext(); place++) {
        Optional<Plan> smaller = each.next();
        if (smaller.isPresent()) {
          plan = smaller.get();
          return OptionalInt.of(place);
        }
      }
    }
    return OptionalInt.empty();
  }

  private boolean accept(Plan candidate) {
    return accept(1, place -> candidate).isPresent();
  }

  private void accept(List<Plan> candidates) {
    accept(candidates.size(), candidates::get);
  }

  /**
   * Removes as many items as possible: large chunks first, then smaller ones, then single items.
   *
   * @param keep builds the plan that has only the given items
   */
  private <E> void keepFewer(List<E> items, BiFunction<Plan, List<E>, Plan> keep) {
    Plan whole = plan;
    List<E> left = items;
    for (int size = left.size(); size >= 1 && !isTimeUp(); size = size == 1 ? 0 : (size + 1) / 2) {
      int from = 0;
      while (from < left.size()) {
        List<E> all = left;
        int first = from;
        int piece = size;
        OptionalInt found =
            accept(
                (left.size() - from + size - 1) / size,
                place -> keep.apply(whole, without(all, first + place * piece, piece)));
        if (found.isEmpty()) {
          break;
        }
        from += found.getAsInt() * size;
        left = without(left, from, size);
      }
    }
  }

  /** Removes as many items as possible, but keeps at least one. */
  private <E> void keepSome(List<E> items, BiFunction<Plan, List<E>, Plan> keep) {
    // isShownBy rejects the present plan, and so the empty list.
    keepFewer(items, (whole, kept) -> kept.isEmpty() ? plan : keep.apply(whole, kept));
  }

  private static <E> List<E> without(List<E> items, int start, int count) {
    List<E> rest = new ArrayList<>(items.subList(0, start));
    rest.addAll(items.subList(Math.min(items.size(), start + count), items.size()));
    return rest;
  }

  /**
   * Repeatedly removes two operations at once. When operations must stay balanced, like the ticks
   * of two clocks, no single one can be removed.
   */
  private void keepFewerPairs() {
    for (int one = 0; one < plan.operations().size() - 1 && !isTimeUp(); one++) {
      List<PlannedOperation> all = plan.operations();
      int first = one;
      OptionalInt found =
          accept(
              all.size() - one - 1,
              place -> plan.withOperations(without(without(all, first + 1 + place, 1), first, 1)));
      one -= found.isPresent() ? 1 : 0;
    }
  }

  /**
   * Removes operations while giving the nodes other random numbers. Removing an operation shifts
   * the nodes' later random timeouts anyway, so each seed is another chance to keep the same
   * elections.
   */
  private void keepFewerWithOtherSeeds() {
    Plan before = plan;
    for (int i = 1; i <= SEEDS_PER_REMOVAL && plan == before && !isTimeUp(); i++) {
      TestOptions reseeded = before.options().withSeed(before.options().seed() + i);
      keepFewer(
          plan.operations(), (whole, kept) -> whole.withOperations(kept).withOptions(reseeded));
    }
  }

  // --------------------------------------------------------------------------------- what is tried

  /**
   * Looks for the same anomaly in other seeds with fewer nodes, less time or fewer operations. In a
   * protocol with random timeouts, any change to a plan alters all later elections, so a long run
   * shrinks badly. A short run that fails in the first place is a better start.
   */
  private void searchSmallerSeeds() {
    long searchEndNanos = startNanos + (endNanos - startNanos) / 2;
    for (UnaryOperator<Plan> smaller : Simplifications.smallerOptions()) {
      TestOptions options = smaller.apply(plan).options();
      if (!options.equals(plan.options())) {
        accept(
            SEEDS_PER_SMALLER_TEST,
            index ->
                System.nanoTime() < searchEndNanos
                    ? failingPlan(options.withSeed(options.seed() + index))
                    : plan);
      }
    }
  }

  /** Returns the plan of a seed if it shows the anomaly, and otherwise the present plan. */
  private Plan failingPlan(TestOptions options) {
    SeedTest test = new SeedTest(options, program, plan.arguments());
    attempts.incrementAndGet();
    try {
      return first(SeedRun.briefly(test, false, new Deadline()), wanted).isPresent()
          ? test.toPlan()
          : plan;
    } catch (CancellationException e) {
      return plan;
    }
  }

  /** Replaces the many single messages that an adaptive nemesis stopped with a few partitions. */
  private void mergeIntoPartitions() {
    accept(
        plan.without(plan.named(Set.of(Kind.HANDLING, Kind.REACTION, Kind.LATENESS, Kind.SYNC))));
    cutTheEnd(32);
    keepFewer(plan.named(Set.of(Kind.COPY)), Simplifications::duplicatingOnly);
    keepFewer(Simplifications.heldMessages(plan), Simplifications::holdingOnly);
    if (plan.faults().stream().noneMatch(fault -> fault.kind() == NemesisKind.PARTITION)
        && !isTimeUp()) {
      List<TracedMessage> messages = run(plan, RunObserver.NONE).record().messages();
      for (MergedLosses merged : MergedLosses.in(plan, messages)) {
        accept(merged.applyTo(plan));
      }
    }
  }

  private void takeAway() {
    if (!isSimulated) {
      cutTheEnd(8); // first, to speed up all later steps
    }
    accept(plan.without(plan.decisions().keySet()));
    accept(plan.withFaults(List.of()));
    if (!showsAtTheEnd()) {
      accept(plan.withoutFinalPhase());
    }
    if (isSimulated) {
      cutTheEnd(32);
    }
    if (isSimulated && plan.named(Set.of(Kind.LOSS)).size() > 1) {
      accept(Simplifications.withCut(plan));
    }
    keepSome(plan.options().nodes(), Plan::withNodes);
    keepFewer(
        List.copyOf(plan.clients().keySet()),
        (whole, kept) -> whole.withClients(new HashSet<>(kept)::contains));
    keepFewer(plan.faults(), Plan::withFaults);
    keepFewer(plan.operations(), Plan::withOperations);
  }

  /**
   * Truncates the run by binary search, to a precision of one in {@code pieces} of its operations.
   */
  private void cutTheEnd(int pieces) {
    int tooFew = 0;
    int enough = plan.operations().size();
    int step = Math.max(1, enough / pieces);
    while (enough - tooFew > step) {
      int some = (tooFew + enough) / 2;
      if (accept(Simplifications.firstOf(plan, some))) {
        enough = some;
      } else {
        tooFew = some;
      }
    }
    accept(Simplifications.firstOf(plan, plan.operations().size()));
  }

  private void takeFromSingleThings() {
    for (FaultSpan fault : plan.faults()) {
      keepSome(
          fault.nodes(),
          (whole, kept) ->
              whole.withFaults(
                  whole.faults().stream()
                      .map(each -> each.equals(fault) ? fault.among(kept) : each)
                      .toList()));
    }
    for (int place = 0; place < plan.operations().size() && !isTimeUp(); place++) {
      int number = place;
      Invocation asked = plan.operations().get(place).invocation();
      if (asked.function().equals("txn")) {
        keepSome(
            asked.input().valueStream().toList(),
            (whole, kept) -> Simplifications.accessing(whole, number, kept));
      }
    }
    keepFewer(
        List.copyOf(plan.decisions().keySet()),
        (whole, kept) -> whole.deciding(all -> all.keySet().retainAll(new HashSet<>(kept))));
  }

  private void simplify() {
    if (isTimeUp()) {
      return;
    }
    if (canLose) {
      accept(Simplifications.withLoss(plan));
    }
    plan.named(Set.of(Kind.LOSS, Kind.COPY)).stream()
        .takeWhile(unused -> !isTimeUp()) // a long run may have thousands
        .filter(name -> plan.decisions().containsKey(name))
        .forEach(name -> accept(Simplifications.earlier(plan, name)));
    accept(Simplifications.withOnePreemption(plan));
    accept(Simplifications.withShortValues(plan));
    accept(Simplifications.withoutLatency(plan));
    accept(Simplifications.renumbered(plan));
    for (int place = 0; !isTimeUp() && place < Simplifications.times(plan).size(); place++) {
      accept(Simplifications.withGap(plan, place));
    }
  }

  // ------------------------------------------------------------------------------ what a run shows

  private static FailedRun failed(SeedRun run) {
    return new FailedRun(run.record(), run.judgement().anomalies());
  }

  /** Returns the failure that aborted the run or, if there is none, the checkers' anomalies. */
  private static List<Anomaly> anomalies(SeedRun run) {
    return run.record()
        .failure()
        .map(failure -> {
          var type = AnomalyType.ofMaelstrom(failure.type());
          return List.of(new Anomaly(type, failure.sentence(), List.of()));
        })
        .orElse(run.judgement().anomalies());
  }

  /** Returns the decisive anomaly's type; empty if the run is valid or the failure cannot recur. */
  static Optional<AnomalyType> decisive(SeedRun run) {
    boolean countsAll = run.judgement().rules() == RuleSet.ALL;
    return anomalies(run).stream()
        .map(Anomaly::kind)
        .filter(kind -> countsAll || kind.rule() == Rule.MAELSTROM)
        .findFirst();
  }

  /** Returns the run's first anomaly of a type, if any. */
  static Optional<Anomaly> first(SeedRun run, AnomalyType type) {
    return anomalies(run).stream().filter(found -> found.kind().equals(type)).findFirst();
  }

  /**
   * Returns whether the final phase reveals the anomaly. If so, that phase and the preceding
   * recovery time must be kept: a node can be blamed for missing an update only after it has had
   * time to receive it.
   */
  private boolean showsAtTheEnd() {
    return shown.record().failure().isEmpty()
        && anomalies(shown).stream()
            .filter(found -> found.kind().equals(wanted))
            .map(Anomaly::operations)
            .anyMatch(shown -> shown.isEmpty() || shown.stream().anyMatch(Operation::isFinal));
  }
}
