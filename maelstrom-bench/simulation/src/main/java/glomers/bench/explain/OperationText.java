package glomers.bench.explain;

import static glomers.bench.json.JsonSummary.bare;
import static glomers.bench.json.JsonSummary.brief;
import static java.util.stream.Collectors.joining;

import glomers.bench.checker.Anomaly;
import glomers.bench.history.Operation;
import glomers.bench.history.Operation.Outcome;
import glomers.bench.json.JsonSummary;
import glomers.bench.recording.HistoryWriter;
import glomers.bench.text.PlainText;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Formats an operation and its result for a trace. */
final class OperationText {

  private static final int MAX_LISTED = 5;
  private static final int MAX_VALUES = 8;
  private static final Set<String> KEY_VALUE = Set.of("read", "write", "cas");

  private final Set<String> keys;
  private final boolean showsAllKeys;
  private final Subjects subjects;

  private static final int MAX_ERROR_CHARS = 80;

  /**
   * The offsets of the anomaly's sends. The trace shows the entries of a poll that are near these
   * offsets.
   */
  private final List<Long> offsets;

  /**
   * Creates a formatter.
   *
   * @param showsAllKeys whether to keep the keys that the anomaly is not about, if all fit
   */
  OperationText(Anomaly anomaly, boolean showsAllKeys) {
    this.offsets =
        anomaly.operations().stream()
            .filter(one -> one.function().equals("send") && one.isOk())
            .map(one -> one.output().path("offset").asLong(0))
            .toList();
    this.subjects = Subjects.of(anomaly);
    this.keys = subjects.keys();
    this.showsAllKeys = showsAllKeys;
  }

  String of(Operation operation) {
    JsonNode input = operation.input();
    JsonNode output = operation.output();
    return switch (operation.function()) {
      case "txn" -> {
        JsonNode accesses = operation.isOk() ? output : input;
        yield PlainText.format("T%d: ", operation.index())
            + some(
                accesses.valueStream(),
                access -> bare(access.path(1)),
                access -> access(access, operation.isOk()))
            + end(operation, "");
      }
      case "send" ->
          PlainText.format("send %s to %s", brief(input.path("msg")), log(bare(input.path("key"))))
              + end(operation, ", acknowledged at offset " + output.path("offset"));
      case "poll" -> poll(operation);
      case "assign" ->
          (input.path("seekToBeginning").asBoolean(false)
                  ? "seek to the beginning of "
                  : "list_committed_offsets ")
              + "["
              + JsonSummary.list(input.path("keys"))
              + "]"
              + end(
                  operation,
                  output.has("committed") ? " → " + brief(output.path("committed")) : "");
      default -> {
        boolean hasKey = KEY_VALUE.contains(operation.function()) && input.size() == 2;
        String key = hasKey ? " " + log(bare(input.path(0))) : "";
        JsonNode value = hasKey ? input.path(1) : input;
        yield operation.function()
            + key
            + (value.isNull() ? "" : (hasKey ? "=" : " ") + brief(value))
            + end(operation, answer(operation, value, hasKey ? output.path(1) : output));
      }
    };
  }

  /** Formats a poll. Jepsen's histories record what a poll returned, but not what it requested. */
  private String poll(Operation poll) {
    JsonNode requested = poll.input().path("offsets");
    JsonNode logs = poll.output().path("msgs");
    if (requested.isEmpty() && logs.isEmpty()) {
      return "poll" + end(poll, " → nothing");
    }
    return "poll "
        + some(
            Stream.concat(requested.propertyNames().stream(), logs.propertyNames().stream())
                .distinct(),
            key -> key,
            key ->
                log(key)
                    + (requested.has(key) ? " from offset " + requested.path(key) : "")
                    + end(poll, " → " + entries(logs.path(key))));
  }

  /** Lists a few of the elements that are about the anomaly's keys, and counts the rest. */
  private <E> String some(Stream<E> all, Function<E, String> key, Function<E, String> words) {
    List<E> elements = all.toList();
    boolean keepsAll = keys.isEmpty() || showsAllKeys && elements.size() <= MAX_LISTED;
    List<E> own =
        elements.stream().filter(one -> keepsAll || keys.contains(key.apply(one))).toList();
    return own.isEmpty() ? "other keys" : firsts(own, words, own.size());
  }

  private static <E> String firsts(List<E> some, Function<E, String> words, int count) {
    int more = count - Math.min(some.size(), MAX_LISTED);
    return some.stream()
        .limit(MAX_LISTED)
        .map(words)
        .collect(joining(", ", "", more > 0 ? " and " + more + " more" : ""));
  }

  /** Returns the result of a successful operation, or the reason why it failed. */
  private static String end(Operation operation, String answer) {
    if (operation.isOk()) {
      return answer;
    }
    String error = ", " + PlainText.cut(operation.error(), MAX_ERROR_CHARS);
    if (HistoryWriter.hasFailedInLaterRequest(operation)) {
      return error; // it names the request that failed, which is not the operation's first
    }
    return switch (operation.errorKind()) {
      case NONE, OTHER -> operation.outcome() == Outcome.FAIL ? ", failed" : ", outcome unknown";
      case REFUSED, CRASHED -> error;
      default -> ", " + PlainText.label(operation.errorKind()).replace('-', ' ');
    };
  }

  private String answer(Operation operation, JsonNode asked, JsonNode answered) {
    if (!operation.function().equals("read") && (answered.isNull() || answered.equals(asked))) {
      return ", acknowledged";
    }
    if (answered.size() > MAX_VALUES) {
      String among =
          subjects
              .element()
              .filter(_ -> subjects.isIn(answered))
              .map(value -> ", " + brief(value) + " among them")
              .orElse("");

      return " → " + answered.size() + " values" + among;
    }
    return " → "
        + (answered.isArray() ? "[" + JsonSummary.list(answered) + "]" : orNothing(answered));
  }

  private static String orNothing(JsonNode value) {
    return value.isNull() ? "nothing" : brief(value);
  }

  /** Formats a key. A numeric key gets the prefix "key", so that it is not mistaken for a value. */
  private static String log(String key) {
    return key.chars().allMatch(Character::isDigit) ? "key " + key : key;
  }

  /**
   * Lists the log entries that are involved in the anomaly. If the log does not have them, lists
   * the entries that are nearest to their offsets.
   */
  private String entries(JsonNode log) {
    List<JsonNode> all = log.valueStream().toList();
    List<JsonNode> wanted = all.stream().filter(entry -> subjects.isValue(entry.path(1))).toList();
    return all.isEmpty()
        ? "nothing"
        : firsts(
            wanted.isEmpty() ? nearest(all) : wanted,
            entry -> brief(entry.path(1)) + " at offset " + brief(entry.path(0)),
            all.size());
  }

  private List<JsonNode> nearest(List<JsonNode> entries) {
    List<JsonNode> near =
        entries.stream()
            .sorted(Comparator.comparingLong(this::distance))
            .limit(MAX_LISTED)
            .toList();
    return entries.stream().filter(near::contains).toList();
  }

  private long distance(JsonNode entry) {
    return offsets.stream()
        .mapToLong(offset -> Math.abs(entry.path(0).asLong(0) - offset))
        .min()
        .orElse(0);
  }

  private static String access(JsonNode access, boolean isDone) {
    String key = JsonSummary.name(access.path(1));
    return switch (access.path(0).asString("")) {
      case "w" -> "write " + key + "=" + brief(access.path(2));
      case "append" -> "append " + brief(access.path(2)) + " to " + key;
      default -> "read " + key + (isDone ? " → " + orNothing(access.path(2)) : "");
    };
  }
}
