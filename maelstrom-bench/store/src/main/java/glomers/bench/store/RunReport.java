package glomers.bench.store;

import static glomers.bench.text.PlainText.constant;
import static glomers.bench.text.PlainText.label;

import glomers.bench.checker.Anomaly;
import glomers.bench.checker.RuleSet;
import glomers.bench.checker.Subject;
import glomers.bench.checker.Subject.Item;
import glomers.bench.explain.Trace;
import glomers.bench.explain.Trace.Arrow;
import glomers.bench.explain.Trace.Line;
import glomers.bench.explain.TraceSelector;
import glomers.bench.flag.Flags;
import glomers.bench.json.Json;
import glomers.bench.plan.Plan;
import glomers.bench.plan.PlanFile;
import glomers.bench.recording.HistoryWriter;
import glomers.bench.recording.Origins;
import glomers.bench.recording.RunRecord;
import glomers.bench.seed.CheckedRun;
import glomers.bench.verdict.Diagnostic;
import glomers.bench.verdict.Event;
import glomers.bench.verdict.Explanation;
import glomers.bench.verdict.RunVerdict;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A checked run with its title and command, ready to be stored. Metrics that Maelstrom also reports
 * have the same keys in {@code results.json}.
 *
 * @param title a one-line description of the test
 * @param command the command that reproduces the run
 * @param plan the run's decisions, if they are stored for replay
 * @param takenAway for a shrunk run, sentences on what remains of it; otherwise empty
 */
public record RunReport(
    String title,
    String command,
    boolean isSimulated,
    CheckedRun run,
    Optional<Plan> plan,
    List<String> takenAway) {

  /** Creates a report without a plan. */
  public RunReport(String title, String command, boolean isSimulated, CheckedRun run) {
    this(title, command, isSimulated, run, Optional.empty(), List.of());
  }

  /** Formats the cluster size for a title. */
  public static String nodes(List<String> nodes) {
    return nodes.size() + (nodes.size() == 1 ? " node" : " nodes");
  }

  /** Writes all files of the run except its HTML report, replacing those of the unfinished run. */
  public StoredRun write(RunFolder folder) throws IOException {
    RunRecord result = run.record();
    if (plan.isPresent()) {
      folder.writeText(RunFolder.PLAN, PlanFile.write(plan.get()));
    }
    ObjectNode results =
        toJson(folder.write(result), TraceSelector.ofAnomalies(run.verdict(), result));
    folder.writeText(RunFolder.RESULTS, Json.pretty(results) + "\n");
    UnfinishedRun.delete(folder);
    return stored(folder, results);
  }

  /** Returns the run as it would be stored in a folder, but without traces. Writes nothing. */
  public StoredRun preview(RunFolder folder) {
    return stored(folder, toJson("", List.of()));
  }

  private StoredRun stored(RunFolder folder, ObjectNode results) {
    RunRecord result = run.record();
    return new StoredRun(
        folder,
        results,
        result.history(),
        result.faults(),
        result.messages(),
        result.logs().lines(),
        result.origins());
  }

  /**
   * Returns the contents of {@code results.json}.
   *
   * @param historyHash the SHA-256 of the run's history
   * @param traces the trace of each anomaly, in order
   */
  public ObjectNode toJson(String historyHash, List<Trace> traces) {
    RunVerdict verdict = run.verdict();
    RunRecord result = run.record();
    ObjectNode json = Json.object().put("title", title);
    switch (verdict.validity()) {
      case VALID -> json.put("valid", true);
      case INVALID, CRASHED -> json.put("valid", false);
      case UNKNOWN -> json.put("valid", "unknown");
    }
    putVerdict(json, verdict);
    json.put("seed", run.options().seed()).put("command", command).put("simulated", isSimulated);
    if (!takenAway.isEmpty()) {
      json.put("shrunkFrom", "..");
      takenAway.forEach(json.putArray("takenAway")::add);
    }
    json.put("history-sha256", historyHash);
    json.put("run-nanos", result.timing().endNanos());
    json.put("omitted-message-count", result.omittedMessages());
    json.put("log-line-count", result.logs().count());
    json.put("fault-count", result.faults().size());
    json.setAll(Json.tree(verdict.results()));
    putAnomalies(json, verdict, traces);
    if (verdict.hasSymptom() && !result.origins().equals(Origins.NONE)) {
      ArrayNode source = json.putArray("source");
      run.trace().snippets().forEach(one -> source.add(String.join("\n", one.lines())));
    }
    ObjectNode options = Json.object();
    Flags.values(run.options())
        .forEach((name, value) ->
            options.set(name.replaceFirst("^--", ""), Json.value(labelled(value))));
    json.set("options", options.put("max-down", run.options().maxDownOrMinority()));
    json.set(StoredRecords.KEY, StoredRecords.toJson(result));
    return json;
  }

  /** Replaces enum constants with their names on the command line. */
  private static Object labelled(Object value) {
    return switch (value) {
      case Enum<?> constant -> label(constant);
      case Collection<?> items -> items.stream().map(RunReport::labelled).toList();
      default -> value;
    };
  }

  static void putVerdict(ObjectNode json, RunVerdict verdict) {
    json.put("verdict", label(verdict.validity()));
    json.put("rules", label(verdict.rules()));
    ObjectNode verdicts = json.putObject("verdicts");
    for (RuleSet rules : RuleSet.values()) {
      verdicts.put(label(rules), label(verdict.validity(rules)));
    }
    verdict.reasons().forEach(json.putArray("reasons")::add);
    verdict.evidence().lines().forEach(json.putArray("evidence")::add);
    verdict.evidence().events().stream()
        .findFirst()
        .ifPresent(first -> {
          json.put("onset-nanos", first.timeNanos());
          if (first instanceof Event.Sent sent) {
            json.put("onset-message", sent.message().id());
          }
        });
    ArrayNode diagnostics = json.putArray("remarks");
    for (Diagnostic diagnostic :
        Stream.concat(
                verdict.evidence().explanations().stream().map(Explanation::toDiagnostic),
                verdict.diagnostics().stream())
            .toList()) {
      diagnostics
          .addObject()
          .put("kind", diagnostic.kind().label())
          .put("sentence", diagnostic.sentence());
    }
  }

  static void putAnomalies(ObjectNode json, RunVerdict verdict, List<Trace> traces) {
    ArrayNode list = json.putArray("anomalies");
    for (int i = 0; i < traces.size(); i++) {
      list.add(toJson(verdict.anomalies().get(i), traces.get(i)));
    }
    json.set("anomaly-counts", Json.tree(verdict.anomalyCounts()));
  }

  private static ObjectNode toJson(Anomaly anomaly, Trace trace) {
    ObjectNode json = Json.object();
    json.put("type", anomaly.type());
    json.put("rule", label(anomaly.rule()));
    json.put("description", anomaly.description());
    ArrayNode operations = json.putArray("operations");
    anomaly.operations().forEach(operation -> operations.add(HistoryWriter.toJson(operation)));
    if (!anomaly.dependencies().isEmpty()) {
      json.set("dependencies", Json.value(anomaly.dependencies()));
    }
    anomaly.noOrder().ifPresent(order -> json.set("no-order", Json.value(order)));
    if (!anomaly.subject().equals(Subject.NONE)) {
      ObjectNode subject = json.putObject("subject");
      ArrayNode items = subject.putArray("items");
      for (Item item : anomaly.subject().items()) {
        ObjectNode entry = items.addObject();
        item.key().ifPresent(key -> entry.set("key", key));
        item.value().ifPresent(value -> entry.set("value", value));
      }
      anomaly.subject().node().ifPresent(node -> subject.put("node", node));
    }
    if (trace.hasLines()) {
      ObjectNode traceJson = json.putObject("story");
      ArrayNode lines = traceJson.putArray("lines");
      trace.lines().forEach(line -> lines.add(toJson(line)));
      trace.notes().forEach(traceJson.putArray("remarks")::add);
    }
    return json;
  }

  /** Converts a line of a trace to the form that reports draw. */
  public static ObjectNode toJson(Line line) {
    ObjectNode json = Json.object();
    json.put("time-nanos", line.timeNanos());
    json.put("who", line.who()).put("arrow", label(line.arrow())).put("whom", line.whom());
    json.put("what", line.what()).put("fate", line.fate()).put("amiss", line.isAnomalous());
    json.put("relevance", label(line.relevance()));
    line.operation().ifPresent(operation -> json.put("operation", operation));
    if (!line.places().isEmpty()) {
      line.places().forEach(json.putArray("places")::add);
    }
    if (!line.messages().isEmpty()) {
      line.messages().forEach(json.putArray("messages")::add);
    }
    return json;
  }

  /** Reads an anomaly's trace from its JSON. The trace has no lines if none were stored. */
  public static Trace trace(JsonNode anomaly) {
    JsonNode trace = anomaly.path("story");
    return new Trace(
        anomaly.path("description").asString(),
        trace.path("lines").valueStream().map(RunReport::line).toList(),
        trace.path("remarks").valueStream().map(JsonNode::asString).toList());
  }

  private static Line line(JsonNode json) {
    // Earlier releases stored no relevance.
    String usual =
        json.path("amiss").asBoolean(false) || json.has("operation") ? "related" : "reaction";
    return new Line(
        json.path("time-nanos").asLong(),
        json.path("who").asString(""),
        constant(Arrow.class, json.path("arrow").asString("")),
        json.path("whom").asString(""),
        json.path("what").asString(""),
        json.path("fate").asString(""),
        json.path("amiss").asBoolean(false),
        json.has("operation")
            ? OptionalInt.of(json.path("operation").asInt())
            : OptionalInt.empty(),
        json.path("messages").valueStream().map(JsonNode::asLong).toList(),
        constant(Trace.Relevance.class, json.path("relevance").asString(usual)),
        json.path("places").valueStream().map(JsonNode::asString).toList());
  }
}
