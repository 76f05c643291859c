package glomers.bench.checker;

import glomers.bench.history.Operation;
import glomers.bench.history.Operation.Outcome;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Counts the outcomes of operations, overall and by function. Like Jepsen's checker, it passes if
 * every function succeeded at least once.
 *
 * @param mayAlwaysFail functions that are exempt from this rule
 * @param isMaelstroms selects the operations that Maelstrom would also have invoked; only these
 *     count toward the rule
 */
public record StatisticsChecker(Set<String> mayAlwaysFail, Predicate<Operation> isMaelstroms)
    implements Checker {

  private static final AnomalyType NEVER_OK = AnomalyType.ofMaelstrom("never-ok");
  private static final AnomalyType OURS_NEVER_OK = AnomalyType.ours(NEVER_OK.name());

  @Override
  public Verdict check(List<Operation> history) {
    AnomalyList anomalies = new AnomalyList();
    Map<String, Object> byFunction = new LinkedHashMap<>();
    history.stream()
        .collect(Collectors.groupingBy(Operation::function, TreeMap::new, Collectors.toList()))
        .forEach((function, all) -> {
          byFunction.put(function, counts(all));
          List<Operation> maelstroms = all.stream().filter(isMaelstroms).toList();
          List<Operation> checked = maelstroms.isEmpty() ? all : maelstroms;
          if (!mayAlwaysFail.contains(function) && checked.stream().noneMatch(Operation::isOk)) {
            AnomalyType type = maelstroms.isEmpty() ? OURS_NEVER_OK : NEVER_OK;
            String text = "no %2$s operation succeeded (%1$d attempted); first failure: %3$s";
            anomalies
                .add(type, text, checked.size(), all.getFirst().name(), all.getFirst().failure())
                .shownBy(all.getFirst());
          }
        });
    Map<String, Object> metrics = counts(history);
    metrics.put("by-function", byFunction);
    return anomalies.toVerdict(metrics);
  }

  private static Map<String, Object> counts(List<Operation> operations) {
    Map<String, Object> counts = new LinkedHashMap<>();
    counts.put("count", operations.size());
    counts.putAll(Outcome.counts(operations));
    return counts;
  }
}
