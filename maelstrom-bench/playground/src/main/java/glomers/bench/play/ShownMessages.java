package glomers.bench.play;

import glomers.bench.play.GameState.Sent;
import java.util.List;

/**
 * The messages that the page receives. A loop can send hundreds of thousands of messages in one
 * step, and the page needs only the latest.
 *
 * @param latest the latest messages, in the order of sending
 * @param omittedCount the number of earlier messages
 * @param flyingCount the number of messages in flight, including omitted ones
 */
record ShownMessages(List<Sent> latest, int omittedCount, int flyingCount) {

  static final int MAX_COUNT = 1_000;

  /** Once the messages have this size, no earlier one is added. */
  private static final int MAX_CHARS = 1_000_000;

  static ShownMessages of(GameState now) {
    List<Sent> sent = now.sent();
    int first = sent.size();
    for (int chars = 0; first > 0 && sent.size() - first < MAX_COUNT && chars < MAX_CHARS; ) {
      first--;
      chars += sent.get(first).message().json().length();
    }
    return new ShownMessages(sent.subList(first, sent.size()), first, now.flying().size());
  }
}
