package glomers.bench.network;

import java.nio.charset.StandardCharsets;

/**
 * What became of a message, or of one copy of it.
 *
 * @param id its number in its run, the same for all its copies
 * @param sentNanos when it was sent, since clients began; negative while nodes were set up
 * @param endNanos when that was so; when it was sent, if it was still under way at the end
 * @param isCopy whether the network made it: a duplicate, or a client's request that comes again
 * @param json the whole message as a JSON object on one line; empty if it was not kept
 */
public record TracedMessage(
    long id,
    String src,
    String dest,
    long sentNanos,
    Fate fate,
    long endNanos,
    boolean isCopy,
    String json) {

  public enum Fate {
    DELIVERED,
    /** Chance lost it. */
    LOST,
    /** A partition dropped it. */
    CUT,
    /** The one whom it was for had gone, or was dead. */
    GONE,
    /** The run was over before anything became of it. */
    PENDING;

    /** Whether it never arrives although it should. */
    public boolean isMissed() {
      return this == LOST || this == CUT;
    }
  }

  /**
   * What became of a packet.
   *
   * @param originNanos the loop's time from which to count
   */
  public static TracedMessage of(
      Packet packet, boolean isCopy, Fate fate, long endNanos, long originNanos) {
    return new TracedMessage(
        packet.id(),
        packet.src(),
        packet.dest(),
        packet.sentNanos() - originNanos,
        fate,
        endNanos - originNanos,
        isCopy,
        new String(packet.json(), StandardCharsets.UTF_8));
  }

  public boolean hasArrived() {
    return fate == Fate.DELIVERED;
  }

  public boolean involvesClient() {
    return Packet.isClient(src) || Packet.isClient(dest);
  }
}
