package glomers.bench.engine;

/**
 * The values of {@link Decisions.Kind#SCHEDULER_VERSION}, each with what it changed. A plan replays
 * with the behavior of its version. Stored plans contain these numbers, so they never change. A fix
 * to a simulator gets no new version, because it may change the run of a plan.
 */
public final class SchedulerVersion {

  /** Wakes the idle threads of a traced node often, and slows down no polling loop. */
  public static final long FIRST = 1;

  /**
   * Wakes idle threads less often, and slows down a Python loop that polls STDIN and reads the
   * clock. A plan that records no version has this one.
   */
  public static final long SLOW_POLLING = 2;

  /** Runs Go sources in lockstep. Plans with an earlier version replay them as WebAssembly. */
  public static final long GO_IN_LOCKSTEP = 3;

  /** Gives Go nodes network interfaces. */
  public static final long GO_INTERFACES = 4;

  /** Also slows down a Python loop that does nothing but poll, and never reads the clock. */
  public static final long SLOW_SPINNING = 5;

  /** Keeps STDIN non-blocking if a Python node has made it so before its first read. */
  public static final long NON_BLOCKING_STDIN = 6;

  private SchedulerVersion() {}
}
