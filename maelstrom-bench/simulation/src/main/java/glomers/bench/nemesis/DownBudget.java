package glomers.bench.nemesis;

import glomers.bench.engine.EventLoop;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/**
 * Tracks which nodes are down (killed or paused), and limits how many may be down at once.
 *
 * <p>A killed node has lost its memory, so it counts as down until it could have recovered its
 * state: until all nodes have been up and connected for {@value #RECOVERY_SECONDS} s. Otherwise,
 * successive minority crashes could erase the memory of every node, which no in-memory protocol
 * survives (Liskov and Cowling, "Viewstamped Replication Revisited", 2012, section 4.3: a
 * recovering replica counts as failed).
 */
final class DownBudget {

  private static final long RECOVERY_SECONDS = 2;

  private final List<String> nodes;
  private final int maxDown;
  private final EventLoop loop;
  private final BooleanSupplier isConnected;
  private final Runnable onChange;
  private final Set<String> down = new LinkedHashSet<>();
  private final Set<String> recovering = new LinkedHashSet<>();
  private long disturbances;

  /**
   * Creates a budget in which all nodes are up.
   *
   * @param isConnected whether the network is free of partitions
   * @param onChange run whenever a node or the network has changed
   */
  DownBudget(
      List<String> nodes,
      int maxDown,
      EventLoop loop,
      BooleanSupplier isConnected,
      Runnable onChange) {
    this.nodes = List.copyOf(nodes);
    this.maxDown = maxDown;
    this.loop = loop;
    this.isConnected = isConnected;
    this.onChange = onChange;
  }

  /**
   * Marks a random set of the running candidates as down, and returns them. The set has at least
   * one node if the limit allows it.
   */
  List<String> take(List<String> candidates, RandomGenerator random) {
    int wanted = maxDown < nodes.size() ? 1 + random.nextInt(Math.max(1, maxDown)) : any(random);
    List<String> up = candidates.stream().filter(this::isUp).toList();
    return PartitionKind.shuffled(up, random).stream().filter(this::take).limit(wanted).toList();
  }

  /**
   * Samples a node count as Jepsen does: a uniformly random count, or a specific one such as a
   * minority, a majority or all nodes.
   */
  private int any(RandomGenerator random) {
    int count = nodes.size();
    return switch (random.nextInt(6)) {
      case 0 -> 1 + random.nextInt(count);
      case 1 -> 1;
      case 2 -> Math.max(1, (count - 1) / 3);
      case 3 -> Math.max(1, (count - 1) / 2);
      case 4 -> count / 2 + 1;
      default -> count;
    };
  }

  /** Marks the given nodes as down, up to the limit, and returns the marked nodes. */
  List<String> take(List<String> wanted) {
    return wanted.stream().filter(this::take).toList();
  }

  private boolean take(String node) {
    long count = nodes.stream().filter(other -> !isSound(other)).count();
    // A recovering node already counts as down, so another fault does not use more of the budget.
    boolean isAllowed = recovering.contains(node) || count < maxDown;
    return isAllowed && down.add(node);
  }

  /** Returns whether a node is neither killed nor paused; it may still be recovering. */
  boolean isUp(String node) {
    return !down.contains(node);
  }

  /** Returns whether a node is up and, if it was killed, has had time to recover. */
  boolean isSound(String node) {
    return isUp(node) && !recovering.contains(node);
  }

  /** Marks a node as up again. */
  void giveBack(String node, boolean hasLostItsMemory) {
    down.remove(node);
    if (hasLostItsMemory) {
      recovering.add(node);
    }
    disturbed();
  }

  /** Restarts the recovery period, because a node or the network has changed. */
  void disturbed() {
    long now = ++disturbances;
    onChange.run();
    if (!recovering.isEmpty()) {
      loop.after(
          TimeUnit.SECONDS.toNanos(RECOVERY_SECONDS),
          () -> {
            if (disturbances == now && down.isEmpty() && isConnected.getAsBoolean()) {
              recovering.clear();
              onChange.run();
            }
          });
    }
  }
}
