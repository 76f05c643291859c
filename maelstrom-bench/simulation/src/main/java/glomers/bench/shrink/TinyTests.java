package glomers.bench.shrink;

import static glomers.bench.options.Setting.CONCURRENCY;
import static glomers.bench.options.Setting.DUPLICATE;
import static glomers.bench.options.Setting.IDLE;
import static glomers.bench.options.Setting.KEY_COUNT;
import static glomers.bench.options.Setting.NEMESIS;
import static glomers.bench.options.Setting.NEMESIS_DELAY;
import static glomers.bench.options.Setting.NEMESIS_END;
import static glomers.bench.options.Setting.NEMESIS_INTERVAL;
import static glomers.bench.options.Setting.RATE;
import static glomers.bench.options.Setting.RETRY;

import glomers.bench.engine.Decisions.Kind;
import glomers.bench.nemesis.AdaptiveNemesis;
import glomers.bench.options.Setting;
import glomers.bench.options.Settings;
import glomers.bench.options.TestOptions;
import glomers.bench.options.TestOptions.NemesisKind;
import glomers.bench.plan.Plan;
import glomers.bench.workload.Workloads;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Derives the options of tiny tests from those of a failing run. Searching such tests with fresh
 * seeds is often faster than reducing the run. That is especially true for a protocol with random
 * timeouts, in which removing one operation changes all later elections.
 */
final class TinyTests {

  private static final List<Integer> NODE_COUNTS = List.of(2, 3, 5);

  /** Consensus needs three nodes, and a few of its bugs need five. */
  private static final List<Integer> ADAPTIVE_NODE_COUNTS = List.of(3, 3, 3, 3, 5);

  /** At this rate, requests overlap even if there is no latency. */
  private static final double BURST_RATE = 1_000;

  /** Random faults end after this many intervals, even if a client is still waiting. */
  private static final int MAX_INTERVALS = 6;

  /** Whether a native run preempts threads depends on its seed modulo this number. */
  private static final int PREEMPTION_PERIOD = 4;

  /**
   * How many seeds are examined to find one that uses the same adaptive strategy as the failing
   * run.
   */
  private static final int SEEDS_PER_TEST = 200;

  private final TestOptions original;
  private final TestOptions base;
  private final boolean preempts;

  /** Creates tests that enable only the kinds of fault that remain in the failing plan. */
  TinyTests(TestOptions original, Plan plan) {
    this.original = original;
    this.preempts = !plan.named(Set.of(Kind.PREEMPTION)).isEmpty();
    Set<NemesisKind> kinds = new LinkedHashSet<>(original.adversity().nemeses());
    kinds.removeIf(kind ->
        kind.scheduled() != NemesisKind.PARTITION
            && plan.faults().stream().noneMatch(fault -> fault.kind() == kind));
    Settings fewer = Settings.NONE.with(NEMESIS, kinds).with(NEMESIS_DELAY, 0).with(IDLE, 0);
    boolean hasCopies = !plan.named(Set.of(Kind.COPY)).isEmpty();
    this.base = (hasCopies ? fewer : fewer.with(DUPLICATE, 0).with(RETRY, 0)).applyTo(original);
  }

  /**
   * Returns the options of one of many tests, which differ in their seed and their cluster size.
   *
   * @param operations the number of operations after which the test's clients will be stopped
   */
  TestOptions get(int operations, int index) {
    long seed =
        PREEMPTION_PERIOD * SEEDS_PER_TEST * (10_000L * operations + index)
            + (preempts ? Math.floorMod(original.seed(), PREEMPTION_PERIOD) : 0);
    return base.adversity().isAdaptive()
        ? adaptive(index, seed)
        : random(operations, index).withSeed(seed);
  }

  /** Scales the faults to the shorter run. Every second test sends its requests in a burst. */
  private TestOptions random(int operations, int index) {
    double usualRate = Math.max(base.load().rate(), 1);
    double rate = index / NODE_COUNTS.size() % 2 == 0 ? usualRate : Math.max(BURST_RATE, usualRate);
    double interval = Math.min(base.adversity().nemesisIntervalSeconds(), operations / rate);
    return Settings.NONE
        .with(RATE, rate)
        .with(NEMESIS_INTERVAL, interval)
        .with(NEMESIS_END, MAX_INTERVALS * interval)
        .applyTo(withAtMost(NODE_COUNTS.get(index % NODE_COUNTS.size())));
  }

  /**
   * Uses a single key, and the strategy that found the failure. Every second test sends only one
   * request per timeout, so that it spans several elections.
   */
  private TestOptions adaptive(int index, long firstSeed) {
    double slowRate = Math.min(base.load().rate(), 1 / base.adversity().nemesisIntervalSeconds());
    TestOptions options =
        Settings.NONE
            .with(KEY_COUNT, 1)
            .with(RATE, index % 2 == 0 ? slowRate : base.load().rate())
            .applyTo(withAtMost(ADAPTIVE_NODE_COUNTS.get(index % ADAPTIVE_NODE_COUNTS.size())));

    for (int i = 0; i < SEEDS_PER_TEST; i++) {
      TestOptions seeded = options.withSeed(firstSeed + PREEMPTION_PERIOD * i);
      if (AdaptiveNemesis.haveSameStrategy(seeded, original)) {
        return seeded;
      }
    }
    return options.withSeed(firstSeed);
  }

  private TestOptions withAtMost(int nodes) {
    if (base.nodes().size() <= nodes) {
      return base;
    }
    int unit = Workloads.concurrencyUnit(base.workload(), nodes);
    long clients =
        Math.ceilDiv((long) nodes * base.load().concurrency(), (long) base.nodes().size() * unit)
            * unit;
    return Settings.NONE
        .with(CONCURRENCY, Setting.Count.of(clients))
        .applyTo(Plan.optionsAmong(base, base.nodes().subList(0, nodes)));
  }
}
