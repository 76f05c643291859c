package glomers.bench.nemesis;

import glomers.bench.engine.Chance;
import glomers.bench.engine.EventLoop;
import glomers.bench.network.Network;
import glomers.bench.network.Packet;
import glomers.bench.network.Partition.Link;
import glomers.bench.options.TestOptions;
import glomers.bench.options.TestOptions.Adversity;
import glomers.bench.options.TestOptions.NemesisKind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * Restarts one node just as the clients stop, and delays messages to and from its old incarnation
 * until the new one is running. Such a message can convince either side that the other is up to
 * date. Any later write would repair the damage, so faults at random times almost never expose such
 * a bug.
 *
 * <p>Each delay is recorded as a decision about one message, so a plan can replay the run without
 * this class.
 *
 * <p>The restart happens only if {@code --max-down} allows it at that moment. Some messages and
 * their duplicates are held back, and arrive within a second after the restart. Other faults keep
 * their random timing.
 */
final class FinalRestart {

  private static final long DOWNTIME_NANOS = 1_000_000;

  /** The latest arrival after the restart. It leaves the cluster most of its recovery time. */
  private static final long MAX_LATENESS_NANOS = 1_000_000_000;

  private final EventLoop loop;
  private final Network network;
  private final RandomGenerator random;
  private final String victim;
  private final long restartNanos;
  private final double duplicateProbability;

  /** Most runs delay one message per link, because every further one could start a repair. */
  private final boolean delaysMany;

  /** Whether the victim's own messages are delayed too, and not only those to it. */
  private final boolean delaysOutgoing;

  /** The time from which each link's messages may be delayed. */
  private final Map<Link, Long> startNanosByLink = new HashMap<>();

  private FinalRestart(
      Adversity adversity,
      EventLoop loop,
      Network network,
      RandomGenerator random,
      String victim,
      long restartNanos) {
    this.loop = loop;
    this.network = network;
    this.random = random;
    this.victim = victim;
    this.restartNanos = restartNanos;
    this.delaysMany = random.nextInt(4) == 0;
    this.delaysOutgoing = random.nextBoolean();
    this.duplicateProbability = adversity.linkFaults().duplicateProbability();
  }

  /**
   * Schedules the delays and the restart, if the options allow a kill. Call it as the clients
   * start.
   */
  static void schedule(
      TestOptions options, EventLoop loop, Network network, Nemesis nemesis, Chance chance) {
    Adversity adversity = options.adversity();
    double endSeconds =
        Math.min(
            options.load().timeLimitSeconds(),
            adversity.nemesisEndSeconds().orElse(Double.MAX_VALUE));
    long untilKillNanos = (long) (1e9 * endSeconds) - 2 * DOWNTIME_NANOS;
    long untilFaultsNanos = (long) (1e9 * adversity.nemesisDelaySeconds());
    List<String> candidates = nemesis.eligible(NemesisKind.KILL, options.nodes());
    if (!adversity.nemeses().contains(NemesisKind.KILL)
        || candidates.isEmpty()
        || untilKillNanos <= untilFaultsNanos) {
      return;
    }
    RandomGenerator random = chance.source("final restart");
    String victim = candidates.get(random.nextInt(candidates.size()));
    long restartNanos = loop.nowNanos() + untilKillNanos + DOWNTIME_NANOS;
    var restart = new FinalRestart(adversity, loop, network, random, victim, restartNanos);
    loop.after(untilFaultsNanos, () -> network.intercept(restart::holds));
    loop.after(
        untilKillNanos,
        () -> {
          network.stopIntercepting();
          nemesis.inject(NemesisKind.KILL, List.of(victim), DOWNTIME_NANOS, random);
        });
  }

  /**
   * Delays some of the victim's messages, or duplicates of them. Returns whether the original is
   * held.
   */
  private boolean holds(Packet packet) {
    if (!packet.dest().equals(victim) && !(delaysOutgoing && packet.src().equals(victim))) {
      return false;
    }
    Link link = new Link(packet.src(), packet.dest());
    long nowNanos = loop.nowNanos();
    if (nowNanos < startNanosByLink.computeIfAbsent(link, _ -> sampleStartNanos())
        || random.nextBoolean()) {
      return false;
    }
    if (!delaysMany) {
      startNanosByLink.put(link, Long.MAX_VALUE);
    }
    if (random.nextDouble() < duplicateProbability / 2) {
      network.duplicate(packet, sampleDelayNanos());
      return false;
    }
    network.release(packet, sampleDelayNanos());
    return true;
  }

  /** Favors a link's first messages, whose sender's state is as empty as a restarted node's. */
  private long sampleStartNanos() {
    double fraction = random.nextInt(3) == 0 ? 0 : random.nextDouble();
    return loop.nowNanos() + (long) (fraction * (restartNanos - loop.nowNanos()));
  }

  /** Lets most messages arrive before the new incarnation has had time to contact its peers. */
  private long sampleDelayNanos() {
    long maxLatenessNanos = random.nextInt(4) == 0 ? MAX_LATENESS_NANOS : DOWNTIME_NANOS;
    return Math.max(0, restartNanos - loop.nowNanos()) + 1 + random.nextLong(maxLatenessNanos);
  }
}
