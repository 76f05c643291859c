package glomers.bench.network;

import java.nio.charset.StandardCharsets;

/**
 * The fate of a message, or of one copy of it.
 *
 * @param id its number in its run, the same for all its copies
 * @param sender the node, client or service that wrote it
 * @param sentNanos when it was sent, since clients began; negative while nodes were set up
 * @param endNanos when it reached its fate; its send time if it was still in transit at the end
 * @param isCopy whether the network created it, as a duplicate or a retried client request
 * @param json the whole message as a JSON object on one line; empty if it was not kept
 * @param src the {@code src} in the message. It differs if a node used another's name
 */
public record TracedMessage(
    long id,
    String sender,
    String dest,
    long sentNanos,
    Fate fate,
    long endNanos,
    boolean isCopy,
    String json,
    String src) {

  /** Creates the record of a message that names its real sender, as far as is known. */
  public TracedMessage(
      long id,
      String sender,
      String dest,
      long sentNanos,
      Fate fate,
      long endNanos,
      boolean isCopy,
      String json) {
    this(id, sender, dest, sentNanos, fate, endNanos, isCopy, json, sender);
  }

  public enum Fate {
    DELIVERED,
    /** Dropped by random message loss. */
    LOST,
    /** A partition dropped it. */
    CUT,
    /** Its receiver had disconnected or was dead. */
    GONE,
    /** Still in transit when the run ended. */
    PENDING;

    /** Returns whether the message should have arrived but never did. */
    public boolean isMissed() {
      return this == LOST || this == CUT;
    }
  }

  /**
   * Creates the record of a packet's fate.
   *
   * @param originNanos the loop's time from which to count
   */
  public static TracedMessage of(
      Packet packet, boolean isCopy, Fate fate, long endNanos, long originNanos) {
    return new TracedMessage(
        packet.id(),
        packet.sender(),
        packet.dest(),
        packet.sentNanos() - originNanos,
        fate,
        endNanos - originNanos,
        isCopy,
        new String(packet.json(), StandardCharsets.UTF_8),
        packet.src());
  }

  /** Returns whether a node sent this message under another name. */
  public boolean hasAlias() {
    return !sender.equals(src);
  }

  /** Returns a copy whose {@code src} is its sender, for the pages that draw it from there. */
  public TracedMessage withoutAlias() {
    return new TracedMessage(id, sender, dest, sentNanos, fate, endNanos, isCopy, json);
  }

  /** Returns the link under the name that its decisions have, such as {@code n0>n1}. */
  public String link() {
    return src + ">" + dest;
  }

  public boolean hasArrived() {
    return fate == Fate.DELIVERED;
  }

  public boolean involvesClient() {
    return Packet.isClient(sender) || Packet.isClient(dest);
  }
}
