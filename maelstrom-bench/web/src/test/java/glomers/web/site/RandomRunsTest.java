package glomers.web.site;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.json.Json;
import glomers.bench.play.Lessons;
import glomers.bench.play.PlayApp;
import glomers.web.Programs;
import glomers.web.Worker;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tests the playground's status line and Next after random moves. The page's scripts run in a
 * browser, but the JVM simulates, which is faster. {@code WorkerTest} compares both simulators.
 */
final class RandomRunsTest {

  /**
   * The most moves that Next may need. Most runs need fewer than ten, but an election or a third
   * request at one node takes many rounds of messages.
   */
  private static final int MAX_MOVES = 100;

  /** The number of runs for each step and node count. */
  private static final int ROUNDS = Integer.getInteger("rounds", 1);

  private static final String PLAY =
      "playRandomRun(async (request) => JSON.parse(await simulate(JSON.stringify(request))), %s)";

  private final Random random = new Random(Integer.getInteger("rounds.seed", 1));

  @Test
  void next_ends_each_run_and_each_promise_of_the_status_comes_true(@TempDir Path profile)
      throws IOException, InterruptedException {
    try (SiteBrowser site = new SiteBrowser(profile)) {
      site.browser.page().exposeFunction("simulate", json -> Worker.answer((String) json[0]));
      site.browser.page().addInitScript(Programs.text("random-runs.js"));
      site.open("play.html");

      int promiseCount = 0;
      for (var lesson : Lessons.json().properties()) {
        var steps = lesson.getValue().path("steps").propertyNames();
        for (String step : steps.isEmpty() ? List.of("") : steps) {
          for (int run = 0; run < ROUNDS * PlayApp.MAX_NODES; run++) {
            promiseCount += play(site, lesson.getKey(), step, 1 + run % PlayApp.MAX_NODES);
          }
        }
      }
      assertThat(promiseCount).as("statuses that promise a value").isGreaterThan(100);
    }
  }

  /** Plays and checks one run, and returns how many of its statuses promised a value. */
  private int play(SiteBrowser site, String program, String step, int nodeCount) {
    ObjectNode settings = Json.object().put("program", program).put("step", step);
    settings.put("nodeCount", nodeCount).put("maxMoves", MAX_MOVES);
    settings.put("seed", random.nextInt(1, Integer.MAX_VALUE));
    JsonNode result = site.browser.evaluate(PLAY.formatted(settings));
    String link = result.path("link").asString();
    assertThat(result.path("problems")).as("false statuses in %s", link).isEmpty();
    assertThat(result.path("moveCount").asInt()).as(link).isLessThanOrEqualTo(MAX_MOVES);
    return result.path("promiseCount").asInt();
  }
}
