package glomers.bench.engine;

import glomers.core.node.Context;
import glomers.core.runtime.TimerQueue;
import java.util.OptionalDouble;

/**
 * Runs scheduled actions one at a time on one thread. All state of a run (network, services,
 * clients, faults, simulated nodes) is confined to its loop and needs no locks. The loop's clock is
 * the only difference between a simulated run and a real one.
 *
 * <p>Actions that are due at the same time run in the order in which they were scheduled.
 */
public abstract class EventLoop {

  final TimerQueue timers = new TimerQueue();
  boolean isStopped;

  /** Returns the time since the loop was created, in nanoseconds. */
  public abstract long nowNanos();

  /**
   * Schedules an action for the given time, or as soon as possible if that time has passed. The
   * action never runs before this call returns. Call it on the loop's thread, or before the loop
   * starts.
   */
  public Context.Timer at(long timeNanos, Runnable action) {
    return timers.add(timeNanos, action);
  }

  /**
   * Schedules an action after a delay in nanoseconds; see {@link #at}. If the time overflows, the
   * action never runs.
   */
  public Context.Timer after(long delayNanos, Runnable action) {
    long now = nowNanos();
    return at(delayNanos > Long.MAX_VALUE - now ? Long.MAX_VALUE : now + delayNanos, action);
  }

  /** Submits an action from any thread, to run as soon as possible. */
  public abstract void post(Runnable action);

  /** Runs actions until {@link #stop} is called. */
  public abstract void run();

  /**
   * Returns the processor utilization since the last call; empty if the loop does not measure it,
   * as on virtual time.
   */
  public OptionalDouble busyPart() {
    return OptionalDouble.empty();
  }

  /** Ends {@link #run} when the current action returns. Call it on the loop's thread. */
  public void stop() {
    isStopped = true;
  }
}
