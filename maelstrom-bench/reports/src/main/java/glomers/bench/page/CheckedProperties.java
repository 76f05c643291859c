package glomers.bench.page;

import glomers.bench.flag.Flags;
import glomers.bench.history.Operation;
import glomers.bench.json.Json;
import glomers.bench.store.StoredRun;
import glomers.bench.text.PlainText;
import glomers.bench.verdict.CheckedModels;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * Names the properties that held in a valid run. It leaves out those that the run could not test.
 */
public final class CheckedProperties {
  private static final String NO_MODEL_TESTED =
      "No consistency model was tested, because no transaction read another's write.";

  private CheckedProperties() {}

  static String sentence(StoredRun run) {
    List<String> ofWorkload = ofWorkload(run);
    String checked = phrase(ofWorkload, run).map(held -> "Checked: " + held + ".").orElse("");
    return ofWorkload.isEmpty() ? (checked + " " + NO_MODEL_TESTED).strip() : checked;
  }

  /** Lists the properties other than consistency models, for a view that shows those separately. */
  public static Optional<String> withoutModels(StoredRun run) {
    return phrase(run.workload().isTransactional() ? List.of() : ofWorkload(run), run);
  }

  /** Lists the given properties, and those that do not depend on the workload. */
  private static Optional<String> phrase(List<String> ofWorkload, StoredRun run) {
    List<String> held = new ArrayList<>(ofWorkload);
    JsonNode results = run.results();
    if (results.at("/workload/convergence").asString("").equals("converged")) {
      held.add("the nodes converged");
    }
    double required = results.at("/availability/required-ok-fraction").asDouble(0);
    if (required > 0) {
      held.add(
          required == 1
              ? "availability was total"
              : "availability met --availability " + Flags.text(required));
    }
    if (results.has("stale")) {
      held.add("no read was staler than --max-stale allows");
    }
    if (results.at("/options/max-stall").isNumber()) {
      held.add("no stall was longer than --max-stall allows");
    }
    int last = held.size() - 1;
    if (last > 0) {
      held.set(last, "and " + held.get(last));
    }
    return held.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", held));
  }

  /** Returns the workload's properties; none only for transactions that tested no model. */
  private static List<String> ofWorkload(StoredRun run) {
    boolean hasFinalReads =
        run.isMaelstroms() || run.history().stream().anyMatch(Operation::isFinal);
    String exception =
        run.results().at("/options/durability").asString("").equals("survivors")
            ? " (except for data that only a crashed node held)"
            : "";
    return switch (run.workload()) {
      case ECHO -> List.of("every reply repeated the text of its request");
      case UNIQUE_IDS -> List.of("no ID was generated twice");
      case BROADCAST, G_SET -> {
        if (run.isMaelstroms()) {
          yield List.of("no acknowledged value was lost");
        }
        String integrity = "no read returned a duplicate or a value that no client had sent";
        yield hasFinalReads
            ? List.of("every final read had every acknowledged value" + exception, integrity)
            : List.of(integrity);
      }
      case G_COUNTER, PN_COUNTER ->
          List.of(
              hasFinalReads
                  ? "every final read counted each acknowledged addition exactly once" + exception
                  : "the counter's checker found no anomaly, but had no final reads to check");
      case KAFKA ->
          List.of(
              hasFinalReads
                  ? "no acknowledged message was lost or duplicated"
                  : "no message was duplicated",
              "no two messages of a key shared an offset",
              "polls returned messages in order without skipping any");
      case LIN_KV -> List.of("the operations on each key were linearizable");
      case TXN_RW_REGISTER, TXN_LIST_APPEND -> ofModels(models(run));
      case CUSTOM -> List.of("the workload's checker found no anomaly");
    };
  }

  private static CheckedModels models(StoredRun run) {
    List<String> required =
        run.results()
            .at("/options/consistency-models")
            .valueStream()
            .map(JsonNode::asString)
            .toList();
    Map<?, ?> metrics = Json.convert(run.results().path("workload"), Map.class);
    return CheckedModels.ofWorkload(metrics, run.history())
        .orElseGet(() -> CheckedModels.ofValidRun(required, run.history()));
  }

  private static List<String> ofModels(CheckedModels models) {
    if (!models.isTested()) {
      return List.of();
    }
    String names =
        models.required().isEmpty()
            ? "the required consistency models"
            : PlainText.list(models.required(), Integer.MAX_VALUE);
    String strongest = models.outcome().map(outcome -> " (" + outcome + ")").orElse("");
    return List.of("the transactions satisfied " + names + strongest);
  }
}
