package glomers.bench.explain;

import glomers.bench.json.JsonSummary;
import glomers.bench.nemesis.PhaseChanges;
import glomers.bench.network.TracedMessage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Selects the messages between nodes that summarize a run of an unknown protocol. These are the
 * broadcasts with which a node takes a new role, the first replies to those broadcasts, the
 * messages that follow a client's request, and the messages that arrive late or twice.
 */
final class KeyMessages {

  /** The messages of one broadcast leave a node within this time. */
  private static final long BURST_NANOS = 5_000_000;

  private final long paceNanos;
  private final PhaseChanges phases;

  /** For each node, the first message of the broadcast with which it last took a new role. */
  private final Map<String, TracedMessage> roles = new HashMap<>();

  /** The pairs of a role and a peer for which a message has already been selected. */
  private final Set<List<Object>> covered = new HashSet<>();

  private final Map<List<Object>, List<TracedMessage>> lines = new LinkedHashMap<>();

  private KeyMessages(long paceNanos) {
    this.paceNanos = paceNanos;
    this.phases = new PhaseChanges(paceNanos / 2);
  }

  /**
   * Returns the selected messages in groups that share a line, because they have the same content
   * and fate, and either the same sender or the same receiver.
   *
   * @param messages the messages between nodes, in the order of sending
   * @param paceNanos the protocol's timeout
   * @param reactions the first messages that nodes sent after a client's request
   */
  static Collection<List<TracedMessage>> select(
      List<TracedMessage> messages, long paceNanos, Set<TracedMessage> reactions) {
    KeyMessages selection = new KeyMessages(paceNanos);
    for (int i = 0; i < messages.size(); i++) {
      selection.consider(messages.subList(i, messages.size()), reactions.contains(messages.get(i)));
    }
    return selection.lines.values();
  }

  private void consider(List<TracedMessage> rest, boolean isReaction) {
    TracedMessage message = rest.getFirst();
    boolean isLate = message.endNanos() - message.sentNanos() > paceNanos / 2;
    if (message.hasArrived() && (message.isCopy() || isLate)) {
      add(message, message);
    }
    if (message.isCopy()) {
      return;
    }
    if (phases.begins(message.sender(), type(message), message.sentNanos()) && takesRole(rest)) {
      roles.put(message.sender(), message);
    }
    TracedMessage own = roles.get(message.sender());
    TracedMessage receivers = roles.get(message.dest());
    if (own != null && isSameBurst(own, message)) {
      add(message, own);
    } else if (!message.hasArrived()) {
      return;
    } else if (isReaction
        && own != null
        && type(own).equals(type(message))
        && covered.add(List.of(own, message.dest()))) {
      add(message, List.of(own, "reaction"));
    } else if (receivers != null
        && message.sentNanos() - receivers.sentNanos() < paceNanos / 4
        && covered.add(List.of(message.sender(), receivers))) {
      add(message, List.of(receivers, "reply"));
    }
  }

  /**
   * Returns whether the first message begins a broadcast with which its sender takes a new role.
   * The repeated election attempts of an isolated candidate do not count.
   */
  private boolean takesRole(List<TracedMessage> rest) {
    TracedMessage first = rest.getFirst();
    List<TracedMessage> burst =
        rest.stream()
            .takeWhile(one -> one.sentNanos() - first.sentNanos() < BURST_NANOS)
            .filter(one -> isSameBurst(first, one))
            .toList();
    TracedMessage previous = roles.get(first.sender());
    boolean isRepeated = previous != null && type(previous).equals(type(first));
    return burst.stream().map(TracedMessage::dest).distinct().count() > 1
        && (!isRepeated || burst.stream().anyMatch(TracedMessage::hasArrived));
  }

  private static boolean isSameBurst(TracedMessage first, TracedMessage other) {
    return other.sender().equals(first.sender())
        && other.sentNanos() - first.sentNanos() < BURST_NANOS
        && type(other).equals(type(first));
  }

  private static String type(TracedMessage message) {
    return JsonSummary.type(JsonSummary.body(message.json()));
  }

  private void add(TracedMessage message, Object occasion) {
    boolean isShown = lines.values().stream().anyMatch(line -> line.contains(message));
    if (!isShown) {
      lines
          .computeIfAbsent(
              List.of(occasion, JsonSummary.body(message.json()), message.fate()),
              _ -> new ArrayList<>())
          .add(message);
    }
  }
}
