package glomers.bench.node;

import glomers.bench.engine.EventLoop;
import java.util.concurrent.TimeUnit;

/**
 * The clocks of one node's machine, which outlive its restarts. They follow the event loop, except
 * during a clock fault. The monotonic clock may drift but never jumps; the wall clock may do both.
 */
public final class SimulatedClock {

  /** The time of day at which every simulation begins: 2026-01-01T00:00:00Z. */
  private static final long EPOCH_NANOS = 1_767_225_600_000_000_000L;

  private final EventLoop loop;
  private double rate = 1;
  private long wallTickNanos = 1;

  /** The loop's time and the monotonic time when the clock error last changed. */
  private long changedAtNanos;

  private long monotonicAtChangeNanos;
  private long wallOffsetNanos = EPOCH_NANOS;

  SimulatedClock(EventLoop loop) {
    this.loop = loop;
  }

  /** Sets the wall clock to true time plus the error's offset, and both clocks to its rate. */
  void set(ClockError error) {
    monotonicAtChangeNanos = monotonicNanos();
    changedAtNanos = loop.nowNanos();
    rate = error.rate();
    long wallNanos =
        EPOCH_NANOS + changedAtNanos + TimeUnit.MILLISECONDS.toNanos(error.offsetMillis());
    wallOffsetNanos = wallNanos - monotonicAtChangeNanos;
  }

  long monotonicNanos() {
    return monotonicAtChangeNanos + measure(loop.nowNanos() - changedAtNanos);
  }

  long wallNanos() {
    return monotonicNanos() + wallOffsetNanos;
  }

  /** Returns how long a span of true time appears on this clock. */
  long measure(long trueNanos) {
    return rate == 1 ? trueNanos : (long) (trueNanos * rate);
  }

  /** Returns the time on the loop's clock at which the monotonic clock reaches the given value. */
  long loopNanosAt(long monotonicNanos) {
    long span = monotonicNanos - monotonicAtChangeNanos;
    return changedAtNanos
        + (rate == 1 ? span : (long) Math.min(Long.MAX_VALUE / 2.0, span / rate + 2));
  }

  /**
   * Returns the resolution of the wall clock. A runtime rounds each reading down to a multiple of
   * it.
   */
  public long wallTickNanos() {
    return wallTickNanos;
  }

  void setWallTickNanos(long nanos) {
    wallTickNanos = nanos;
  }

  /** Rounds a reading of the wall clock down to its resolution. */
  public long rounded(long wallNanos) {
    return wallNanos - wallNanos % wallTickNanos;
  }
}
