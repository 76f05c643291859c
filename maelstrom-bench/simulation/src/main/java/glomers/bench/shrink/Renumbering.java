package glomers.bench.shrink;

import glomers.bench.json.Json;
import glomers.bench.plan.Plan;
import glomers.bench.workload.Padding;
import glomers.bench.workload.WorkloadKind;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/**
 * Renumbers a plan's keys as 1, 2, 3 and its values as 101, 102, 103, in order of first use. A
 * trace follows a value by its text, so a value must differ from the offsets, terms and clocks of a
 * short run. The deltas of a counter are added up rather than followed, and stay small.
 */
final class Renumbering {

  private static final int VALUE_BASE = 100;

  private final UnaryOperator<JsonNode> small = countingFrom(1);
  private final UnaryOperator<JsonNode> values;
  private final WorkloadKind workload;

  private Renumbering(Plan plan) {
    workload = WorkloadKind.of(plan.options());
    // A longer run has higher offsets.
    values = countingFrom((plan.operations().size() / VALUE_BASE + 1) * VALUE_BASE + 1);
  }

  static Plan of(Plan plan) {
    var numbers = new Renumbering(plan);
    return plan.withOperations(
        plan.operations().stream()
            .map(one -> one.with(numbers.input(one.invocation().input())))
            .toList());
  }

  private JsonNode input(JsonNode input) {
    if (workload.isTransactional()) {
      return Json.array().addAll(input.valueStream().map(this::keyAndValue).toList());
    }
    return switch (workload) {
      case LIN_KV -> keyAndValue(input);
      case BROADCAST, G_SET, KAFKA -> values.apply(input);
      default -> small.apply(input);
    };
  }

  /** Renumbers a list that ends with a key and its value. */
  private JsonNode keyAndValue(JsonNode list) {
    ArrayNode copy = Json.array();
    list.forEach(one -> copy.add((copy.size() < list.size() - 1 ? small : values).apply(one)));
    return copy;
  }

  /** Returns a function that replaces equal numbers with equal numbers, at any depth. */
  private static UnaryOperator<JsonNode> countingFrom(int first) {
    Map<JsonNode, JsonNode> numbers = new HashMap<>();
    UnaryOperator<JsonNode> renumber =
        one ->
            one.isNumber()
                ? numbers.computeIfAbsent(one, _ -> Json.number(first + numbers.size()))
                : one;
    return json -> Padding.withValues(json, renumber);
  }
}
