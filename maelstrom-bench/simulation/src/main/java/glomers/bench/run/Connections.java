package glomers.bench.run;

import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Who could work together at this moment.
 *
 * @param nodes all nodes
 * @param isUp whether a node counts
 * @param hears whether the first node hears the second
 */
record Connections(List<String> nodes, Predicate<String> isUp, BiPredicate<String, String> hears) {

  /**
   * A majority of the nodes, all of them up and each hearing each other, if there is one. That is
   * what a protocol needs that decides by majorities; when there is one, there is no excuse for
   * standing still.
   *
   * <p>Of several such majorities it is the largest that is all neighbours of one node, and stays
   * the same for as long as it is connected. Where neighbours are not all neighbours of each other,
   * as in a ring of majorities, a smaller majority that is may be overlooked: whoever relies on
   * this asks for less then, never for too much.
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
   * The sides of the partition: groups of nodes that are up, each hearing each other, and none of
   * whom anybody else who is up hears or is heard by. All nodes are one side while the network is
   * whole. Nodes that reach each other only by way of others, or only one way, are on no side.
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

  /** Those that are up and have to do with a node, itself among them. */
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
