package glomers.bench.network;

import glomers.bench.engine.Decisions;
import glomers.bench.engine.Decisions.Subject;
import glomers.bench.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import tools.jackson.databind.node.ObjectNode;

/**
 * A message on the network, which looks only at the sender and the receiver to route it.
 *
 * @param id its number in this run, the same for all its copies
 * @param sender the endpoint that wrote it. A node may put another name in {@code src}
 * @param src the sender that the message names, by which Maelstrom routes and counts it
 * @param sentNanos when it was sent, on the loop's clock
 * @param json the whole message as a JSON object, without a line terminator; must not be modified
 * @param link the source of decisions for messages from its sender to its receiver
 * @param number its index on that link, from 0, shared by all its copies
 * @param copy 1 for a duplicate that the network added, otherwise 0
 */
@SuppressWarnings("ArrayRecordComponent") // packets are never compared with equals
public record Packet(
    long id,
    String sender,
    String src,
    String dest,
    long sentNanos,
    byte[] json,
    Subject link,
    long number,
    int copy) {

  private static final byte[] TYPE_KEY = {'t', 'y', 'p', 'e'};

  /** Creates a packet whose decisions all take their defaults. */
  public Packet(long id, String src, String dest, byte[] json) {
    this(id, src, src, dest, 0, json, (kind, number, copy, usual, draw) -> usual, id, 0);
  }

  /** Returns the duplicate that the network adds. */
  Packet copied() {
    return new Packet(id, sender, src, dest, sentNanos, json, link, number, 1);
  }

  /** Returns the body; empty if the body is missing or is not an object. */
  public ObjectNode body() {
    return Json.parse(json).path("body") instanceof ObjectNode body ? body : Json.object();
  }

  /**
   * Returns the {@code type} of the body, or an empty string. It is much cheaper than {@link
   * #body}.
   */
  public String type() {
    int depth = 0;
    boolean isTypeNext = false;
    for (int i = 0; i < json.length; i++) {
      switch (json[i]) {
        case '{', '[' -> {
          depth++;
          isTypeNext = false;
        }
        case '}', ']' -> depth--;
        case ',' -> isTypeNext = false;
        case '"' -> {
          int start = ++i;
          while (i < json.length && json[i] != '"') {
            i += json[i] == '\\' ? 2 : 1;
          }
          i = Math.min(i, json.length);
          if (isTypeNext) {
            return new String(json, start, i - start, StandardCharsets.UTF_8);
          }
          isTypeNext = depth == 2 && Arrays.equals(json, start, i, TYPE_KEY, 0, TYPE_KEY.length);
        }
        default -> {}
      }
    }
    return "";
  }

  public long decide(Decisions.Kind kind, long usual, Decisions.Draw draw) {
    return link.decide(kind, number, copy, usual, draw);
  }

  /** Decides whether a fault affects this packet. By default, it does not. */
  boolean happens(Decisions.Kind kind, double probability) {
    return probability > 0
        && decide(kind, 0, random -> random.nextDouble() < probability ? 1 : 0) != 0;
  }

  /**
   * Returns the line that Maelstrom would write to a node's STDIN, including its terminator and the
   * network's message ID, which nodes ignore.
   */
  public byte[] toLine() {
    byte[] prefix = ("{\"id\":" + id + ",").getBytes(StandardCharsets.US_ASCII);
    int brace = 0;
    while (json[brace] != '{') {
      brace++;
    }
    byte[] line = new byte[prefix.length + json.length - brace];
    System.arraycopy(prefix, 0, line, 0, prefix.length);
    System.arraycopy(json, brace + 1, line, prefix.length, json.length - brace - 1);
    line[line.length - 1] = '\n';
    return line;
  }

  /**
   * Returns whether the sender or receiver is a client. Maelstrom recognizes clients by the first
   * letter of their names.
   */
  public boolean involvesClient() {
    return isClient(src) || isClient(dest);
  }

  public static boolean isClient(String name) {
    return !name.isEmpty() && name.charAt(0) == 'c';
  }
}
