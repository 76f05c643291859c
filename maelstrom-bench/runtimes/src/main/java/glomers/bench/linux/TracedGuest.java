package glomers.bench.linux;

import glomers.bench.node.StreamGuest;
import glomers.bench.node.log.JvmThreadDump;
import glomers.bench.node.origin.BlockedThread;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * One incarnation of a traced node, as the simulation drives it. All methods must be called on one
 * platform thread, because ptrace accepts requests only from the thread that has attached.
 */
final class TracedGuest extends StreamGuest {

  /** How far a busy node's clock may run ahead of the simulation before other nodes get to run. */
  private static final long MAX_LEAD_NANOS = TimeUnit.MICROSECONDS.toNanos(500);

  /** Output is collected at least once per this many turns, so that the pipes rarely fill up. */
  private static final int TURNS_PER_DRAIN = 16;

  /** How much virtual time a JVM gets to print its threads. */
  private static final long MAX_DUMP_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final TracedCluster cluster;
  private final FileOverlay overlay;
  private final double preemptionShare;

  /** The running node; null before it starts and after it ends. */
  private TracedNode node;

  private Tracer tracer;

  TracedGuest(TracedCluster cluster, FileOverlay overlay, World world, double preemptionShare) {
    super(world);
    this.preemptionShare = preemptionShare;
    this.cluster = cluster;
    this.overlay = overlay;
    this.wantsInput = true;
  }

  @Override
  protected void addInput(byte[] line) {
    node.streams.addInput(line);
    tracer.onMessage();
  }

  @Override
  protected String goOn() {
    if (node == null) {
      node = new TracedNode(cluster, world, overlay, output, errors);
      node.shared.advanceTo(world.nanoTime());
      tracer = new Tracer(node, preemptionShare);
      CorePinning.ofThread().nodeStarts(); // only now, or the monitor's thread would be pinned too
      tracer.launch();
    }
    node.shared.advanceTo(world.nanoTime());
    node.shared.setWallOffset(world.wallClockNanos() - world.nanoTime());
    do {
      wakeUpNanos = runUntilIdle(world.nanoTime());
    } while (node.drainOutput());
    return node.ending();
  }

  /** Runs turns until no thread can run, and returns the time at which a thread can run again. */
  private long runUntilIdle(long startNanos) {
    for (int turns = 1; node.ending().isEmpty(); turns++) {
      if (node.shared.nowNanos() > startNanos + MAX_LEAD_NANOS) {
        return node.shared.nowNanos();
      }
      if (node.streams.feed()) {
        node.readiness.invalidate();
      }
      long timerNanos = node.timers.fireDue();
      TracedThread next = node.scheduler.next();
      if (next == null) {
        return Math.min(timerNanos, node.scheduler.wakeUpNanos());
      }
      cluster.beforeTurn(node);
      tracer.runTurn(next);
      if (turns % TURNS_PER_DRAIN == 0) {
        node.drainOutput();
      }
    }
    return Wait.NEVER;
  }

  @Override
  public List<BlockedThread> blockedThreads() {
    try {
      return node == null
          ? List.of()
          : List.copyOf(node.processes).stream()
              .flatMap(one -> blockedThreads(one).stream())
              .toList();
    } catch (RuntimeException
        | Breakdown e) { // for example, unexpected memory fails a bounds check
      return List.of();
    }
  }

  private List<BlockedThread> blockedThreads(TracedProcess process) {
    // A JVM that has sent nothing may still be starting, and may not handle the signal yet.
    return output.lineCount() > 0
            && ProcessHandle.of(process.pid).filter(JvmThreadDump::isJvm).isPresent()
        ? dumpThreads(process)
        : process.executable.stacks().blockedThreads(process, node.threadsOf(process));
  }

  /** Lets a JVM run on after the end of the run, until it has printed its threads. */
  private List<BlockedThread> dumpThreads(TracedProcess jvm) {
    var dump = new JvmThreadDump(output, errors);
    node.signals.send(jvm, Signals.SIGQUIT);
    long nowNanos = node.shared.nowNanos();
    long endNanos = nowNanos + MAX_DUMP_NANOS;
    while (!dump.isComplete() && nowNanos < endNanos) {
      node.shared.advanceTo(nowNanos);
      long nextNanos = runUntilIdle(nowNanos);
      nowNanos = node.drainOutput() ? node.shared.nowNanos() : nextNanos;
    }
    return dump.blockedThreads();
  }

  @Override
  public void end() {
    if (node != null) {
      node.close();
      node = null;
      CorePinning.ofThread().nodeEnds();
      overlay.killed(world);
    }
  }
}
