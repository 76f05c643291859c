package glomers.bench.node;

import glomers.bench.text.PlainText;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * The error of a node's clocks during a clock fault.
 *
 * <p>An offset is between 10 ms and one hour. With drift, both clocks and the timers run at 0.02 to
 * 8 times the true speed. Real clocks drift far less, but a large drift exposes the same bugs in a
 * short run. When the fault ends, the wall clock jumps to the correct time.
 *
 * @param offsetMillis how far the wall clock is set ahead of true time; negative if it is set back
 * @param rate how fast the wall clock and the monotonic clock run; 1 is correct
 */
public record ClockError(long offsetMillis, double rate) {

  public static final ClockError NONE = new ClockError(0, 1);

  /**
   * The smallest offset is typical of synchronized machines, and the largest of a wrong time zone.
   */
  private static final double MIN_OFFSET_MILLIS = 10;

  private static final double MAX_OFFSET_MILLIS = 3_600_000;

  /**
   * The highest clock rate. It far exceeds real drift, so that leases are violated even in a short
   * run.
   */
  private static final double MAX_RATE = 8;

  /** A clock may nearly stop, as in a suspended virtual machine. */
  private static final double MIN_RATE = 0.02;

  /** Samples either an offset or a drift, with a log-uniform size and in either direction. */
  public static ClockError sample(RandomGenerator random) {
    int sign = random.nextBoolean() ? 1 : -1;
    double size = random.nextDouble();
    if (random.nextBoolean()) {
      double millis =
          MIN_OFFSET_MILLIS * StrictMath.pow(MAX_OFFSET_MILLIS / MIN_OFFSET_MILLIS, size);
      return new ClockError(sign * Math.round(millis), 1);
    }
    return new ClockError(
        0,
        Math.round(100 * StrictMath.pow(sign > 0 ? MAX_RATE : MIN_RATE, Math.max(size, 0.01)))
            / 100.0);
  }

  /** Returns whether a clock can show this error without overflowing or standing still. */
  public boolean isPlausible() {
    long limitMillis = TimeUnit.DAYS.toMillis(50 * 365);
    return rate >= 0.001
        && rate <= 1_000
        && offsetMillis >= -limitMillis
        && offsetMillis <= limitMillis;
  }

  /** Describes the error, for example {@code jumps back by 2.500 s}. */
  public String describe() {
    String jump =
        PlainText.format(
            "jumps %s by %.3f s",
            offsetMillis < 0 ? "back" : "ahead", Math.abs(offsetMillis) / 1e3);
    String drift = PlainText.format("runs at %.2f times the true speed", rate);
    return rate == 1 ? jump : offsetMillis == 0 ? drift : jump + " and " + drift;
  }
}
