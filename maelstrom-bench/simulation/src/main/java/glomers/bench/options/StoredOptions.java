package glomers.bench.options;

import glomers.bench.json.Json;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Upgrades the test options in the plans and run folders of earlier releases. */
public final class StoredOptions {

  private StoredOptions() {}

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
