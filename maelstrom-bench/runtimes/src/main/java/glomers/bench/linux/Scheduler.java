package glomers.bench.linux;

import glomers.bench.engine.Decisions;
import glomers.bench.program.ThreadDecisions;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Chooses which thread of a node has the next turn. A turn lasts until the thread's next stop.
 *
 * <p>By default a thread keeps running until it blocks, and the others follow in a fixed rotation.
 * Alternatively, a plan can specify a seed from which the node's threads are scheduled randomly.
 */
final class Scheduler {

  /**
   * Under random scheduling, the probability that the next thread is chosen afresh although the
   * current thread could continue.
   */
  private static final double SWITCH_PROBABILITY = 0.25;

  /** A thread that has had this many turns without blocking is assumed to be polling. */
  private static final int MAX_BUSY_TURNS = 100;

  /**
   * A polling thread's pause starts at 1 µs, and doubles whenever the thread has had this many more
   * turns.
   */
  private static final int BUSY_TURNS_PER_DOUBLING = 10;

  private static final int MAX_DOUBLINGS = 11;

  /** The amount subtracted from a thread's count of busy turns each time the thread blocks. */
  private static final int BUSY_TURN_DECAY = 8;

  /**
   * The length of the pause for a thread that cannot make progress until another thread has run.
   */
  static final long POLLING_PAUSE_NANOS = TimeUnit.MICROSECONDS.toNanos(1 << MAX_DOUBLINGS);

  final List<TracedThread> threads = new ArrayList<>();

  private final SharedMemory clock;
  private final Predicate<TracedThread> hasSignal;
  private final List<TracedThread> runnable = new ArrayList<>();

  /** The RNG for random scheduling; null if threads run in the default order. */
  private final SplittableRandom order;

  private TracedThread current;
  private boolean isYielding;
  private long turns;
  private long wakeUpNanos;
  private long preemptedUntilNanos;

  /**
   * Creates a scheduler without threads.
   *
   * @param hasSignal tests whether a signal interrupts a thread's wait
   */
  Scheduler(SharedMemory clock, Decisions decisions, Predicate<TracedThread> hasSignal) {
    this.clock = clock;
    this.hasSignal = hasSignal;
    long seed = ThreadDecisions.orderSeed(decisions);
    order = seed == 0 ? null : new SplittableRandom(seed);
  }

  void beginTurn(TracedThread thread) {
    turns++;
    thread.turns++;
  }

  /** Returns the total number of turns of all threads. */
  long turns() {
    return turns;
  }

  /** Lets another thread have the next turn, if one can run. */
  void yieldTurn() {
    isYielding = true;
  }

  /** Prevents a thread from running for the given time. */
  void preempt(TracedThread thread, long nanos) {
    thread.preemptedUntilNanos = Math.max(thread.preemptedUntilNanos, clock.nowNanos() + nanos);
    preemptedUntilNanos = Math.max(preemptedUntilNanos, thread.preemptedUntilNanos);
  }

  boolean isAnyPreempted() {
    return preemptedUntilNanos > clock.nowNanos();
  }

  /**
   * Counts a finished turn, and pauses a polling thread for increasingly long. Without these
   * pauses, the thread would need millions of turns per virtual second, because computation takes
   * almost no virtual time.
   */
  void countBusyTurn(TracedThread thread) {
    if (thread.wait != null && thread.wait.deadlineNanos() > clock.nowNanos()) {
      thread.busyTurns = Math.max(0, thread.busyTurns - BUSY_TURN_DECAY);
    } else if (++thread.busyTurns > MAX_BUSY_TURNS) {
      int doublings =
          Math.min(MAX_DOUBLINGS, (thread.busyTurns - MAX_BUSY_TURNS) / BUSY_TURNS_PER_DOUBLING);
      thread.busyTurns =
          Math.min(thread.busyTurns, MAX_BUSY_TURNS + 2 * MAX_DOUBLINGS * BUSY_TURNS_PER_DOUBLING);
      preempt(thread, TimeUnit.MICROSECONDS.toNanos(1L << doublings));
    }
  }

  /**
   * Returns the earliest time at which a thread can run again. Valid after {@link #next} has
   * returned null.
   */
  long wakeUpNanos() {
    return wakeUpNanos;
  }

  /** Selects the thread for the next turn and ends its wait. Returns null if no thread can run. */
  TracedThread next() {
    long now = clock.nowNanos();
    boolean mayContinue =
        current != null
            && !isYielding
            && (order == null || order.nextDouble() >= SWITCH_PROBABILITY);
    isYielding = false;
    int position = threads.indexOf(current);
    if (mayContinue
        && position >= 0
        && current.wait == null
        && current.preemptedUntilNanos <= now) {
      return current;
    }
    runnable.clear();
    wakeUpNanos = Wait.NEVER;
    for (int i = 1; i <= threads.size() && (order != null || runnable.isEmpty()); i++) {
      TracedThread thread = threads.get((position + i) % threads.size());
      if (thread.preemptedUntilNanos > now) {
        wakeUpNanos = Math.min(wakeUpNanos, thread.preemptedUntilNanos);
      } else if (canRun(thread, now)) {
        runnable.add(thread);
      } else {
        wakeUpNanos = Math.min(wakeUpNanos, thread.wait.deadlineNanos());
      }
    }
    if (runnable.isEmpty()) {
      if (!isAnyPreempted()) {
        threads.forEach(thread -> thread.busyTurns = 0);
      }
      return null;
    }
    current = runnable.get(runnable.size() == 1 ? 0 : order.nextInt(runnable.size()));
    endWait(current);
    return current.wait == null ? current : next(); // one wait may lead to another
  }

  private boolean canRun(TracedThread thread, long now) {
    Wait wait = thread.wait;
    return wait == null
        || wait.deadlineNanos() <= now
        || wait.isOver().getAsBoolean()
        || hasSignal.test(thread);
  }

  private void endWait(TracedThread thread) {
    Wait wait = thread.wait;
    if (wait == null) {
      return;
    }
    Runnable action =
        wait.isOver().getAsBoolean()
            ? wait.onOver()
            : hasSignal.test(thread) ? wait.onSignal() : wait.onTimeout();
    thread.wait = null;
    thread.signalMaskOfWait = OptionalLong.empty();
    action.run();
  }
}
