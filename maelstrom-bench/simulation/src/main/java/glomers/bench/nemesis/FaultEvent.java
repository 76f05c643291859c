package glomers.bench.nemesis;

import glomers.bench.options.TestOptions.NemesisKind;
import glomers.bench.text.PlainText;
import java.util.List;

/**
 * The start or end of a fault.
 *
 * @param timeNanos the time since the start of the run
 * @param isStart whether the fault began
 * @param nodes the affected nodes; none for a partition
 * @param description what the nemesis did, for a timeline, such as {@code kill n1}
 * @param effect the effect on the cluster, for a trace, such as {@code n1 killed}
 */
public record FaultEvent(
    long timeNanos,
    NemesisKind kind,
    boolean isStart,
    List<String> nodes,
    String description,
    String effect) {

  /**
   * Creates the start of a partition.
   *
   * @param form the name of the partition's form, such as {@code majority}; may be empty
   * @param links describes the blocked links
   */
  public static FaultEvent partition(long timeNanos, NemesisKind kind, String form, String links) {
    return new FaultEvent(
        timeNanos, kind, true, List.of(), (form + " " + links).strip(), "partition: " + links);
  }

  /** Creates the end of a partition. */
  public static FaultEvent healing(long timeNanos, NemesisKind kind) {
    return new FaultEvent(timeNanos, kind, false, List.of(), "healed", "partition healed");
  }

  /** Creates an event for which only a description was stored. */
  public static FaultEvent described(
      long timeNanos, NemesisKind kind, boolean isStart, List<String> nodes, String description) {
    if (kind.scheduled() == NemesisKind.PARTITION) {
      return isStart ? partition(timeNanos, kind, "", description) : healing(timeNanos, kind);
    }
    String effect =
        nodes.isEmpty()
            ? PlainText.label(kind) + ": " + description
            : NodeFaults.of(kind).effect(isStart, String.join(" ", nodes)).orElse(description);
    return new FaultEvent(timeNanos, kind, isStart, nodes, description, effect);
  }

  /** Returns whether the event concerns a partition, rather than particular nodes. */
  public boolean isPartition() {
    return kind.scheduled() == NemesisKind.PARTITION;
  }

  /**
   * Returns the name under which the fault is stored. All kinds of partition have the same name.
   */
  public String name() {
    return PlainText.label(kind.scheduled());
  }
}
