package glomers.bench.explain;

import glomers.bench.history.Operation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The messages between nodes that carried one value from the operation that wrote it. A node
 * <em>holds</em> the value from the first such message that reaches it.
 *
 * <p>The value is recognized as a number or a word in a message, so an encoding such as a bit set
 * cannot be followed.
 */
final class ValuePath {

  private static final int MAX_DEAD_ENDS = 3;

  private final RecordQueries run;
  private final Operation write;
  private final Subjects version;

  /** The message that brought the value to each node, in the order of sending. */
  private final Map<String, Message> arrivals = new LinkedHashMap<>();

  /** The messages that would have brought the value to a node, but did not arrive. */
  private final List<Message> dropped = new ArrayList<>();

  /** The messages with the value on each link, in order. */
  private final Map<String, List<Message>> byLink = new LinkedHashMap<>();

  /**
   * Follows a value through a run.
   *
   * @param version the value, with its key if it has one
   * @param mayCarry selects the messages to consider
   */
  ValuePath(RecordQueries run, Subjects version, Operation write, Predicate<Message> mayCarry) {
    this.run = run;
    this.write = write;
    this.version = version;
    run.peerMessages()
        .filter(one -> write.invokedNanos() <= one.sentNanos() && mayCarry.test(one))
        .filter(
            one -> version.hasValueIn(one) && (version.keys().isEmpty() || version.hasKeyIn(one)))
        .forEach(this::add);
  }

  private void add(Message carrier) {
    if (holds(carrier.sender(), carrier.sentNanos())) {
      byLink.computeIfAbsent(carrier.link(), _ -> new ArrayList<>()).add(carrier);
      boolean isNew = !holds(carrier.dest(), carrier.arrivedNanos());
      if (isNew && carrier.hasArrived()) {
        arrivals.put(carrier.dest(), carrier);
      } else if (isNew) {
        dropped.add(carrier);
      }
    }
  }

  /** Returns the first resend of the value on each link of a node. */
  Stream<Message> resendsBy(String node) {
    return byLink.values().stream()
        .flatMap(all -> all.stream().filter(one -> !one.traced().isCopy()).skip(1).limit(1))
        .filter(one -> one.sender().equals(node))
        .limit(MAX_DEAD_ENDS);
  }

  private boolean holds(String node, long nanos) {
    return node.equals(write.node())
        || arrivals.containsKey(node) && arrivals.get(node).arrivedNanos() <= nanos;
  }

  /**
   * Returns the messages that brought the value to a node, latest first. If it never arrived there,
   * returns the messages with which its way ended. For the writer, returns its copies to others.
   */
  List<Message> to(String node) {
    if (node.equals(write.node())) {
      return arrivals.values().stream().limit(MAX_DEAD_ENDS).toList();
    }
    return arrivals.containsKey(node)
        ? deliveriesTo(node)
        : deadEnds(node).stream()
            .flatMap(end -> Stream.concat(Stream.of(end), deliveriesTo(end.sender()).stream()))
            .distinct()
            .toList();
  }

  /** Returns the messages that brought the value to a node, latest first. */
  List<Message> deliveriesTo(String node) {
    return Stream.iterate(arrivals.get(node), Objects::nonNull, one -> arrivals.get(one.sender()))
        .toList();
  }

  /**
   * Returns the first update without the value that a reader's node received after it last showed
   * the value.
   */
  Optional<Message> firstUpdateWithout(Operation read) {
    String node = read.node();
    if (!holds(node, read.invokedNanos())) {
      return Optional.empty();
    }
    long gainedNanos =
        node.equals(write.node()) ? write.invokedNanos() : arrivals.get(node).arrivedNanos();
    long shownNanos =
        run.sentUntil(node, read.invokedNanos()).stream()
            .takeWhile(one -> one.sentNanos() >= gainedNanos)
            .filter(version::hasValueIn)
            .findFirst()
            .map(Message::sentNanos)
            .orElse(gainedNanos);
    return run.receivedBetween(node, shownNanos, read.completedNanos()).reversed().stream()
        .filter(one ->
            one.payload().valueStream().anyMatch(JsonNode::isContainer) && !version.hasValueIn(one))
        .findFirst();
  }

  /** Prefers the drops on the way to the node, then other drops, then the last deliveries. */
  private List<Message> deadEnds(String node) {
    List<Message> unrepaired =
        dropped.stream().filter(one -> !arrivals.containsKey(one.dest())).toList();
    List<Message> direct = unrepaired.stream().filter(one -> one.dest().equals(node)).toList();
    if (!direct.isEmpty()) {
      return List.of(direct.getFirst(), direct.getLast());
    }
    Set<String> links = new HashSet<>();
    return (unrepaired.isEmpty() ? List.copyOf(arrivals.values()) : unrepaired)
        .stream().filter(one -> links.add(one.link())).limit(MAX_DEAD_ENDS).toList();
  }
}
