package glomers.bench.page;

import static glomers.bench.text.PlainText.label;

import glomers.bench.explain.MessageLog;
import glomers.bench.explain.MessageText;
import glomers.bench.history.Operation;
import glomers.bench.json.JsonSummary;
import glomers.bench.nemesis.FaultEvent;
import glomers.bench.network.TracedMessage;
import glomers.bench.node.log.LogLine;
import glomers.bench.page.ValueMarks.Mark;
import glomers.bench.store.StoredRun;
import glomers.bench.text.PlainText;
import glomers.bench.verdict.Metric;
import glomers.bench.verdict.OutcomeCounts;
import java.io.BufferedReader;
import java.io.FileReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Builds the data for a report's scripts: {@code results.json} unchanged, and the contents of the
 * run's other files under their original keys.
 */
final class PageData {

  private static final int MAX_VALUE_CHARS = 160;
  private static final int MAX_ID_CHARS = 6;
  private static final int MAX_BODY_CHARS = 240;
  private static final int MAX_LOG_LINES = 40;
  private static final int MAX_LOG_LINE_CHARS = 300;

  /** Above this many messages, only those near the focus time keep their bodies. */
  private static final int MAX_BODIES = 120_000;

  /** The timeline keeps at most this many lines of STDERR, near the focus time. */
  private static final int MAX_TIMED_LOG_LINES = 100_000;

  private static final List<List<String>> FILES =
      List.of(
          List.of("results.json", "verdict, metrics, options, and anomalies with their operations"),
          List.of("results.edn", "Maelstrom's verdict, metrics and anomalies"),
          List.of("history.jsonl", "all operations, one per line"),
          List.of("history.txt", "all operations, in human-readable form"),
          List.of("history.edn", "all operations in Jepsen's format, for Elle and Knossos"),
          List.of("timeline.html", "the operations, one column per process"),
          List.of("messages.jsonl", "all messages and their delivery status, one per line"),
          List.of("messages.svg", "Maelstrom's diagram of the messages"),
          List.of("origins.json", "the source lines that sent the messages"),
          List.of("faults.jsonl", "all faults"),
          List.of("logs.jsonl", "the lines that the nodes wrote to STDERR, with timestamps"),
          List.of("jepsen.log", "Maelstrom's log"),
          List.of("node-logs", "what each node wrote to STDERR"));

  private PageData() {}

  /**
   * Returns the report's data.
   *
   * @param aroundNanos the moment to show first. The default is the first of these that exists: the
   *     onset of the failure, the first anomaly, the first fault, the start of the run
   */
  static Map<String, Object> of(StoredRun run, List<Metric.Row> metrics, OptionalDouble aroundNanos)
      throws IOException {
    double focusNanos = aroundNanos.orElseGet(() -> firstTrouble(run));
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("results", run.results());
    data.put("figures", metrics);
    data.put("focusNanos", (long) focusNanos);
    data.put("faults", run.faults().stream().map(PageData::fault).toList());
    data.put(
        "operations",
        columns(
            run.history(),
            Map.of(
                "index", Operation::index,
                "process", Operation::process,
                "node", Operation::node,
                "function", LatencyData::name,
                "input", operation -> brief(operation.input()),
                "invokedNanos", Operation::invokedNanos,
                "outcome", operation -> label(operation.outcome()),
                "completedNanos", Operation::completedNanos,
                "output", operation -> operation.isOk() ? brief(operation.output()) : null,
                "error", Operation::error)));
    data.put("firstFinalNanos", firstFinalNanos(run.history()));
    data.put("messages", messages(run.messages(), focusNanos));
    ValueMarks values = ValueMarks.of(run);
    data.put("stable", marks(values.stable()));
    data.put("incomplete", marks(values.incomplete()));
    data.put("lost", marks(values.lost()));
    data.put("latency", LatencyData.of(run));
    data.put(
        "clientCrashes",
        run.history().stream().filter(OutcomeCounts::isClientCrash).map(Operation::index).toList());
    List<Log> logs = new ArrayList<>();
    for (JsonNode node : run.results().path("options").path("nodes")) {
      logs.add(Log.read(node.asString(), run.folder().log(node.asString())));
    }
    data.put("logs", logs);
    data.put("source", SourceData.of(run));
    data.put("logLines", logLines(run.logs(), focusNanos));
    Path folder = run.folder().path();
    data.put(
        "files",
        FILES.stream().filter(file -> Files.exists(folder.resolve(file.getFirst()))).toList());
    return data;
  }

  private static Map<String, Object> fault(FaultEvent event) {
    return new TreeMap<>(
        Map.of(
            "timeNanos",
            event.timeNanos(),
            "fault",
            event.name(),
            "isStart",
            event.isStart(),
            "description",
            event.description(),
            "nodes",
            event.nodes()));
  }

  /** Returns the moment at which the timeline opens. */
  private static long firstTrouble(StoredRun run) {
    if (run.results().has("onset-nanos")) {
      return run.results().path("onset-nanos").asLong();
    }
    if (run.failure().isPresent() && !run.messages().isEmpty()) {
      return run.messages().getLast().sentNanos();
    }
    return momentOf(run.results().path("anomalies").path(0))
        .or(() -> run.faults().stream().map(FaultEvent::timeNanos).findFirst())
        .orElse(0L);
  }

  /**
   * Returns the time at which an anomaly occurred. Depending on its type, this is the time of a
   * counter's first impossible read, the nonlinearizable operation, the first anomalous line of the
   * trace, or the anomaly's last operation.
   */
  private static Optional<Long> momentOf(JsonNode anomaly) {
    JsonNode first = anomaly.path("operations").path(0);
    if (anomaly.path("type").asString("").equals("wrong-sum") && first.has("invokedNanos")) {
      return Optional.of(first.path("invokedNanos").asLong());
    }
    return anomaly
        .at("/story/lines")
        .valueStream()
        .filter(line -> line.path("amiss").asBoolean(false))
        .filter(line -> line.has("operation") || !anomaly.has("no-order"))
        .map(line -> line.path("time-nanos").asLong())
        .findFirst()
        .or(() ->
            anomaly
                .path("operations")
                .valueStream()
                .map(one -> one.path("invokedNanos").asLong())
                .max(Long::compare));
  }

  private static Map<String, List<Object>> logLines(List<LogLine> all, double focusNanos) {
    int before = (int) all.stream().takeWhile(line -> line.timeNanos() < focusNanos).count();
    int first =
        Math.max(0, Math.min(before - MAX_TIMED_LOG_LINES / 2, all.size() - MAX_TIMED_LOG_LINES));
    return columns(
        all.subList(first, Math.min(all.size(), first + MAX_TIMED_LOG_LINES)),
        Map.of(
            "timeNanos", LogLine::timeNanos,
            "node", LogLine::node,
            "text", LogLine::text,
            "isDump", line -> LogLine.isMessageDump(line.text())));
  }

  /**
   * Converts rows to one list per property, which takes a tenth of the space of one object per row.
   */
  private static <T> Map<String, List<Object>> columns(
      List<T> rows, Map<String, Function<T, Object>> properties) {
    Map<String, List<Object>> columns = new TreeMap<>();
    properties.forEach((name, value) -> columns.put(name, rows.stream().map(value).toList()));
    return columns;
  }

  /** Returns a short value unchanged, and a long value as truncated JSON text. */
  private static Object brief(JsonNode value) {
    String text = value.toString();
    return text.length() <= MAX_VALUE_CHARS ? value : PlainText.cut(text, MAX_VALUE_CHARS);
  }

  /** Returns when the final reads began, or null if there were none. */
  private static Long firstFinalNanos(List<Operation> history) {
    return history.stream()
        .filter(Operation::isFinal)
        .map(Operation::invokedNanos)
        .min(Long::compare)
        .orElse(null);
  }

  private static Map<String, List<Object>> marks(List<Mark> marks) {
    // Like the checker, truncate a stable latency to whole milliseconds.
    return columns(
        marks,
        Map.of(
            "value",
            mark -> brief(mark.value()),
            "knownNanos",
            Mark::knownNanos,
            "latencyNanos",
            Mark::latencyNanos,
            "latency",
            mark ->
                Metric.STABLE_MAXIMUM.text(
                    OptionalDouble.of(TimeUnit.NANOSECONDS.toMillis(mark.latencyNanos())))));
  }

  private static Map<String, List<Object>> messages(List<TracedMessage> all, double focusNanos) {
    Map<String, List<Object>> columns =
        columns(
            all,
            Map.of(
                "id",
                TracedMessage::id,
                "src",
                TracedMessage::sender,
                "dest",
                TracedMessage::dest,
                "sentNanos",
                TracedMessage::sentNanos,
                "fate",
                message -> label(message.fate()),
                // A duration has fewer digits than the time of arrival.
                "flightNanos",
                message -> message.endNanos() - message.sentNanos(),
                "isCopy",
                TracedMessage::isCopy));
    long before = all.stream().takeWhile(message -> message.sentNanos() < focusNanos).count();
    long first = Math.max(0, Math.min(before - MAX_BODIES / 2, all.size() - MAX_BODIES));
    // Parsing and naming the messages is slow, and a run may have 400,000 of them.
    List<Content> contents =
        IntStream.range(0, all.size())
            .parallel()
            .mapToObj(
                index -> Content.of(all.get(index), index >= first && index < first + MAX_BODIES))
            .toList();
    Set<Long> resends = MessageLog.resends(all);
    columns.put("isResent", all.stream().<Object>map(one -> resends.contains(one.id())).toList());
    columns.putAll(
        columns(
            contents,
            Map.of(
                "type",
                Content::type,
                "name",
                Content::name,
                "body",
                Content::body,
                "idLabel",
                Content::ids)));
    return columns;
  }

  /** The texts of a message in the timeline. Only the type is kept if the report has no room. */
  private record Content(String type, String name, String body, String ids) {
    static Content of(TracedMessage message, boolean hasRoom) {
      JsonNode body = JsonSummary.body(message.json());
      String type = JsonSummary.type(body);
      return hasRoom
          ? new Content(
              type,
              MessageText.of(body),
              PlainText.cut(body.toString(), MAX_BODY_CHARS),
              idLabel(body))
          : new Content(type, "", "", "");
    }
  }

  /**
   * Formats a message's {@code msg_id} or {@code in_reply_to}, which lets a reader match a retry or
   * a reply to its request.
   */
  private static String idLabel(JsonNode body) {
    return Stream.of("msg_id", "in_reply_to")
        .filter(body::hasNonNull)
        .map(name -> ", " + name + " " + shortId(body.path(name)))
        .collect(Collectors.joining());
  }

  /** Keeps only the end of a long ID, where counters and timestamps differ. */
  private static String shortId(JsonNode id) {
    String text = id.isString() ? id.asString() : id.toString();
    int length = text.codePointCount(0, text.length());
    return length <= MAX_ID_CHARS
        ? JsonSummary.brief(id)
        : "…" + text.substring(text.offsetByCodePoints(0, length - MAX_ID_CHARS));
  }

  /** The last lines of a node's log, and its total number of lines. */
  private record Log(String node, long count, Deque<String> lines) {

    static Log read(String node, Path file) throws IOException {
      Deque<String> end = new ArrayDeque<>();
      long count = 0;
      if (Files.exists(file)) {
        // Unlike Files.newBufferedReader, FileReader replaces invalid bytes instead of throwing.
        try (var reader =
            new BufferedReader(new FileReader(file.toFile(), StandardCharsets.UTF_8))) {
          for (String line = reader.readLine(); line != null; line = reader.readLine()) {
            count++;
            end.addLast(PlainText.cut(line, MAX_LOG_LINE_CHARS));
            if (end.size() > MAX_LOG_LINES) {
              end.removeFirst();
            }
          }
        }
      }
      return new Log(node, count, end);
    }
  }
}
