package glomers.web.site;

import static glomers.bench.options.Setting.NODE_COUNT;
import static glomers.bench.options.Setting.RATE;
import static glomers.bench.options.Setting.TIME_LIMIT;

import glomers.bench.course.Challenge;
import glomers.bench.course.Course;
import glomers.bench.flag.Flags;
import glomers.bench.json.Json;
import glomers.bench.options.Settings;
import glomers.bench.runner.Limits;
import glomers.bench.text.PlainText;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Describes a challenge's runs for the tutorial's page, as {@link Course} defines them. */
final class ChallengeTests {

  /** The number of runs with a light load that follow the quick runs of the command line. */
  private static final int LIGHT_SEEDS = 4;

  private static final int LIGHT_RATE = 10;

  /** A light run of a cluster with more than {@link #MAX_SMALL_CLUSTER} nodes lasts this long. */
  private static final int LIGHT_SECONDS = 5;

  private static final int MAX_SMALL_CLUSTER = 5;

  private ChallengeTests() {}

  /** Returns the course's own test: its flags, its limits and the number of seeds. */
  static ObjectNode full(Challenge challenge) {
    ObjectNode entry =
        Json.object()
            .put("challenge", challenge.id())
            .put("seeds", challenge.editorRuns())
            .put("flags", text(challenge.hardest()));
    if (!challenge.limits().equals(Limits.NONE)) {
      entry.put(
          "limits",
          PlainText.join(
              Flags.values(challenge.limits()).entrySet().stream()
                  .map(limit -> limit.getKey() + " " + Flags.text(limit.getValue())),
              " "));
    }
    return entry;
  }

  /**
   * Returns the quick runs of the command line with their seeds, and then a few runs with a light
   * load and the scenario's partitions. They may have too few operations for a verdict, which is
   * not a failure.
   */
  static ArrayNode quick(Challenge challenge) {
    ArrayNode runs = Json.array();
    challenge
        .quickRuns(Settings.NONE)
        .forEach(run -> runs.add(Json.object().put("flags", text(run)).put("seed", runs.size())));
    Settings light = challenge.hardest().with(RATE, LIGHT_RATE);
    if (challenge.hardest().number(NODE_COUNT) > MAX_SMALL_CLUSTER) {
      light = light.with(TIME_LIMIT, LIGHT_SECONDS);
    }
    for (int seed = 1; seed <= LIGHT_SEEDS; seed++) {
      runs.addObject()
          .put("flags", text(challenge.shortened(Settings.NONE, light)))
          .put("seed", seed);
    }
    runs.forEach(run -> ((ObjectNode) run).put("isExploratory", true));
    return runs;
  }

  private static String text(Settings settings) {
    return String.join(" ", settings.words());
  }
}
