package glomers.bench.swarm;

import static glomers.bench.options.Setting.DUPLICATE;
import static glomers.bench.options.Setting.DURABILITY;
import static glomers.bench.options.Setting.LATENCY;
import static glomers.bench.options.Setting.LATENCY_DIST;
import static glomers.bench.options.Setting.LOSS;
import static glomers.bench.options.Setting.MAX_DOWN;
import static glomers.bench.options.Setting.MAX_STALE;
import static glomers.bench.options.Setting.MAX_STALL;
import static glomers.bench.options.Setting.NEMESIS;
import static glomers.bench.options.Setting.NEMESIS_DELAY;
import static glomers.bench.options.Setting.NEMESIS_END;
import static glomers.bench.options.Setting.NEMESIS_INTERVAL;
import static glomers.bench.options.Setting.NEMESIS_TIMING;
import static glomers.bench.options.Setting.PATIENCE;
import static glomers.bench.options.Setting.REORDER;
import static glomers.bench.options.Setting.RETRY;
import static glomers.bench.options.Setting.VALUE_BYTES;

import glomers.bench.network.Latency.Distribution;
import glomers.bench.options.Setting;
import glomers.bench.options.Setting.Count;
import glomers.bench.options.TestOptions.NemesisKind;
import glomers.bench.options.TestOptions.NemesisTiming;
import glomers.core.node.Hardship;
import glomers.core.node.Journal;
import glomers.core.node.Promises;
import glomers.core.node.Promises.Durability;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;

/**
 * Samples the network and the faults of a broad run, and the checks that they allow. Each fault is
 * enabled independently and with its own intensity, because one fault can mask another.
 */
final class BroadFaults {

  /**
   * The highest mean latency for a program that declares no guarantees and may use a service. The
   * course tests such programs without latency, so many of them make one sequential request to the
   * service for each key.
   */
  private static final long MAX_SERVICE_LATENCY_MILLIS = 5;

  /**
   * For a totally available program, the {@code LATE_MESSAGES} scenario multiplies the highest
   * tolerated latency by this factor.
   */
  private static final int LATE = 5;

  /** From this value size on, replaying the journal makes a restart slow. */
  private static final long HUGE_VALUE_BYTES = 1_000_000;

  private final BroadSample sample;
  private final Scenario scenario;
  private final Promises promises;
  private final boolean hasPeers;

  BroadFaults(BroadSample sample) {
    this.sample = sample;
    this.scenario = sample.scenario;
    this.promises = sample.promises;
    this.hasPeers = sample.nodes > 1;
  }

  void sampleNetwork() {
    if (scenario == Scenario.INTERRUPTED_CATCH_UP) {
      sample.set(DUPLICATE, 0.9);
      sample.set(REORDER, 0.5);
      return;
    }
    if (hasPeers) {
      sampleLatency();
    }
    if (hasPeers && sample.happens("harm to messages", 0.6)) {
      sampleProbability(LOSS, Hardship.LOSS, 0.3);
      sampleProbability(DUPLICATE, Hardship.DUPLICATION, 0.5);
      sampleProbability(REORDER, Hardship.REORDERING, 0.5);
    }
  }

  private void sampleLatency() {
    boolean mayWaitPerKey = sample.needsCourseLoad() && !sample.kind.isCounter();
    long longest =
        mayWaitPerKey ? MAX_SERVICE_LATENCY_MILLIS : promises.longestLatency().toMillis();
    List<Distribution> all = List.of(Distribution.values());
    if (scenario == Scenario.LATE_MESSAGES) {
      setLatency(
          promises.isTotallyAvailable() ? LATE * longest : longest,
          List.of(Distribution.EXPONENTIAL));
    } else if (scenario == Scenario.SUSTAINED_WRITES) {
      setLatency(
          Math.min(longest, Promises.DEFAULTS.longestLatency().toMillis()),
          List.of(Distribution.CONSTANT));
    } else if (scenario == Scenario.HIGH_LATENCY) {
      long highest = BroadSample.highestLatencyMillis(promises);
      // As on Maelstrom, a client's request waits behind a delayed message to the same node. An
      // exponential delay can exceed the client's timeout, which would make even a totally
      // available node fail.
      setLatency(
          sample.count("high latency", highest / 4, highest),
          promises.isTotallyAvailable()
              ? List.of(Distribution.CONSTANT, Distribution.UNIFORM)
              : all);
    } else if (sample.happens("latency", 0.5)) {
      setLatency(sample.count("latency", 1, longest), all);
    }
  }

  private void setLatency(long meanMillis, List<Distribution> distributions) {
    sample.latencyMillis = sample.setInteger(LATENCY, meanMillis);
    sample.set(LATENCY_DIST, sample.oneOf("latency's distribution", distributions));
  }

  private void sampleProbability(Setting<Number> setting, Hardship hardship, double max) {
    if (promises.tolerates(hardship) && sample.happens(setting.name(), 0.4)) {
      sample.setRounded(setting, sample.magnitude(setting.name(), 0.001, max));
    }
  }

  /** Samples the faults of a load that lasts the given time. */
  void sampleNemeses(double seconds) {
    int mostDown = sample.space.maxDown(promises, sample.nodes);
    boolean isKilled =
        mostDown > 0
            && (scenario == Scenario.LATE_MESSAGES
                || scenario == Scenario.RETRIES_ACROSS_RESTARTS
                || scenario == Scenario.INTERRUPTED_CATCH_UP);
    boolean isHarmed = mostDown > 0 && (isKilled || sample.happens("harm to nodes", 0.7));
    boolean hasDisk =
        sample.arguments.contains(Journal.OPTION) && promises.tolerates(Hardship.KILL);
    Map<NemesisKind, Boolean> isSampled = new LinkedHashMap<>();
    isSampled.put(NemesisKind.PARTITION, hasPeers && isEnabled(Hardship.PARTITION, 0.5));
    isSampled.put(NemesisKind.ONE_WAY, hasPeers && isEnabled(Hardship.ONE_WAY, 0.3));
    isSampled.put(NemesisKind.KILL, isKilled || isHarmed && isEnabled(Hardship.KILL, 0.5));
    isSampled.put(NemesisKind.PAUSE, isHarmed && isEnabled(Hardship.PAUSE, 0.4));
    isSampled.put(NemesisKind.DISK, isHarmed && hasDisk && sample.happens("disk", 0.4));
    isSampled.values().removeIf(isEnabled -> !isEnabled);
    if (scenario == Scenario.INTERRUPTED_CATCH_UP) {
      isSampled.keySet().retainAll(List.of(NemesisKind.KILL)); // other faults stop the transfer
    }
    if (!isSampled.isEmpty()) {
      sample.set(NEMESIS, new LinkedHashSet<>(isSampled.keySet()));
    }
    if (sample.settings.hasFault(_ -> true)) {
      sampleSchedule(seconds);
    }
    if (sample.settings.hasFault(NemesisKind::takesNodesDown)) {
      int most = Math.max(1, mostDown);
      int least = scenario == Scenario.INTERRUPTED_CATCH_UP ? most : 1;
      sample.set(MAX_DOWN, Count.of(sample.count("nodes down", least, most)));
    }
    sample.settings = SearchSpace.withNeverKilled(sample.settings, promises);
    if (sample.settings.hasFault(NemesisKind::takesMemory)
        && promises.durability() == Durability.SURVIVORS) {
      // A killed node also forgets which requests it has executed, so clients must not retry.
      sample.set(DURABILITY, Durability.SURVIVORS);
    } else {
      sampleRetries();
    }
  }

  private void sampleRetries() {
    if (scenario == Scenario.RETRIES_ACROSS_RESTARTS) {
      sample.set(RETRY, 0.5);
    }
    sampleProbability(RETRY, Hardship.REPETITION, 0.5);
    if (promises.tolerates(Hardship.REPETITION) && sample.happens("late retries", 0.5)) {
      sample.settings = SearchSpace.withLateRetries(sample.settings, sample.arguments);
    }
    if (hasPeers && isEnabled(Hardship.REPETITION_ELSEWHERE, 0.3)) {
      sample.setRounded(PATIENCE, sample.magnitude("patience", 0.01, 4));
    }
  }

  private boolean isEnabled(Hardship hardship, double probability) {
    return promises.tolerates(hardship) && sample.happens(hardship.name(), probability);
  }

  private void sampleSchedule(double seconds) {
    if (scenario == Scenario.INTERRUPTED_CATCH_UP) {
      sample.set(NEMESIS_INTERVAL, 0.04); // a duplicate follows its original within 200 ms
      return;
    }
    if (scenario == Scenario.RETRIES_ACROSS_RESTARTS) {
      // A retry follows its request within 200 ms, and the restart must happen between the two.
      boolean isSlow = sample.settings.number(VALUE_BYTES) >= HUGE_VALUE_BYTES;
      sample.setRounded(
          NEMESIS_INTERVAL, isSlow ? 0.15 : sample.magnitude("quick restarts", 0.03, 0.15));
    }
    sample.setRounded(
        NEMESIS_INTERVAL,
        sample.magnitude("nemesis interval", 0.2, scenario == Scenario.LATE_MESSAGES ? 2 : 10));
    if (sample.happens("first fault late", 0.3)) {
      sample.setRounded(NEMESIS_DELAY, seconds / 3);
    }
    if (sample.happens("last fault early", 0.4)) {
      double delay = sample.settings.number(NEMESIS_DELAY);
      sample.setRounded(
          NEMESIS_END, delay + (seconds - delay) * sample.magnitude("last fault", 0.1, 0.9));
    }
  }

  /** Sets the checks beyond the workload's own rules. */
  void addChecks() {
    sample.settings = sample.space.withCommonChecks(sample.settings, promises);
    if (sample.settings.get(NEMESIS_TIMING).orElse(NemesisTiming.RANDOM) != NemesisTiming.RANDOM) {
      return; // adaptive faults leave no stable period to check
    }
    promises.stall().ifPresent(stall -> sample.setRounded(MAX_STALL, sample.spanSeconds(stall)));
    // Under random loss or delay, no bound on staleness can be guaranteed.
    if (!sample.settings.has(LOSS) && !sample.settings.has(REORDER)) {
      promises
          .staleness()
          .ifPresent(staleness -> sample.setRounded(MAX_STALE, sample.spanSeconds(staleness)));
    }
  }
}
