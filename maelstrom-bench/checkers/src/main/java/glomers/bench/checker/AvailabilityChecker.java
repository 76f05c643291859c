package glomers.bench.checker;

import glomers.bench.history.Operation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.function.Predicate;

/**
 * Checks that enough operations succeed.
 *
 * @param requiredOkFraction the fraction that must succeed, from 0 to 1; empty for no requirement
 * @param isMaelstroms selects the operations that Maelstrom would also have invoked
 */
public record AvailabilityChecker(
    OptionalDouble requiredOkFraction, Predicate<Operation> isMaelstroms) implements Checker {

  @Override
  public Verdict check(List<Operation> history) {
    AnomalyList anomalies = new AnomalyList();
    Map<String, Object> metrics = new LinkedHashMap<>();
    double okFraction = okFraction(history, operation -> true);
    metrics.put("ok-fraction", okFraction);
    requiredOkFraction.ifPresent(required -> {
      metrics.put("required-ok-fraction", required);
      Rule rule = okFraction(history, isMaelstroms) >= required ? Rule.OURS : Rule.MAELSTROM;
      if (okFraction < required || rule == Rule.MAELSTROM) {
        List<Operation> notOk = history.stream().filter(operation -> !operation.isOk()).toList();
        AnomalyType type = new AnomalyType("unavailable", rule);
        String text = "%d of %d %s did not succeed; first failure: %s";
        String noun = history.size() == 1 ? "operation" : "operations";
        anomalies
            .add(type, text, notOk.size(), history.size(), noun, notOk.getFirst().failure())
            .shownBy(notOk.stream().limit(Verdict.MAX_ANOMALIES_SHOWN).toList());
      }
    });
    return anomalies.toVerdict(metrics);
  }

  /** Returns the fraction of the selected operations that succeeded. */
  private static double okFraction(List<Operation> operations, Predicate<Operation> counts) {
    return operations.stream()
        .filter(counts)
        .mapToInt(operation -> operation.isOk() ? 1 : 0)
        .average()
        .orElse(1);
  }
}
