package glomers.bench.nemesis;

import glomers.bench.engine.Chance;
import glomers.bench.engine.EventLoop;
import glomers.bench.history.ConnectedPeriod;
import glomers.bench.network.Network;
import glomers.bench.network.Partition;
import glomers.bench.options.TestOptions;
import glomers.bench.options.TestOptions.NemesisKind;
import glomers.bench.options.TestOptions.NemesisTiming;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Injects planned or randomly generated faults, heals them, and records both events.
 *
 * <p>With random timing, each faulty or healthy period lasts up to twice {@code
 * --nemesis-interval}. The first partition starts immediately. Kills and pauses start later, so
 * that nodes have some state to lose.
 */
public final class Nemesis {

  private final TestOptions options;
  private final EventLoop loop;
  private final LongSupplier elapsedNanos;
  private final Network network;
  private final Function<String, NodeFault.Target> targets;
  private final Consumer<FaultEvent> observer;
  private final DownBudget budget;
  private final ConnectionWatch majorities;
  private final ConnectionWatch sides;
  private final List<FaultSpan> spans = new ArrayList<>();
  private final List<FaultEvent> events = new ArrayList<>();

  /** The active faults, each with its start event. */
  private final Map<FaultSpan, FaultEvent> present = new LinkedHashMap<>();

  private boolean isOver;

  /**
   * Creates a nemesis.
   *
   * @param elapsedNanos the time since the start of the run
   * @param targets returns the node with a given name; the network implements partitions
   * @param observer notified of each fault event
   */
  public Nemesis(
      TestOptions options,
      EventLoop loop,
      LongSupplier elapsedNanos,
      Network network,
      Function<String, NodeFault.Target> targets,
      Consumer<FaultEvent> observer) {
    this.options = options;
    this.loop = loop;
    this.elapsedNanos = elapsedNanos;
    this.network = network;
    this.targets = targets;
    this.observer = observer;
    // The adaptive nemesis also drops messages outside partitions, so the bench cannot assume that
    // a restarted node has recovered.
    BooleanSupplier isConnected = () -> network.isWhole() && !options.adversity().isAdaptive();
    this.budget =
        new DownBudget(
            options.nodes(), options.maxDownOrMinority(), loop, isConnected, this::watch);
    var sound = new Connections(options.nodes(), budget::isSound, network::hears);
    var up = new Connections(options.nodes(), budget::isUp, network::hears);
    this.majorities = new ConnectionWatch(elapsedNanos, sound::majority);
    this.sides = new ConnectionWatch(elapsedNanos, before -> up.sides());
  }

  private void watch() {
    // Under adaptive faults no group of nodes is known to be connected.
    if (!options.adversity().isAdaptive()) {
      majorities.update();
      sides.update();
    }
  }

  /** Starts injecting the planned faults. */
  public void start(List<FaultSpan> plan) {
    watch();
    for (FaultSpan span : plan) {
      later(span.startNanos(), () -> start(span, take(span.kind(), span.nodes())));
    }
  }

  /**
   * Starts a node fault now. It skips nodes that already have such a fault, and never takes more
   * nodes down than the limit allows.
   */
  void inject(NemesisKind kind, List<String> wanted, long durationNanos, RandomGenerator random) {
    List<String> nodes = isOver ? List.of() : take(kind, wanted);
    if (!nodes.isEmpty()) {
      long now = elapsedNanos.getAsLong();
      start(nodeFault(kind, now, now + durationNanos, nodes, random), nodes);
    }
  }

  /** Returns the requested nodes that a fault may affect now. */
  private List<String> take(NemesisKind kind, List<String> wanted) {
    if (kind.takesNodesDown()) {
      return budget.take(eligible(kind, wanted));
    }
    List<String> free = new ArrayList<>(wanted);
    present.keySet().stream()
        .filter(span -> span.kind() == kind)
        .forEach(span -> free.removeAll(span.nodes()));
    return free;
  }

  /** Returns the given nodes without those that {@code --never-kill} protects from this fault. */
  List<String> eligible(NemesisKind kind, List<String> nodes) {
    List<String> exempt = kind.takesMemory() ? options.adversity().neverKilled() : List.of();
    return nodes.stream().filter(node -> !exempt.contains(node)).toList();
  }

  private void later(long delayNanos, Runnable action) {
    loop.after(
        delayNanos,
        () -> {
          if (!isOver) {
            action.run();
          }
        });
  }

  /** Starts injecting random faults. */
  public void start(Chance chance) {
    watch();
    long delayNanos = (long) (1e9 * options.adversity().nemesisDelaySeconds());
    for (NemesisKind kind : NemesisKind.values()) {
      if (kind == NemesisKind.KILL && options.adversity().timing() == NemesisTiming.RESTART) {
        FinalRestart.schedule(options, loop, network, this, chance);
      } else if (options.adversity().nemeses().stream().anyMatch(one -> one.scheduled() == kind)) {
        // Maelstrom starts all faults at once. Here, node faults wait for one gap, because a node
        // that is killed before its first reply has no state to lose.
        int step = kind == NemesisKind.PARTITION ? 0 : 1;
        later(
            delayNanos + (step == 0 ? 0 : gapNanos(kind, chance, 0)),
            () -> next(kind, chance, step));
      }
    }
  }

  /**
   * Schedules the next step. Faults of one kind alternately start and stop, after a delay sampled
   * uniformly from 0 to twice the interval. {@code --nemesis-delay} shifts the whole schedule, and
   * does not change the sampled delays.
   */
  private void next(NemesisKind kind, Chance chance, long step) {
    long now = elapsedNanos.getAsLong();
    long stop = now + gapNanos(kind, chance, step);
    FaultSpan span = draw(kind, now, stop, chance.series("harm of " + kind).at(step + 1));
    start(span, span.nodes());
    later(stop - now + gapNanos(kind, chance, step + 1), () -> next(kind, chance, step + 2));
  }

  private long gapNanos(NemesisKind kind, Chance chance, long step) {
    double maxNanos = 2e9 * options.adversity().nemesisIntervalSeconds();
    return chance.series("times of " + kind).at(step).nextLong(Math.max(1, (long) maxNanos));
  }

  private FaultSpan draw(NemesisKind kind, long now, long stop, RandomGenerator random) {
    List<String> nodes = options.nodes();
    if (kind.takesNodesDown()) {
      return nodeFault(kind, now, stop, budget.take(eligible(kind, nodes), random), random);
    }
    if (kind != NemesisKind.PARTITION) {
      int count = 1 + random.nextInt(Math.max(1, nodes.size() - 1));
      return nodeFault(
          kind, now, stop, PartitionKind.shuffled(nodes, random).subList(0, count), random);
    }
    List<PartitionKind> ways = PartitionKind.thatCut(nodes, options.adversity().nemeses());
    if (ways.isEmpty()) {
      return new FaultSpan(now, stop, Partition.NONE, "");
    }
    PartitionKind way = ways.get(random.nextInt(ways.size()));
    return new FaultSpan(now, stop, way.draw(nodes, random), way.label());
  }

  private static FaultSpan nodeFault(
      NemesisKind kind, long now, long stop, List<String> nodes, RandomGenerator random) {
    NodeFault definition = NodeFaults.of(kind);
    String label = definition.sampleLabel(random);
    return new FaultSpan(
        kind,
        now,
        stop,
        List.copyOf(nodes),
        Partition.NONE,
        label,
        definition.sampleParameters(random));
  }

  /** Injects a fault into as many of its target nodes as the limit allows. */
  private void start(FaultSpan span, List<String> harmed) {
    spans.add(span);
    FaultEvent event = span.kind() == NemesisKind.PARTITION ? partition(span) : apply(span, harmed);
    budget.disturbed();
    present.put(span, event);
    note(event);
    later(span.stopNanos() - span.startNanos(), () -> stop(span));
  }

  private FaultEvent partition(FaultSpan span) {
    long now = elapsedNanos.getAsLong();
    Partition partition = span.partition();
    if (!partition.cutsAnything()) {
      return FaultEvent.partition(now, NemesisKind.PARTITION, "", "no nodes to partition");
    }
    network.setPartition(partition);
    if (options.adversity().isAdaptive()) {
      return FaultEvent.partition(
          now, NemesisKind.PARTITION, "", partition.describeBriefly(options.nodes()));
    }
    boolean isOneWay = span.label().equals(PartitionKind.ONE_WAY.label());
    return FaultEvent.partition(
        now,
        isOneWay ? NemesisKind.ONE_WAY : NemesisKind.PARTITION,
        span.label(),
        partition.describe(options.nodes()));
  }

  private FaultEvent apply(FaultSpan span, List<String> nodes) {
    NodeFault definition = NodeFaults.of(span.kind());
    StringBuilder sideEffects = new StringBuilder();
    for (String node : nodes) {
      String more = definition.apply(targets.apply(node), span);
      sideEffects.append(more.isEmpty() ? "" : "; " + node + more);
    }
    String names =
        nodes.isEmpty()
            ? "no node, because too many are down or recovering"
            : String.join(" ", nodes);
    FaultEvent event =
        FaultEvent.described(
            elapsedNanos.getAsLong(),
            span.kind(),
            true,
            nodes,
            definition.describeStart(names, span));
    return new FaultEvent(
        event.timeNanos(),
        span.kind(),
        true,
        nodes,
        event.description() + sideEffects,
        event.effect() + sideEffects);
  }

  private void stop(FaultSpan span) {
    FaultEvent start = present.remove(span);
    NemesisKind kind = start.kind();
    if (start.isPartition()) {
      network.setPartition(Partition.NONE);
      budget.disturbed();
      note(FaultEvent.healing(elapsedNanos.getAsLong(), kind));
      return;
    }
    NodeFault definition = NodeFaults.of(kind);
    for (String node : start.nodes()) {
      Runnable onReady =
          kind.takesNodesDown() ? () -> budget.giveBack(node, kind.takesMemory()) : () -> {};
      definition.undo(targets.apply(node), onReady);
    }
    String names = start.nodes().isEmpty() ? "no node" : String.join(" ", start.nodes());
    note(
        FaultEvent.described(
            elapsedNanos.getAsLong(), kind, false, start.nodes(), definition.describeEnd(names)));
  }

  /**
   * Records a fault event. A delayed effect of a fault, such as a node's exit, is recorded as a
   * start event.
   */
  public void note(FaultEvent event) {
    events.add(event);
    observer.accept(event);
  }

  /** Returns the time since the start of the run. */
  long elapsedNanos() {
    return elapsedNanos.getAsLong();
  }

  /** Stops injecting faults, and leaves the active ones in place. */
  public void end() {
    isOver = true;
  }

  /** Stops injecting faults, and heals the active ones. */
  public void heal() {
    end();
    List.copyOf(present.keySet()).forEach(this::stop);
  }

  /** Describes the active faults; empty if there are none. */
  public String present() {
    return present.values().stream().map(FaultEvent::effect).collect(Collectors.joining("; "));
  }

  /** Returns all injected faults, for use in a plan. */
  public List<FaultSpan> spans() {
    return List.copyOf(spans);
  }

  public List<FaultEvent> events() {
    return List.copyOf(events);
  }

  /** Returns the periods in which a majority of the nodes was up, recovered and connected. */
  public List<ConnectedPeriod> majorities() {
    return majorities.periods();
  }

  /** Returns the periods in which one side of a partition, or all nodes, were up and connected. */
  public List<ConnectedPeriod> sides() {
    return sides.periods();
  }
}
