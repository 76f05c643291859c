package glomers.bench.run;

import glomers.bench.network.Partition;
import glomers.bench.node.ClockError;
import glomers.bench.options.TestOptions.NemesisKind;
import java.util.List;

/**
 * A planned fault: its kind, its targets and its duration.
 *
 * @param kind the kind of fault
 * @param startNanos when, since the start of the run
 * @param stopNanos when it is healed, unless the run ends first
 * @param nodes the killed or paused nodes; empty for a partition
 * @param partition the blocked links; none unless the fault is a partition
 * @param label the partition's name, or whether a disk is full or failing; otherwise empty
 * @param clockError what is wrong with the clocks of its nodes, if it is a clock fault
 */
public record FaultSpan(
    NemesisKind kind,
    long startNanos,
    long stopNanos,
    List<String> nodes,
    Partition partition,
    String label,
    ClockError clockError) {

  /** Creates a fault that leaves clocks alone. */
  public FaultSpan(
      NemesisKind kind,
      long startNanos,
      long stopNanos,
      List<String> nodes,
      Partition partition,
      String label) {
    this(kind, startNanos, stopNanos, nodes, partition, label, ClockError.NONE);
  }

  /** Creates a fault of nodes, such as a kill or a pause. */
  public FaultSpan(NemesisKind kind, long startNanos, long stopNanos, List<String> nodes) {
    this(kind, startNanos, stopNanos, List.copyOf(nodes), Partition.NONE, "");
  }

  /** Creates a partition. */
  public FaultSpan(long startNanos, long stopNanos, Partition partition, String label) {
    this(NemesisKind.PARTITION, startNanos, stopNanos, List.of(), partition, label);
  }

  public FaultSpan at(long start, long stop) {
    return new FaultSpan(kind, start, stop, nodes, partition, label, clockError);
  }

  /** Returns a copy restricted to the given nodes. */
  public FaultSpan among(List<String> some) {
    return new FaultSpan(
        kind,
        startNanos,
        stopNanos,
        nodes.stream().filter(some::contains).toList(),
        partition.among(some),
        label,
        clockError);
  }

  /** Returns whether the fault affects no node. */
  public boolean isEmpty() {
    return nodes.isEmpty() && !partition.cutsAnything();
  }
}
