package glomers.bench.page;

import static glomers.bench.text.PlainText.constant;
import static glomers.bench.text.PlainText.format;

import glomers.bench.checker.RuleSet;
import glomers.bench.json.Json;
import glomers.bench.runner.Limits;
import glomers.bench.runner.Ruling;
import glomers.bench.store.RunFolder;
import glomers.bench.store.RunSetup;
import glomers.bench.store.StoredRun;
import glomers.bench.text.PlainText;
import glomers.bench.verdict.Diagnostic;
import glomers.bench.verdict.Metric;
import glomers.bench.verdict.OutcomeCounts;
import glomers.bench.verdict.RunMetrics;
import glomers.bench.verdict.RunVerdict;
import glomers.bench.verdict.Validity;
import java.io.IOException;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * The header of a report.
 *
 * @param heading the program with its arguments or, if the program is unknown, the test
 * @param test the workload, the load and the faults; empty if the heading has the test
 * @param harness which harness ran the test, on which clock, and when
 * @param sentence the outcome
 * @param checked the properties that held; empty unless the run is valid
 * @param metrics the metrics, with their limits if any
 */
public record Overview(
    String heading,
    String test,
    String harness,
    String sentence,
    String checked,
    List<Metric.Row> metrics) {

  private static final int MAX_SENTENCE_CHARS = 600;

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("', 'uuuu-MM-dd' at 'HH:mm", Locale.ROOT);

  public static Overview of(StoredRun run) throws IOException {
    OutcomeCounts outcomes = OutcomeCounts.of(Json.convert(run.results(), Map.class));
    List<Metric.Row> metrics =
        run.folder().limits().rows(StoredRun.metrics(run.results())).stream()
            .map(row -> withCounts(row, outcomes))
            .toList();
    RunSetup setup = RunSetup.of(run);
    String title = run.results().path("title").asString();
    // A shrunk run keeps the options of its original, but not all of their faults.
    String conditions =
        run.results().has("shrunkFrom")
            ? ""
            : setup.latency().map("; "::concat).orElse("") + "; faults: " + setup.describeFaults();
    boolean isValid = run.results().at("/verdicts/all").asString("").equals(Validity.VALID.label());
    return new Overview(
        setup.program().orElse(title),
        setup.program().isPresent() ? title + conditions : "",
        harness(run),
        PlainText.cut(sentence(run, outcomes), MAX_SENTENCE_CHARS),
        isValid ? CheckedProperties.sentence(run) : "",
        metrics);
  }

  /** Adds the counts of operations to the explanation of the availability. */
  private static Metric.Row withCounts(Metric.Row row, OutcomeCounts outcomes) {
    if (!row.name().equals(Metric.OK.title()) || outcomes.total() == 0) {
      return row;
    }
    return new Metric.Row(
        row.name(),
        row.value(),
        row.limit(),
        row.isKept(),
        row.meaning() + " " + outcomes.describe() + ".");
  }

  private static String harness(StoredRun run) throws IOException {
    String time =
        RunFolder.started(run.folder().path().toRealPath().getFileName().toString())
            .map(started -> TIME.format(started.atZone(ZoneId.systemDefault())))
            .orElse("");
    return (run.isMaelstroms()
            ? "Tested by Maelstrom in real time"
            : run.isSimulated()
                ? "Simulated by maelstrom-bench on virtual time"
                : "Tested by maelstrom-bench in real time")
        + time;
  }

  private static String sentence(StoredRun run, OutcomeCounts outcomes) throws IOException {
    JsonNode verdicts = run.results().path("verdicts");
    Validity ours = constant(Validity.class, verdicts.path("all").asString());
    Validity maelstroms = constant(Validity.class, verdicts.path("maelstrom").asString());
    Validity verdict = StoredRun.validity(run.results());
    Limits limits = run.folder().limits();
    RunMetrics metrics = StoredRun.metrics(run.results());
    if (Ruling.isOverLimit(verdict, metrics, limits)) {
      return format(
          "Invalid: %s (%s).", Ruling.describeOverLimit("the run"), limits.describeMissed(metrics));
    }
    if (ours == Validity.VALID) {
      return withoutAnomalies(outcomes, limits);
    }
    RuleSet deciding = verdict == ours ? RuleSet.ALL : RuleSet.MAELSTROM;
    String words = inSentenceCase(RunVerdict.words(deciding, ours, maelstroms));
    JsonNode counts = run.results().path("anomaly-counts");
    if (counts.isEmpty() || run.failure().isPresent()) {
      return words
          + ": "
          + ended(run.diagnostics().stream().findFirst().orElse("no reason is known"));
    }
    List<String> anomalies = new ArrayList<>();
    counts.forEachEntry((type, count) -> anomalies.add(format("%,d × %s", count.asLong(), type)));
    String cause = whatHappened(run).map(sentence -> ended(sentence) + " ").orElse("");
    // Omit the operation count for a shrunk run. Its report already shows a count that excludes
    // irrelevant final reads, and the two numbers would disagree.
    String size =
        run.results().has("shrunkFrom")
            ? ""
            : " among "
                + PlainText.count(
                    outcomes.total() > 0 ? outcomes.total() : run.history().size(), "operation");
    return format("%s: %s%s%s.", words, cause, String.join(", ", anomalies), size);
  }

  /**
   * Returns the cause if it is known, or else the first anomaly. Anomalies imported from Maelstrom
   * have no description.
   */
  private static Optional<String> whatHappened(StoredRun run) {
    return run
        .diagnostics(Diagnostic.Kind.CAUSE, Diagnostic.Kind.ONSET, Diagnostic.Kind.HINT)
        .stream()
        .findFirst()
        .or(() ->
            Optional.of(run.results().at("/anomalies/0/description").asString(""))
                .filter(description -> !description.isEmpty() && !run.isMaelstroms()));
  }

  private static String inSentenceCase(String words) {
    return Pattern.compile("(?!^)\\p{Lu}{2,}")
        .matcher(words)
        .replaceAll(word -> word.group().toLowerCase(Locale.ROOT));
  }

  private static String withoutAnomalies(OutcomeCounts outcomes, Limits limits) {
    String verdict = limits.equals(Limits.NONE) ? "Valid" : "Valid and within all limits";
    if (outcomes.failed() + outcomes.unknown() > 0) {
      return verdict + ". " + outcomes.describe() + ".";
    }
    if (outcomes.clientCrashes() > 0) {
      return format(
          "%s: %s succeeded, and none failed. %s",
          verdict,
          PlainText.count(outcomes.ok(), "operation"),
          OutcomeCounts.CLIENT_CRASHES_MEANING);
    }
    return verdict
        + (outcomes.ok() == 1
            ? ": the only operation succeeded."
            : format(": all %,d operations succeeded.", outcomes.ok()));
  }

  private static String ended(String sentence) {
    String line = sentence.lines().findFirst().orElse("");
    return line.endsWith(".") ? line : line + ".";
  }
}
