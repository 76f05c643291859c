package glomers.bench.nemesis;

import glomers.bench.engine.Chance;
import glomers.bench.network.Partition;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** The ways in which the adaptive nemesis blocks messages, relative to its target node. */
enum Cut {
  /** Heals the network. */
  NONE,
  /** Isolates the node. */
  NODE,
  /** Isolates the largest possible minority, which includes the node. */
  MINORITY,
  /**
   * Lets the node reach fewer peers than it needs for a majority. All other nodes stay connected to
   * each other.
   */
  FEW_PEERS,
  /** Keeps the node in the smallest possible majority, and isolates the rest. */
  MAJORITY,
  /** Separates the node from a few peers. The remaining nodes can reach both sides. */
  BRIDGE,
  /** Blocks the node's outgoing messages. */
  FROM_NODE,
  /** Blocks the node's incoming messages. */
  TO_NODE,
  /** Blocks random links, each in one direction. */
  LINKS,
  /** Blocks random message types on all links. */
  TYPES,
  /** Blocks different random message types on each link. */
  TYPES_PER_LINK;

  /** Decides which messages are blocked. */
  @FunctionalInterface
  interface Filter {
    Filter NOTHING = (_, _, _) -> false;

    boolean stops(String src, String dest, String type);
  }

  /** Samples a filter of this kind, which blocks messages relative to the target node. */
  Filter around(String node, List<String> nodes, RandomGenerator random) {
    List<String> order = PartitionKind.shuffled(nodes, random);
    order.remove(node);
    order.addFirst(node);
    int majority = nodes.size() / 2 + 1;
    var dice = new Chance.Series(random.nextLong());
    Predicate<String> isChosen = name -> dice.at(name.hashCode()).nextInt(3) == 0;
    return switch (this) {
      case NONE -> Filter.NOTHING;
      case NODE -> split(List.of(node));
      case MINORITY -> split(order.subList(0, Math.max(1, nodes.size() - majority)));
      case FEW_PEERS -> {
        List<String> far = order.subList(Math.max(1, nodes.size() - majority), nodes.size());
        yield (src, dest, _) ->
            src.equals(node) && far.contains(dest) || dest.equals(node) && far.contains(src);
      }
      case MAJORITY -> split(order.subList(0, majority));
      case BRIDGE -> {
        List<String> near = order.subList(0, majority - 1);
        List<String> far = order.subList(majority, nodes.size());
        yield (src, dest, _) ->
            near.contains(src) && far.contains(dest) || far.contains(src) && near.contains(dest);
      }
      case FROM_NODE -> (src, _, _) -> src.equals(node);
      case TO_NODE -> (_, dest, _) -> dest.equals(node);
      case LINKS -> (src, dest, _) -> isChosen.test(src + dest);
      case TYPES -> (_, _, type) -> isChosen.test(type);
      case TYPES_PER_LINK -> (src, dest, type) -> isChosen.test(src + dest + type);
    };
  }

  /** Describes what a filter of this kind blocks; empty if it blocks nothing. */
  Optional<String> describe(Filter filter, List<String> nodes) {
    if (this == TYPES || this == TYPES_PER_LINK) {
      return Optional.of(
          "blocks some message types on " + (this == TYPES ? "all links" : "each link"));
    }
    return Optional.of(Partition.of(nodes, (dest, src) -> filter.stops(src, dest, "")))
        .filter(Partition::cutsAnything)
        .map(partition -> partition.describeBriefly(nodes));
  }

  private static Filter split(List<String> side) {
    return (src, dest, _) -> side.contains(src) != side.contains(dest);
  }
}
