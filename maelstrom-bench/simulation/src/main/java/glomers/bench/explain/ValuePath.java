package glomers.bench.explain;

import glomers.bench.history.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The messages between nodes that carried one value from the operation that wrote it. A node
 * <em>holds</em> the value from the first such message that reaches it.
 */
final class ValuePath {

  private static final int MAX_DEAD_ENDS = 3;

  private final RecordedRun run;
  private final Operation write;
  private final Subjects version;

  /** The message that brought the value to each node, in the order of sending. */
  private final Map<String, Message> arrivals = new LinkedHashMap<>();

  /** The messages that would have brought the value to a node, but did not arrive. */
  private final List<Message> dropped = new ArrayList<>();

  /**
   * Follows a value through a run.
   *
   * @param version the value, with its key if it has one
   * @param endNanos the time after which messages are ignored
   */
  ValuePath(RecordedRun run, Subjects version, Operation write, long endNanos) {
    this.run = run;
    this.write = write;
    this.version = version;
    for (Message message : sinceWrite().filter(one -> one.sentNanos() <= endNanos).toList()) {
      if (holds(message.src(), message.sentNanos())
          && !holds(message.dest(), message.arrivedNanos())
          && version.hasValueIn(message)
          && (version.keys().isEmpty() || version.hasKeyIn(message))) {
        if (message.hasArrived()) {
          arrivals.put(message.dest(), message);
        } else {
          dropped.add(message);
        }
      }
    }
  }

  private Stream<Message> sinceWrite() {
    return run.peerMessages().filter(one -> one.sentNanos() >= write.invokedNanos());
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
    if (arrivals.isEmpty() && dropped.isEmpty()) {
      List<Message> sent = firstOnEachLink(node);
      return sent.isEmpty() ? lastBeforeWrite() : sent;
    }
    List<Message> ends = arrivals.containsKey(node) ? List.of(arrivals.get(node)) : deadEnds(node);
    return ends.stream()
        .flatMap(end -> Stream.iterate(end, Objects::nonNull, one -> arrivals.get(one.src())))
        .distinct()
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

  /** Guesses the carriers of a value that no message shows, because the nodes encode it. */
  private List<Message> firstOnEachLink(String reader) {
    Set<String> links = new HashSet<>();
    return sinceWrite()
        .filter(one -> one.src().equals(write.node()) && !one.isReply() && links.add(one.link()))
        .sorted(Comparator.comparing(one -> !one.dest().equals(reader)))
        .limit(MAX_DEAD_ENDS)
        .toList();
  }

  /**
   * Returns the last data that a writer had received from a peer, which may be why it passed
   * nothing on.
   */
  private List<Message> lastBeforeWrite() {
    return run.receivedUntil(write.node(), write.completedNanos()).stream()
        .filter(one -> one.isBetweenNodes() && one.payload().size() > 1)
        .limit(1)
        .toList();
  }
}
