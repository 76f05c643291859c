package glomers.bench.run;

import glomers.bench.engine.EventLoop;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/**
 * Which nodes are down, killed or paused, and how many more may be.
 *
 * <p>A node that was killed has lost its memory, and counts as down until it had a chance to learn
 * again what it knew: until all nodes have been up and connected for {@value #RECOVERY_SECONDS} s.
 * Without that a minority at a time could in turn take the memory of all, which no protocol
 * survives that keeps its data in memory (Liskov and Cowling, "Viewstamped Replication Revisited",
 * 2012, section 4.3: a replica that recovers counts as failed).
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
   * An account of which all are up.
   *
   * @param isConnected whether no partition cuts the network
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

  /** Takes some nodes that are up, at least one if one may be taken; they are down from now on. */
  List<String> take(RandomGenerator random) {
    int wanted = maxDown < nodes.size() ? 1 + random.nextInt(Math.max(1, maxDown)) : any(random);
    List<String> up = nodes.stream().filter(this::isUp).toList();
    return PartitionKind.shuffled(up, random).stream().filter(this::take).limit(wanted).toList();
  }

  /** How many of all nodes Jepsen takes: any number, or one of the proportions that matter. */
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

  /** Takes those of the given nodes that may be taken; they are down from now on. */
  List<String> take(List<String> wanted) {
    return wanted.stream().filter(this::take).toList();
  }

  private boolean take(String node) {
    long count = nodes.stream().filter(other -> !isSound(other)).count();
    // One that is recovering counts already: to take it down again costs nothing.
    boolean isAllowed = recovering.contains(node) || count < maxDown;
    return isAllowed && down.add(node);
  }

  /** Whether a node is neither killed nor paused; it may still have to learn what it knew. */
  boolean isUp(String node) {
    return !down.contains(node);
  }

  /** Whether a node is up, and has had a chance to learn what it knew if it was killed. */
  boolean isSound(String node) {
    return isUp(node) && !recovering.contains(node);
  }

  /** Says that a node is up again. */
  void giveBack(String node, boolean hasLostItsMemory) {
    down.remove(node);
    if (hasLostItsMemory) {
      recovering.add(node);
    }
    disturbed();
  }

  /**
   * Says that something about the nodes or the network has changed: the time to recover begins
   * anew.
   */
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
