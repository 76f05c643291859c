package glomers.bench.page;

import glomers.bench.checker.Anomaly;
import glomers.bench.checker.Anomaly.Dependency;
import glomers.bench.checker.AnomalyType;
import glomers.bench.checker.RuleSet;
import glomers.bench.checker.Subject;
import glomers.bench.checker.linear.LinKvChecker;
import glomers.bench.explain.Trace;
import glomers.bench.explain.Trace.Arrow;
import glomers.bench.explain.Trace.Line;
import glomers.bench.history.Operation;
import glomers.bench.history.Operation.Outcome;
import glomers.bench.json.Json;
import glomers.bench.nemesis.FaultEvent;
import glomers.bench.network.TracedMessage;
import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.options.TestOptions;
import glomers.bench.options.TestOptions.NemesisKind;
import glomers.bench.recording.Origins;
import glomers.bench.recording.RunRecord;
import glomers.bench.runner.Limits;
import glomers.bench.seed.CheckedRun;
import glomers.bench.store.RunFolder;
import glomers.bench.store.RunReport;
import glomers.bench.store.StoredRun;
import glomers.bench.verdict.Diagnostic;
import glomers.bench.verdict.Evidence;
import glomers.bench.verdict.RunVerdict;
import glomers.bench.verdict.Validity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.TreeMap;

/** Builds synthetic runs for the report tests. */
final class Pages {

  private static final long MILLI = 1_000_000;

  private Pages() {}

  private static Operation operation(
      int index, int process, String function, long nanos, String input, String output) {
    return new Operation(
        index,
        process,
        "n" + process,
        function,
        Json.parse(input),
        nanos,
        Outcome.OK,
        nanos + MILLI,
        Json.parse(output),
        "",
        false);
  }

  private static StoredRun run(
      Path folder,
      String text,
      int nodeCount,
      List<Operation> history,
      List<FaultEvent> faults,
      List<TracedMessage> messages,
      List<Anomaly> anomalies,
      List<Trace> stories)
      throws IOException {
    RunFolder files = RunFolder.at(folder);
    TestOptions options = TestOptions.defaults("broadcast", nodeCount).withSeed(7);
    for (String node : options.nodes()) {
      Files.writeString(files.log(node), (text + "\n").repeat(text.equals("large") ? 2_000 : 1));
    }
    files.writeLimits(
        new Limits(OptionalDouble.of(1), OptionalDouble.empty(), OptionalDouble.empty()));
    RunRecord result = RunRecord.ofEvents(options, history, faults, messages, Optional.empty());
    Map<String, Long> counts = new TreeMap<>();
    anomalies.forEach(anomaly -> counts.merge(anomaly.type(), 4L, Long::sum));
    Validity validity = anomalies.isEmpty() ? Validity.VALID : Validity.INVALID;
    RunVerdict verdict =
        new RunVerdict(
            RuleSet.ALL,
            Map.of(RuleSet.ALL, validity, RuleSet.MAELSTROM, validity),
            List.of(new Diagnostic(Diagnostic.Kind.UNDECIDED, text)),
            anomalies,
            counts,
            Map.of("net", Map.of("servers", Map.of("msgs-per-op", 1.5)), text, Map.of(text, text)),
            Evidence.NONE);
    CheckedRun run = new CheckedRun(result, verdict);
    String command = "maelstrom-bench test " + text;
    RunReport report = new RunReport(text, command, false, run, Optional.empty(), List.of(text));
    return new StoredRun(
        files, report.toJson("", stories), history, faults, messages, List.of(), Origins.NONE);
  }

  /** Returns a run that consists only of the given operations. */
  static StoredRun of(Path folder, int nodeCount, List<Operation> history) throws IOException {
    return run(folder, "x", nodeCount, history, List.of(), List.of(), List.of(), List.of());
  }

  /**
   * Returns a trace with a transaction, a delivered message and a message dropped by a partition.
   */
  private static Trace told(String text) {
    OptionalInt none = OptionalInt.empty();
    return new Trace(
        text,
        List.of(
            new Line(
                0,
                "c0",
                Arrow.TO,
                "n0",
                text,
                "",
                false,
                OptionalInt.of(0),
                List.of(),
                Trace.Relevance.RELATED,
                List.of()),
            new Line(
                MILLI,
                "n0",
                Arrow.TO,
                "n1",
                text,
                "",
                false,
                none,
                List.of(0L),
                Trace.Relevance.RELATED,
                List.of()),
            new Line(
                5 * MILLI,
                "nemesis",
                Arrow.NONE,
                "",
                text,
                "",
                false,
                none,
                List.of(),
                Trace.Relevance.RELATED,
                List.of()),
            new Line(
                6 * MILLI,
                "n1",
                Arrow.TO,
                "n0",
                text,
                text,
                true,
                none,
                List.of(1L),
                Trace.Relevance.RELATED,
                List.of()),
            new Line(
                7 * MILLI,
                "n1",
                Arrow.BETWEEN,
                "n0",
                text,
                "",
                false,
                none,
                List.of(2L, 3L),
                Trace.Relevance.RELATED,
                List.of())),
        List.of(text));
  }

  /**
   * Returns a run with a transaction cycle, a lost message and a partition. Every string in it is
   * the given text.
   */
  static StoredRun withTextEverywhere(Path folder, String text) throws IOException {
    Operation first = operation(0, 0, "txn", 0, "[[\"w\",1,2]]", "[[\"w\",1,2]]");
    Operation second = operation(1, 1, "txn", 9 * MILLI, "[[\"w\",1,3]]", "[[\"w\",1,3]]");
    Operation third =
        new Operation(
            2,
            0,
            "n0",
            text,
            Json.text(text),
            30 * MILLI,
            Outcome.INFO,
            60 * MILLI,
            Json.nothing(),
            text,
            true);
    String json =
        Json.object()
            .put("src", "n0")
            .put("dest", "n1")
            .set("body", Json.object().put("type", text).put("value", text))
            .toString();
    Anomaly lostUpdate =
        new Anomaly(
            AnomalyType.ofMaelstrom("lost-update"),
            text,
            List.of(first, second),
            List.of(new Dependency(0, 1, "rw", text), new Dependency(1, 0, text, text)),
            Subject.NONE);
    Anomaly other = new Anomaly(AnomalyType.ours(text), text, List.of(third));
    return run(
        folder,
        text,
        2,
        List.of(first, second, third),
        List.of(
            FaultEvent.described(5 * MILLI, NemesisKind.PARTITION, true, List.of(), text),
            FaultEvent.described(15 * MILLI, NemesisKind.KILL, true, List.of("n1"), text),
            FaultEvent.described(25 * MILLI, NemesisKind.PARTITION, false, List.of(), text)),
        List.of(
            new TracedMessage(0, "n0", "n1", MILLI, Fate.DELIVERED, 3 * MILLI, false, json),
            new TracedMessage(1, "n1", "n0", 6 * MILLI, Fate.CUT, 8 * MILLI, false, json),
            new TracedMessage(2, "c1", "n0", 9 * MILLI, Fate.PENDING, 9 * MILLI, false, json)),
        List.of(lostUpdate, other),
        List.of(told(text), Trace.empty(other)));
  }

  /**
   * Returns a run with 1,000 operations per second, each with a few messages. The last operation is
   * a read, and all others are broadcasts.
   */
  static StoredRun large(Path folder, int operationCount, int nodeCount) throws IOException {
    List<Operation> operations = new ArrayList<>();
    List<TracedMessage> messages = new ArrayList<>();
    List<Integer> values = new ArrayList<>();
    for (int i = 0; i < operationCount; i++) {
      long time = i * MILLI;
      boolean isLast = i == operationCount - 1;
      operations.add(
          operation(
              i,
              i % nodeCount,
              isLast ? "read" : "broadcast",
              time,
              isLast ? "null" : "" + i,
              isLast ? Json.line(values) : "" + i));
      values.add(i);
      for (int j = 0; j < 4; j++) {
        String client = "c" + i % 10;
        String node = "n" + i % nodeCount;
        String src = j == 0 ? client : j == 3 ? node : "n" + (i + j) % nodeCount;
        String dest = j == 0 ? node : j == 3 ? client : "n" + (i + j + 1) % nodeCount;
        String json =
            String.format(
                Locale.ROOT,
                """
                {"src":"%s","dest":"%s","body":{"type":"replicate","entries":[{"key":"5","value":%d}],\
                "position":{"epoch":1,"index":%d},"msg_id":%d}}\
                """,
                src,
                dest,
                i,
                i,
                i);
        long sent = time + j * 200_000L;
        messages.add(
            new TracedMessage(
                4L * i + j, src, dest, sent, Fate.DELIVERED, sent + 150_000, false, json));
      }
    }
    return run(folder, "large", nodeCount, operations, List.of(), messages, List.of(), List.of());
  }

  /** Returns a run in which n0 sends 40 values each to one peer, to two peers, and to three. */
  static StoredRun withGrowingFanOut(Path folder) throws IOException {
    List<TracedMessage> messages = new ArrayList<>();
    for (int value = 0; value < 120; value++) {
      String json = "{\"body\":{\"type\":\"forward\",\"value\":" + value + "}}";
      long sent = value * MILLI;
      for (int peer = 1; peer <= 1 + value / 40; peer++) {
        messages.add(
            new TracedMessage(
                messages.size(), "n0", "n" + peer, sent, Fate.DELIVERED, sent + 1, false, json));
      }
    }
    return run(folder, "fan-out", 4, List.of(), List.of(), messages, List.of(), List.of());
  }

  /**
   * Returns a run in which three clients write a register, and the last operation reads a value
   * that was never written.
   */
  static StoredRun refused(Path folder, int operationCount) throws IOException {
    List<Operation> operations = new ArrayList<>();
    for (int i = 0; i < operationCount - 1; i++) {
      String value = "[0," + i + "]";
      operations.add(operation(i, i % 3, "write", i * MILLI, value, value));
    }
    int last = operationCount - 1;
    operations.add(operation(last, last % 3, "read", last * MILLI, "[0,null]", "[0,-1]"));
    List<Anomaly> anomalies = new LinKvChecker().check(operations).anomalies();
    return run(
        folder,
        "refused",
        3,
        operations,
        List.of(),
        List.of(),
        anomalies,
        anomalies.stream().map(Trace::empty).toList());
  }
}
