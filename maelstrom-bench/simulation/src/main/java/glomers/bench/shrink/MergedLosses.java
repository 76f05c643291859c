package glomers.bench.shrink;

import glomers.bench.engine.Decisions.Kind;
import glomers.bench.nemesis.FaultSpan;
import glomers.bench.network.Partition;
import glomers.bench.network.Partition.Link;
import glomers.bench.network.TracedMessage;
import glomers.bench.plan.DecisionName;
import glomers.bench.plan.Plan;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A period in which some links lost every message, expressed as one partition. A partition is
 * easier to read than dozens of lost messages. It also remains valid when an operation is removed,
 * whereas a single loss is identified by a sequence number, which may then change.
 *
 * @param losses the decisions that the partition replaces
 */
record MergedLosses(FaultSpan partition, List<DecisionName> losses) {

  /** Fewer losses are easier to read as individual messages. */
  private static final int MIN_LOSSES = 3;

  /**
   * A message between nodes, with the time at which the network checks it against the current
   * partition.
   */
  private record Event(long nanos, Link link, DecisionName loss, boolean isLost) {}

  /** Finds all such periods among the messages of a plan's run. They do not overlap. */
  static List<MergedLosses> in(Plan plan, List<TracedMessage> messages) {
    List<Event> events = events(plan, messages);
    List<MergedLosses> merged = new ArrayList<>();
    for (int first = 0; first < events.size(); ) {
      if (!events.get(first).isLost) {
        first++;
        continue;
      }
      long startNanos = events.get(first).nanos;
      Map<Link, Boolean> isLostByLink = new HashMap<>();
      for (int i = first - 1; i >= 0 && events.get(i).nanos == startNanos; i--) {
        isLostByLink.put(events.get(i).link, events.get(i).isLost);
      }
      isLostByLink.put(events.get(first).link, true);
      int end = first;
      while (end < events.size() && fits(events.get(end), isLostByLink)) {
        end++;
      }
      // Leave a gap before the next event. The next partition must start before that event, and
      // partitions in a plan must not be adjacent.
      long stopNanos =
          end < events.size()
              ? events.get(end).nanos - 2
              : Math.max(plan.endNanos(), events.getLast().nanos + 1);
      List<DecisionName> losses =
          events.subList(first, end).stream()
              .filter(one -> one.isLost && one.nanos < stopNanos)
              .map(Event::loss)
              .toList();
      if (losses.size() >= MIN_LOSSES) {
        Partition partition = simplest(plan.options().nodes(), isLostByLink);
        merged.add(
            new MergedLosses(
                new FaultSpan(Math.max(0, startNanos - 1), stopNanos, partition, ""), losses));
      }
      first = end;
    }
    return merged;
  }

  private static boolean fits(Event event, Map<Link, Boolean> isLostByLink) {
    return isLostByLink.computeIfAbsent(event.link, _ -> event.isLost) == event.isLost;
  }

  private static List<Event> events(Plan plan, List<TracedMessage> messages) {
    List<String> nodes = plan.options().nodes();
    Map<Link, Long> counts = new HashMap<>();
    List<Event> events = new ArrayList<>();
    for (TracedMessage message : messages) {
      if (nodes.contains(message.src()) && nodes.contains(message.dest())) {
        Link link = new Link(message.src(), message.dest());
        long number = counts.merge(link, message.isCopy() ? 0L : 1L, Long::sum) - 1;
        String subject = link.src() + ">" + link.dest();
        long heldNanos =
            plan.decisions()
                .getOrDefault(
                    new DecisionName(Kind.HOLD, subject, number, message.isCopy() ? 1 : 0), 0L);
        var loss = new DecisionName(Kind.LOSS, subject, number, 0);
        events.add(
            new Event(message.sentNanos() + heldNanos, link, loss, message.fate().isMissed()));
      }
    }
    events.sort(Comparator.comparingLong(Event::nanos));
    return events;
  }

  /**
   * Returns a partition into two sides if that matches the lossy links. Otherwise, returns a
   * partition that blocks exactly those links.
   */
  private static Partition simplest(List<String> nodes, Map<Link, Boolean> isLostByLink) {
    for (String node : nodes) {
      Set<String> side = reachable(node, isLostByLink);
      boolean fits =
          isLostByLink.entrySet().stream()
              .allMatch(each ->
                  each.getValue()
                      == (side.contains(each.getKey().src())
                          != side.contains(each.getKey().dest())));
      if (fits) {
        return Partition.of(nodes, (one, other) -> side.contains(one) != side.contains(other));
      }
    }
    return Partition.of(
        nodes,
        (receiver, sender) ->
            isLostByLink.getOrDefault(
                new Link(sender, receiver),
                isLostByLink.getOrDefault(new Link(receiver, sender), false)));
  }

  /** Returns the nodes that are connected to a node by lossless links, in either direction. */
  private static Set<String> reachable(String node, Map<Link, Boolean> isLostByLink) {
    Set<String> side = new HashSet<>(Set.of(node));
    for (int before = 0; before < side.size(); ) {
      before = side.size();
      isLostByLink.forEach((link, isLost) -> {
        if (!isLost && (side.contains(link.src()) || side.contains(link.dest()))) {
          Collections.addAll(side, link.src(), link.dest());
        }
      });
    }
    return side;
  }

  /** Returns the plan with this partition instead of the losses. */
  Plan applyTo(Plan plan) {
    List<FaultSpan> faults =
        Stream.concat(plan.faults().stream(), Stream.of(partition))
            .sorted(Comparator.comparingLong(FaultSpan::startNanos))
            .toList();
    return Simplifications.allowingPartitions(plan).without(losses).withFaults(faults);
  }
}
