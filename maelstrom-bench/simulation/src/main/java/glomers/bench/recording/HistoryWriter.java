package glomers.bench.recording;

import static glomers.bench.text.PlainText.label;

import glomers.bench.history.Operation;
import glomers.bench.history.Operation.ErrorKind;
import glomers.bench.json.Json;
import glomers.bench.nemesis.FaultEvent;
import glomers.bench.network.TracedMessage;
import glomers.bench.node.log.LogLine;
import java.io.IOException;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.util.RawValue;

/** Writes a history as one JSON object per line. */
public final class HistoryWriter {

  private HistoryWriter() {}

  /**
   * Writes a history.
   *
   * @return the SHA-256 of the output, in hexadecimal
   */
  public static String write(List<Operation> history, OutputStream out) throws IOException {
    MessageDigest digest = sha256();
    var hashed = new DigestOutputStream(out, digest);
    for (Operation operation : history) {
      writeLine(toJson(operation), hashed);
    }
    return HexFormat.of().formatHex(digest.digest());
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java has SHA-256", e);
    }
  }

  private static void writeLine(ObjectNode json, OutputStream out) throws IOException {
    out.write(Json.bytes(json));
    out.write('\n');
  }

  public static ObjectNode toJson(Operation operation) {
    ObjectNode json = Json.object();
    json.put("index", operation.index());
    json.put("process", operation.process());
    json.put("node", operation.node());
    json.put("function", operation.function());
    json.set("input", operation.input());
    json.put("invokedNanos", operation.invokedNanos());
    json.put("outcome", label(operation.outcome()));
    json.put("completedNanos", operation.completedNanos());
    json.set("output", operation.output());
    if (!operation.error().isEmpty()) {
      json.put("error", operation.error());
    }
    if (operation.errorKind() != ErrorKind.NONE) {
      json.put("errorKind", label(operation.errorKind()));
    }
    if (operation.isFinal()) {
      json.put("final", true);
    }
    if (operation.finalRound() > 1) {
      json.put("finalRound", operation.finalRound());
    }
    if (operation.isRecovery()) {
      json.put("recovery", true);
    }
    return json;
  }

  public static void writeFaults(List<FaultEvent> events, OutputStream out) throws IOException {
    for (FaultEvent event : events) {
      ObjectNode json = Json.object();
      json.put("timeNanos", event.timeNanos());
      json.put("fault", event.name());
      json.put("kind", label(event.kind()));
      json.put("phase", event.isStart() ? "start" : "stop");
      json.put("description", event.description());
      json.put("effect", event.effect());
      event.nodes().forEach(json.putArray("nodes")::add);
      writeLine(json, out);
    }
  }

  public static void writeLogs(List<LogLine> lines, OutputStream out) throws IOException {
    for (LogLine line : lines) {
      writeLine(
          Json.object()
              .put("timeNanos", line.timeNanos())
              .put("node", line.node())
              .put("text", line.text()),
          out);
    }
  }

  public static void writeMessages(List<TracedMessage> messages, OutputStream out)
      throws IOException {
    for (TracedMessage message : messages) {
      ObjectNode json = Json.object();
      json.put("id", message.id());
      json.put("sentNanos", message.sentNanos());
      json.put("fate", label(message.fate()));
      json.put("endNanos", message.endNanos());
      if (message.isCopy()) {
        json.put("copy", true);
      }
      if (message.hasAlias()) {
        json.put("sender", message.sender());
      }
      // Write the message verbatim. The network has already verified that it is valid JSON.
      json.putRawValue("message", new RawValue(Json.escaped(message.json())));
      writeLine(json, out);
    }
  }

  /**
   * Begins the error of a request that is not its operation's first. A history has no field for
   * that.
   */
  public static String laterRequestPrefix(String type) {
    return "its " + type + " request failed: ";
  }

  public static boolean hasFailedInLaterRequest(Operation operation) {
    return operation.error().matches("(?s)" + laterRequestPrefix("\\w+") + ".*");
  }
}
