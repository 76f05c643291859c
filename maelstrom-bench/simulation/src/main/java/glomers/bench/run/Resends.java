package glomers.bench.run;

import glomers.bench.engine.Decisions;
import glomers.bench.network.Packet;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Recognizes messages that their receiver has already received, apart from their {@code msg_id}.
 * Heartbeats and periodic gossip repeat one of the latest messages on their link, and do not count.
 */
final class Resends {

  /** A link may repeat this many different messages, such as a heartbeat and a digest. */
  private static final int LATEST = 4;

  /** The hashes are forgotten at this number, which bounds the memory of a long run. */
  private static final int MAX_HASHES_PER_LINK = 1_000;

  private static final String MESSAGE_ID = "\"msg_id\"";

  /** The hashes of the messages that a link has delivered. */
  private static final class Delivered {
    final Set<Integer> all = new HashSet<>();
    final Deque<Integer> latest = new ArrayDeque<>();
  }

  private final Map<Decisions.Subject, Delivered> byLink = new IdentityHashMap<>();

  /** Records a delivery, and returns whether it repeats an older message. */
  boolean isResent(Packet packet) {
    Delivered link = byLink.computeIfAbsent(packet.link(), _ -> new Delivered());
    int hash = hashWithoutId(new String(packet.json(), StandardCharsets.ISO_8859_1));
    if (link.latest.contains(hash)) {
      return false;
    }
    link.latest.addLast(hash);
    if (link.latest.size() > LATEST) {
      link.latest.removeFirst();
    }
    if (link.all.size() == MAX_HASHES_PER_LINK) {
      link.all.clear();
    }
    return !link.all.add(hash);
  }

  /** Does not parse the JSON, which would slow down every run of a large cluster. */
  private static int hashWithoutId(String json) {
    int start = json.indexOf(MESSAGE_ID);
    if (start < 0) {
      return json.hashCode();
    }
    int end = start;
    while (end < json.length() && json.charAt(end) != ',' && json.charAt(end) != '}') {
      end++;
    }
    return (json.substring(0, start) + json.substring(end)).hashCode();
  }
}
