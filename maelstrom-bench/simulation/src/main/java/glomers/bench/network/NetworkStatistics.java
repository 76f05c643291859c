package glomers.bench.network;

import glomers.bench.network.TracedMessage.Fate;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Counts messages as Maelstrom's net checker does, along with their sizes and the protocol errors
 * that Maelstrom would reject. Not thread-safe.
 */
public final class NetworkStatistics {

  private final Map<Fate, Long> missed = new EnumMap<>(Fate.class);
  private final Map<ProtocolError.Kind, ProtocolError> errors =
      new EnumMap<>(ProtocolError.Kind.class);
  private final Map<String, String> writersByFile = new HashMap<>();
  private Counts clients = Counts.NONE;
  private Counts servers = Counts.NONE;
  private boolean isCounting = true;

  /**
   * Counts of one group of messages.
   *
   * @param sendCount how many were sent, whether they arrived or not: a copy made by the network is
   *     the same message, so these are distinct
   * @param receiveCount how many arrived; copies count
   * @param byteCount how long those sent were together, as JSON without the ends of lines
   */
  public record Counts(long sendCount, long receiveCount, long byteCount) {
    private static final Counts NONE = new Counts(0, 0, 0);

    private Counts and(Counts more) {
      return new Counts(
          sendCount + more.sendCount, receiveCount + more.receiveCount, byteCount + more.byteCount);
    }
  }

  /**
   * A breach of Maelstrom's protocol that this bench lets pass.
   *
   * @param node who did it first
   * @param object whom that node spoke to, or what it wrote
   * @param count how often it happened in all
   */
  public record ProtocolError(String node, String object, long count) {

    public enum Kind {
      /** A message to another node before all had answered {@code init}. */
      EARLY,
      /** An answer to a client that had gone. */
      LATE,
      /** A second answer to {@code init}, or to what else a node is told before clients come. */
      TWICE,
      /** Text behind a message on the same line. */
      UNREAD,
      /** Two simulated nodes wrote a file of one name, which processes would share. */
      SHARED_FILE
    }
  }

  /** Counts no more messages: those that follow would not be sent on Maelstrom. */
  public void endCounting() {
    isCounting = false;
  }

  void saw(Packet packet, Fate fate) {
    switch (fate) {
      case PENDING -> count(packet, new Counts(1, 0, packet.json().length));
      case DELIVERED -> count(packet, new Counts(0, 1, 0));
      default -> missed.merge(fate, 1L, Long::sum);
    }
  }

  private void count(Packet packet, Counts more) {
    if (isCounting && packet.involvesClient()) {
      clients = clients.and(more);
    } else if (isCounting) {
      servers = servers.and(more);
    }
  }

  public void countError(ProtocolError.Kind kind, String node, String object) {
    errors.merge(
        kind,
        new ProtocolError(node, object, 1),
        (first, unused) -> new ProtocolError(first.node, first.object, first.count + 1));
  }

  /** Notes that a simulated node has written a file. */
  public void countFile(String node, String path, String name) {
    String first = writersByFile.computeIfAbsent(path, _ -> node);
    if (!first.equals(node)) {
      countError(ProtocolError.Kind.SHARED_FILE, first + " and " + node, name);
    }
  }

  public Optional<ProtocolError> error(ProtocolError.Kind kind) {
    return Optional.ofNullable(errors.get(kind));
  }

  /** Messages with a client at one end. */
  public Counts clients() {
    return clients;
  }

  /** Messages among nodes and services. */
  public Counts servers() {
    return servers;
  }

  public Counts all() {
    return clients.and(servers);
  }

  /** How many messages, copies included, met a fate other than to arrive. */
  public long missedCount(Fate fate) {
    return missed.getOrDefault(fate, 0L);
  }
}
