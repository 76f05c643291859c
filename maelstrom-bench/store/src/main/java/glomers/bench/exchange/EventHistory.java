package glomers.bench.exchange;

import glomers.bench.history.Operation;
import glomers.bench.history.Operation.ErrorKind;
import glomers.bench.history.Operation.Outcome;
import glomers.bench.json.Json;
import glomers.bench.nemesis.FaultEvent;
import glomers.bench.network.Partition;
import glomers.bench.options.TestOptions.NemesisKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * Pairs the invocation and completion events of a Jepsen history into operations, and collects the
 * nemesis's events. Events are ordered by time or, without times, by position. If a process, time,
 * index, invocation or completion is missing, a default is chosen that adds no ordering
 * constraints.
 */
public final class EventHistory {

  private final List<String> nodes;
  private final int concurrency;
  private final List<Operation> operations = new ArrayList<>();
  private final List<Span> spans = new ArrayList<>();

  /** The index of each client's open operation. */
  private final Map<JsonNode, Integer> openByClient = new LinkedHashMap<>();

  private final Map<JsonNode, Integer> numberByName = new HashMap<>();
  private final Map<Integer, Long> lastEndByProcess = new HashMap<>();
  private final Map<Long, Operation> operationByEvent = new HashMap<>();
  private final Set<Integer> readingToTheEnd = new HashSet<>();
  private final Map<String, JsonNode> announcedFaults = new HashMap<>();
  private final List<FaultEvent> faults = new ArrayList<>();
  private long lastNanos = -1;

  /** An operation's invocation and completion events, if present, and their times. */
  private record Span(
      int process, JsonNode begun, long begunNanos, JsonNode ended, long endedNanos) {}

  /**
   * Builds a history from events.
   *
   * @param nodes the node names in order; if empty, each process counts as its own node
   * @param concurrency the number of client threads. After an operation of unknown outcome, a
   *     thread's process number increases by this amount
   */
  EventHistory(List<? extends JsonNode> events, List<String> nodes, int concurrency) {
    this.nodes = nodes;
    this.concurrency = concurrency;
    events.stream()
        .sorted(Comparator.comparingLong(event -> event.path("time").asLong(0)))
        .forEach(this::add);
    spans.sort(Comparator.comparingLong(Span::begunNanos)); // reorder synthesized invocations
    for (Span span : spans) {
      Operation operation = operation(operations.size(), span);
      operations.add(operation);
      operationByEvent.put(span.begun.path("index").asLong(-1), operation);
      operationByEvent.put(span.ended.path("index").asLong(-1), operation);
    }
  }

  private void add(JsonNode event) {
    long nanos = event.path("time").asLong(0); // -1 if Jepsen recorded no time
    lastNanos = nanos > 0 ? Math.max(lastNanos, nanos) : lastNanos + 1;
    JsonNode client = event.path("process");
    if (word(event, "process").equals("nemesis")) {
      addFault(event);
    } else if (word(event, "type").equals("invoke")) {
      openByClient.put(client.isMissingNode() ? event : client, spans.size());
      spans.add(new Span(number(client), event, lastNanos, Json.nothing(), -1));
    } else {
      Integer place = openByClient.remove(client(event));
      if (place == null) {
        lastNanos++; // start after all earlier events
        place = spans.size();
        int process = number(client);
        long begunNanos = lastEndByProcess.getOrDefault(process, -1L) + 1;
        spans.add(new Span(process, event, begunNanos, Json.nothing(), -1));
      }
      Span open = spans.get(place);
      spans.set(place, new Span(open.process, open.begun, open.begunNanos, event, lastNanos));
      lastEndByProcess.put(open.process, lastNanos);
    }
  }

  /** Returns the value of a field that holds a keyword or a string, without any leading colon. */
  static String word(JsonNode event, String field) {
    String text = event.path(field).asString("");
    return text.startsWith(":") ? text.substring(1) : text;
  }

  /**
   * Returns the client that a completion belongs to. If the completion names no process, picks an
   * open operation with the same function, preferably one with the same value.
   */
  private JsonNode client(JsonNode end) {
    if (end.has("process")) {
      return end.path("process");
    }
    List<JsonNode> alike =
        openByClient.keySet().stream()
            .filter(begun -> begun.has("type") && word(begun, "f").equals(word(end, "f")))
            .toList();
    return alike.stream()
        .filter(begun -> begun.path("value").equals(end.path("value")))
        .findFirst()
        .or(() -> alike.stream().findFirst())
        .orElse(end.path("process"));
  }

  /**
   * Returns a client's process number, assigning one if the client is not identified by an integer.
   * Each event without a process counts as a new client.
   */
  private int number(JsonNode client) {
    JsonNode number = Json.canonical(client);
    return number.isInt()
        ? number.intValue()
        : numberByName.computeIfAbsent(
            client.isMissingNode() ? Json.number(numberByName.size()) : client,
            name -> numberByName.size());
  }

  /**
   * Records a nemesis event. The nemesis logs each action twice: before it starts and after it has
   * finished.
   */
  private void addFault(JsonNode event) {
    String name = event.path("f").asString("");
    boolean isStart = name.startsWith("start-");
    if (!isStart && !name.startsWith("stop-")) {
      return;
    }
    JsonNode announced = announcedFaults.remove(name);
    if (announced == null) {
      announcedFaults.put(name, event);
      return;
    }
    // The action takes effect at some time between the two entries.
    long nanos = (isStart ? announced : event).path("time").asLong();
    faults.add(
        isStart
            ? FaultEvent.partition(
                nanos,
                NemesisKind.PARTITION,
                announced.path("value").asString(""),
                partition(event.path("value").path(1)).describe(nodes))
            : FaultEvent.healing(nanos, NemesisKind.PARTITION));
  }

  private static Partition partition(JsonNode grudges) {
    Map<String, Set<String>> unheard = new LinkedHashMap<>();
    for (var grudge : grudges.properties()) {
      Set<String> senders = new LinkedHashSet<>();
      grudge.getValue().forEach(sender -> senders.add(sender.asString()));
      unheard.put(grudge.getKey(), senders);
    }
    return new Partition(unheard);
  }

  /**
   * Converts a pair of events to an operation. An operation that never completed has an unknown
   * outcome.
   */
  private Operation operation(int place, Span span) {
    Outcome outcome =
        switch (word(span.ended, "type")) {
          case "ok" -> Outcome.OK;
          case "fail" -> Outcome.FAIL;
          default -> Outcome.INFO;
        };
    if (span.begun.path("seek-to-beginning?").asBoolean(false)) {
      readingToTheEnd.add(span.process); // the final phase of kafka starts here
    }
    boolean isFinal =
        span.begun.path("final?").asBoolean(false) || readingToTheEnd.contains(span.process);
    boolean isOk = outcome == Outcome.OK;
    // Maelstrom 0.2.3 omits the results of final polls, which must not pass for empty polls.
    boolean hasResult = isOk && !(isFinal && KafkaEvents.lacksResult(span.ended));
    return new Operation(
        place,
        span.process,
        span.begun.path("node").asString(node(span.process)),
        word(span.begun, "f"),
        KafkaEvents.input(span.begun),
        span.begunNanos,
        outcome,
        span.endedNanos < 0 ? lastNanos : span.endedNanos,
        hasResult ? KafkaEvents.output(span.ended) : Json.nothing(),
        isOk ? ErrorKind.NONE : errorKind(span.ended.path("error")),
        isOk ? "" : error(span),
        isFinal ? 1 : 0);
  }

  private static String error(Span span) {
    JsonNode error = span.ended.path("error");
    JsonNode value = span.ended.path("value");
    if (!error.isMissingNode()) {
      return error.isString() ? error.asString() : error.toString();
    }
    if (value.isString() && !value.equals(span.begun.path("value"))) {
      return value.asString(); // some clients put the reason in the value
    }
    return switch (word(span.ended, "type")) {
      case "" -> "no answer";
      case "fail" -> "refused, reason unknown";
      default -> "outcome unknown, reason unknown";
    };
  }

  /**
   * Determines the kind of an error. Maelstrom's clients record the name of the error code,
   * followed by the error's text.
   */
  private static ErrorKind errorKind(JsonNode error) {
    return switch ((error.isArray() ? error.path(0) : error).asString("")) {
      case "key-does-not-exist" -> ErrorKind.NO_SUCH_KEY;
      case "precondition-failed" -> ErrorKind.PRECONDITION_FAILED;
      case "net-timeout", "timeout" -> ErrorKind.NO_ANSWER;
      default -> ErrorKind.OTHER;
    };
  }

  /**
   * Returns a process's node. In Jepsen, a client thread always uses the same node, even when its
   * process number changes.
   */
  private String node(int process) {
    return nodes.isEmpty() ? "p" + process : nodes.get(process % concurrency % nodes.size());
  }

  public List<Operation> operations() {
    return List.copyOf(operations);
  }

  /** Returns the operation that contains the event with the given index. */
  public Optional<Operation> byEvent(long index) {
    return Optional.ofNullable(operationByEvent.get(index));
  }

  public List<FaultEvent> faults() {
    return List.copyOf(faults);
  }

  public long lastNanos() {
    return lastNanos;
  }
}
