package glomers.bench.nemesis;

import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The current connectivity of the cluster.
 *
 * @param nodes all nodes
 * @param isUp whether a node is considered to be running
 * @param hears whether the first node can receive messages from the second
 */
record Connections(List<String> nodes, Predicate<String> isUp, BiPredicate<String, String> hears) {

  /**
   * Returns a majority of nodes that are up and fully connected, if one exists. A quorum-based
   * protocol must make progress while there is such a majority.
   *
   * <p>Among several majorities, this method chooses the largest one that consists of a node and
   * all its neighbours. It keeps that majority for as long as it stays connected. If a node's
   * neighbours are not fully connected, as in a ring of majorities, a smaller connected majority
   * may be missed. That makes checks more lenient, never too strict.
   */
  Set<Set<String>> majority(Set<Set<String>> before) {
    if (before.stream().anyMatch(this::areConnected)) {
      return before;
    }
    return nodes.stream()
        .map(centre -> around(centre, this::areConnected))
        .filter(group -> group.size() > nodes.size() / 2 && areConnected(group))
        .max(Comparator.comparingInt(Set::size))
        .map(Set::of)
        .orElse(Set.of());
  }

  /**
   * Returns the sides of the partition: fully connected groups of running nodes that have no link
   * to or from any other running node. Without a partition, all nodes form one side. Nodes that are
   * connected only indirectly or in one direction belong to no side.
   */
  Set<Set<String>> sides() {
    return nodes.stream()
        .filter(isUp)
        .map(node -> around(node, this::areLinked))
        .filter(this::areConnected)
        .filter(
            side -> side.stream().allMatch(other -> around(other, this::areLinked).equals(side)))
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  /** Returns the running nodes that are adjacent to a node, including the node itself. */
  private Set<String> around(String node, BiPredicate<String, String> isNear) {
    return nodes.stream()
        .filter(other -> isUp.test(other) && (other.equals(node) || isNear.test(node, other)))
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  private boolean areLinked(String one, String other) {
    return hears.test(one, other) || hears.test(other, one);
  }

  private boolean areConnected(String one, String other) {
    return one.equals(other) || hears.test(one, other) && hears.test(other, one);
  }

  private boolean areConnected(Set<String> some) {
    return some.stream()
        .allMatch(
            one -> isUp.test(one) && some.stream().allMatch(other -> areConnected(one, other)));
  }
}
