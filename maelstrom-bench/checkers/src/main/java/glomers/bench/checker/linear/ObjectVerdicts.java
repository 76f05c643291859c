package glomers.bench.checker.linear;

import glomers.bench.checker.Anomaly;
import glomers.bench.checker.AnomalyList;
import glomers.bench.checker.AnomalyType;
import glomers.bench.checker.Subject;
import glomers.bench.checker.Verdict;
import glomers.bench.history.Operation;
import glomers.bench.history.Operation.ErrorKind;
import glomers.bench.json.Json;
import glomers.bench.text.PlainText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Checks each object of a history separately, and combines the results into one verdict. */
final class ObjectVerdicts {

  private static final int MAX_STATES_NAMED = 8;

  /** How many operations to report from the end of the linearized prefix. */
  private static final int MAX_OPERATIONS_BEFORE = 12;

  /**
   * The result for one object.
   *
   * @param type the anomaly type to report if the object has no linearization
   */
  record Found(Decision decision, AnomalyType type) {}

  private ObjectVerdicts() {}

  /**
   * Checks a history.
   *
   * @param hasKeys whether each input is an array of a key and an argument; if not, there is only
   *     one object
   * @param check checks one object's operations, with their keys removed
   * @throws IllegalArgumentException if a key is missing
   */
  static Verdict of(
      List<Operation> history, boolean hasKeys, Function<List<Operation>, Found> check) {
    Map<Optional<JsonNode>, List<Operation>> byKey = new LinkedHashMap<>();
    Map<Integer, Operation> originals = new HashMap<>();
    for (Operation operation : history) {
      originals.put(operation.index(), operation);
      byKey
          .computeIfAbsent(
              hasKeys ? Optional.of(key(operation)) : Optional.empty(), key -> new ArrayList<>())
          .add(hasKeys ? withoutKey(operation) : operation);
    }
    AnomalyList anomalies = new AnomalyList();
    long configurations = 0;
    int linearizable = 0;
    int undecided = 0;
    for (Map.Entry<Optional<JsonNode>, List<Operation>> object : byKey.entrySet()) {
      Optional<JsonNode> key = object.getKey();
      String name = key.map(known -> "key " + known + ": ").orElse("");
      Found found = check.apply(object.getValue());
      AnomalyType type = found.type();
      configurations += found.decision().configurations();
      switch (found.decision()) {
        case Decision.Linearizable _ -> linearizable++;
        case Decision.GaveUp gaveUp -> {
          undecided++;
          anomalies.addUndecided(name + words(gaveUp), type.rule());
        }
        case Decision.Refused refused ->
            anomalies.add(
                type,
                refused.unplaced(),
                () ->
                    new Anomaly(
                        type,
                        name + words(refused, find(refused.unplaced().index(), object.getValue())),
                        evidence(refused).map(each -> originals.get(each.index())).toList(),
                        List.of(),
                        key.map(Subject::ofKey).orElse(Subject.NONE).at(refused.unplaced().node()),
                        Optional.of(noOrder(refused))));
      }
    }
    Map<String, Object> metrics = new LinkedHashMap<>();
    metrics.put("object-count", byKey.size());
    metrics.put("linearizable-count", linearizable);
    metrics.put("undecided-count", undecided);
    metrics.put("configuration-count", configurations);
    return anomalies.toVerdict(metrics);
  }

  private static Operation find(int index, List<Operation> operations) {
    return operations.stream().filter(each -> each.index() == index).findFirst().orElseThrow();
  }

  private static JsonNode key(Operation operation) {
    if (!operation.input().isArray() || operation.input().size() != 2) {
      throw new IllegalArgumentException(
          PlainText.format(
              "The input of the %s is %s, which is not an array of a key and a value",
              operation.function(), operation.input()));
    }
    return operation.input().get(0);
  }

  private static Operation withoutKey(Operation operation) {
    JsonNode output = operation.output();
    return operation.as(
        operation.function(),
        operation.input().get(1),
        operation.outcome(),
        output.isArray() && output.size() == 2 ? output.get(1) : Json.nothing());
  }

  private static String words(Decision.GaveUp gaveUp) {
    return PlainText.format(
        "the search for an order gave up after %s; it ordered %,d of %,d operations",
        gaveUp.reason(), gaveUp.placed(), gaveUp.total());
  }

  /**
   * Describes the operation that cannot be linearized.
   *
   * @param original the operation as recorded in the history, before an error reply was converted
   *     into a result for the search
   */
  private static String words(Decision.Refused refused, Operation original) {
    Operation unplaced = refused.unplaced();
    List<String> states = refused.states();
    String possible =
        (states.size() == 1 ? "only be " : "be ")
            + String.join(" or ", states.stream().limit(MAX_STATES_NAMED).toList())
            + (states.size() > MAX_STATES_NAMED ? " or …" : "");
    String time =
        unplaced.began().equals(unplaced.ended())
            ? "at " + unplaced.began()
            : "from " + unplaced.began() + " to " + unplaced.ended();
    if (original.isOk()) {
      return PlainText.format(
          "%s's %s %s cannot be linearized: the state could %s",
          unplaced.node(), Action.of(unplaced).words(), time, possible);
    }
    String error =
        original.errorKind() == ErrorKind.NO_SUCH_KEY
            ? "20 (key-does-not-exist)"
            : "22 (precondition-failed)";
    return PlainText.format(
        "%s's %s %s failed with error %s, but the value could %s",
        unplaced.node(), Action.of(original).words(), time, error, possible);
  }

  /**
   * Returns the end of the linearized prefix, the operation that cannot be linearized, and the
   * concurrent operations.
   */
  private static Stream<Operation> evidence(Decision.Refused refused) {
    List<Operation> prefix = refused.prefix();
    return Stream.of(
            prefix.subList(Math.max(0, prefix.size() - MAX_OPERATIONS_BEFORE), prefix.size()),
            List.of(refused.unplaced()),
            refused.concurrent().stream().limit(MAX_OPERATIONS_BEFORE).toList())
        .flatMap(List::stream);
  }

  private static Anomaly.NoOrder noOrder(Decision.Refused refused) {
    return new Anomaly.NoOrder(
        refused.prefix().stream().map(Operation::index).toList(),
        refused.unplaced().index(),
        refused.concurrent().stream().map(Operation::index).toList(),
        refused.states());
  }
}
