package glomers.bench.run;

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

/** The ways in which Jepsen cuts a cluster, and one of our own. */
enum PartitionKind {
  /** One node is alone. */
  ONE(2),
  /** The most nodes that are less than a third are on their own. */
  MINORITY_THIRD(4),
  /** Two halves; of an odd number one is a majority. */
  MAJORITY(2),
  /**
   * Every node hears a majority, and, up to five nodes, no two the same. With more it is approached
   * at random, as Jepsen does.
   */
  MAJORITIES_RING(3),
  /** Some hear nothing of the others, who hear all. */
  ONE_WAY(2);

  private final int minNodes;

  PartitionKind(int minNodes) {
    this.minNodes = minNodes;
  }

  /** The kinds that are asked for and, unlike some that Maelstrom's nemesis picks, cut anybody. */
  static List<PartitionKind> thatCut(List<String> nodes, Set<NemesisKind> asked) {
    return Stream.of(values())
        .filter(
            kind -> asked.contains(kind == ONE_WAY ? NemesisKind.ONE_WAY : NemesisKind.PARTITION))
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
        // Each hears those that stand next to it, as many as make a majority with it.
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

  /** The first nodes of the list against the rest, deaf both ways. */
  private static Partition split(List<String> nodes, int count) {
    List<String> first = nodes.subList(0, count);
    return Partition.of(nodes, (one, other) -> first.contains(one) != first.contains(other));
  }

  String label() {
    return PlainText.label(this);
  }

  /** What is cut, of a description that begins with a kind's name. */
  static String withoutLabel(String description) {
    String[] words = description.split(" ", 2);
    boolean isNamed = Stream.of(values()).anyMatch(kind -> kind.label().equals(words[0]));
    return isNamed ? words[words.length - 1] : description;
  }

  static <T> List<T> shuffled(List<T> items, RandomGenerator random) {
    List<T> shuffled = new ArrayList<>(items);
    Collections.shuffle(shuffled, random);
    return shuffled;
  }

  /** Links are laid between the nodes that have the fewest, until each hears a majority. */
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

  /** Of some nodes one of those that hear the fewest. */
  private static String loneliest(
      Map<String, Set<String>> unheard, Set<String> some, RandomGenerator random) {
    int most = some.stream().mapToInt(node -> unheard.get(node).size()).max().orElseThrow();
    List<String> lonely = some.stream().filter(node -> unheard.get(node).size() == most).toList();
    return lonely.get(random.nextInt(lonely.size()));
  }
}
