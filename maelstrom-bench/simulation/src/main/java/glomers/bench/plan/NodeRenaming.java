package glomers.bench.plan;

import glomers.bench.nemesis.FaultSpan;
import glomers.bench.network.Partition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Renames the nodes in a plan's clients, faults and decisions. */
final class NodeRenaming {

  private NodeRenaming() {}

  /**
   * Renames nodes, and removes the decisions about nodes that get no new name.
   *
   * @param formerNodes all names that the plan's decisions may mention
   */
  static Plan apply(Plan plan, List<String> formerNodes, Map<String, String> names) {
    Map<Integer, String> clients = new LinkedHashMap<>(plan.clients());
    clients.replaceAll((_, node) -> names.get(node));
    SortedMap<DecisionName, Long> decisions = new TreeMap<>();
    Map<String, Optional<String>> subjects = new HashMap<>();
    plan.decisions()
        .forEach((name, value) ->
            subjects
                .computeIfAbsent(name.subject(), subject -> subject(subject, formerNodes, names))
                .ifPresent(subject -> decisions.put(name.at(subject, name.number()), value)));
    return new Plan(
        plan.clock(),
        plan.options().withNodes(plan.options().nodes().stream().map(names::get).toList()),
        plan.arguments(),
        clients,
        plan.operations(),
        plan.faults().stream().map(fault -> fault(fault, names)).toList(),
        decisions,
        plan.endNanos(),
        plan.ending());
  }

  private static FaultSpan fault(FaultSpan fault, Map<String, String> names) {
    Map<String, Set<String>> unheard = new LinkedHashMap<>();
    fault
        .partition()
        .unheard()
        .forEach((receiver, senders) ->
            unheard.put(
                names.get(receiver),
                new LinkedHashSet<>(senders.stream().map(names::get).toList())));
    return new FaultSpan(
        fault.kind(),
        fault.startNanos(),
        fault.stopNanos(),
        fault.nodes().stream().map(names::get).toList(),
        new Partition(unheard),
        fault.label(),
        fault.parameters());
  }

  /** Renames a link such as {@code n0>n1}, or a subject within a node such as {@code n0/1}. */
  private static Optional<String> subject(
      String subject, List<String> formerNodes, Map<String, String> names) {
    int slash = subject.indexOf('/');
    String ends = slash < 0 ? subject : subject.substring(0, slash);
    List<String> renamed = new ArrayList<>();
    for (String end : ends.split(">", -1)) {
      // A setup client's name is c-NODE-NUMBER.
      boolean isSetupClient = end.startsWith("c-") && end.lastIndexOf('-') > 2;
      int start = isSetupClient ? 2 : 0;
      int stop = isSetupClient ? end.lastIndexOf('-') : end.length();
      String node = end.substring(start, stop);
      if (formerNodes.contains(node) && !names.containsKey(node)) {
        return Optional.empty();
      }
      renamed.add(end.substring(0, start) + names.getOrDefault(node, node) + end.substring(stop));
    }
    return Optional.of(String.join(">", renamed) + subject.substring(ends.length()));
  }
}
