package glomers.web.site;

import static glomers.bench.options.Setting.NODE_COUNT;
import static glomers.bench.options.Setting.RATE;
import static glomers.bench.options.Setting.TIME_LIMIT;

import glomers.bench.flag.Flags;
import glomers.bench.json.Json;
import glomers.bench.options.Settings;
import glomers.bench.runner.Limits;
import glomers.bench.suite.Challenge;
import glomers.bench.suite.Course;
import glomers.bench.text.PlainText;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Gives the editor's challenges their titles and runs, as {@link Course} defines them. */
final class EditorChallenges {

  /** The number of runs with a light load that follow the quick runs of the command line. */
  private static final int LIGHT_SEEDS = 4;

  private static final int LIGHT_RATE = 10;

  /** A light run of a cluster with more than {@link #MAX_SMALL_CLUSTER} nodes lasts this long. */
  private static final int LIGHT_SECONDS = 5;

  private static final int MAX_SMALL_CLUSTER = 5;

  private EditorChallenges() {}

  /** Returns a script that completes the entries of {@code challenges.js}. */
  static String script() {
    return Course.ALL.stream()
        .map(challenge ->
            "Object.assign(CHALLENGES[\"%s\"], %s);\n".formatted(challenge.id(), entry(challenge)))
        .collect(Collectors.joining());
  }

  private static String entry(Challenge challenge) {
    ObjectNode entry =
        Json.object()
            .put("title", challenge.title())
            .put("lesson", challenge.workload())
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
    ArrayNode runs = entry.putArray("quickRuns");
    challenge
        .quickRuns(Settings.NONE)
        .forEach(run -> runs.add(Json.object().put("flags", text(run)).put("seed", runs.size())));
    Settings light = Settings.NONE.with(RATE, LIGHT_RATE);
    if (challenge.hardest().number(NODE_COUNT) > MAX_SMALL_CLUSTER) {
      light = light.with(TIME_LIMIT, LIGHT_SECONDS);
    }
    for (int seed = 1; seed <= LIGHT_SEEDS; seed++) {
      runs.addObject()
          .put("flags", text(challenge.shortened(Settings.NONE, light)))
          .put("seed", seed);
    }
    return Json.line(entry);
  }

  private static String text(Settings settings) {
    return String.join(" ", settings.words());
  }
}
