package glomers.bench.checker;

import glomers.bench.history.Operation;
import java.util.List;
import java.util.Map;

/**
 * Anything still pending after recovery is stuck: all faults have ended, no client asks anything,
 * and the nodes have had their time to recover. No history shows it.
 *
 * @param waiting what nodes still wait for, by their names
 */
public record RestChecker(Map<String, String> waiting) implements Checker {

  private static final AnomalyType STILL_WAITING = AnomalyType.ours("still-waiting");

  @Override
  public Verdict check(List<Operation> history) {
    AnomalyList anomalies = new AnomalyList();
    String words = "%s is still waiting for %s after the recovery time";
    waiting.forEach((node, what) -> anomalies.add(STILL_WAITING, words, node, what));
    return anomalies.toVerdict(Map.of());
  }
}
