package glomers.bench.network;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;

/**
 * A network partition, as a set of blocked directed links.
 *
 * @param unheard for each receiver, the senders whose messages it drops
 */
public record Partition(Map<String, Set<String>> unheard) {

  public static final Partition NONE = new Partition(Map.of());

  /** Creates a partition that blocks the links that match a predicate. */
  public static Partition of(List<String> nodes, BiPredicate<String, String> isDeafTo) {
    Map<String, Set<String>> unheard = new LinkedHashMap<>();
    for (String receiver : nodes) {
      for (String sender : nodes) {
        if (!sender.equals(receiver) && isDeafTo.test(receiver, sender)) {
          unheard.computeIfAbsent(receiver, _ -> new LinkedHashSet<>()).add(sender);
        }
      }
    }
    return new Partition(unheard);
  }

  public boolean cuts(String src, String dest) {
    return !unheard.isEmpty() && unheard.getOrDefault(dest, Set.of()).contains(src);
  }

  public boolean cutsAnything() {
    return unheard.values().stream().anyMatch(senders -> !senders.isEmpty());
  }

  /**
   * Describes the partition by its groups if it splits the nodes into separate groups, and
   * otherwise by its blocked links.
   */
  public String describeBriefly(List<String> nodes) {
    return isSplit(nodes) ? describe(nodes) : describeLinks(nodes);
  }

  /**
   * Returns whether the partition splits the nodes into fully connected groups that cannot reach
   * each other.
   */
  private boolean isSplit(List<String> nodes) {
    Function<String, Set<String>> blocked = node -> unheard.getOrDefault(node, Set.of());
    return nodes.stream()
        .allMatch(one ->
            nodes.stream()
                .allMatch(other ->
                    cuts(one, other)
                        ? cuts(other, one)
                        : blocked.apply(one).equals(blocked.apply(other))));
  }

  /** Lists the blocked links, for example {@code cuts n0 ↔ n1, n2 → n0}. */
  private String describeLinks(List<String> nodes) {
    List<String> links = new ArrayList<>();
    for (String src : nodes) {
      for (String dest : nodes) {
        boolean isMutual = cuts(dest, src);
        if (cuts(src, dest) && (!isMutual || nodes.indexOf(src) < nodes.indexOf(dest))) {
          links.add(src + (isMutual ? " ↔ " : " → ") + dest);
        }
      }
    }
    return "cuts " + String.join(", ", links);
  }

  public Partition among(List<String> some) {
    Map<String, Set<String>> rest = new LinkedHashMap<>();
    unheard.forEach((receiver, senders) -> {
      Set<String> left = new LinkedHashSet<>(senders);
      left.retainAll(some);
      if (some.contains(receiver) && !left.isEmpty()) {
        rest.put(receiver, left);
      }
    });
    return new Partition(rest);
  }

  /**
   * Describes the partition. Nodes that receive from the same senders form a group: {@code n0 | n1
   * n2}. If only one group misses messages, the form is {@code n0 cannot receive from n1 n2}.
   *
   * @param nodes all nodes, in the order in which to name them
   */
  public String describe(List<String> nodes) {
    Map<Set<String>, List<String>> groups = new LinkedHashMap<>();
    for (String node : nodes) {
      Set<String> heard = new LinkedHashSet<>(nodes);
      heard.removeAll(unheard.getOrDefault(node, Set.of()));
      groups.computeIfAbsent(heard, unused -> new ArrayList<>()).add(node);
    }
    if (groups.size() == 2 && groups.remove(Set.copyOf(nodes)) != null) {
      Map.Entry<Set<String>, List<String>> deaf = groups.entrySet().iterator().next();
      List<String> missed = new ArrayList<>(nodes);
      missed.removeAll(deaf.getKey());
      return String.join(" ", deaf.getValue()) + " cannot receive from " + String.join(" ", missed);
    }
    List<String> parts = new ArrayList<>();
    groups.forEach((heard, members) ->
        parts.add(
            heard.equals(Set.copyOf(members))
                ? String.join(" ", members)
                : String.join(" ", members) + " receives from " + String.join(" ", heard)));
    return String.join(groups.size() > 2 ? ", " : " | ", parts);
  }

  /** One direction of the connection between two nodes. */
  public record Link(String src, String dest) {}
}
