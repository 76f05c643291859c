package glomers.bench.hint;

import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;

import glomers.bench.history.Operation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** Slips of logs like Kafka's. */
final class Logs {

  private Logs() {}

  private static String key(Operation send) {
    return send.input().path("key").asString("");
  }

  private static JsonNode offset(Operation send) {
    return send.output().path("offset");
  }

  /** The first send to each offset of a key. */
  private static Map<String, Operation> firstSends(FailedRun run) {
    return run.done("send")
        .collect(toMap(send -> key(send) + " " + offset(send), send -> send, (first, _) -> first));
  }

  /** {@code send 7 → offset 5; poll from 5 → [[6, 8]]}, or {@code [[7, 5]]} */
  static Optional<String> beginsElsewhere(FailedRun run) {
    Map<String, Operation> sends = firstSends(run);
    Optional<String> elsewhere = Optional.empty();
    for (Operation poll : run.done("poll").toList()) {
      for (Map.Entry<String, JsonNode> log : poll.output().path("msgs").properties()) {
        String key = log.getKey();
        JsonNode asked = poll.input().path("offsets").path(key);
        JsonNode pair = log.getValue().path(0);
        Operation there = sends.get(key + " " + asked);
        // Another node may have the message, and one that was killed may have lost it.
        if (there == null
            || there.completedNanos() > poll.invokedNanos()
            || !there.node().equals(poll.node())
            || run.isStopped(poll.node(), there.completedNanos(), poll.invokedNanos())
            || pair.isMissingNode()) {
          continue;
        }
        if (pair.path(0).equals(asked)) {
          if (asked.asLong() > 0) {
            return Optional.empty(); // it can do it
          }
        } else if (elsewhere.isEmpty()) {
          elsewhere =
              Optional.of(
                  pair.path(1).equals(asked) && pair.path(0).equals(there.input().path("msg"))
                      ? "%s answered a poll with pairs of [message, offset], such as %s in key %s. The offset comes first: [offset, message]"
                          .formatted(poll.node(), pair, key)
                      : "%s was asked for key %s from offset %s on, and answered from %s on, though it had a message at %s. A poll begins with the offset that it names, and a message keeps the offset that it got"
                          .formatted(poll.node(), key, asked, pair.path(0), asked));
        }
      }
    }
    return elsewhere;
  }

  /** {@code poll {"a":0} → {"a":[],"b":[]}} */
  static Optional<String> unasked(FailedRun run) {
    List<Operation> all = run.done("poll").filter(poll -> unaskedKey(poll).isPresent()).toList();
    return all.stream()
        .findFirst()
        .filter(_ -> all.size() > 2)
        .map(poll ->
            "%s answered a poll at %s with messages of key %s, which the client had not asked for. So did %d answers: return the polled keys only"
                .formatted(poll.node(), poll.began(), unaskedKey(poll).get(), all.size()));
  }

  private static Optional<String> unaskedKey(Operation poll) {
    JsonNode logs = poll.output().path("msgs");
    return logs.propertyNames().stream()
        .filter(key -> !logs.get(key).isEmpty() && !poll.input().path("offsets").has(key))
        .findFirst();
  }

  /** {@code n0: send 7 → offset 0; n1: send 8 → offset 0} */
  static Optional<String> sameOffset(FailedRun run) {
    Map<String, Operation> firsts = firstSends(run);
    Set<Operation> shown =
        run.anomalies.stream()
            .filter(one -> Set.of("inconsistent-offsets", "lost-write").contains(one.type()))
            .flatMap(anomaly -> anomaly.operations().stream())
            .collect(toSet());
    for (Operation second : run.done("send").toList()) {
      Operation first = firsts.get(key(second) + " " + offset(second));
      if (first != second && (shown.contains(first) || shown.contains(second))) {
        boolean isOneNode = first.node().equals(second.node());
        return Optional.of(
            "%s gave offset %s of key %s to two messages, %s and %s, at %s and %s%s"
                .formatted(
                    isOneNode ? first.node() : first.node() + " and " + second.node(),
                    offset(first),
                    key(first),
                    first.input().path("msg"),
                    second.input().path("msg"),
                    first.ended(),
                    second.ended(),
                    why(run, first, second)));
      }
    }
    return Optional.empty();
  }

  private static String why(FailedRun run, Operation first, Operation second) {
    long fromNanos = Math.min(first.invokedNanos(), second.invokedNanos());
    long toNanos = Math.max(first.completedNanos(), second.completedNanos());
    return run.result.faults().stream()
        .flatMap(event -> event.nodes().stream())
        .filter(node -> run.killed(node, fromNanos, toNanos).isPresent())
        .findFirst()
        .map(". In between %s had been killed: what was not stored is forgotten"::formatted)
        .orElse(
            !first.node().equals(second.node()) && run.amongServers().noneMatch(Said::isToService)
                ? ": each counts for itself. One of them, or a store, has to give out the offsets"
                : ". Perhaps two requests at once read one counter, or one clock");
  }
}
