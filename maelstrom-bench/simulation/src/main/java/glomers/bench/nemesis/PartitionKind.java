package glomers.bench.nemesis;

import glomers.bench.network.Partition;
import glomers.bench.options.TestOptions.NemesisKind;
import glomers.bench.text.PlainText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Jepsen's kinds of network partition, and one that this bench adds.
 *
 * <p>A partition of Jepsen's isolates one node, separates fewer than a third of the nodes, splits
 * the cluster in half, or forms overlapping groups in which each node still reaches a majority.
 */
enum PartitionKind {
  /** Isolates one node. */
  ONE(2),
  /** Isolates the largest group that is smaller than a third of the cluster. */
  MINORITY_THIRD(4),
  /** Splits the cluster in half; with an odd number of nodes, one half is a majority. */
  MAJORITY(2),
  /**
   * Lets every node reach a majority. With up to five nodes, all these majorities differ. Larger
   * clusters approximate that randomly, as in Jepsen.
   */
  MAJORITIES_RING(3),
  /** Blocks the messages into one group of nodes. Messages from that group are still delivered. */
  ONE_WAY(2);

  private final int minNodes;

  PartitionKind(int minNodes) {
    this.minNodes = minNodes;
  }

  /**
   * Returns the requested kinds that block at least one link. Maelstrom may choose a partition that
   * blocks none.
   */
  static List<PartitionKind> thatCut(List<String> nodes, Set<NemesisKind> requested) {
    return Stream.of(values())
        .filter(kind ->
            requested.contains(kind == ONE_WAY ? NemesisKind.ONE_WAY : NemesisKind.PARTITION))
        .filter(kind -> nodes.size() >= kind.minNodes)
        .toList();
  }

  Partition draw(List<String> nodes, RandomGenerator random) {
    int size = nodes.size();
    if (this == MAJORITIES_RING && size > 5) {
      return web(nodes, random);
    }
    List<String> shuffled = shuffled(nodes, random);
    return switch (this) {
      case ONE -> split(shuffled, 1);
      case MINORITY_THIRD -> split(shuffled, (size - 1) / 3);
      case MAJORITY -> split(shuffled, size / 2);
      case MAJORITIES_RING -> {
        // Each node receives from enough of its neighbours in the ring to form a majority.
        int majority = size / 2 + 1;
        yield Partition.of(
            shuffled,
            (one, other) -> {
              int ahead = shuffled.indexOf(other) - shuffled.indexOf(one);
              return Math.floorMod(ahead + majority / 2, size) >= majority;
            });
      }
      case ONE_WAY -> {
        List<String> deaf = shuffled.subList(0, random.nextInt(1, size));
        yield Partition.of(shuffled, (one, other) -> deaf.contains(one) && !deaf.contains(other));
      }
    };
  }

  /** Separates the first nodes of the list from the rest, in both directions. */
  private static Partition split(List<String> nodes, int count) {
    List<String> first = nodes.subList(0, count);
    return Partition.of(nodes, (one, other) -> first.contains(one) != first.contains(other));
  }

  String label() {
    return PlainText.label(this);
  }

  static <T> List<T> shuffled(List<T> items, RandomGenerator random) {
    List<T> shuffled = new ArrayList<>(items);
    Collections.shuffle(shuffled, random);
    return shuffled;
  }

  /**
   * Builds a partition by repeatedly connecting the nodes that have the fewest links, until each
   * node can reach a majority.
   */
  private static Partition web(List<String> nodes, RandomGenerator random) {
    Map<String, Set<String>> unheard = new LinkedHashMap<>();
    for (String node : nodes) {
      unheard.put(node, new LinkedHashSet<>(nodes));
      unheard.get(node).remove(node);
    }
    int minority = (nodes.size() - 1) / 2;
    String lonely = loneliest(unheard, unheard.keySet(), random);
    while (unheard.get(lonely).size() > minority) {
      String next = loneliest(unheard, unheard.get(lonely), random);
      unheard.get(lonely).remove(next);
      unheard.get(next).remove(lonely);
      lonely = loneliest(unheard, unheard.keySet(), random);
    }
    return new Partition(unheard);
  }

  /** Returns one of the given nodes that has the fewest links. */
  private static String loneliest(
      Map<String, Set<String>> unheard, Set<String> some, RandomGenerator random) {
    int most = some.stream().mapToInt(node -> unheard.get(node).size()).max().orElseThrow();
    List<String> lonely = some.stream().filter(node -> unheard.get(node).size() == most).toList();
    return lonely.get(random.nextInt(lonely.size()));
  }
}
