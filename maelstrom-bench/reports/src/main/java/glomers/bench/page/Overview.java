package glomers.bench.page;

import static glomers.bench.text.PlainText.constant;
import static glomers.bench.text.PlainText.format;

import glomers.bench.history.Operation;
import glomers.bench.store.RunFolder;
import glomers.bench.store.StoredRun;
import glomers.bench.text.PlainText;
import glomers.bench.text.UserText;
import glomers.bench.verdict.Diagnostic;
import glomers.bench.verdict.Metric;
import glomers.bench.verdict.Validity;
import java.io.IOException;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * The header of a report.
 *
 * @param harness which harness ran the test, on which clock, and when
 * @param sentence the outcome
 * @param metrics the metrics, with their limits if any
 */
public record Overview(String harness, String sentence, List<Metric.Row> metrics) {

  private static final int MAX_SENTENCE_CHARS = 600;

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("', 'uuuu-MM-dd' at 'HH:mm", Locale.ROOT);

  public static Overview of(StoredRun run) throws IOException {
    List<Metric.Row> metrics = run.folder().limits().rows(StoredRun.metrics(run.results()));
    return new Overview(
        harness(run), UserText.cut(sentence(run, metrics), MAX_SENTENCE_CHARS), metrics);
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

  private static String sentence(StoredRun run, List<Metric.Row> metrics) {
    JsonNode verdicts = run.results().path("verdicts");
    Validity ours = constant(Validity.class, verdicts.path("all").asString());
    Validity maelstroms = constant(Validity.class, verdicts.path("maelstrom").asString());
    if (ours == Validity.VALID) {
      return valid(run.history(), metrics);
    }
    String words =
        ours == maelstroms
            ? word(ours)
            : word(maelstroms)
                + " by Maelstrom's rules, "
                + word(ours).toLowerCase(Locale.ROOT)
                + " by ours";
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
            : " among " + PlainText.count(run.history().size(), "operation");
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

  private static String word(Validity validity) {
    String word = validity.word();
    return word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT);
  }

  private static String valid(List<Operation> history, List<Metric.Row> metrics) {
    String missed =
        metrics.stream()
            .filter(figure -> !figure.isKept())
            .map(figure ->
                format(
                    "%s is %s, limit %s",
                    figure.name().toLowerCase(Locale.ROOT), figure.value(), figure.limit()))
            .collect(Collectors.joining("; "));
    if (!missed.isEmpty()) {
      return "Valid, but over limit: " + missed + ".";
    }
    boolean hasLimits = metrics.stream().anyMatch(figure -> !figure.limit().isEmpty());
    long ok = history.stream().filter(Operation::isOk).count();
    return (hasLimits ? "Valid and within all limits: " : "Valid: ")
        + (ok == history.size()
            ? ok == 1
                ? "the only operation succeeded."
                : format("all %,d operations succeeded.", ok)
            : format("%,d of %s succeeded.", ok, PlainText.count(history.size(), "operation")));
  }

  private static String ended(String sentence) {
    String line = sentence.lines().findFirst().orElse("");
    return line.endsWith(".") ? line : line + ".";
  }
}
