package glomers.bench.verdict;

import com.fasterxml.jackson.annotation.JsonProperty;
import glomers.bench.checker.txn.ConsistencyModel;
import glomers.bench.history.Operation;
import glomers.bench.json.Json;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The consistency models that one or more transactional runs were required to satisfy, and the
 * models that they did satisfy.
 *
 * @param required the names of the required models
 * @param held the names of the well-known models that were checked and held, weakest first
 * @param isTested whether a transaction read another's write, or a required model was violated
 *     anyway
 */
public record CheckedModels(
    List<String> required, List<String> held, @JsonProperty("tested") boolean isTested) {

  private static final List<ConsistencyModel> WELL_KNOWN =
      List.of(
          ConsistencyModel.READ_UNCOMMITTED,
          ConsistencyModel.READ_COMMITTED,
          ConsistencyModel.MONOTONIC_ATOMIC_VIEW,
          ConsistencyModel.READ_ATOMIC,
          ConsistencyModel.CAUSAL,
          ConsistencyModel.SNAPSHOT_ISOLATION,
          ConsistencyModel.SERIALIZABLE,
          ConsistencyModel.STRICT_SERIALIZABLE);

  /** Extracts the models from a verdict; empty if its workload has no transactions. */
  public static Optional<CheckedModels> of(RunVerdict verdict, List<Operation> history) {
    return ofWorkload(verdict.results().getOrDefault("workload", Map.of()), history);
  }

  /** Extracts the models from the results of a workload's checker. */
  public static Optional<CheckedModels> ofWorkload(Map<?, ?> metrics, List<Operation> history) {
    if (metrics.get("demanded") instanceof List<?> required
        && metrics.get("levels") instanceof Map<?, ?> levels) {
      return Optional.of(
          new CheckedModels(
              required.stream().map(String::valueOf).toList(),
              WELL_KNOWN.stream()
                  .map(ConsistencyModel::modelName)
                  .filter(name -> "ok".equals(levels.get(name)))
                  .toList(),
              required.stream().anyMatch(name -> "violated".equals(levels.get(name)))
                  || history.stream().anyMatch(CheckedModels::readsAnotherWrite)));
    }
    return Optional.empty();
  }

  /** Returns the models of a valid run whose results, like Maelstrom's, do not list them. */
  public static CheckedModels ofValidRun(List<String> required, List<Operation> history) {
    return new CheckedModels(
        required, List.of(), history.stream().anyMatch(CheckedModels::readsAnotherWrite));
  }

  private static boolean readsAnotherWrite(Operation txn) {
    Set<JsonNode> written = new HashSet<>();
    for (JsonNode step : txn.isFinal() ? Json.array() : txn.output()) {
      JsonNode value = step.path(2);
      if (!step.path(0).asString("").equals("r")) {
        written.add(step.path(1));
      } else if (!written.contains(step.path(1))
          && (value.isArray() ? !value.isEmpty() : !value.isNull())) {
        return true;
      }
    }
    return false;
  }

  /** Combines the models of these runs with those of other runs. */
  public CheckedModels and(CheckedModels other) {
    return new CheckedModels(
        Stream.concat(required.stream(), other.required.stream()).distinct().toList(),
        held.stream().filter(other.held::contains).toList(),
        isTested || other.isTested);
  }

  /** Describes the required models, and the strongest models that were satisfied. */
  public String describe() {
    return requirement() + outcome().map("; "::concat).orElse("");
  }

  /** Names the strongest models that were satisfied, or says that the runs tested none. */
  public Optional<String> outcome() {
    List<ConsistencyModel> models = held.stream().map(ConsistencyModel::named).toList();
    List<String> strongest =
        models.stream()
            .filter(
                model -> models.stream().noneMatch(other -> other != model && other.implies(model)))
            .map(ConsistencyModel::modelName)
            .toList();
    if (!isTested) {
      return Optional.of("no transaction read another's write, so no model was tested");
    }
    return strongest.isEmpty()
        ? Optional.empty()
        : Optional.of("strongest that held: " + String.join(", ", strongest));
  }

  /** Describes only the required models. */
  public String requirement() {
    return String.join(", ", required) + " required (--consistency-models)";
  }
}
