package glomers.bench.network;

import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.network.Traffic.DropPeriod;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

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
  private long duplicates;
  private long retries;
  private Optional<DropPeriod> drops = Optional.empty();
  private boolean isCounting = true;

  /**
   * The counts for one group of messages.
   *
   * @param sendCount the distinct messages sent, whether or not they arrived; network duplicates do
   *     not count
   * @param receiveCount the messages delivered, including duplicates
   * @param byteCount the total size of the sent messages, as JSON without line terminators
   */
  public record Counts(long sendCount, long receiveCount, long byteCount) {
    private static final Counts NONE = new Counts(0, 0, 0);

    Counts and(Counts more) {
      return new Counts(
          sendCount + more.sendCount, receiveCount + more.receiveCount, byteCount + more.byteCount);
    }
  }

  /**
   * A violation of Maelstrom's protocol that this bench tolerates.
   *
   * @param node the first node that violated the protocol in this way
   * @param object the recipient of the offending message, or the text, file or name that the node
   *     wrote
   * @param count the total number of such violations
   */
  public record ProtocolError(String node, String object, long count) {

    public enum Kind {
      /** A message to another node before all nodes had replied to {@code init}. */
      EARLY,
      /** A reply to a client that had disconnected. */
      LATE,
      /** A second reply to {@code init} or another setup request. */
      TWICE,
      /** Text after a message on the same line. */
      UNREAD,
      /**
       * Two simulated nodes wrote files with the same name. As real processes, they would have
       * written to the same file.
       */
      SHARED_FILE,
      /** A reply that was late only because the network had delayed its request. */
      DELAYED_REQUEST,
      /** A message whose {@code src} is not the node that wrote it. */
      ALIAS;

      /** Returns whether this kind is a reply to a client that had disconnected, for any reason. */
      public boolean isLateReply() {
        return this == LATE || this == DELAYED_REQUEST;
      }
    }
  }

  /** Stops counting messages. Call it when the run continues beyond the end of a Maelstrom run. */
  public void endCounting() {
    isCounting = false;
  }

  void saw(Packet packet, Fate fate, long nowNanos) {
    if (fate == Fate.LOST || fate == Fate.CUT) {
      drops =
          Optional.of(new DropPeriod(drops.map(DropPeriod::firstNanos).orElse(nowNanos), nowNanos));
    }
    if (fate == Fate.DELIVERED && packet.copy() > 0) {
      if (packet.involvesClient()) {
        retries++;
      } else {
        duplicates++;
      }
    }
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

  /** Returns the totals so far. */
  public Traffic toTraffic() {
    return new Traffic(
        clients, servers, new TreeMap<>(missed), duplicates, retries, new TreeMap<>(errors), drops);
  }
}
