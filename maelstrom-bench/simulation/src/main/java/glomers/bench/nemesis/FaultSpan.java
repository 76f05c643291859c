package glomers.bench.nemesis;

import glomers.bench.network.Partition;
import glomers.bench.options.TestOptions.NemesisKind;
import java.util.List;
import java.util.Map;

/**
 * A planned fault: its kind, its targets and its duration.
 *
 * @param kind the kind of fault
 * @param startNanos when the fault starts, measured from the start of the run
 * @param stopNanos when it is healed, unless the run ends first
 * @param nodes the affected nodes; empty for a partition
 * @param partition the blocked links; none unless the fault is a partition
 * @param label the name of the partition's form or the fault's variant; may be empty
 * @param parameters the values that the fault's {@link NodeFault} defines, by name
 */
public record FaultSpan(
    NemesisKind kind,
    long startNanos,
    long stopNanos,
    List<String> nodes,
    Partition partition,
    String label,
    Map<String, Double> parameters) {

  /** Creates a node fault, such as a kill or a pause. */
  public FaultSpan(NemesisKind kind, long startNanos, long stopNanos, List<String> nodes) {
    this(kind, startNanos, stopNanos, List.copyOf(nodes), Partition.NONE, "", Map.of());
  }

  /** Creates a partition. */
  public FaultSpan(long startNanos, long stopNanos, Partition partition, String label) {
    this(NemesisKind.PARTITION, startNanos, stopNanos, List.of(), partition, label, Map.of());
  }

  public FaultSpan at(long start, long stop) {
    return new FaultSpan(kind, start, stop, nodes, partition, label, parameters);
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
        parameters);
  }

  /** Returns whether the fault affects no node. */
  public boolean isEmpty() {
    return nodes.isEmpty() && !partition.cutsAnything();
  }
}
