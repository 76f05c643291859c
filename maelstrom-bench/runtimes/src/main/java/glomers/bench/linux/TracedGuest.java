package glomers.bench.linux;

import glomers.bench.node.BlockedThread;
import glomers.bench.node.StreamGuest;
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
      wakeUpNanos = runUntilIdle();
    } while (node.drainOutput());
    return node.ending();
  }

  /** Runs turns until no thread can run, and returns the time at which a thread can run again. */
  private long runUntilIdle() {
    for (int turns = 1; node.ending().isEmpty(); turns++) {
      if (node.shared.nowNanos() > world.nanoTime() + MAX_LEAD_NANOS) {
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
          : node.processes.stream()
              .flatMap(
                  one -> one.executable.stacks().blockedThreads(one, node.threadsOf(one)).stream())
              .toList();
    } catch (RuntimeException e) { // unexpected memory fails a bounds check
      return List.of();
    }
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
