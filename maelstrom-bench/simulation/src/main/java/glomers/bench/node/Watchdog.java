package glomers.bench.node;

import glomers.bench.node.Guest.Breakdown;
import java.lang.ScopedValue.CallableOp;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Stops a Java node without stopping the bench, when the node hangs or the simulator refuses one of
 * its calls. A hang is measured in the thread's processor time plus its sleeping time, so a busy
 * machine cannot make a healthy node appear to hang. Each thread that runs nodes has its own
 * watchdog.
 */
public final class Watchdog {

  public static final String INSTEAD_OF_WAITING =
      "A node has one thread, so no message or timer is handled until the handler returns."
          + " Instead of waiting, continue in the callback of context.call or context.after";

  public static final String INSTEAD_OF_THREADS =
      "use context.after for delayed or periodic work, and context.call for concurrent requests";

  /** The limit for one step of a node. A normal step takes a fraction of a millisecond. */
  private static final long MAX_NANOS = TimeUnit.SECONDS.toNanos(5);

  /**
   * The limit for one step while a hang is being shrunk, which reproduces the hang many times. It
   * cannot be much lower, because some healthy nodes need a second to start.
   */
  private static final long MAX_SHRINKING_NANOS = TimeUnit.SECONDS.toNanos(2);

  private static final long LOOK_MILLIS = 250;
  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
  private static final Set<Watchdog> ALL = ConcurrentHashMap.newKeySet();
  private static final ThreadLocal<Watchdog> OF_THREAD = ThreadLocal.withInitial(Watchdog::new);

  /** How many nodes are being interrupted. While there are none, {@link #turn} is almost free. */
  private static final AtomicInteger INTERRUPTING = new AtomicInteger();

  static {
    Executors.newScheduledThreadPool(1, Thread.ofPlatform().daemon().name("watchdog").factory())
        .scheduleWithFixedDelay(Watchdog::look, LOOK_MILLIS, LOOK_MILLIS, TimeUnit.MILLISECONDS);
  }

  private final Thread thread = Thread.currentThread();

  /** The thread to interrupt if the node hangs; null while no node is running. */
  private Thread worker;

  private boolean isJavaNode;
  private long runs;
  private long lastSeen;
  private long firstSeenNanos;
  private long sleptNanos;

  /** Why the node must stop; null if it may continue. */
  private Breakdown end;

  private boolean isOverdue;
  private boolean isInterrupting;

  /** Set once a node hangs while this failure is shrunk; empty if this thread is not shrinking. */
  private volatile Optional<AtomicBoolean> hasHungInShrinking = Optional.empty();

  private Watchdog() {
    ALL.add(this);
  }

  /**
   * Runs one step of a guest on this thread.
   *
   * @throws Breakdown if the guest was stopped, even if the guest threw another exception
   */
  static void run(Guest guest, Runnable step) {
    try {
      supervise(
          guest.thread(),
          guest instanceof JavaGuest,
          () -> {
            step.run();
            return null;
          });
    } catch (Breakdown end) {
      if (guest instanceof JavaGuest java && java.hasDueBackgroundTask()) {
        throw Guest.Unsupported.withRemedy(
            "A node " + end.getMessage() + ", but may have been waiting for another thread",
            INSTEAD_OF_THREADS);
      }
      throw end;
    }
  }

  /** Runs a Java program's {@code main} or static initializer while the program is being loaded. */
  public static <T, X extends Exception> T runWhileLoading(CallableOp<T, X> code) throws X {
    return supervise(Thread.currentThread(), true, code);
  }

  /**
   * Performs a part of the shrinking of one failure on this thread.
   *
   * @param hasHung shared by all parts of that shrinking. The first hang sets it, which lowers the
   *     limit for their later steps
   */
  public static <T> T runWhileShrinking(AtomicBoolean hasHung, Supplier<T> part) {
    Watchdog watchdog = OF_THREAD.get();
    watchdog.hasHungInShrinking = Optional.of(hasHung);
    try {
      return part.get();
    } finally {
      watchdog.hasHungInShrinking = Optional.empty();
    }
  }

  private static <T, X extends Exception> T supervise(
      Thread worker, boolean isJava, CallableOp<T, X> code) throws X {
    Watchdog watchdog = OF_THREAD.get();
    watchdog.begin(worker, isJava);
    Breakdown thrown = null;
    try {
      return code.call();
    } catch (Breakdown e) {
      thrown = e;
      throw e;
    } finally {
      watchdog.finish(thrown);
    }
  }

  /**
   * Checks whether the node must stop. Rewritten code calls this in every loop iteration.
   *
   * @throws Breakdown if the node must stop
   */
  public static void turn() {
    if (INTERRUPTING.get() > 0) {
      OF_THREAD.get().throwEnd();
    }
  }

  /**
   * Stops the node that runs on this thread, and returns the error for the caller to throw. The
   * node is stopped even if it catches that error.
   */
  public static Breakdown stop(Breakdown why) {
    return OF_THREAD.get().stopped(why);
  }

  /** Returns the error for a hang, with the program's source line if it is known. */
  private Breakdown hung() {
    Optional<StackTraceElement> line =
        Arrays.stream(thread.getStackTrace())
            .filter(frame -> !frame.getClassName().equals(Watchdog.class.getName()))
            .takeWhile(frame -> !frame.getClassName().startsWith("glomers.core.runtime."))
            .takeWhile(frame -> !frame.getClassName().startsWith("java.lang.reflect."))
            .filter(frame -> frame.getModuleName() == null)
            .filter(frame -> !frame.getClassName().startsWith("glomers.core."))
            .reduce((inner, outer) -> isBlocked() ? inner : outer);
    String place = line.map(frame -> " in " + frame).orElse("");
    Breakdown hang = Breakdown.ofHang(place, isJavaNode ? INSTEAD_OF_WAITING : "");
    return line.filter(_ -> isJavaNode).map(hang::at).orElse(hang);
  }

  /** Returns whether a Java node waits at one line. In a loop, the innermost line would vary. */
  private boolean isBlocked() {
    return isJavaNode && thread.getState() != Thread.State.RUNNABLE;
  }

  private synchronized void begin(Thread codeThread, boolean isJava) {
    worker = codeThread;
    isJavaNode = isJava;
    isOverdue = false;
    runs++;
  }

  private synchronized void throwEnd() {
    if (end != null) {
      throw isOverdue ? hung() : end;
    }
  }

  private synchronized Breakdown stopped(Breakdown how) {
    if (end != null) {
      return end; // the node has caught the first error
    }
    end = worker == null ? null : how;
    return how;
  }

  /**
   * Ends the supervision of a step.
   *
   * @param thrown the error that was thrown on the node's thread, or null. Its stack trace locates
   *     a hang more precisely than a sampled stack does
   */
  private synchronized void finish(Breakdown thrown) {
    worker = null;
    if (isInterrupting) {
      isInterrupting = false;
      INTERRUPTING.decrementAndGet();
    }
    if (end != null) {
      Breakdown why = thrown == null ? end : thrown;
      end = null;
      Thread.interrupted(); // the interrupt was meant only for the node
      if (why.getCause() instanceof Guest.Unsupported refusal) {
        throw refusal;
      }
      throw why;
    }
  }

  /** Returns whether this JVM has a debug agent. A node at a breakpoint is not hung. */
  public static boolean isDebugged() {
    return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .anyMatch(option -> option.startsWith("-agentlib:jdwp") || option.startsWith("-Xrunjdwp"));
  }

  private static void look() {
    ALL.forEach(Watchdog::check);
    ALL.removeIf(watchdog -> !watchdog.thread.isAlive());
  }

  /**
   * Checks for a hang. Reading a thread's processor time is slow, so the time is read only if the
   * same step was already running at the previous check.
   */
  private synchronized void check() {
    if (worker == null) {
      return;
    }
    if (lastSeen != runs) {
      lastSeen = runs;
      firstSeenNanos = usedNanos();
    } else if (end != null || usedNanos() - firstSeenNanos > limitNanos() && !isDebugged()) {
      if (end == null) {
        end = hung();
        isOverdue = !isBlocked();
        hasHungInShrinking.ifPresent(hasHung -> hasHung.set(true));
      }
      if (!isInterrupting) {
        isInterrupting = true;
        INTERRUPTING.incrementAndGet();
      }
      worker.interrupt(); // on every check, because the node may catch the exception
    }
  }

  private long limitNanos() {
    return hasHungInShrinking.map(AtomicBoolean::get).orElse(false)
        ? MAX_SHRINKING_NANOS
        : MAX_NANOS;
  }

  /** Returns the thread's processor time plus the time for which it was seen waiting. */
  private long usedNanos() {
    if (thread.getState() != Thread.State.RUNNABLE) {
      sleptNanos += TimeUnit.MILLISECONDS.toNanos(LOOK_MILLIS);
    }
    return THREADS.getThreadCpuTime(thread.threadId()) + sleptNanos;
  }
}
