package glomers.bench.linux;

import glomers.bench.node.Guest;
import glomers.bench.node.NodeFiles;
import glomers.bench.node.ProgramSource;
import glomers.bench.node.ServerNode;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** The state that the traced nodes of one run share. */
final class TracedCluster implements ProgramSource {

  /**
   * Virtual process IDs start above the largest possible real ID, so that the two ranges cannot
   * overlap.
   */
  private static final int FIRST_PROCESS_ID = 5_000_000;

  private final List<String> command;
  private final PreemptionPolicy policy;
  private final Function<Path, Executable> onExecute;
  private final Supplier<NodeFiles> newFiles;
  private final Consumer<TracedNode> beforeTurn;
  private int nextProcessId = FIRST_PROCESS_ID;
  private double preemptionShare;
  private boolean usesFirstScheduler;

  TracedCluster(
      List<String> command,
      PreemptionPolicy policy,
      Function<Path, Executable> onExecute,
      Supplier<NodeFiles> newFiles,
      Consumer<TracedNode> beforeTurn) {
    this.beforeTurn = beforeTurn;
    this.command = command;
    this.policy = policy;
    this.onExecute = onExecute;
    this.newFiles = newFiles;
  }

  @Override
  public ServerNode.Factory nodes(int count, List<String> arguments) {
    ServerNode.Factory nodes = ProgramSource.super.nodes(count, arguments);
    return (output, chance, decisions) -> {
      preemptionShare = policy.sharePerNode(chance.seed(), count);
      usesFirstScheduler = decisions.needFirstScheduler();
      return nodes.create(output, chance, decisions);
    };
  }

  @Override
  public Function<Guest.World, Guest> starter(List<String> arguments) {
    FileOverlay overlay = new FileOverlay(newFiles.get());
    AtomicInteger starts = new AtomicInteger();
    // Later incarnations sample fewer preemption points, which keeps a run with many crashes fast.
    return world ->
        new TracedGuest(this, overlay, world, preemptionShare / starts.incrementAndGet());
  }

  List<String> command() {
    return command;
  }

  /**
   * Returns whether the run replays a plan of version 1, which needs the scheduler of that version.
   */
  boolean usesFirstScheduler() {
    return usesFirstScheduler;
  }

  void beforeTurn(TracedNode node) {
    beforeTurn.accept(node);
  }

  /** Returns what is known about a file that a node has begun to execute. */
  Executable executable(Path file) {
    return onExecute.apply(file);
  }

  /**
   * Returns the next virtual process ID. IDs are consecutive across the cluster, as if all nodes
   * ran on one machine.
   */
  int newProcessId() {
    return nextProcessId++;
  }
}
