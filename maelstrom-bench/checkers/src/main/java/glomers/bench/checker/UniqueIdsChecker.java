package glomers.bench.checker;

import glomers.bench.history.Operation;
import glomers.bench.json.Excerpt;
import glomers.bench.text.PlainText;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** Checks that no ID is returned twice. */
public final class UniqueIdsChecker implements Checker {

  /** The type of the warning about IDs that Maelstrom's checker cannot put in order. */
  public static final String INCOMPARABLE_IDS = "incomparable-ids";

  private static final AnomalyType DUPLICATE_ID = AnomalyType.ofMaelstrom("duplicate-id");

  @Override
  public Verdict check(List<Operation> history) {
    AnomalyList anomalies = new AnomalyList();
    Map<JsonNode, Operation> firstByIdentifier = new HashMap<>();
    List<Operation> acknowledged =
        history.stream()
            .filter(Operation::isOk)
            .sorted(Comparator.comparingLong(Operation::completedNanos))
            .toList();
    for (Operation later : acknowledged) {
      JsonNode id = later.output();
      Operation first = firstByIdentifier.putIfAbsent(id, later);
      if (first != null) {
        String text = "%s returned %s at %s, and %s returned it again at %s";
        anomalies
            .add(DUPLICATE_ID, text, first.node(), id, first.ended(), later.node(), later.ended())
            .about(Subject.ofValue(id))
            .shownBy(first, later);
      }
    }
    warnOfIncomparableIds(acknowledged, anomalies);
    Map<String, Object> metrics = new LinkedHashMap<>();
    metrics.put("attempted-count", history.size());
    metrics.put("acknowledged-count", acknowledged.size());
    metrics.put("duplicated-count", anomalies.count(DUPLICATE_ID));
    return anomalies.toVerdict(metrics);
  }

  /**
   * Jepsen's checker looks for the lowest and the highest ID, and fails if it cannot compare two.
   */
  private static void warnOfIncomparableIds(List<Operation> acknowledged, AnomalyList anomalies) {
    List<JsonNode> ids =
        acknowledged.stream().map(Operation::output).filter(id -> !id.isNull()).toList();
    for (int index = 1; index < ids.size(); index++) {
      JsonNode earlier = ids.get(index - 1);
      JsonNode later = ids.get(index);
      if (!areComparable(earlier, later)) {
        anomalies.addWarning(
            INCOMPARABLE_IDS,
            () ->
                PlainText.format(
                    "Maelstrom's checker cannot put the IDs %s and %s in order, and then reaches no verdict. Return only strings, or only numbers",
                    Excerpt.of(earlier), Excerpt.of(later)));
        return;
      }
    }
  }

  /**
   * Returns whether Clojure's {@code compare} accepts two values. It orders arrays by their
   * lengths, and then by their first elements that differ.
   */
  private static boolean areComparable(JsonNode one, JsonNode other) {
    if (one.isNull() || other.isNull()) {
      return true;
    }
    if (one.isObject() || one.getNodeType() != other.getNodeType()) {
      return false;
    }
    if (one.isArray() && one.size() == other.size()) {
      for (int index = 0; index < one.size(); index++) {
        if (!areComparable(one.get(index), other.get(index))) {
          return false;
        }
        if (!one.get(index).equals(other.get(index))) {
          break;
        }
      }
    }
    return true;
  }
}
