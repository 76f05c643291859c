package glomers.bench.node;

import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * Models how long a node takes to react to a message or a timer, when its cluster shares two busy
 * cores.
 *
 * <p>Most of that time is spent waking up in competition with other nodes; a process that is
 * already running reacts within a fraction of a millisecond. Without this jitter, a race between a
 * message and a periodic timer would always have the same winner.
 *
 * <p>A busy node reacts within 0.2 ms. A node that has been idle for 2 ms usually reacts within 0.7
 * ms times the number of nodes, counting at most five. In addition, the network spends up to 0.1 ms
 * on each message.
 *
 * @param nodes the number of nodes that share the machine; 0 for instant reactions
 */
record ReactionTime(int nodes) {

  /** A process that was active this recently is still running. */
  private static final long AWAKE_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

  private static final long MIN_NANOS = 10_000;
  private static final long MAX_AWAKE_NANOS = 200_000;

  /** The maximum time that a typical wake-up takes, per node in the cluster. */
  private static final long MAX_WAKE_UP_NANOS_PER_NODE = 700_000;

  /** The probability of a longer delay, such as garbage collection or JIT compilation. */
  private static final double HITCH_PROBABILITY = 0.02;

  private static final double MEAN_HITCH_NANOS_PER_NODE = 300_000;

  /**
   * Larger clusters react no later, or this model would decide the course's limits: its delays add
   * up over the hops of a value, and they make a loop that sleeps send fewer messages.
   */
  private static final int MAX_NODES = 5;

  ReactionTime {
    nodes = Math.min(nodes, MAX_NODES);
  }

  /** Returns the default reaction time, for a plan that does not specify one. */
  long usualNanos() {
    return nodes == 0 ? 0 : (MIN_NANOS + MAX_AWAKE_NANOS) / 2;
  }

  /**
   * Samples a reaction time.
   *
   * @param idleNanos how long the node has been idle
   */
  long drawNanos(RandomGenerator random, long idleNanos) {
    if (nodes == 0) {
      return 0;
    }
    if (idleNanos < AWAKE_NANOS) {
      return random.nextLong(MIN_NANOS, MAX_AWAKE_NANOS);
    }
    long nanos = random.nextLong(MIN_NANOS, MAX_AWAKE_NANOS + nodes * MAX_WAKE_UP_NANOS_PER_NODE);
    return random.nextDouble() < HITCH_PROBABILITY
        ? nanos + (long) (random.nextExponential() * nodes * MEAN_HITCH_NANOS_PER_NODE)
        : nanos;
  }
}
