package glomers.bench.hint;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Slips of transactions that lock keys in one of Maelstrom's stores. */
final class Transactions {

  /** Who waits longer does not wait for somebody who is at work. */
  private static final long MIN_WAIT_NANOS = 1_000_000_000;

  private Transactions() {}

  /** {@code n0 locks a; n1 locks b; lin-kv refuses b to n0, and a to n1, again and again} */
  static Optional<String> locked(FailedRun run) {

    Map<String, Access> waiting = new LinkedHashMap<>();
    Map<String, String> stuck = new LinkedHashMap<>();
    for (Access access : run.wasAsked("txn") ? Access.all(run) : List.<Access>of()) {
      Optional<JsonNode> wanted = Optional.of(access.request().body().path("to"));
      if (access.isRefused() && access.held().equals(wanted)) {
        Access first = waiting.computeIfAbsent(access.who(), _ -> access);
        if (access.nanos() - first.nanos() >= MIN_WAIT_NANOS) {
          String owner =
              access.tell("{other}").equals(access.node()) ? "it locked itself" : "{other} locked";
          stuck.put(
              access.who(),
              access.tell("{node} waits for {key} in {store}, which " + owner + " at {since}"));
        }
      } else if (access.written().isPresent()) {
        waiting.remove(access.who());
        stuck.remove(access.who());
      }
    }
    return stuck.values().stream()
        .limit(2)
        .reduce("%s, and %s"::formatted)
        .map(words ->
            words + ". Give each lock back, and lock keys in the same order everywhere, each once");
  }
}
