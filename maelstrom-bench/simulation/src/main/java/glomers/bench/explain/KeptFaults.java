package glomers.bench.explain;

import glomers.bench.engine.Decisions.Kind;
import glomers.bench.nemesis.FaultEvent;
import glomers.bench.nemesis.FaultSpan;
import glomers.bench.network.TracedMessage;
import glomers.bench.plan.DecisionName;
import glomers.bench.plan.Plan;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The faults that an experiment keeps while it removes all others from a plan. An explanation names
 * only the faults that its experiment has removed.
 *
 * @param spans the faults of nodes, and the partitions
 * @param decisions the decisions that drop or duplicate a message
 */
public record KeptFaults(List<FaultSpan> spans, List<DecisionName> decisions) {

  public static final KeptFaults NONE = new KeptFaults(List.of(), List.of());

  /** Returns a plan's decisions that drop or duplicate a message. */
  public static List<DecisionName> messageFaults(Plan plan) {
    return plan.named(Set.of(Kind.LOSS, Kind.COPY));
  }

  /** Returns a copy of a plan without any other fault. */
  public Plan applyTo(Plan plan) {
    return plan.withFaults(spans)
        .without(messageFaults(plan).stream().filter(name -> !decisions.contains(name)).toList());
  }

  /** Returns whether an event is the start of a kept fault. */
  boolean includes(FaultEvent start) {
    return spans.stream()
        .anyMatch(span -> span.nodes().equals(start.nodes()) && covers(span, start.timeNanos()));
  }

  /** Returns whether a kept partition was in force at a time. */
  boolean hasPartitionAt(long nanos) {
    return spans.stream().anyMatch(span -> span.nodes().isEmpty() && covers(span, nanos));
  }

  private static boolean covers(FaultSpan span, long nanos) {
    return span.startNanos() <= nanos && nanos <= span.stopNanos();
  }

  /** Returns the IDs of the messages that the kept decisions of one kind apply to. */
  Set<Long> messageIds(Kind kind, List<TracedMessage> messages) {
    Set<Long> ids = new HashSet<>();
    Map<String, Long> counts = new HashMap<>();
    for (TracedMessage message : decisions.isEmpty() ? List.<TracedMessage>of() : messages) {
      if (!message.isCopy()) {
        long number = counts.merge(message.link(), 1L, Long::sum) - 1;
        if (decisions.contains(new DecisionName(kind, message.link(), number, 0))) {
          ids.add(message.id());
        }
      }
    }
    return ids;
  }
}
