package glomers.bench.node;

import glomers.bench.node.Guest.Breakdown;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * The replacements for the JDK methods in {@link InterceptedCalls}. Only a node's rewritten code
 * calls them. The replacement of an instance method takes the receiver as its first argument.
 *
 * <p>Clocks and sleeping use virtual time. A call that cannot work on a node's single thread stops
 * the node with a {@link Breakdown}, which names the line and the alternative.
 */
public final class GuestSystem {

  static final String INSTEAD_OF_WAITING =
      "A node has one thread, so no message or timer is handled until the handler returns."
          + " Instead of waiting, continue in the callback of context.call or context.after";

  private static final String INSTEAD_OF_THREADS =
      "A node's state and its context belong to one thread."
          + " Use context.after for delayed or periodic work, and context.call to send requests concurrently";

  /** No client waits longer for a reply, so a longer sleep in one step counts as a hang. */
  private static final long MAX_SLEEP_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** Further readings in one step take virtual time, so that a loop that polls the clock ends. */
  private static final int FREE_CLOCK_READS = 1_000;

  private static final long CLOCK_READ_NANOS = 1_000;

  private GuestSystem() {}

  public static long nanoTime() {
    return clocks().nanoTime();
  }

  public static long currentTimeMillis() {
    return TimeUnit.NANOSECONDS.toMillis(clocks().wallClockNanos());
  }

  public static InstantSource system() {
    return () -> Instant.EPOCH.plusNanos(clocks().wallClockNanos());
  }

  public static Clock system(ZoneId zone) {
    return system().withZone(zone);
  }

  public static Clock systemUTC() {
    return system(ZoneOffset.UTC);
  }

  public static Clock systemDefaultZone() {
    return systemUTC(); // the machine's zone would make a run depend on the machine
  }

  public static void sleep(long millis) {
    sleep(millis, 0);
  }

  public static void sleep(long millis, int nanos) {
    if (millis < 0) {
      throw new IllegalArgumentException("timeout value is negative");
    }
    sleep(Duration.ofMillis(millis).plusNanos(nanos));
  }

  public static void sleep(Duration duration) {
    parkNanos(TimeUnit.NANOSECONDS.convert(duration));
  }

  public static void sleep(TimeUnit unit, long duration) {
    parkNanos(unit.toNanos(duration));
  }

  public static void parkNanos(Object blocker, long nanos) {
    parkNanos(nanos);
  }

  public static void parkNanos(long nanos) {
    if (nanos > MAX_SLEEP_NANOS - environment().remainingSleepNanos()) {
      throw refuse("hung", INSTEAD_OF_WAITING);
    }
    environment().sleep(Math.max(0, nanos));
  }

  public static void exit(int status) {
    throw Watchdog.stop(
        new Breakdown(
            "exited with status " + status,
            "It called exit in " + caller() + ". To fail only one request, throw RequestFailed"));
  }

  public static void exit(Runtime runtime, int status) {
    exit(status);
  }

  public static void halt(Runtime runtime, int status) {
    exit(status);
  }

  /** Ignores the hook, because a node is always killed. */
  public static void addShutdownHook(Runtime runtime, Thread hook) {}

  /** Stops the node unless the object that it is about to wait for is ready. */
  public static void requireReady(Object awaited) {
    boolean isReady =
        switch (awaited) {
          case Future<?> future -> future.isDone();
          case CountDownLatch latch -> latch.getCount() == 0;
          case Semaphore semaphore -> semaphore.availablePermits() > 0;
          case BlockingQueue<?> queue -> !queue.isEmpty();
          case null, default -> true;
        };
    if (!isReady) {
      refuseWaiting();
    }
  }

  public static void refuseWaiting() {
    throw refuse("blocked", INSTEAD_OF_WAITING);
  }

  public static void refuseThread() {
    throw refuse("tried to use another thread", INSTEAD_OF_THREADS);
  }

  public static void refuseInput() {
    throw refuse(
        "tried to read STDIN",
        "The runtime reads all messages, and passes them to onRequest and onPeerMessage");
  }

  private static Breakdown refuse(String action, String advice) {
    return Watchdog.stop(new Breakdown(action + " in " + caller() + " and was stopped", advice));
  }

  private static StackTraceElement caller() {
    return StackWalker.getInstance()
        .walk(frames ->
            frames
                .filter(frame -> !frame.getClassName().equals(GuestSystem.class.getName()))
                .filter(frame -> !frame.getClassName().startsWith("java."))
                .findFirst())
        .orElseThrow()
        .toStackTraceElement();
  }

  private static JavaEnvironment clocks() {
    if (environment().countClockRead() > FREE_CLOCK_READS) {
      parkNanos(CLOCK_READ_NANOS);
    }
    return environment();
  }

  private static JavaEnvironment environment() {
    return JavaEnvironment.current().orElseGet(JavaEnvironment::forInspection);
  }
}
