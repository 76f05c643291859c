package glomers.bench.store;

import glomers.bench.exchange.Edn;
import glomers.bench.history.ConnectedPeriod;
import glomers.bench.history.MemoryLoss;
import glomers.bench.history.Operation;
import glomers.bench.json.Json;
import glomers.bench.network.NetworkStatistics;
import glomers.bench.network.TracedMessage;
import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.node.LogLine;
import glomers.bench.options.TestOptions;
import glomers.bench.run.FaultEvent;
import glomers.bench.run.NodeLogs;
import glomers.bench.run.Remark;
import glomers.bench.run.RunFigures;
import glomers.bench.run.RunResult;
import glomers.bench.run.Validity;
import glomers.bench.text.PlainText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * All that is known of a run that is over, whichever harness ran it. All times are in nanoseconds
 * since clients began.
 *
 * @param folder where its files are
 * @param results what {@code results.json} holds; for a run of Maelstrom's under the same names
 * @param history what clients asked, in the order of invocation
 * @param faults what the nemesis did
 * @param messages what was sent, in the order of sending
 * @param logs the nodes' STDERR with timestamps; empty for runs that did not record them
 */
public record FinishedRun(
    RunFolder folder,
    ObjectNode results,
    List<Operation> history,
    List<FaultEvent> faults,
    List<TracedMessage> messages,
    List<LogLine> logs) {

  public static final String MAELSTROMS = "results.edn";

  /** Where Maelstrom's results say what ours call {@code valid}. */
  private static final String MAELSTROMS_VALID = "valid?";

  /**
   * Reads a run's folder.
   *
   * @throws IOException if there is no run that can be read, with a sentence that says what to do
   */
  public static FinishedRun read(Path folder) throws IOException {
    RunFolder files = new RunFolder(folder);
    ObjectNode results = results(folder);
    if (!files.hasResults()) {
      return MaelstromRun.read(files, results);
    }
    if (!results.path("verdicts").isObject()) {
      throw new IllegalArgumentException("it says nothing of verdicts; run the test again");
    }
    return new FinishedRun(
        files, results, files.history(), files.faults(), files.messages(), files.logs());
  }

  /**
   * Reads the results alone: our own, or Maelstrom's. The two call most things by the same names.
   *
   * @throws IOException if there are none that can be read, with a sentence that says so
   */
  public static ObjectNode results(Path folder) throws IOException {
    Path ours = folder.resolve(RunFolder.RESULTS);
    Path maelstroms = folder.resolve(MAELSTROMS);
    Path file = Files.isRegularFile(ours) ? ours : maelstroms;
    if (!Files.isRegularFile(file)) {
      throw new IOException(
          folder + " is not the folder of a finished run. Use for example store/latest.");
    }
    try {
      return (ObjectNode)
          (file.equals(ours)
              ? Json.parse(Files.readAllBytes(file))
              : new Edn(Files.readString(file)).value());
    } catch (RuntimeException | IOException e) {
      throw new IOException(file + " is damaged or incomplete. Run the test again.", e);
    }
  }

  public boolean isSimulated() {
    return results.path("simulated").asBoolean(false);
  }

  public boolean isMaelstroms() {
    return results.has(MAELSTROMS_VALID);
  }

  /** What a run came to. */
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
   * The figures of the run in a folder.
   *
   * @throws IOException if it holds no results that can be read, with a sentence that says so
   */
  public static RunFigures figures(Path folder) throws IOException {
    return figures(results(folder));
  }

  public static RunFigures figures(ObjectNode results) {
    return RunFigures.of(validity(results) == Validity.VALID, Json.convert(results, Map.class));
  }

  /** What there is to say besides the anomalies, a sentence each: of the given kinds, or of all. */
  public List<String> remarks(Remark.Kind... kinds) {
    List<String> wanted = Stream.of(kinds).map(PlainText::label).toList();
    return results
        .path("remarks")
        .valueStream()
        .filter(remark -> wanted.isEmpty() || wanted.contains(remark.path("kind").asString("")))
        .map(remark -> remark.path("sentence").asString(""))
        .toList();
  }

  /** Why it was broken off, if it was. */
  public Optional<RunResult.Failure> failure() {
    return remarks(Remark.Kind.BROKEN_OFF).stream()
        .map(sentence -> new RunResult.Failure(validity(results) == Validity.CRASHED, sentence))
        .findFirst();
  }

  /**
   * What it takes to judge a run again, beside its history and faults: how {@code results.json} has
   * it. All but the options is as in {@link RunResult}.
   */
  record Judged(
      TestOptions options,
      List<ConnectedPeriod> majorities,
      List<ConnectedPeriod> sides,
      List<MemoryLoss> memoryLosses,
      Map<String, String> waiting,
      Optional<RunResult.Failure> failure,
      long beganNanos,
      long elapsedNanos,
      Map<String, String> exceptions,
      OptionalDouble busyPart) {

    static Judged of(TestOptions options, RunResult run) {
      // Where messages were lost, an exception is no reason for a missing answer.
      boolean hasLostMessages = run.network().missedCount(Fate.LOST) > 0;
      return new Judged(
          options,
          run.majorities(),
          run.sides(),
          run.memoryLosses(),
          run.waiting(),
          run.failure(),
          run.beganNanos(),
          run.elapsedNanos(),
          hasLostMessages ? Map.of() : run.exceptions(),
          run.busyPart());
    }
  }

  private Optional<Judged> judged() {
    return results.optional("judged").map(judged -> Json.convert(judged, Judged.class));
  }

  /** The options that it was judged by; empty if its results say nothing of them. */
  public Optional<TestOptions> options() {
    return judged().map(Judged::options);
  }

  /** What happened in it, as its judge saw it, as far as that was written down. */
  public RunResult result() {
    return judged()
        .map(judged ->
            new RunResult(
                history,
                faults,
                messages,
                results.path("omitted-message-count").asLong(0),
                judged.majorities,
                judged.sides,
                judged.memoryLosses,
                judged.waiting,
                new NetworkStatistics(),
                judged.failure,
                judged.beganNanos,
                judged.elapsedNanos,
                judged.exceptions,
                judged.busyPart,
                Optional.empty(),
                new NodeLogs(logs, results.path("log-line-count").asLong(logs.size()))))
        .orElseGet(() -> RunResult.written(history, faults, messages, failure()));
  }
}
