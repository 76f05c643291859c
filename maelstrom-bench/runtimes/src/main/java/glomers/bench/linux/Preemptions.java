package glomers.bench.linux;

import glomers.bench.engine.Decisions;
import glomers.bench.engine.Decisions.Kind;
import glomers.bench.program.ThreadDecisions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.random.RandomGenerator;

/**
 * Preempts threads in the middle of their work, to expose race conditions.
 *
 * <p>Each preemption point is one decision in the plan: a thread that reaches the point pauses for
 * a given time. The decision is tied to a location in the code rather than to a moment in the run,
 * so it remains valid when the shrinker removes operations. The points are the program's own source
 * lines. For a program without a line table, they are the first system calls after a message
 * arrives.
 *
 * <p>A point fires the first time it is reached, and then at growing intervals. A line is retired
 * after a few pauses. A point therefore adds little latency and cost to a long run, even inside a
 * hot loop.
 *
 * <p>The points depend on the build:
 *
 * <ul>
 *   <li>Go 1.18 or later, even if the binary is stripped: the source lines of the main module, and
 *       inside map writes.
 *   <li>Rust, C or C++ with debug information: the source lines of the program's own files.
 *   <li>Any other build, such as {@code cargo build --release} or {@code cc -ffile-prefix-map}, and
 *       any program with over 30,000 points: the first 24 system calls after a message arrives.
 * </ul>
 */
final class Preemptions {

  private static final double INTERVAL_GROWTH = 2.5;

  /** A line is retired after this many pauses. */
  private static final int MAX_PAUSES = 6;

  /** A line is also retired once messages have arrived during this many of its pauses. */
  private static final int MAX_OVERLAPPED_PAUSES = 2;

  /** If a program has more lines than this, each seed samples a smaller fraction of them. */
  private static final int MANY_LINES = 1_000;

  /**
   * The probability that a pause begins a few instructions into a line, for example between a load
   * and a store.
   */
  private static final double STEPPING_PROBABILITY = 0.3;

  private static final int MAX_STEPS = 8;

  /** Go's runtime sets a map's write flag roughly this many instructions after the call. */
  private static final int MIN_STEPS_INTO_MAP = 30;

  private static final int MAX_STEPS_INTO_MAP = 90;

  private static final int CALLS = 24;

  /** The fraction of the preemption points that a seed samples. */
  private final double probability;

  private final boolean usesFirstScheduler;

  private final Decisions decisions;
  private final Scheduler scheduler;
  private final SharedMemory clock;
  private final Queue<Line> pendingLines =
      new PriorityQueue<>(Comparator.comparingLong(line -> line.dueNanos));
  private final Queue<Call> pendingCalls =
      new PriorityQueue<>(Comparator.comparingLong(call -> call.dueNanos));

  /**
   * The process whose source lines are the preemption points; null if no process has a line table.
   */
  private TracedProcess process;

  /** The point for which system calls are being counted; null if there is none. */
  private Call counted;

  private int callsLeft;

  /** The lines whose pauses have begun since the last message arrived. */
  private final List<Line> pausedLines = new ArrayList<>();

  /**
   * For each paused thread, the number of instructions that remain to be single-stepped to reach
   * its pause point. Single-stepping is expensive, so it is deferred until another thread runs
   * during the pause.
   */
  private final Map<TracedThread, Long> deferredSteps = new LinkedHashMap<>();

  private abstract class Point {
    final long pauseNanos;
    long dueNanos;
    private double intervalNanos;

    Point(long pauseNanos) {
      this.pauseNanos = pauseNanos;
      this.intervalNanos = pauseNanos;
    }

    void backOff() {
      intervalNanos *= INTERVAL_GROWTH;
      dueNanos = clock.nowNanos() + (long) intervalNanos;
    }
  }

  private final class Line extends Point {
    private final TracedProcess owner = process;
    private final long address;
    private final long steps;
    private long pauseEndNanos;
    private int pauses;
    private int overlappedPauses;

    Line(long address, long pauseNanos, long steps) {
      super(pauseNanos);
      this.address = address;
      this.steps = steps;
    }

    boolean fire(TracedThread thread) {
      scheduler.preempt(thread, pauseNanos);
      pauses++;
      pauseEndNanos = clock.nowNanos() + pauseNanos;
      if (usesFirstScheduler) {
        step(thread, steps);
      } else {
        pausedLines.add(this);
        if (steps > 0) {
          deferredSteps.put(thread, steps);
        }
      }
      backOff();
      if (steps > MAX_STEPS) {
        backOff(); // single steps are expensive
      }
      if (owner == process) {
        pendingLines.add(this);
      }
      return true;
    }

    boolean isRetired() {
      return !usesFirstScheduler
          && (pauses >= MAX_PAUSES || overlappedPauses >= MAX_OVERLAPPED_PAUSES);
    }
  }

  private final class Call extends Point {
    private final int position;

    Call(int position, long pauseNanos) {
      super(pauseNanos);
      this.position = position;
    }
  }

  Preemptions(TracedNode node, double probability) {
    this.probability = probability;
    this.usesFirstScheduler = node.cluster.usesFirstScheduler();
    this.decisions = node.world.decisions();
    this.scheduler = node.scheduler;
    this.clock = node.shared;
  }

  private static long sampleSteps(RandomGenerator random, SourceLine line) {
    if (line.isMapWrite()) {
      return random.nextInt(MIN_STEPS_INTO_MAP, MAX_STEPS_INTO_MAP);
    }
    return random.nextDouble() < STEPPING_PROBABILITY ? random.nextInt(1, MAX_STEPS) : 0;
  }

  /** Chooses the points for the program that a process is about to start. */
  void beginProgram(TracedProcess starting) {
    Executable executable = starting.executable;
    if (process != null && process != starting && executable.lines().isEmpty()) {
      return;
    }
    pendingLines.clear();
    pendingCalls.clear();
    process = executable.lines().isEmpty() ? null : starting;
    double share = probability * Math.min(1, (double) MANY_LINES / executable.lines().size());
    for (SourceLine line : executable.lines()) {
      Decisions.Subject subject = decisions.about(" at " + line.name());
      long pause = ThreadDecisions.pauseNanos(subject, line.occurrence(), share);
      if (pause > 0) {
        long steps =
            subject.decide(
                Kind.PREEMPTION_STEPS,
                line.occurrence(),
                0,
                0,
                random -> sampleSteps(random, line));
        pendingLines.add(new Line(line.address() + starting.loadOffset, pause, steps));
      }
    }
    for (int position = 1; process == null && position <= CALLS; position++) {
      Decisions.Subject subject =
          decisions.about(" at system call " + position + " after a message");
      long pause = ThreadDecisions.pauseNanos(subject, 0, probability);
      if (pause > 0) {
        pendingCalls.add(new Call(position, pause));
      }
    }
  }

  private static void step(TracedThread thread, long steps) {
    long stepsLeft = steps;
    while (stepsLeft > 0 && thread.step()) {
      stepsLeft--;
    }
  }

  /**
   * Prepares a thread's turn: performs the deferred single steps, and sets the breakpoints that are
   * due.
   */
  void beginTurn(TracedThread thread) {
    GoMonitor monitor = thread.process.goMonitor;
    if (!deferredSteps.isEmpty() && (monitor == null || !monitor.is(thread))) {
      deferredSteps.remove(thread);
      deferredSteps.keySet().retainAll(scheduler.threads);
      deferredSteps.forEach(Preemptions::step);
      deferredSteps.clear();
    }
    while (thread.process == process && isDue(pendingLines)) {
      Line line = pendingLines.remove();
      if (!line.isRetired()) {
        process.breakpoints.set(thread, line.address, line::fire);
      }
    }
  }

  private boolean isDue(Queue<? extends Point> pending) {
    return !pending.isEmpty() && pending.element().dueNanos <= clock.nowNanos();
  }

  /**
   * Records that a message has arrived. If a system call preemption point is due, starts counting
   * system calls for it.
   */
  void onMessage() {
    for (Line line : pausedLines) {
      line.overlappedPauses += clock.nowNanos() < line.pauseEndNanos ? 1 : 0;
    }
    pausedLines.clear();
    counted = scheduler.threads.size() > 1 && isDue(pendingCalls) ? pendingCalls.remove() : null;
    if (counted != null) {
      callsLeft = counted.position;
      counted.backOff();
      pendingCalls.add(counted);
    }
  }

  /** Returns whether threads have to stop at every system call. */
  boolean countsCalls() {
    return counted != null;
  }

  /**
   * Counts a system call that a thread enters, and returns whether the thread is preempted there.
   */
  boolean onCall(TracedThread thread) {
    if (counted == null || --callsLeft > 0) {
      return false;
    }
    scheduler.preempt(thread, counted.pauseNanos);
    counted = null;
    return true;
  }
}
