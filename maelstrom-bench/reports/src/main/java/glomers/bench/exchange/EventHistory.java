package glomers.bench.exchange;

import glomers.bench.history.Operation;
import glomers.bench.history.Operation.ErrorKind;
import glomers.bench.history.Operation.Outcome;
import glomers.bench.json.Json;
import glomers.bench.network.Partition;
import glomers.bench.run.FaultEvent;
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
 * The operations in a history of Jepsen's: an event for the beginning of each and one for its end,
 * and those of the nemesis among them. Events happened at their times, or else in the order in
 * which they stand there. What they lack (a process, a time, an index, the beginning or the end of
 * an operation) is made up so that nothing follows from it.
 */
public final class EventHistory {

  private final List<String> nodes;
  private final int concurrency;
  private final List<Operation> operations = new ArrayList<>();
  private final List<Span> spans = new ArrayList<>();

  /** By client, the place of what it has begun. */
  private final Map<JsonNode, Integer> openByClient = new LinkedHashMap<>();

  private final Map<JsonNode, Integer> numberByName = new HashMap<>();
  private final Map<Integer, Long> lastEndByProcess = new HashMap<>();
  private final Map<Long, Operation> operationByEvent = new HashMap<>();
  private final Set<Integer> readingToTheEnd = new HashSet<>();
  private final Map<String, JsonNode> announcedFaults = new HashMap<>();
  private final List<FaultEvent> faults = new ArrayList<>();
  private long lastNanos = -1;

  /** An operation: what began it and what ended it, if anything did, and when. */
  private record Span(
      int process, JsonNode begun, long begunNanos, JsonNode ended, long endedNanos) {}

  /**
   * Makes a history of events.
   *
   * @param nodes the names of the nodes, in their order; without any, each process is one of its
   *     own
   * @param concurrency how many threads asked; after an outcome that it does not know a thread goes
   *     on as the process whose number is greater by this
   */
  EventHistory(List<? extends JsonNode> events, List<String> nodes, int concurrency) {
    this.nodes = nodes;
    this.concurrency = concurrency;
    events.stream()
        .sorted(Comparator.comparingLong(event -> event.path("time").asLong(0)))
        .forEach(this::add);
    spans.sort(Comparator.comparingLong(Span::begunNanos)); // for beginnings made up
    for (Span span : spans) {
      Operation operation = operation(operations.size(), span);
      operations.add(operation);
      operationByEvent.put(span.begun.path("index").asLong(-1), operation);
      operationByEvent.put(span.ended.path("index").asLong(-1), operation);
    }
  }

  private void add(JsonNode event) {
    long nanos = event.path("time").asLong(0); // -1 where Jepsen was told none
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
        lastNanos++; // so that it may have begun after all that is known to be before it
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

  /** What an event says in a field, whether as a keyword, a text or a text with a colon. */
  static String word(JsonNode event, String field) {
    String text = event.path(field).asString("");
    return text.startsWith(":") ? text.substring(1) : text;
  }

  /** Whose operation ends. Where no process is named, it is the likeliest of the open ones. */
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

  /** A client that bears no number gets one; who is not named at all is somebody else each time. */
  private int number(JsonNode client) {
    JsonNode number = Json.canonical(client);
    return number.isInt()
        ? number.intValue()
        : numberByName.computeIfAbsent(
            client.isMissingNode() ? Json.number(numberByName.size()) : client,
            name -> numberByName.size());
  }

  /** The nemesis says each thing twice: what it is about to do, and what it has done. */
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
    // It takes effect some time between the two.
    long nanos = (isStart ? announced : event).path("time").asLong();
    String description =
        isStart
            ? announced.path("value").asString("")
                + " "
                + partition(event.path("value").path(1)).describe(nodes)
            : "healed";
    String fault = name.substring(name.indexOf('-') + 1);
    faults.add(new FaultEvent(nanos, fault, isStart, description, List.of()));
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

  /** An operation that never ended has an unknown outcome. */
  private Operation operation(int place, Span span) {
    Outcome outcome =
        switch (word(span.ended, "type")) {
          case "ok" -> Outcome.OK;
          case "fail" -> Outcome.FAIL;
          default -> Outcome.INFO;
        };
    if (span.begun.path("seek-to-beginning?").asBoolean(false)) {
      readingToTheEnd.add(span.process); // this is how the final phase of logs begins
    }
    boolean isFinal =
        span.begun.path("final?").asBoolean(false) || readingToTheEnd.contains(span.process);
    boolean isOk = outcome == Outcome.OK;
    return new Operation(
        place,
        span.process,
        span.begun.path("node").asString(node(span.process)),
        word(span.begun, "f"),
        KafkaEvents.input(span.begun),
        span.begunNanos,
        outcome,
        span.endedNanos < 0 ? lastNanos : span.endedNanos,
        isOk ? KafkaEvents.output(span.ended) : Json.nothing(),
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
      return value.asString(); // some clients give the reason for a value
    }
    return switch (word(span.ended, "type")) {
      case "" -> "no answer";
      case "fail" -> "refused, reason unknown";
      default -> "outcome unknown, reason unknown";
    };
  }

  /** Maelstrom's clients write a code's name down, and its text behind it. */
  private static ErrorKind errorKind(JsonNode error) {
    return switch ((error.isArray() ? error.path(0) : error).asString("")) {
      case "key-does-not-exist" -> ErrorKind.NO_SUCH_KEY;
      case "precondition-failed" -> ErrorKind.PRECONDITION_FAILED;
      case "net-timeout", "timeout" -> ErrorKind.NO_ANSWER;
      default -> ErrorKind.OTHER;
    };
  }

  /** As Jepsen has it: each thread asks one node for good, under whatever number. */
  private String node(int process) {
    return nodes.isEmpty() ? "p" + process : nodes.get(process % concurrency % nodes.size());
  }

  public List<Operation> operations() {
    return List.copyOf(operations);
  }

  /** The operation to which a line of the history belongs, by the line's own index. */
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
