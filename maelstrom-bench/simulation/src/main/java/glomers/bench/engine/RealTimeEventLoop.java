package glomers.bench.engine;

import java.util.OptionalDouble;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * A loop that follows the wall clock, and accepts actions that other threads {@link #post}.
 *
 * <p>Its clock stops while the loop is stalled, for example because the machine is swapping or
 * suspended. The nodes could not run or receive messages during that time either, so it must not
 * count toward their timeouts.
 */
public final class RealTimeEventLoop extends EventLoop {

  /** The loop wakes up at least this often, so that it can tell a stall from a long wait. */
  private static final long MAX_PARK_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  /** The most that the clock advances during one iteration of the loop. */
  private static final long MAX_ITERATION_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private final LongSupplier wallClock;
  private final ConcurrentLinkedQueue<Runnable> posted = new ConcurrentLinkedQueue<>();
  private volatile Thread thread;
  private MachineLoad.Reading load = MachineLoad.read();
  private long originNanos;

  /** The time at which the clock stops unless the loop starts its next iteration. */
  private long horizonNanos = Long.MAX_VALUE;

  public RealTimeEventLoop() {
    this(System::nanoTime);
  }

  RealTimeEventLoop(LongSupplier wallClock) {
    this.wallClock = wallClock;
    this.originNanos = wallClock.getAsLong();
  }

  @Override
  public synchronized long nowNanos() {
    return Math.min(wallClock.getAsLong() - originNanos, horizonNanos);
  }

  /** Skips the time for which the loop was stalled, and returns the current time. */
  private synchronized long beginIteration() {
    long wallNanos = wallClock.getAsLong();
    long nowNanos = Math.min(wallNanos - originNanos, horizonNanos);
    originNanos = wallNanos - nowNanos;
    horizonNanos = nowNanos + MAX_ITERATION_NANOS;
    return nowNanos;
  }

  @Override
  public void post(Runnable action) {
    posted.add(action);
    LockSupport.unpark(thread);
  }

  @Override
  public OptionalDouble busyPart() {
    MachineLoad.Reading earlier = load;
    load = MachineLoad.read();
    return load.partSince(earlier);
  }

  /**
   * {@inheritDoc}
   *
   * @throws CancellationException if its thread is interrupted
   */
  @Override
  public void run() {
    thread = Thread.currentThread();
    isStopped = false;
    while (!isStopped) {
      if (thread.isInterrupted()) {
        throw new CancellationException("the run was cancelled");
      }
      Runnable action = posted.poll();
      // Run the timers that are due before the posted action. Otherwise, a steady stream of posted
      // actions would starve the timers.
      long nowNanos = beginIteration();
      while (!isStopped && timers.nextTimeNanos() <= nowNanos) {
        timers.take().run();
      }
      if (action != null && !isStopped) {
        action.run();
      } else if (!isStopped) {
        LockSupport.parkNanos(
            this, Math.clamp(timers.nextTimeNanos() - nowNanos(), 0, MAX_PARK_NANOS));
      }
    }
  }
}
