package glomers.bench.exchange;

import glomers.bench.history.Operation;
import glomers.bench.json.Json;
import glomers.bench.text.PlainText;
import java.util.List;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/**
 * Converts the operations of a {@code lin-kv} history to the shapes that its checker expects. The
 * checker treats a history as a single register unless every operation has a key, so one operation
 * of an unexpected shape would silently change the meaning of all the others.
 */
final class RegisterShapes {

  private RegisterShapes() {}

  /**
   * Rewrites each {@code cas} of the form {@code [key from to]} as {@code [key [from to]]}.
   *
   * @throws IllegalArgumentException if it is unclear which key an operation refers to
   */
  static List<Operation> normalize(List<Operation> history, Consumer<String> notes) {
    if (history.stream().anyMatch(RegisterShapes::isFlatCas)) {
      notes.accept("cas values with three elements are read as [key from to]");
    }
    List<Operation> nested = history.stream().map(RegisterShapes::nest).toList();
    // Only a three-element cas or a read of a pair proves that the history has keys. A write of a
    // pair, or a cas between pairs, could also belong to a single register that holds pairs.
    boolean hasKeys =
        history.stream()
            .anyMatch(one -> isFlatCas(one) || one.function().equals("read") && isKeyOnly(one));
    for (Operation operation : nested) {
      if (hasKeys ? !hasKey(operation) : isCas(operation) && !isPair(operation.input())) {
        throw new IllegalArgumentException(
            PlainText.format(
                "ambiguous: the %s of process %d has the value %s. Expected %s.",
                operation.function(),
                operation.process(),
                PlainText.cut(operation.input().toString(), 60),
                expected(operation, hasKeys)));
      }
    }
    return nested;
  }

  private static String expected(Operation operation, boolean hasKeys) {
    return hasKeys
        ? (isCas(operation) ? "[key [from to]] or [key from to]" : "[key value]")
            + ", because other operations name a key"
        : "[from to]";
  }

  private static Operation nest(Operation operation) {
    if (!isFlatCas(operation)) {
      return operation;
    }
    JsonNode flat = operation.input();
    JsonNode input =
        Json.array().add(flat.get(0)).add(Json.array().add(flat.get(1)).add(flat.get(2)));
    JsonNode output = operation.output().equals(flat) ? input : operation.output();
    return operation.as("cas", input, operation.outcome(), output);
  }

  private static boolean isKeyOnly(Operation read) {
    return isPair(read.input()) && read.input().get(1).isNull();
  }

  private static boolean hasKey(Operation operation) {
    return isPair(operation.input()) && (!isCas(operation) || isPair(operation.input().get(1)));
  }

  private static boolean isFlatCas(Operation operation) {
    return isCas(operation) && operation.input().isArray() && operation.input().size() == 3;
  }

  private static boolean isCas(Operation operation) {
    return operation.function().equals("cas");
  }

  private static boolean isPair(JsonNode value) {
    return value.isArray() && value.size() == 2;
  }
}
