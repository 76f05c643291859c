package glomers.bench.store;

import glomers.bench.exchange.Edn;
import glomers.bench.exchange.InputLimits;
import glomers.bench.history.Operation;
import glomers.bench.json.Json;
import glomers.bench.nemesis.FaultEvent;
import glomers.bench.network.TracedMessage;
import glomers.bench.node.log.LogLine;
import glomers.bench.options.TestOptions;
import glomers.bench.recording.Origins;
import glomers.bench.recording.RunRecord;
import glomers.bench.verdict.Diagnostic;
import glomers.bench.verdict.RunMetrics;
import glomers.bench.verdict.Validity;
import glomers.bench.workload.WorkloadKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A completed run of the bench or of Maelstrom. All times are in nanoseconds since the clients
 * started.
 *
 * @param folder the run's folder
 * @param results the contents of {@code results.json}, or Maelstrom's results under the same keys
 * @param history the operations, in the order of invocation
 * @param faults the nemesis's actions
 * @param messages the messages, in the order of sending
 * @param logs the nodes' STDERR with timestamps; empty for runs that did not record them
 * @param origins the code that sent the messages
 */
public record StoredRun(
    RunFolder folder,
    ObjectNode results,
    List<Operation> history,
    List<FaultEvent> faults,
    List<TracedMessage> messages,
    List<LogLine> logs,
    Origins origins) {

  public static final String MAELSTROMS = "results.edn";

  /**
   * Ends the title of an attempt that a check repeated, or whose verdict it withheld. The format
   * has no other mark for that, so the text must not change.
   */
  public static final String NOT_COUNTED = " (not counted by its check)";

  /** Maelstrom's key for the result that the bench calls {@code valid}. */
  static final String MAELSTROMS_VALID = "valid?";

  /**
   * Reads a run's folder.
   *
   * @throws IOException if it has no readable run; the message says what to do
   */
  public static StoredRun read(Path folder) throws IOException {
    return read(folder, List.of());
  }

  /**
   * Reads a run's folder.
   *
   * @param maelstromOptions the options with which Maelstrom ran; empty to read them from its log
   */
  public static StoredRun read(Path folder, List<String> maelstromOptions) throws IOException {
    RunFolder files = new RunFolder(folder);
    ObjectNode results = results(folder);
    if (!files.hasResults()) {
      return MaelstromRun.read(files, results, maelstromOptions);
    }
    if (!results.path("verdicts").isObject()) {
      throw new IllegalArgumentException("it contains no verdicts; run the test again");
    }
    return new StoredRun(
        files,
        results,
        files.history(),
        files.faults(),
        files.messages(),
        files.logs(),
        files.origins());
  }

  /**
   * Reads only the results, of the bench or of Maelstrom. Most of their keys are the same.
   *
   * @throws IOException if there are no readable results
   */
  public static ObjectNode results(Path folder) throws IOException {
    Path ours = folder.resolve(RunFolder.RESULTS);
    Path maelstroms = folder.resolve(MAELSTROMS);
    Path file = Files.isRegularFile(ours) ? ours : maelstroms;
    if (!Files.isRegularFile(file)) {
      throw new IOException(
          folder + " is not the folder of a finished run. Pass a folder such as store/latest.");
    }
    InputLimits.loadable(file);
    try {
      return (ObjectNode)
          (file.equals(ours)
              ? Json.parse(Files.readAllBytes(file))
              : new Edn(Files.readString(file)).value());
    } catch (RuntimeException | IOException e) {
      throw new IOException(file + " is corrupt or incomplete. Run the test again.", e);
    }
  }

  public WorkloadKind workload() {
    return WorkloadKind.named(results.at("/options/workload").asString(""));
  }

  public boolean isSimulated() {
    return results.path("simulated").asBoolean(false);
  }

  public boolean isCounted() {
    return !results.path("title").asString("").endsWith(NOT_COUNTED);
  }

  public boolean isMaelstroms() {
    return results.has(MAELSTROMS_VALID);
  }

  /** Returns a run's verdict. */
  public static Validity validity(ObjectNode results) {
    if (results.path("verdict").asString("").equals("crashed")) {
      return Validity.CRASHED;
    }
    JsonNode valid = results.path(results.has("valid") ? "valid" : MAELSTROMS_VALID);
    return switch (valid.asString("")) {
      case "true" -> Validity.VALID;
      case "false" -> Validity.INVALID;
      default -> Validity.UNKNOWN;
    };
  }

  /**
   * Reads the metrics of a run.
   *
   * @throws IOException if the folder has no readable results
   */
  public static RunMetrics metrics(Path folder) throws IOException {
    return metrics(results(folder));
  }

  public static RunMetrics metrics(ObjectNode results) {
    return RunMetrics.of(validity(results) == Validity.VALID, Json.convert(results, Map.class));
  }

  /** Returns the remarks of the given kinds, or all remarks if no kind is given. */
  public List<String> diagnostics(Diagnostic.Kind... kinds) {
    List<String> wanted = Stream.of(kinds).map(Diagnostic.Kind::label).toList();
    return results
        .path("remarks")
        .valueStream()
        .filter(
            diagnostic -> wanted.isEmpty() || wanted.contains(diagnostic.path("kind").asString("")))
        .map(diagnostic -> diagnostic.path("sentence").asString(""))
        .toList();
  }

  /** Returns why the run was aborted, if it was. */
  public Optional<RunRecord.Failure> failure() {
    return diagnostics(Diagnostic.Kind.ABORTED).stream()
        .map(sentence -> new RunRecord.Failure(validity(results) == Validity.CRASHED, sentence))
        .findFirst();
  }

  /** Returns the options that the run was checked with; empty if the results do not record them. */
  public Optional<TestOptions> options() {
    return StoredRecords.options(results);
  }

  /**
   * Returns the run's record. A folder written by an older release yields only the data that
   * release stored.
   */
  public RunRecord record(TestOptions options) {
    return StoredRecords.read(this, options);
  }

  /**
   * Returns the protocol warnings of a run from an earlier release, which stored them only as text.
   */
  public List<String> unrecordedWarnings() {
    return StoredRecords.isComplete(results)
        ? List.of()
        : diagnostics(Diagnostic.Kind.RISKY_ON_MAELSTROM);
  }
}
