package glomers.bench.exchange;

import glomers.bench.history.Event;
import glomers.bench.history.Operation;
import glomers.bench.json.Json;
import glomers.bench.text.PlainText;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * Writes a history in Jepsen's format, for Elle and Knossos: one line for each invocation and one
 * for each completion, in chronological order. In addition to Jepsen's keys, a line has its node
 * and, for a poll, its start offsets.
 */
public final class EventWriter {

  private EventWriter() {}

  public static void write(List<Operation> history, OutputStream out) throws IOException {
    Writer writer = new OutputStreamWriter(out, StandardCharsets.UTF_8);
    long index = 0;
    for (Event event : inJepsensOrder(history)) {
      writer.append(event(event.operation(), event.isEnd(), index++));
    }
    writer.flush();
  }

  /**
   * Sorts events so that a process completes one operation before it starts the next, even at the
   * same instant.
   */
  private static List<Event> inJepsensOrder(List<Operation> history) {
    List<Event> ordered = new ArrayList<>(2 * history.size());
    Map<Integer, Operation> lastByProcess = new HashMap<>();
    Set<Operation> touched = new HashSet<>();
    for (Event event : Event.of(history)) {
      Operation operation = event.operation();
      if (!event.isEnd()) {
        Operation last = lastByProcess.put(operation.process(), operation);
        if (last != null && last.completedNanos() == operation.invokedNanos()) {
          touched.add(last);
          ordered.add(new Event(last, true));
        }
      }
      if (!event.isEnd() || !touched.remove(operation)) {
        ordered.add(event);
      }
    }
    return ordered;
  }

  private static StringBuilder event(Operation operation, boolean isEnd, long index) {
    boolean isOk = isEnd && operation.isOk();
    StringBuilder line = new StringBuilder(200);
    line.append("{:index ").append(index);
    line.append(", :time ").append(isEnd ? operation.completedNanos() : operation.invokedNanos());
    line.append(", :type :").append(isEnd ? PlainText.label(operation.outcome()) : "invoke");
    line.append(", :process ").append(operation.process());
    line.append(", :node ").append(Json.line(operation.node()));
    line.append(", :f :").append(operation.function());
    boolean hasSteps = operation.function().matches("txn|send|poll");
    append(line.append(", :value "), KafkaEvents.value(operation, isEnd), hasSteps ? 2 : 0);
    JsonNode offsets = (isOk ? operation.output() : operation.input()).path("offsets");
    if (!offsets.isMissingNode()) {
      append(line.append(", :offsets "), offsets, 0);
    }
    if (operation.input().path("seekToBeginning").asBoolean(false)) {
      line.append(", :seek-to-beginning? true");
    }
    if (operation.isFinal()) {
      line.append(", :final? true");
    }
    if (isEnd && !isOk) {
      line.append(", :error ").append(error(operation));
    }
    return line.append("}\n");
  }

  /**
   * Formats an error. The kinds of errors that checkers depend on are written exactly as
   * Maelstrom's clients write them.
   */
  private static String error(Operation operation) {
    String words = Json.line(operation.error());
    return switch (operation.errorKind()) {
      case NO_SUCH_KEY -> "[:key-does-not-exist " + words + "]";
      case PRECONDITION_FAILED -> "[:precondition-failed " + words + "]";
      case NO_ANSWER -> "[:net-timeout " + words + "]";
      default -> words;
    };
  }

  /**
   * Writes a value.
   *
   * @param keywordDepth the nesting depth of the lists whose first string is written as a keyword,
   *     as in {@code [[:r 1 nil]]}; 0 for none
   */
  private static void append(StringBuilder line, JsonNode value, int keywordDepth) {
    if (value.isArray()) {
      String separator = "[";
      for (JsonNode element : value) {
        line.append(separator);
        if (keywordDepth == 1 && separator.equals("[") && element.isString()) {
          line.append(':').append(element.asString());
        } else {
          append(line, element, Math.max(0, keywordDepth - 1));
        }
        separator = " ";
      }
      line.append(value.isEmpty() ? "[]" : "]");
    } else if (value.isObject()) {
      String separator = "{";
      for (var entry : value.properties()) {
        line.append(separator).append(Json.line(entry.getKey())).append(' ');
        append(line, entry.getValue(), 0);
        separator = ", ";
      }
      line.append(value.isEmpty() ? "{}" : "}");
    } else if (value.isInt() || value.isLong()) {
      line.append(value.longValue());
    } else {
      line.append(value.isNull() || value.isMissingNode() ? "nil" : Json.line(value));
    }
  }
}
