package glomers.bench.exchange;

import glomers.bench.history.Operation;
import glomers.bench.json.Json;
import glomers.bench.text.PlainText;
import glomers.bench.workload.Workloads;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Identifies the workload of a history from the functions and values of its operations. */
public final class Vocabulary {

  /** Maps each spelling of a transaction's micro-operations to the canonical one. */
  private static final Map<String, String> STEPS =
      Map.of("r", "r", "read", "r", "w", "w", "write", "w", "append", "append");

  private Vocabulary() {}

  /**
   * Returns the operations that a workload's checker understands.
   *
   * @param notes receives a remark on any operations that are left out
   * @throws IllegalArgumentException if the history belongs to another workload, which the message
   *     names
   */
  public static List<Operation> select(
      String workload, List<Operation> history, Consumer<String> notes) {
    Map<String, Long> counts =
        history.stream()
            .collect(
                Collectors.groupingBy(Operation::function, TreeMap::new, Collectors.counting()));
    Map<String, Long> fitting = new LinkedHashMap<>();
    for (String name : Workloads.names()) {
      fitting.put(name, history.stream().filter(operation -> fits(name, operation)).count());
    }
    long most = Collections.max(fitting.values());
    boolean fitsAny = 2 * most >= history.size();
    if (!fitsAny || fitting.get(workload) < most) {
      fitting.values().retainAll(List.of(most));
      String advice =
          fitsAny
              ? "Try -w " + String.join(" or -w ", fitting.keySet())
              : "No workload has these operations";
      throw new IllegalArgumentException(
          PlainText.format("not a history of %s: it has %s. %s.", workload, words(counts), advice));
    }
    Set<String> known = Workloads.functions(workload);
    counts.keySet().removeAll(known);
    if (!counts.isEmpty()) {
      notes.accept(words(counts) + " ignored, because such operations are not part of " + workload);
    }
    List<Operation> selected =
        history.stream().filter(operation -> known.contains(operation.function())).toList();
    return workload.equals("lin-kv") ? RegisterShapes.normalize(selected, notes) : selected;
  }

  private static String words(Map<String, Long> counts) {
    return counts.entrySet().stream()
        .map(entry ->
            entry.getValue() + " × " + (entry.getKey().isEmpty() ? "nothing" : entry.getKey()))
        .collect(Collectors.joining(", "));
  }

  private static boolean fits(String workload, Operation operation) {
    if (!Workloads.functions(workload).contains(operation.function())) {
      return false;
    }
    JsonNode answer = operation.output();
    return switch (operation.function()) {
      case "txn" -> {
        Set<String> steps = Set.of("r", workload.equals("txn-list-append") ? "append" : "w");
        yield isTransaction(operation.input())
            && steps(operation.input()).allMatch(steps::contains);
      }
      case "send" -> operation.input().isObject();
      case "add" -> !workload.endsWith("counter") || operation.input().isIntegralNumber();
      case "read" ->
          !operation.isOk()
              || answer.isNull()
              || switch (workload) {
                case "broadcast", "g-set" -> answer.isArray();
                case "lin-kv" -> !answer.isContainer() || answer.isArray() && answer.size() == 2;
                default -> answer.isNumber();
              };
      default -> true;
    };
  }

  private static boolean isTransaction(JsonNode value) {
    return value.isArray()
        && !value.isEmpty()
        && value.valueStream().allMatch(step -> step.size() > 1)
        && steps(value).allMatch(STEPS::containsKey);
  }

  /** Returns the names of a transaction's micro-operations. */
  private static Stream<String> steps(JsonNode transaction) {
    return transaction.valueStream().map(step -> step.path(0).asString(""));
  }

  /**
   * Normalizes the variations between tools. Some tools omit or rename the function of a
   * transaction, or omit the null in a read. Maelstrom records the entire reply to an echo.
   */
  static void makePlain(ObjectNode event) {
    JsonNode value = event.path("value");
    if (value.path("type").asString("").equals("echo_ok")) {
      event.set("value", value.path("echo"));
    } else if (isTransaction(value)) {
      ArrayNode plain = event.put("f", "txn").putArray("value");
      for (JsonNode step : value) {
        JsonNode written = step.size() > 2 ? step.get(2) : Json.nothing();
        plain.addArray().add(STEPS.get(step.get(0).asString())).add(step.get(1)).add(written);
      }
    }
  }
}
