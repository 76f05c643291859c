package glomers.bench.client;

import glomers.bench.text.PlainText;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/**
 * An operation for a client to perform.
 *
 * @param function the kind of operation, for example {@code send}
 * @param input its argument; JSON null if it has none
 */
public record Invocation(String function, JsonNode input) {

  /**
   * Describes the field of a plan, {@code ask} or {@code with}, that does not suit a workload.
   *
   * @param inputs the input of each of the workload's functions; empty to allow any operation
   */
  public Optional<String> flaw(Map<String, ValueShape> inputs) {
    if (inputs.isEmpty()) {
      return Optional.empty();
    }
    ValueShape shape = inputs.get(function);
    if (shape == null) {
      return Optional.of(
          PlainText.format(
              "ask: unknown operation '%s'; known: %s",
              function, String.join(", ", new TreeSet<>(inputs.keySet()))));
    }
    if (shape.isMet().test(input)) {
      return Optional.empty();
    }
    return Optional.of(
        PlainText.format(
            "with is %s, but %s takes %s",
            input.isNull() ? "missing or null" : input, function, shape.description()));
  }
}
