package glomers.bench.suite;

import glomers.bench.text.PlainText;
import glomers.bench.verdict.Validity;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/**
 * Decides {@code never-ok} for the results of an earlier release's search. Its seeds did not wait
 * for recovery, so only all of them together can show that a type of operation never succeeds.
 */
public final class ReleasedSearch {

  /** Faults can explain the failures of fewer seeds than this. */
  private static final int MIN_SEEDS_TO_BLAME_NODES = 10;

  private final Set<String> succeeded = new HashSet<>();
  private final Map<String, Integer> failedSeedsByFunction = new TreeMap<>();

  /** Adds a line of a results file. The lines of this release have no effect. */
  public void add(JsonNode line) {
    if (line.path("features").isEmpty()) {
      return;
    }
    JsonNode details = line.path("details");
    details.path("succeeded").forEach(function -> succeeded.add(function.asString("")));
    for (String function : details.path("neverSucceeded").propertyNames()) {
      failedSeedsByFunction.merge(function, 1, Integer::sum);
    }
    failedSeedsByFunction.keySet().removeAll(succeeded);
  }

  /** Returns the verdict of the search, given the combined verdict of its seeds. */
  public Validity decide(Validity ofSeeds) {
    if (ofSeeds.isFailure() || worst().isEmpty()) {
      return ofSeeds;
    }
    return worst().get().getValue() >= MIN_SEEDS_TO_BLAME_NODES
        ? Validity.INVALID
        : Validity.UNKNOWN;
  }

  /** Returns the line that names a type of operation that never succeeded, if there is one. */
  public Optional<String> note() {
    return worst()
        .map(worst ->
            PlainText.format(
                "  - never-ok: no %s operation succeeded in any seed (%,d tried)",
                worst.getKey(), worst.getValue()));
  }

  private Optional<Map.Entry<String, Integer>> worst() {
    return failedSeedsByFunction.entrySet().stream().max(Map.Entry.comparingByValue());
  }
}
