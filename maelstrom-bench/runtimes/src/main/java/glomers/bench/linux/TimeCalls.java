package glomers.bench.linux;

import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Emulates the system calls that read a clock or sleep, and converts timeouts to deadlines. */
final class TimeCalls {

  static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);

  /**
   * The unit of the fractional part of a {@code timeval}, in nanoseconds. For a {@code timespec},
   * the unit is 1 ns.
   */
  static final long MICROSECOND_NANOS = 1_000;

  /** The flag that marks a timeout as an absolute time instead of a duration. */
  static final int ABSOLUTE = 1;

  /** A bit for each of CLOCK_REALTIME, REALTIME_COARSE, REALTIME_ALARM and TAI. */
  static final int WALL_CLOCKS = 1 | 1 << 5 | 1 << 8 | 1 << 11;

  private static final long CLOCK_TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  /** Timeouts longer than this never expire. The limit prevents overflow when times are added. */
  private static final long MAX_SECONDS = 4_000_000_000L;

  /** A sleep of at most this length is treated as a yield. */
  private static final long MAX_YIELD_NANOS = 10_000;

  /**
   * Sleeps that are not treated as yields last at least this long, which keeps polling loops cheap
   * to simulate.
   */
  static final long MIN_SLEEP_NANOS = TimeUnit.MICROSECONDS.toNanos(500);

  /**
   * When replaying a version 1 plan, the sleeps of a Go program are extended to this length, unless
   * a thread is preempted.
   */
  private static final long GO_MONITOR_SLEEP_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  private static final long MEMORY_BYTES = 4L << 30;
  private static final int RUSAGE_WORDS = 18;

  private final SharedMemory clock;
  private final Scheduler scheduler;
  private final boolean usesFirstScheduler;

  TimeCalls(SharedMemory clock, Scheduler scheduler, boolean usesFirstScheduler) {
    this.usesFirstScheduler = usesFirstScheduler;
    this.clock = clock;
    this.scheduler = scheduler;
  }

  /** Handles a system call, and returns false if this class is not responsible for it. */
  boolean handle(TracedThread thread, Syscall call) {
    long now = clock.nowNanos();
    long wall = clock.wallNanos();
    long first = thread.argument(0);
    switch (call) {
      case NANOSLEEP -> sleep(thread, deadlineAfter(thread, first), thread.argument(1));
      case CLOCK_NANOSLEEP -> {
        if ((thread.argument(1) & ABSOLUTE) == 0) {
          sleep(thread, deadlineAfter(thread, thread.argument(2)), thread.argument(3));
        } else {
          sleep(thread, deadlineAt(thread, thread.argument(2), isWallClock(first)), 0);
        }
      }
      case CLOCK_GETTIME -> {
        long nanos = isWallClock(first) ? wall : now;
        store(thread, thread.argument(1), 0, nanos / SECOND_NANOS, nanos % SECOND_NANOS);
      }
      case GETTIMEOFDAY ->
          store(thread, first, 0, wall / SECOND_NANOS, wall % SECOND_NANOS / MICROSECOND_NANOS);
      case TIME -> store(thread, first, wall / SECOND_NANOS, wall / SECOND_NANOS);
      case TIMES -> store(thread, first, now / CLOCK_TICK_NANOS, 0, 0, 0, 0);
      case GETRUSAGE -> store(thread, thread.argument(1), 0, new long[RUSAGE_WORDS]);
      // Report the uptime, zero load, half of the memory as free, no swap, one process, and sizes
      // in bytes.
      case SYSINFO ->
          store(
              thread,
              first,
              0,
              now / SECOND_NANOS,
              0,
              0,
              0,
              MEMORY_BYTES,
              MEMORY_BYTES / 2,
              0,
              0,
              0,
              0,
              1,
              0,
              0,
              1);
      default -> {
        return false;
      }
    }
    return true;
  }

  private static void store(TracedThread thread, long address, long result, long... words) {
    thread.process.writeLongs(address, words);
    thread.setResult(result);
  }

  private void sleep(TracedThread thread, long deadlineNanos, long remainderAddress) {
    if (deadlineNanos <= clock.nowNanos() + MAX_YIELD_NANOS) {
      clock.advanceTo(deadlineNanos);
      scheduler.yieldTurn();
      thread.setResult(0);
      return;
    }
    Runnable onSignal =
        () -> {
          storeRemainder(thread, remainderAddress, deadlineNanos, 1);
          thread.setResult(-Errno.EINTR);
        };
    long earliest = Math.max(deadlineNanos, clock.nowNanos() + MIN_SLEEP_NANOS);
    Runnable onEnd = () -> thread.setResult(0);
    TracedProcess process = thread.process;
    if (process.executable.isGo()
        && process.goMonitor == null
        && deadlineNanos == clock.nowNanos() + GoMonitor.FIRST_SLEEP_NANOS) {
      process.goMonitor = new GoMonitor(thread, clock, scheduler);
    }
    if (process.executable.isGo() && usesFirstScheduler) {
      long latest = Math.max(deadlineNanos, clock.nowNanos() + GO_MONITOR_SLEEP_NANOS);
      BooleanSupplier isNeeded = () -> clock.nowNanos() >= earliest && scheduler.isAnyPreempted();
      thread.wait =
          new Wait(
              isNeeded, scheduler.isAnyPreempted() ? earliest : latest, onEnd, onEnd, onSignal);
    } else if (process.goMonitor != null && process.goMonitor.is(thread)) {
      process.goMonitor.sleep(onEnd, onSignal);
    } else {
      thread.wait = Wait.sleep(earliest, onEnd, onSignal);
    }
  }

  /** Stores the time until a deadline as a {@code timespec} or {@code timeval}. */
  void storeRemainder(TracedThread thread, long address, long deadlineNanos, long unitNanos) {
    long left = Math.max(0, deadlineNanos - clock.nowNanos());
    thread.process.writeLongs(address, left / SECOND_NANOS, left % SECOND_NANOS / unitNanos);
  }

  static boolean isWallClock(long clockId) {
    return (WALL_CLOCKS >> (int) clockId & 1) != 0;
  }

  /** Reads a {@code timespec} or {@code timeval}. Returns {@link Wait#NEVER} for a null address. */
  static long readNanos(TracedThread thread, long address, long unitNanos) {
    if (address == 0) {
      return Wait.NEVER;
    }
    ByteBuffer time = thread.process.read(address, 2 * Long.BYTES);
    long seconds = time.getLong();
    return seconds > MAX_SECONDS ? Wait.NEVER : seconds * SECOND_NANOS + time.getLong() * unitNanos;
  }

  long deadlineAfter(long nanos) {
    return nanos == Wait.NEVER ? Wait.NEVER : clock.nowNanos() + nanos;
  }

  /** Returns the deadline for a relative {@code timespec}. */
  long deadlineAfter(TracedThread thread, long address) {
    return deadlineAfter(readNanos(thread, address, 1));
  }

  /** Returns the deadline for a timeout in milliseconds, which never expires if it is negative. */
  long deadlineAfterMillis(int millis) {
    return deadlineAfter(millis < 0 ? Wait.NEVER : TimeUnit.MILLISECONDS.toNanos(millis));
  }

  /** Returns the deadline for an absolute {@code timespec}. */
  long deadlineAt(TracedThread thread, long address, boolean isWallClock) {
    long nanos = readNanos(thread, address, 1);
    return nanos == Wait.NEVER || !isWallClock ? nanos : nanos - clock.wallOffsetNanos();
  }
}
