package glomers.bench.run;

import java.util.List;

/**
 * The start or end of a fault.
 *
 * @param timeNanos when, since the start of the run
 * @param fault its name
 * @param isStart whether it began
 * @param description a human-readable description
 * @param nodes the affected nodes; none for a partition
 */
public record FaultEvent(
    long timeNanos, String fault, boolean isStart, String description, List<String> nodes) {

  /** Describes the fault's effect for a reader who is new to it. */
  public String effect() {
    String who = String.join(" ", nodes);
    if (fault.equals("partition")) {
      return isStart ? "partition: " + PartitionKind.withoutLabel(description) : "partition healed";
    }
    if (who.isEmpty()) {
      return fault + ": " + description;
    }
    return switch (fault) {
      case "kill" -> who + (isStart ? " killed" + losses() : " restarted with empty memory");
      case "pause" -> who + (isStart ? " paused" : " resumed");
      default -> description;
    };
  }

  /** Returns the disk losses of killed nodes, which follow their names in the description. */
  private String losses() {
    int end = description.indexOf(';');
    return end < 0 ? "" : description.substring(end);
  }
}
