package glomers.bench.store;

import glomers.bench.checker.Anomaly;
import glomers.bench.checker.AnomalyType;
import glomers.bench.checker.RuleSet;
import glomers.bench.checker.Subject;
import glomers.bench.exchange.EventHistory;
import glomers.bench.exchange.HistoryReader;
import glomers.bench.exchange.JepsenLog;
import glomers.bench.exchange.NetJournal;
import glomers.bench.explain.Explainer;
import glomers.bench.explain.TraceSelector;
import glomers.bench.flag.ShellWords;
import glomers.bench.history.Operation;
import glomers.bench.json.Json;
import glomers.bench.network.TracedMessage;
import glomers.bench.options.TestOptions;
import glomers.bench.recording.Origins;
import glomers.bench.recording.RunRecord;
import glomers.bench.text.PlainText;
import glomers.bench.verdict.Diagnostic;
import glomers.bench.verdict.Evidence;
import glomers.bench.verdict.RunVerdict;
import glomers.bench.verdict.Validity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads a run from Maelstrom's store.
 *
 * <p>Maelstrom records less than the bench, and no conclusion is drawn from what is missing:
 *
 * <ul>
 *   <li>The offsets that a Kafka client requested or was assigned. The rules that need them are not
 *       applied.
 *   <li>Dropped messages. An undelivered message counts as dropped only if it was sent between
 *       nodes, before the last partition healed.
 *   <li>The times of log lines. The report shows the logs, but not in its timeline, and exceptions
 *       are not counted.
 *   <li>The sizes of messages. There is no metric of bytes.
 *   <li>Final reads of the nodes that had no client. Those nodes are not checked.
 * </ul>
 */
final class MaelstromRun {

  private static final int MAX_OF_A_TYPE = 8;
  private static final int MAX_TEXT_CHARS = 600;

  private static final Pattern CONCURRENCY = Pattern.compile("(\\d{1,4})(n?)");

  private final EventHistory history;
  private final List<Anomaly> anomalies = new ArrayList<>();

  private MaelstromRun(EventHistory history) {
    this.history = history;
  }

  /**
   * Reads the files other than the results.
   *
   * @param results the parsed {@code results.edn}, to which this method adds the bench's own keys
   * @param givenOptions the options of the test; empty to read them from the log
   */
  static StoredRun read(RunFolder folder, ObjectNode results, List<String> givenOptions)
      throws IOException {
    Path file = folder.path().resolve("history.edn");
    if (!Files.exists(file)) {
      throw new IOException(folder.path() + " has no history.edn. The run may have been aborted.");
    }
    List<String> nodes = folder.loggedNodes();
    List<String> arguments =
        givenOptions.isEmpty()
            ? JepsenLog.arguments(folder.path().resolve("jepsen.log"))
            : Stream.concat(Stream.of("test"), givenOptions.stream()).toList();
    String command = arguments.isEmpty() ? "" : "maelstrom " + ShellWords.printable(arguments);
    EventHistory history =
        HistoryReader.readEvents(file, nodes, concurrency(arguments, nodes.size()));
    List<Operation> operations = history.operations();
    List<TracedMessage> messages =
        NetJournal.read(folder.path().resolve("net-journal"), operations, history.faults());
    // These options are used only to explain the verdict, because Maelstrom has already checked the
    // run.
    TestOptions options = TestOptions.defaults("", 1).withNodes(nodes);
    RunRecord run =
        RunRecord.ofEvents(options, operations, history.faults(), messages, Optional.empty());
    RunVerdict verdict = Explainer.explained(new MaelstromRun(history).verdict(results), run);

    String workload = option(arguments, "-w", "%s") + option(arguments, "--workload", "%s");
    if (workload.isEmpty()) {
      workload = folder.path().toRealPath().getParent().getFileName().toString();
    }
    String load =
        option(arguments, "--time-limit", ", %s s") + option(arguments, "--rate", " at %s ops/s");
    results.put("title", workload + ", " + RunReport.nodes(nodes) + load);
    results.put("command", command);
    results.put("run-nanos", history.lastNanos());
    RunReport.putVerdict(results, verdict);
    RunReport.putAnomalies(results, verdict, TraceSelector.ofAnomalies(verdict, run));
    ObjectNode storedOptions = results.putObject("options");
    storedOptions.put("workload", workload).set("nodes", Json.value(nodes));
    RunSetup.option(arguments, "--consistency-models")
        .map(models -> List.of(models.split("[ ,]+")))
        .ifPresent(models -> storedOptions.set("consistency-models", Json.value(models)));
    return new StoredRun(
        folder, results, operations, history.faults(), messages, List.of(), Origins.NONE);
  }

  /**
   * Parses the concurrency option: a number, or a multiple of the node count such as 2n. The
   * default is 1n.
   */
  private static int concurrency(List<String> arguments, int nodeCount) {
    Matcher matcher = CONCURRENCY.matcher(option(arguments, "--concurrency", "%s"));
    int threads =
        matcher.matches()
            ? Integer.parseInt(matcher.group(1)) * (matcher.group(2).isEmpty() ? 1 : nodeCount)
            : nodeCount;
    return Math.max(1, threads);
  }

  /** Formats an option's value; empty if the option was not given. */
  private static String option(List<String> arguments, String flag, String format) {
    return RunSetup.option(arguments, flag)
        .map(value -> PlainText.format(format, value))
        .orElse("");
  }

  private RunVerdict verdict(ObjectNode results) {
    Validity validity = StoredRun.validity(results);
    List<Diagnostic> diagnostics = new ArrayList<>();
    for (var checker : results.properties()) {
      String said = checker.getValue().path("valid?").asString("true");
      if (validity != Validity.VALID && !said.equals("true")) {
        String word = said.equals("false") ? "invalid" : "unknown";
        String sentence =
            PlainText.format("Maelstrom's checker '%s' reports %s.", checker.getKey(), word);
        diagnostics.add(new Diagnostic(Diagnostic.Kind.MAELSTROMS_CHECKER, sentence));
      }
    }
    findAnomalies(results.path("workload"));
    Map<String, Long> counts = new LinkedHashMap<>();
    anomalies.forEach(anomaly -> counts.merge(anomaly.type(), 1L, Long::sum));
    var validities = Map.of(RuleSet.ALL, validity, RuleSet.MAELSTROM, validity);
    return new RunVerdict(
        RuleSet.MAELSTROM, validities, diagnostics, anomalies, counts, Map.of(), Evidence.NONE);
  }

  /**
   * Collects anomalies. Each of Maelstrom's checkers has its own format, but all embed history
   * events, which identify the operations.
   */
  private void findAnomalies(JsonNode workload) {
    // Elle reports a map from anomaly types to lists of cases.
    workload.path("anomalies").forEachEntry((type, cases) -> cases.forEach(one -> add(type, one)));
    // The Kafka checker lists the anomaly types, and has a count and examples for each type.
    for (JsonNode type : workload.path("bad-error-types")) {
      workload.path(type.asString()).path("errs").forEach(found -> add(type.asString(), found));
    }
    // The broadcast checker reports a list of lost values.
    for (JsonNode value : workload.path("lost")) {
      String sentence =
          "value " + value + " is lost: it was acknowledged, but no later read returned it";
      List<Operation> broadcasts =
          history.operations().stream()
              .filter(one -> one.function().equals("broadcast") && one.input().equals(value))
              .toList();
      Anomaly lost = new Anomaly(AnomalyType.ofMaelstrom("lost"), sentence, broadcasts);
      anomalies.add(lost.about(Subject.ofValue(value)));
    }
    if (anomalies.isEmpty() && workload.path("valid?").asString("").equals("false")) {
      add("invalid", workload);
    }
  }

  private void add(String type, JsonNode found) {
    if (anomalies.stream().filter(anomaly -> anomaly.type().equals(type)).count() < MAX_OF_A_TYPE) {
      String text = PlainText.cut(found.toString(), MAX_TEXT_CHARS);
      List<Operation> operations = mentioned(found).distinct().toList();
      anomalies.add(new Anomaly(AnomalyType.ofMaelstrom(type), text, operations));
    }
  }

  private Stream<Operation> mentioned(JsonNode value) {
    return value.has("index") && value.has("process") && value.has("f")
        ? history.byEvent(value.path("index").asLong(-1)).stream()
        : value.valueStream().flatMap(this::mentioned);
  }
}
