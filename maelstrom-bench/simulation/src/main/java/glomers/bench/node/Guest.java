package glomers.bench.node;

import glomers.bench.engine.Decisions;
import glomers.bench.engine.EventLoop;
import glomers.bench.network.Packet;
import glomers.bench.node.origin.BlockedThread;
import glomers.bench.node.origin.JavaOrigins;
import glomers.bench.node.origin.Origin;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * One incarnation of a node's program, from a start to the next kill. This is all that {@link
 * ServerNode} needs from a runtime, whatever the language.
 *
 * <p>Except for a real process, a guest is passive. Messages and timers drive it on the event
 * loop's thread, and each call returns when the program blocks. An exception from a call crashes
 * the node.
 */
public interface Guest {

  /** Runs the program until it first blocks. */
  default void start() {}

  /**
   * Notifies the guest that a message has arrived. {@link #receive} delivers the message after the
   * node's reaction time.
   */
  default void arrives(Packet packet) {}

  /** Delivers a message, and runs the program until it blocks again. */
  void receive(Packet packet);

  /** Fires the timers that are due, and runs the program until it blocks again. */
  void runTimers();

  /**
   * Returns when {@link #runTimers} should next be called, on {@link World#nanoTime}'s clock, or
   * {@code Long.MAX_VALUE} if no timer is set.
   */
  long nextTimerNanos();

  default Optional<String> waitsFor() {
    return Optional.empty();
  }

  /**
   * Returns the threads that are waiting for another thread or for a reply; empty if the runtime
   * cannot determine them.
   */
  default List<BlockedThread> blockedThreads() {
    return List.of();
  }

  /** Logs an exception that a library has hidden, if it left a request without a reply. */
  default void logHiddenException() {}

  /** See {@link ServerNode#lastOutput}. */
  default String lastOutput() {
    return "";
  }

  /** Returns the thread to interrupt if the program hangs. */
  default Thread thread() {
    return Thread.currentThread();
  }

  /** Suspends or resumes a program that runs on its own, such as a process. */
  default void setPaused(boolean isPaused) {}

  /** See {@link ServerNode#awaitSystem}. */
  default void awaitSystem() {}

  /** See {@link ServerNode#checkIsUp}. */
  default void checkIsUp() {}

  /** Releases the resources of a program that has ended. */
  default void end() {}

  /**
   * Thrown to terminate a guest. Its message is printed after the node's name. It is an {@code
   * Error} so that programs that catch all exceptions do not catch it.
   */
  final class Breakdown extends Error {
    private static final long serialVersionUID = 1L;

    private final String advice;
    private boolean isHang;

    /** The Java line that the message names; null if it names none. */
    private StackTraceElement line;

    public Breakdown(String what) {
      this(what, "");
    }

    /**
     * Creates the error.
     *
     * @param advice sentences that say what the program should do instead, without the last full
     *     stop
     */
    public Breakdown(String what, String advice) {
      super(what);
      this.advice = advice;
    }

    /** Creates an error that carries a refusal through the program's own exception handlers. */
    public Breakdown(Unsupported refusal) {
      super(refusal.reason(), refusal);
      this.advice = "";
    }

    /**
     * Creates the error for a step that used up its limit of real time.
     *
     * @param place a phrase such as {@code " in node.py:7"}; empty if the line is unknown
     */
    public static Breakdown ofHang(String place, String advice) {
      var hang = new Breakdown("hung" + place + " and was stopped", advice);
      hang.isHang = true;
      return hang;
    }

    /** Adds the line at which a Java node was stopped, for the report to quote. */
    public Breakdown at(StackTraceElement stoppedAt) {
      line = stoppedAt;
      return this;
    }

    Optional<Origin.Frame> line() {
      return Optional.ofNullable(line)
          .filter(call -> call.getFileName() != null && call.getLineNumber() > 0)
          .map(JavaOrigins::frame);
    }

    boolean isHang() {
      return isHang;
    }

    public Optional<String> advice() {
      return advice.isEmpty() ? Optional.empty() : Optional.of(advice);
    }
  }

  /**
   * Ends a simulation without a verdict, because the bench cannot simulate what a program does or
   * cannot run on this machine. The message says why, and what to do instead.
   */
  final class Unsupported extends RuntimeException {
    /** The advice for a user who has asked for a simulation with {@code --simulate}. */
    public static final String USE_PROCESSES = "To run it as processes, leave out --simulate.";

    /** The advice for a program that its language's own simulator refuses. */
    public static final String ALTERNATIVES =
        "To run the nodes as processes, check a challenge with --processes, or test the executable without --simulate. On Linux, --trace may also work.";

    private static final long serialVersionUID = 1L;

    private final String reason;
    private String remedy = "";
    private boolean allowsFallback = true;

    public Unsupported(String explanation) {
      super(explanation);
      this.reason = explanation;
    }

    /**
     * Creates the exception.
     *
     * @param reason a sentence without its full stop
     * @param advice what a user who asked for simulation can do
     */
    public Unsupported(String reason, String advice) {
      super(reason + ". " + advice);
      this.reason = reason;
    }

    /**
     * Creates a refusal that the user can remove.
     *
     * @param remedy an imperative clause, such as "install Go"
     */
    public static Unsupported withRemedy(String reason, String remedy) {
      var refusal = new Unsupported(reason, "To simulate it, " + remedy + ".");
      refusal.remedy = remedy;
      return refusal;
    }

    /**
     * Creates a refusal that ends the command, instead of moving the program to another runtime.
     */
    public static Unsupported withoutFallback(String reason, String advice) {
      var refusal = new Unsupported(reason, advice);
      refusal.allowsFallback = false;
      return refusal;
    }

    public boolean allowsFallback() {
      return allowsFallback;
    }

    /** Returns the change after which the same runtime accepts the program, if one is known. */
    public Optional<String> remedy() {
      return remedy.isEmpty() ? Optional.empty() : Optional.of(remedy);
    }

    /** Returns why the program cannot be simulated, without advice. */
    public String reason() {
      return reason;
    }
  }

  /**
   * A guest's environment.
   *
   * @param clockOriginNanos the guest's clock reading at the loop's time zero, which differs for
   *     each incarnation
   * @param decisions the decisions about this incarnation. Each subject is prefixed with the
   *     incarnation's name
   * @param disk holds the journal, which survives kills
   * @param output receives the guest's messages and log lines
   * @param whenSafe runs an action once all journal writes are durable, unless the node is killed
   *     first
   */
  record World(
      EventLoop loop,
      SimulatedClock clock,
      long clockOriginNanos,
      RandomGenerator random,
      Decisions decisions,
      SimulatedDisk disk,
      NodeOutput output,
      Consumer<Runnable> whenSafe) {

    /** A monotonic clock in nanoseconds. */
    public long nanoTime() {
      return clock.monotonicNanos() + clockOriginNanos;
    }

    /**
     * Returns the value of {@link #nanoTime} after the given true time has passed, assuming that
     * the clock's rate does not change.
     */
    public long nanoTimeAfter(long trueNanos) {
      return nanoTime() + clock.measure(trueNanos);
    }

    /** The time of day, in nanoseconds since 1970. */
    public long wallClockNanos() {
      return clock.wallNanos();
    }

    /** Sends a message once all journal writes are durable; see {@link NodeOutput#send}. */
    void send(String src, String dest, byte[] json, Origin origin) {
      whenSafe.accept(() -> output.send(src, dest, json, origin));
    }

    /** Logs a line with a timestamp. */
    public void log(String line) {
      // Format the timestamp by hand, because String.format would dominate the cost of simulating a
      // message.
      long micros = (loop.nowNanos() + 500) / 1_000;
      String fraction = Long.toString(1_000_000 + micros % 1_000_000).substring(1);
      output.log(line, micros / 1_000_000 + "." + fraction + " " + line);
    }
  }
}
