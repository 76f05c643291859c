package glomers.bench.exchange;

import static glomers.bench.text.PlainText.constant;

import glomers.bench.history.Operation;
import glomers.bench.history.Operation.ErrorKind;
import glomers.bench.history.Operation.Outcome;
import glomers.bench.json.Json;
import glomers.bench.nemesis.FaultEvent;
import glomers.bench.network.TracedMessage;
import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.node.log.LogLine;
import glomers.bench.options.TestOptions.NemesisKind;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Reads the lines that a {@link glomers.bench.recording.HistoryWriter} wrote. */
public final class RunLines {

  private static final String MESSAGE = ",\"message\":";

  private RunLines() {}

  /** Parses a fault event. Older runs recorded neither its exact kind nor its effect. */
  public static FaultEvent fault(String line) {
    JsonNode json = Json.parse(line);
    long timeNanos = json.path("timeNanos").asLong();
    NemesisKind kind =
        constant(NemesisKind.class, json.path(json.has("kind") ? "kind" : "fault").asString());
    boolean isStart = json.path("phase").asString().equals("start");
    List<String> nodes = json.path("nodes").valueStream().map(JsonNode::asString).toList();
    String description = json.path("description").asString();
    return json.has("effect")
        ? new FaultEvent(
            timeNanos, kind, isStart, nodes, description, json.path("effect").asString())
        : FaultEvent.described(timeNanos, kind, isStart, nodes, description);
  }

  public static LogLine log(String line) {
    JsonNode json = Json.parse(line);
    return new LogLine(
        json.path("timeNanos").asLong(),
        json.path("node").asString(),
        json.path("text").asString());
  }

  public static TracedMessage message(String line) {
    JsonNode json = Json.parse(line);
    // The first match is the start of the message, because the fields before it contain no node
    // output.
    String message = line.substring(line.indexOf(MESSAGE) + MESSAGE.length(), line.length() - 1);
    String src = json.path("message").path("src").asString();
    return new TracedMessage(
        json.path("id").asLong(),
        json.path("sender").asString(src),
        json.path("message").path("dest").asString(),
        json.path("sentNanos").asLong(),
        constant(Fate.class, json.path("fate").asString()),
        json.path("endNanos").asLong(),
        json.path("copy").asBoolean(false),
        message,
        src);
  }

  /**
   * Parses an operation. Older runs did not record the kind of an error, so their errors get a
   * generic kind.
   */
  public static Operation operation(JsonNode json) {
    if (!json.path("outcome").asString("").matches("(?i)ok|fail|info")) {
      throw new IllegalArgumentException(
          "an outcome must be \"ok\", \"fail\" or \"info\", not " + json.path("outcome"));
    }
    return new Operation(
        json.path("index").asInt(),
        json.path("process").asInt(),
        json.hasNonNull("node")
            ? json.path("node").asString()
            : "p" + json.path("process").asInt(), // each process counts as its own node
        json.path("function").asString(),
        json.path("input"),
        json.path("invokedNanos").asLong(),
        constant(Outcome.class, json.path("outcome").asString()),
        json.path("completedNanos").asLong(),
        json.path("output"),
        json.hasNonNull("errorKind")
            ? constant(ErrorKind.class, json.path("errorKind").asString())
            : json.hasNonNull("error") ? ErrorKind.OTHER : ErrorKind.NONE,
        json.path("error").asString(""),
        json.path("finalRound").asInt(json.path("final").asBoolean(false) ? 1 : 0));
  }
}
