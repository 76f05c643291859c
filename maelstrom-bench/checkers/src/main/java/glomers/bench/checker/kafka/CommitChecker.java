package glomers.bench.checker.kafka;

import glomers.bench.checker.AnomalyList;
import glomers.bench.checker.AnomalyType;
import glomers.bench.checker.Checker;
import glomers.bench.checker.Subject;
import glomers.bench.checker.Verdict;
import glomers.bench.history.Operation;
import glomers.bench.json.Json;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import tools.jackson.databind.JsonNode;

/**
 * Checks that {@code list_committed_offsets} returns the offsets that clients have committed, in a
 * run without faults. A client may commit a lower offset than an earlier one, and a node may keep
 * either, so the listed offset must only reach the lowest commit that could be the latest.
 *
 * <p>With several nodes, a commit has at least 10 s and 20 requests per node to spread.
 *
 * @param delayNanos how long a commit may take to become visible at every node
 */
public record CommitChecker(long delayNanos) implements Checker {

  private static final AnomalyType LOST_COMMIT = AnomalyType.ours("lost-commit");

  /**
   * How many listings and commits a node may serve before a delayed commit must be visible to it.
   * The staleness of {@code seq-kv} decreases with each request, and not with time.
   */
  private static final int STALE_ACCESSES = 20;

  /** An offset that a client committed at the end of a poll; 0 if the poll did not succeed. */
  private record Commit(Operation poll, long offset) {}

  @Override
  public Verdict check(List<Operation> history) {
    Map<String, List<Commit>> commitsByKey = new HashMap<>();
    for (Operation poll : history.stream().filter(one -> one.function().equals("poll")).toList()) {
      JsonNode keys = poll.isOk() ? poll.output().path("msgs") : poll.input().path("offsets");
      for (Map.Entry<String, JsonNode> key : keys.properties()) {
        OptionalLong highest =
            key.getValue().valueStream().mapToLong(pair -> pair.path(0).asLong(0)).max();
        if (highest.isPresent() || !poll.isOk()) {
          commitsByKey
              .computeIfAbsent(key.getKey(), _ -> new ArrayList<>())
              .add(new Commit(poll, highest.orElse(0)));
        }
      }
    }
    AnomalyList anomalies = new AnomalyList();
    Map<String, List<Operation>> accessesByNode = new HashMap<>();
    for (Operation listing : history.stream().filter(CommitChecker::accessesCommits).toList()) {
      List<Operation> accesses =
          accessesByNode.computeIfAbsent(listing.node(), _ -> new ArrayList<>());
      accesses.add(listing);
      if (listing.output().has("committed")) {
        int earlier = accesses.size() - 1 - (delayNanos == 0 ? 0 : STALE_ACCESSES);
        long visibleNanos = earlier < 0 ? Long.MIN_VALUE : accesses.get(earlier).invokedNanos();
        for (String key : listing.output().path("offsets").propertyNames()) {
          JsonNode listed = listing.output().get("committed").path(key);
          lowestCurrent(commitsByKey.getOrDefault(key, List.of()), listing, visibleNanos)
              .filter(commit -> listed.asLong(0) < commit.offset)
              .ifPresent(commit -> report(key, commit, listing, listed, anomalies));
        }
      }
    }
    return anomalies.toVerdict(Map.of());
  }

  /** Returns whether an operation listed or committed offsets. */
  private static boolean accessesCommits(Operation operation) {
    return operation.isOk()
        && (operation.output().has("committed")
            || operation.output().path("msgs").valueStream().anyMatch(pairs -> !pairs.isEmpty()));
  }

  /**
   * Returns the lowest commit that a listing may return; empty if none has to be visible yet.
   *
   * @param visibleNanos no commit that completed after this time has to be visible
   */
  private Optional<Commit> lowestCurrent(
      List<Commit> commits, Operation listing, long visibleNanos) {
    return commits.reversed().stream()
        .filter(commit -> precedes(commit, listing) && commit.poll.completedNanos() < visibleNanos)
        .findFirst()
        .flatMap(visible ->
            commits.stream()
                .filter(commit -> commit.poll.invokedNanos() <= listing.completedNanos())
                .filter(commit -> !precedes(commit, visible.poll))
                .min(Comparator.comparingLong(Commit::offset)));
  }

  private boolean precedes(Commit commit, Operation later) {
    return commit.poll.isOk() && later.invokedNanos() - commit.poll.completedNanos() > delayNanos;
  }

  private static void report(
      String key, Commit commit, Operation listing, JsonNode listed, AnomalyList anomalies) {
    anomalies
        .add(
            LOST_COMMIT,
            "key %s: %s acknowledged a commit of offset %d at %s, but %s listed %s at %s",
            key,
            commit.poll.node(),
            commit.offset,
            commit.poll.ended(),
            listing.node(),
            listed.isNumber() ? "offset " + listed : "no committed offset",
            listing.ended())
        .about(Subject.ofKey(Json.text(key)))
        .shownBy(commit.poll, listing);
  }
}
