package glomers.web;

import glomers.bench.checker.Anomaly;
import glomers.bench.explain.Summary;
import glomers.bench.json.Json;
import glomers.bench.node.ProgramSource;
import glomers.bench.options.TestOptions;
import glomers.bench.play.PlayApp;
import glomers.bench.play.PlayApp.Playable;
import glomers.bench.play.Recording;
import glomers.bench.run.Plan;
import glomers.bench.run.RunObserver;
import glomers.bench.run.RunRecord;
import glomers.bench.run.SeedTest;
import glomers.bench.runner.Finished;
import glomers.bench.runner.Limits;
import glomers.bench.runner.Metric;
import glomers.bench.runner.Policy;
import glomers.bench.runner.Result;
import glomers.bench.runner.Runner;
import glomers.bench.runner.SeedOutcome;
import glomers.bench.runner.Series;
import glomers.bench.search.SeedRun;
import glomers.bench.search.Shrinker;
import glomers.bench.search.Shrunk;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The learner's program in one test of the course. This class runs the live cluster, and checks and
 * shrinks runs as the command line does.
 */
final class LearnerProgram {

  /** The page shows only this many lines from the end of a transcript. */
  private static final int TRANSCRIPT_LINES = 200;

  private static final ProgramSource PROGRAM = new ScriptGuest.Program(ScriptGuest.Tap.NONE);

  private final TestOptions options;
  private final Limits limits;
  private final boolean isExploratory;
  private final PlayApp app;

  /**
   * Selects a test.
   *
   * @param test the {@code flags} and {@code limits} by their command-line names, and whether it
   *     {@code isExploratory} as a quick run is
   */
  LearnerProgram(JsonNode test) {
    this.options = TestOptions.read(words(test.path("flags")));
    this.limits = Limits.parse(words(test.path("limits")));
    this.isExploratory = test.path("isExploratory").asBoolean(false);

    List<String> nodes = options.nodes();

    String workload = options.workload();
    TestOptions played =
        TestOptions.defaults(workload, 1)
            .withNodes(nodes.subList(0, Math.min(nodes.size(), PlayApp.MAX_NODES)))
            .withSeed(1);
    Playable program =
        new Playable(workload, played, List.of(), _ -> PROGRAM, LearnerProgram::transcript);
    this.app = new PlayApp(List.of(program), "", Optional.empty());
  }

  private static Map<String, String> words(JsonNode flags) {
    return flags.properties().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, flag -> flag.getValue().asString()));
  }

  /** Returns what the nodes received, sent and logged up to the last move, or up to a failure. */
  private static Map<String, String> transcript(Plan plan, SeedRun run) {
    RunRecord result = run.record();
    long endNanos =
        result.failure().isPresent() ? Long.MAX_VALUE : result.beganNanos() + plan.endNanos();
    List<String> lines = new ArrayList<>();
    ScriptGuest.Tap tap =
        (world, sign, text) -> {
          if (world.loop().nowNanos() <= endNanos && !text.isEmpty()) {
            for (String line : text.split("\n")) {
              lines.add(world.output().name() + " " + sign + " " + line);
            }
          }
        };
    SeedTest.of(plan, new ScriptGuest.Program(tap)).run(RunObserver.NONE);
    List<String> last = lines.subList(Math.max(0, lines.size() - TRANSCRIPT_LINES), lines.size());
    return Map.of("transcript", String.join("\n", last));
  }

  /** Replays the reader's moves; see {@link PlayApp}. The action {@code save} adds a transcript. */
  String play(String request) {
    return new String(app.answer(request.getBytes(StandardCharsets.UTF_8)), StandardCharsets.UTF_8);
  }

  private Result run(long seed, Runner.Listener listener) {
    var test = new SeedTest(options.withSeed(seed), PROGRAM, List.of());
    return Runner.run(
        List.of(new Series("", 1, _ -> test, limits, isExploratory)), Policy.BRIEF_CHECK, listener);
  }

  /** Simulates a seed, and returns its verdict, its message count and the reason for a failure. */
  String check(long seed) {
    List<Finished> runs = new ArrayList<>();
    run(seed, runs::add);
    SeedOutcome outcome = runs.getFirst().outcome();

    String exceededLimits =
        limits.compare(outcome.metrics()).stream()
            .filter(row -> !row.isKept())
            .map(Metric.Row::toString)
            .collect(Collectors.joining("\n"));
    return Json.line(
        Map.of(
            "verdict",
            outcome.validity().word(),
            "isFailure",
            runs.getFirst().preventsPass(),
            "isValidByOtherRules",
            outcome.isValidByOtherRules(),
            "reason",
            outcome.isValid() ? exceededLimits : outcome.reason(),
            "cause",
            runs.getFirst().run().map(LearnerProgram::cause).orElse(outcome.reason()),
            "messagesPerOperation",
            outcome.metrics().messagesPerOperation().orElse(0)));
  }

  /** Returns the sentences that best explain why a run failed, or an empty string. */
  private static String cause(SeedRun run) {
    return run.verdict().reasons().stream()
        .limit(run.verdict().causes().size() + 1L)
        .map(LearnerProgram::firstLine)
        .collect(Collectors.joining("\n"));
  }

  private static String firstLine(String text) {
    return text.lines().findFirst().orElse("");
  }

  /**
   * Shrinks a seed's failing run, and returns its cause, its report, and the request that opens it
   * in the live cluster. A run that cannot be shrunk, such as a message storm, is explained as it
   * is, and has no {@code size}.
   */
  String shrink(long seed) {
    Result.Failure failure = run(seed, Runner.Listener.NONE).failures().getFirst();
    Optional<Shrunk> shrunk = failure.shrink(Shrinker.Progress.NONE);
    SeedRun run = shrunk.map(Shrunk::run).or(failure::run).orElseThrow();
    String report =
        String.join("\n", Summary.findings(run.verdict(), run.record(), Summary.MAX_LINES));
    ObjectNode json =
        Json.object().put("cause", cause(run)).put("report", report.replaceAll("(?m)^  ", ""));
    shrunk.ifPresent(small -> json.put("size", small.headline()));
    Plan plan = run.record().plan().orElseThrow();
    if (plan.options().nodes().size() <= PlayApp.MAX_NODES && !run.record().isRunaway()) {
      json.putObject("replay")
          .put("nodeCount", plan.options().nodes().size())
          .put(
              "recording",
              Recording.encode(
                  plan, run.verdict().decisiveAnomaly().map(Anomaly::type).orElse("")));
    }
    return Json.line(json);
  }
}
