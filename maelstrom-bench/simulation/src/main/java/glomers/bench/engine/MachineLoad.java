package glomers.bench.engine;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.OptionalDouble;
import java.util.concurrent.TimeUnit;

/**
 * Measures the utilization of this machine's processors. The JDK reports the utilization since the
 * previous request of any thread, so all runs share one running total. Thread-safe.
 */
public final class MachineLoad {

  /** From this utilization on, processes may have to wait for a processor. */
  public static final double BUSY = 0.85;

  /** Below this utilization, a machine without nodes counts as idle. */
  private static final double OTHER_LOAD = 0.35;

  /** The operating system counts processor time too coarsely for shorter samples. */
  private static final long MIN_SAMPLE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  private static long sampleEndNanos = System.nanoTime() - MIN_SAMPLE_NANOS;
  private static double latestPart;
  private static Reading total = new Reading(0, 0);

  /** The time that has been measured so far, and how much of it the processors were busy. */
  record Reading(double measuredNanos, double busyNanos) {

    /** Returns the utilization since an earlier reading; empty if none was measured. */
    OptionalDouble partSince(Reading earlier) {
      double nanos = measuredNanos - earlier.measuredNanos;
      return nanos > 0
          ? OptionalDouble.of((busyNanos - earlier.busyNanos) / nanos)
          : OptionalDouble.empty();
    }
  }

  private MachineLoad() {}

  static synchronized Reading read() {
    long nanos = System.nanoTime() - sampleEndNanos;
    if (nanos >= MIN_SAMPLE_NANOS
        && ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system) {
      sampleEndNanos += nanos;
      latestPart = system.getCpuLoad();
      if (latestPart >= 0) { // negative or NaN if the system does not report it
        total = new Reading(total.measuredNanos + nanos, total.busyNanos + latestPart * nanos);
      }
    }
    return total;
  }

  /** Returns whether other programs use the processors. Call it while no nodes are running. */
  public static boolean hasOtherLoad() {
    // Parking would end early, because the threads of ended nodes still unpark the loop's thread.
    try {
      TimeUnit.NANOSECONDS.sleep(MIN_SAMPLE_NANOS); // ends the sample that includes the nodes
      Reading earlier = read();
      TimeUnit.NANOSECONDS.sleep(2 * MIN_SAMPLE_NANOS);
      return read().partSince(earlier).orElse(0) >= OTHER_LOAD;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Returns whether the processors were saturated during the latest sample. */
  public static synchronized boolean isBusy() {
    read();
    return latestPart >= BUSY;
  }
}
