package glomers.bench.options;

import glomers.bench.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Upgrades the test options in the plans and run folders of earlier releases. */
public final class StoredOptions {

  /** The current names of the solutions' steps, by workload and by their name in version 1. */
  private static final Map<String, Map<String, String>> RENAMED_STEPS =
      Map.of(
          "g-counter", Map.of("deltas", "quiescent"),
          "kafka",
              Map.of(
                  "linger", "leader", "elections", "raft", "pre-vote", "raft", "recovery", "raft"),
          "txn-rw-register", Map.of("causal", "deltas"));

  private StoredOptions() {}

  /**
   * Returns the node arguments of a plan of version 1, with the current name of their step. In a
   * later plan, such a name can belong to a reader's own step.
   */
  public static List<String> withCurrentStep(String workload, List<String> arguments) {
    Map<String, String> renamed = RENAMED_STEPS.getOrDefault(workload, Map.of());
    List<String> upgraded = new ArrayList<>(arguments);
    for (int i = 1; i < upgraded.size(); i++) {
      if (upgraded.get(i - 1).equals("--step")) {
        upgraded.set(i, renamed.getOrDefault(upgraded.get(i), upgraded.get(i)));
      }
    }
    return upgraded;
  }

  /** Adds the options that an earlier release did not have, with values that match its behavior. */
  public static void upgrade(JsonNode options) {
    addDefault(options.path("adversity"), "timing", TestOptions.NemesisTiming.RANDOM);
    if (options.path("adversity") instanceof ObjectNode adversity) {
      adversity.putIfAbsent("neverKilled", adversity.arrayNode());
      adversity.putIfAbsent("lateRetries", Json.number(0));
      adversity.putIfAbsent("clockTickNanos", adversity.nullNode());
    }
    addDefault(options.path("data"), "generator", TestOptions.Generator.MAELSTROM);
    addDefault(options.path("demands"), "exceptions", TestOptions.Severity.FAIL);
  }

  private static void addDefault(JsonNode group, String key, Enum<?> value) {
    if (group instanceof ObjectNode object) {
      object.putIfAbsent(key, Json.text(value.name()));
    }
  }
}
