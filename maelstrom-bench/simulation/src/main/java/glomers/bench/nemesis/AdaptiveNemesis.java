package glomers.bench.nemesis;

import glomers.bench.engine.Chance;
import glomers.bench.engine.EventLoop;
import glomers.bench.nemesis.Strategy.Rule;
import glomers.bench.network.Network;
import glomers.bench.network.Packet;
import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.options.TestOptions;
import glomers.bench.options.TestOptions.Adversity;
import glomers.bench.options.TestOptions.NemesisKind;
import glomers.core.node.Context;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Injects faults at the moments when a node changes its role, following a {@link Strategy}. It
 * knows nothing about the protocol: it sees only senders, receivers, message types and disk syncs.
 *
 * <p>Its partitions drop some messages, and delay others until a later fault. Each drop and delay
 * is recorded as a decision about one message, so a plan can replay the run without this nemesis.
 *
 * <p>Some options have a different meaning with this nemesis:
 *
 * <ul>
 *   <li>{@code --nemesis partition} blocks any set of links, in one or both directions, or blocks
 *       only some message types. {@code one-way} means the same.
 *   <li>{@code --nemesis-interval} sets the time scale of the faults.
 *   <li>{@code --duplicate P} replays old messages to the target of a fault, each with probability
 *       P.
 *   <li>A killed node counts toward {@code --max-down} for the rest of the run, even after it
 *       restarts, because it may never recover its data.
 *   <li>{@code --max-stall} and {@code --max-stale} are not allowed, because the network is never
 *       stable.
 * </ul>
 */
public final class AdaptiveNemesis {

  // Times are in multiples of --nemesis-interval, which should be near the protocol's timeout.

  /**
   * A node begins a new phase when it sends a message type that it has not sent for this long. The
   * interval between heartbeats is shorter.
   */
  private static final double QUIET = 0.6;

  /** The longest time without a fault. */
  private static final double PATIENCE = 6;

  /** The mean downtime of a node that restarts before its peers notice the crash. */
  private static final double QUICK_RESTART = 0.005;

  /** The mean downtime of a node whose peers have time to notice the crash. */
  private static final double SLOW_RESTART = 1;

  /** The mean length of any other node fault, such as a pause. */
  private static final double OTHER_FAULT = 3;

  /**
   * The bounds on the time unit. A shorter unit would keep the simulation from advancing, and a
   * longer one would make fault times overflow.
   */
  private static final double MIN_PACE_NANOS = 1e6;

  private static final double MAX_PACE_NANOS = 1e15;

  private static final double OTHER_FAULT_PROBABILITY = 0.5;
  private static final double RELEASE_PROBABILITY = 0.5;
  private static final long MAX_RELEASE_DELAY_NANOS = 1_000_000;

  /**
   * The maximum delay between a trigger and its node fault. It is short enough for a crash to
   * happen before a disk sync completes.
   */
  private static final long MAX_NODE_FAULT_DELAY_NANOS = 1_000;

  private static final String RANDOM_SOURCE = "adaptive nemesis";

  private record Event(Trigger trigger, String type) {}

  private record Channel(String src, String dest, String type) {}

  private final List<String> nodes;
  private final Set<NemesisKind> kinds;
  private final List<NemesisKind> otherNodeFaults;
  private final EventLoop loop;
  private final Network network;
  private final Nemesis nemesis;
  private final RandomGenerator random;
  private final double paceNanos;
  private final double duplicateProbability;

  // The strategy, which is sampled once per run.
  private final Strategy strategy;
  private final Map<Event, Rule> rules = new HashMap<>();
  private final double holdProbability;
  private final double downtime;

  private final PhaseChanges phases;
  private final Trigger.Classifier classifier = new Trigger.Classifier();
  private final List<Packet> held = new ArrayList<>();

  /**
   * The last message of each type on each link since the last fault. Each fault moves these
   * messages to {@link #stale}.
   */
  private final Map<Channel, Packet> recent = new LinkedHashMap<>();

  private final List<Packet> stale = new ArrayList<>();
  private Cut.Filter filter = Cut.Filter.NOTHING;
  private Context.Timer timeout = () -> {};
  private String previousTarget;

  /**
   * How many more messages must be sent before the pending reaction runs; negative if no reaction
   * is pending.
   */
  private int countdown = -1;

  private Runnable pending = () -> {};
  private boolean isActive;
  private boolean isPartitioned;

  /** Creates a nemesis that begins after {@code --nemesis-delay}. */
  public AdaptiveNemesis(
      TestOptions options, EventLoop loop, Network network, Nemesis nemesis, Chance chance) {
    this.nodes = options.nodes();
    this.loop = loop;
    this.network = network;
    this.nemesis = nemesis;
    Adversity adversity = options.adversity();
    kinds = adversity.nemeses().stream().map(NemesisKind::scheduled).collect(Collectors.toSet());
    otherNodeFaults =
        NodeFaults.kinds().stream()
            .filter(kind -> kind != NemesisKind.KILL && kinds.contains(kind))
            .toList();
    paceNanos =
        Math.clamp(1e9 * adversity.nemesisIntervalSeconds(), MIN_PACE_NANOS, MAX_PACE_NANOS);
    duplicateProbability = adversity.linkFaults().duplicateProbability();
    phases = new PhaseChanges((long) (QUIET * paceNanos));
    previousTarget = nodes.getFirst();
    random = chance.source(RANDOM_SOURCE);
    strategy = sampleStrategy(adversity, random);
    holdProbability =
        strategy == Strategy.ARBITRARY ? random.nextDouble() : random.nextInt(2) * 0.2;
    downtime = random.nextInt(3) == 0 ? SLOW_RESTART : QUICK_RESTART;
    timeout = loop.after((long) (1e9 * adversity.nemesisDelaySeconds()), this::begin);
  }

  private static Strategy sampleStrategy(Adversity adversity, RandomGenerator random) {
    Set<NemesisKind> kinds = adversity.nemeses();
    return Strategy.sample(
        kinds.contains(NemesisKind.KILL) || kinds.contains(NemesisKind.CLOCK), random);
  }

  /** Returns whether the nemesis would follow the same strategy in two tests. */
  public static boolean haveSameStrategy(TestOptions one, TestOptions other) {
    return sampleStrategy(one.adversity(), new Chance(one.seed()).source(RANDOM_SOURCE))
        == sampleStrategy(other.adversity(), new Chance(other.seed()).source(RANDOM_SOURCE));
  }

  private void begin() {
    isActive = true;
    network.observe(this::watchReplies);
    network.intercept(this::takes);
    awaitTimeout();
  }

  /** Heals the current partition, if there is one. */
  public void heal() {
    setPartition(Cut.NONE, Cut.Filter.NOTHING);
  }

  /** Stops injecting faults, and drops the messages that are still held back. */
  public void end() {
    isActive = false;
    timeout.cancel();
    network.stopIntercepting();
    held.forEach(network::drop);
    held.clear();
  }

  public void syncBegins(String node) {
    notice(node, Trigger.DISK_SYNC, "");
  }

  private void watchReplies(Packet packet, Fate fate, long nowNanos) {
    if (fate == Fate.PENDING && Packet.isClient(packet.dest()) && nodes.contains(packet.src())) {
      String type = packet.type();
      if (!type.equals("error") && !type.equals("init_ok")) {
        notice(packet.src(), Trigger.CLIENT_REPLY, type);
      }
    }
  }

  /** Inspects a message between nodes, and returns whether it is dropped or held. */
  private boolean takes(Packet packet) {
    String type = packet.type();
    notice(
        packet.src(),
        classifier.classify(packet.src(), packet.dest(), type, loop.nowNanos()),
        type);
    if (!filter.stops(packet.src(), packet.dest(), type)) {
      if (duplicateProbability > 0) {
        recent.put(new Channel(packet.src(), packet.dest(), type), packet);
      }
      return false;
    }
    if (happens(holdProbability)) {
      held.add(packet);
    } else {
      network.drop(packet);
    }
    return true;
  }

  private void notice(String node, Trigger trigger, String type) {
    if (!isActive) {
      return;
    }
    if (phases.begins(node, type, loop.nowNanos()) && countdown < 0) {
      Rule rule =
          rules.computeIfAbsent(new Event(trigger, type), _ -> strategy.rule(trigger, random));
      if (happens(rule.probability())) {
        // StrictMath gives the same result on every machine.
        countdown = (int) (-rule.lag() * nodes.size() * StrictMath.log(1 - random.nextDouble()));
        pending = () -> apply(rule, node);
      }
    }
    if (countdown >= 0 && countdown-- == 0) {
      pending.run();
    }
  }

  private void awaitTimeout() {
    timeout.cancel();
    long delayNanos = 1 + (long) (paceNanos * PATIENCE * random.nextDouble(0.5, 1));
    timeout =
        loop.after(
            delayNanos,
            () -> apply(Strategy.timeoutRule(random), nodes.get(random.nextInt(nodes.size()))));
  }

  private void apply(Rule rule, String node) {
    countdown = -1;
    awaitTimeout();
    stale.addAll(recent.values());
    recent.clear();
    if (rule.replays()) {
      replay(node);
    }
    if (kinds.contains(NemesisKind.PARTITION) && rule.cut().isPresent()) {
      setPartition(rule.cut().get(), rule.cut().get().around(node, nodes, random));
    }
    if (kinds.contains(NemesisKind.KILL)) {
      inject(NemesisKind.KILL, victims(rule.crash(), node), downtime);
    }
    if (!otherNodeFaults.isEmpty() && happens(OTHER_FAULT_PROBABILITY)) {
      inject(
          otherNodeFaults.get(random.nextInt(otherNodeFaults.size())), List.of(node), OTHER_FAULT);
    }
    previousTarget = node;
  }

  /** Replaces the partition, and records the end of the old one and the start of the new one. */
  private void setPartition(Cut cut, Cut.Filter next) {
    filter = next;
    long nowNanos = nemesis.elapsedNanos();
    if (isPartitioned) {
      nemesis.note(FaultEvent.healing(nowNanos, NemesisKind.PARTITION));
    }
    Optional<String> blocked = cut.describe(next, nodes);
    blocked.ifPresent(
        links -> nemesis.note(FaultEvent.partition(nowNanos, NemesisKind.PARTITION, "", links)));
    isPartitioned = blocked.isPresent();
  }

  /** Releases held messages, and delivers duplicates of old ones to a node. */
  private void replay(String node) {
    for (Packet packet : remove(held, _ -> happens(RELEASE_PROBABILITY))) {
      network.release(packet, 1 + random.nextLong(MAX_RELEASE_DELAY_NANOS));
    }
    for (Packet packet :
        remove(stale, one -> one.dest().equals(node) && happens(duplicateProbability))) {
      network.duplicate(packet, 1 + random.nextLong(MAX_RELEASE_DELAY_NANOS));
    }
  }

  private static List<Packet> remove(List<Packet> packets, Predicate<Packet> isRemoved) {
    List<Packet> removed = new ArrayList<>();
    packets.removeIf(packet -> isRemoved.test(packet) && removed.add(packet));
    return removed;
  }

  private List<String> victims(Strategy.Crash crash, String node) {
    return switch (crash) {
      case NOBODY -> List.of();
      case NODE -> List.of(node);
      case PREVIOUS_NODE -> List.of(previousTarget);
      case ALL -> PartitionKind.shuffled(nodes, random);
    };
  }

  /** Injects a node fault as soon as the currently running node has finished its step. */
  private void inject(NemesisKind kind, List<String> victims, double meanLength) {
    long durationNanos = 1 + (long) (2 * meanLength * paceNanos * random.nextDouble());
    loop.after(
        1 + random.nextLong(MAX_NODE_FAULT_DELAY_NANOS),
        () -> nemesis.inject(kind, victims, durationNanos, random));
  }

  private boolean happens(double probability) {
    return random.nextDouble() < probability;
  }
}
