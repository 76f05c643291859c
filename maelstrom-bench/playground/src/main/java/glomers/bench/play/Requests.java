package glomers.bench.play;

import glomers.bench.client.Invocation;
import glomers.bench.json.Json;
import glomers.bench.plan.Plan;
import glomers.bench.plan.PlannedOperation;
import glomers.bench.text.PlainText;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The client requests that a player can send after the operations of a plan. */
record Requests(Plan plan) {

  private static final int MAX_SHOWN_REGISTERS = 5;

  /** Returns the key of the log that the page shows, which is that of the first send. */
  String logKey() {
    return inputs("send").map(send -> send.path("key").asString("")).findFirst().orElse("k");
  }

  private Stream<JsonNode> inputs(String function) {
    return plan.operations().stream()
        .map(PlannedOperation::invocation)
        .filter(one -> one.function().equals(function))
        .map(Invocation::input);
  }

  /** Returns the requests that the player may send next. */
  List<Invocation> next() {
    String workload = plan.options().workload();
    int number = unusedNumber();
    return switch (workload) {
      case "echo" -> List.of(ask("echo", "\"hello " + number + "\""));
      case "unique-ids" -> List.of(ask("generate", "null"));
      case "broadcast" -> List.of(ask("broadcast", "" + number), ask("read", "null"));
      case "lin-kv" ->
          List.of(
              ask("write", "[1," + number + "]"),
              ask("cas", "[1,[" + (number - 1) + "," + number + "]]"),
              ask("read", "[1,null]"));
      case "kafka" ->
          List.of(
              new Invocation("send", Json.object().put("key", logKey()).put("msg", number)),
              ask("poll", "null"));
      case "txn-rw-register", "txn-list-append" -> {
        String write = workload.equals("txn-rw-register") ? "w" : "append";
        yield List.of(
            ask("txn", PlainText.format("[[\"%s\",1,%d]]", write, number)),
            ask("txn", PlainText.format("[[\"%1$s\",1,%2$d],[\"%1$s\",2,%2$d]]", write, number)),
            readRegisters());
      }
      default -> List.of(ask("add", "" + number), ask("read", "null"));
    };
  }

  /** Returns a value that no request has used yet. A prepared run or a link may use any values. */
  private int unusedNumber() {
    Set<String> used =
        plan.operations().stream()
            .flatMap(one -> leaves(one.invocation().input()))
            .map(JsonNode::toString)
            .collect(Collectors.toSet());
    int number = plan.operations().size() + 1;
    while (used.contains(Integer.toString(number))) {
      number++;
    }
    return number;
  }

  private static Stream<JsonNode> leaves(JsonNode json) {
    return json.isContainer() ? json.valueStream().flatMap(Requests::leaves) : Stream.of(json);
  }

  /** Returns a transaction that reads the player's two registers, and others that the plan uses. */
  private Invocation readRegisters() {
    Stream<JsonNode> used = inputs("txn").flatMap(JsonNode::valueStream).map(one -> one.path(1));
    return ask(
        "txn",
        Stream.concat(Stream.of("1", "2"), used.map(JsonNode::toString))
            .distinct()
            .limit(MAX_SHOWN_REGISTERS)
            .map(key -> "[\"r\"," + key + ",null]")
            .collect(Collectors.joining(",", "[", "]")));
  }

  /** Returns the requests that reveal a node's state; empty if the workload has none. */
  List<Invocation> toRead() {
    return List.of("echo", "unique-ids").contains(plan.options().workload())
        ? List.of()
        : invocations(next().getLast());
  }

  private static Invocation ask(String function, String input) {
    return new Invocation(function, Json.parse(input));
  }

  /**
   * Expands a request into operations. For example, a poll first rewinds to the start of the log.
   */
  List<Invocation> invocations(Invocation asked) {
    ObjectNode rewind = Json.object();
    rewind.putArray("keys").add(logKey());
    return asked.function().equals("poll")
        ? List.of(new Invocation("assign", rewind.put("seekToBeginning", true)), asked)
        : List.of(asked);
  }
}
