package glomers.web;

import glomers.bench.checker.Anomaly;
import glomers.bench.explain.Summary;
import glomers.bench.json.Json;
import glomers.bench.node.ProgramSource;
import glomers.bench.node.WorkLimit;
import glomers.bench.options.TestOptions;
import glomers.bench.plan.Plan;
import glomers.bench.play.FailureKinds;
import glomers.bench.play.PlayApp;
import glomers.bench.play.PlayApp.Playable;
import glomers.bench.play.Recording;
import glomers.bench.run.RunSpec;
import glomers.bench.runner.CombinedResult;
import glomers.bench.runner.Limits;
import glomers.bench.runner.Policy;
import glomers.bench.runner.RunAttempt;
import glomers.bench.runner.RunSummary;
import glomers.bench.runner.Runner;
import glomers.bench.runner.Series;
import glomers.bench.runner.SimulationBudget;
import glomers.bench.seed.CheckedRun;
import glomers.bench.shrink.Shrunk;
import glomers.bench.verdict.Metric;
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
 *
 * <p>A malformed reply, or a line of STDOUT that is not a message, is described in the same words
 * as on the command line. A run whose nodes keep sending is stopped after a fixed amount of
 * simulated work, and the page marks the line that keeps sending.
 */
final class LearnerProgram {

  /**
   * The program of the live cluster and of the screens' scripts. Each move simulates their run
   * again, and that run has only a few operations, so its limit is far below that of a check.
   */
  private static final ProgramSource PLAYED =
      new ScriptGuest.Program(ScriptGuest.Tap.NONE, new WorkLimit(60_000, 200));

  /**
   * Ends the loop of a node in a check. While other nodes serve their clients, such a loop would
   * otherwise use up the whole budget of work, which takes minutes in a browser.
   */
  private static final int MAX_CHAINED_MESSAGES = 3_000;

  private final TestOptions options;
  private final Limits limits;
  private final boolean isExploratory;
  private final PlayApp app;

  /** Whether the latest request of the live cluster is about a recorded run. */
  private boolean isReplaying;

  /** The run of the latest transcript; null before the first. */
  private CheckedRun transcribed;

  private Map<String, String> transcript = Map.of();

  /** The result of the latest check, by its seed, so that shrinking need not repeat the run. */
  private Map<Long, CombinedResult> lastResult = Map.of();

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
    Playable program = new Playable(workload, played, List.of(), _ -> PLAYED, this::transcript);
    this.app = new PlayApp(List.of(program), "", Optional.empty());
  }

  private static Map<String, String> words(JsonNode flags) {
    return flags.properties().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, flag -> flag.getValue().asString()));
  }

  /** Returns a run's {@link Transcript}. All steps of a replay have the same run, and share one. */
  private Map<String, String> transcript(Plan plan, CheckedRun run) {
    if (run != transcribed) {
      transcript = Transcript.of(plan, run, isReplaying);
      transcribed = run;
    }
    return transcript;
  }

  /** Replays the reader's moves; see {@link PlayApp}. The action {@code save} adds a transcript. */
  String play(String request) {
    isReplaying = Json.parse(request).path("recording").isString();
    return new String(app.answer(request.getBytes(StandardCharsets.UTF_8)), StandardCharsets.UTF_8);
  }

  private CombinedResult run(long seed, Runner.Listener listener) {
    var played = new RunSpec(options.withSeed(seed), PLAYED, List.of());
    var limit = new WorkLimit(SimulationBudget.defaultWork(played), MAX_CHAINED_MESSAGES);
    RunSpec test = played.withProgram(new ScriptGuest.Program(ScriptGuest.Tap.NONE, limit));
    return Runner.run(
        List.of(new Series("", 1, _ -> test, limits, isExploratory)), Policy.BRIEF_CHECK, listener);
  }

  /** Simulates a seed, and returns its verdict, its metrics and the reason for a failure. */
  String check(long seed) {
    List<RunAttempt> runs = new ArrayList<>();
    lastResult = Map.of(seed, run(seed, runs::add));
    RunSummary summary = runs.getFirst().summary();

    List<Metric.Row> exceeded = limits.missed(summary.metrics());
    return Json.line(
        Map.of(
            "verdict",
            summary.validity().word(),
            "isFailure",
            runs.getFirst().preventsPass(),
            "isValidByOtherRules",
            summary.isValidByOtherRules(),
            "reason",
            summary.isValid() ? "" : summary.reason(),
            "cause",
            runs.getFirst().run().map(LearnerProgram::cause).orElse(summary.reason()),
            "kinds",
            summary.isValid()
                ? exceeded.stream().map(LearnerProgram::kindOfExcess).toList()
                : runs.getFirst()
                    .run()
                    .map(run -> FailureKinds.of(run.verdict()))
                    .orElse(List.of()),
            "messagesPerOperation",
            summary.metrics().messagesPerOperation().orElse(0),
            "metrics",
            limits.rows(summary.metrics()).stream()
                .filter(LearnerProgram::isCost)
                .map(LearnerProgram::fields)
                .toList()));
  }

  /**
   * Returns whether the tutorial shows a metric: the message count, and any metric with a limit.
   */
  private static boolean isCost(Metric.Row row) {
    return row.name().equals(Metric.MESSAGES.title()) || !row.limit().isEmpty();
  }

  private static Map<String, Object> fields(Metric.Row row) {
    return Map.of(
        "name", row.name(), "value", row.value(), "limit", row.limit(), "isKept", row.isKept());
  }

  private static String kindOfExcess(Metric.Row row) {
    return row.name().equals(Metric.MESSAGES.title()) ? "too-many-messages" : "too-slow";
  }

  /** Returns the sentences that best explain why a run failed, or an empty string. */
  private static String cause(CheckedRun run) {
    Optional<Anomaly> malformed = FailureKinds.malformedReply(run.verdict());
    if (malformed.isPresent()) {
      return malformed.get().reason();
    }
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
   * in the live cluster. A run that cannot be shrunk is explained as it is, and has no {@code
   * size}. Neither has a runaway, because each attempt would use up the budget of work; {@code
   * loop} is the call stack that keeps sending.
   */
  String shrink(long seed) {
    CombinedResult result =
        lastResult.containsKey(seed) ? lastResult.get(seed) : run(seed, Runner.Listener.NONE);
    CombinedResult.Failure failure = result.failures().getFirst();
    boolean isRunaway = failure.run().orElseThrow().record().isRunaway();
    Optional<Shrunk> shrunk = isRunaway ? Optional.empty() : failure.shrink(_ -> {});
    CheckedRun run =
        shrunk
            .map(Shrunk::run)
            .orElseGet(() -> failure.run().orElseThrow().withOrigins(failure.spec()));
    String report = String.join("\n", Summary.findings(run.verdict(), run.record()));
    ObjectNode json =
        Json.object().put("cause", cause(run)).put("report", report.replaceAll("(?m)^  ", ""));
    FailureKinds.of(run.verdict()).forEach(json.putArray("kinds")::add);
    shrunk.ifPresent(small -> json.put("size", small.headline()));
    Plan plan = run.record().plan().orElseThrow();
    if (isRunaway) {
      json.put("loop", Transcript.of(plan, run, true).get("loop"));
    } else if (plan.options().nodes().size() <= PlayApp.MAX_NODES) {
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
