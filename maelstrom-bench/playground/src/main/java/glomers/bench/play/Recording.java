package glomers.bench.play;

import glomers.bench.engine.Clock;
import glomers.bench.json.Json;
import glomers.bench.nemesis.FaultSpan;
import glomers.bench.options.TestOptions;
import glomers.bench.plan.DecisionName;
import glomers.bench.plan.Plan;
import glomers.bench.plan.PlannedOperation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A recorded run as the page keeps it, so that an edited program can replay the same run. The
 * reader of plan files needs Jackson's mapper, which a browser does not have.
 *
 * @param anomaly the type of the anomaly to explain; empty for the one that decides the verdict
 */
public record Recording(
    TestOptions options,
    Map<Integer, String> clients,
    List<PlannedOperation> operations,
    List<FaultSpan> faults,
    List<Decided> decisions,
    long endNanos,
    boolean hasFinalPhase,
    Optional<Boolean> hasRecoveryProbes,
    String anomaly) {

  /** One decision of the plan. */
  public record Decided(DecisionName name, long value) {}

  /** Encodes a plan as text, because the page's own numbers cannot hold a 64-bit seed. */
  public static String encode(Plan plan, String anomaly) {
    return Json.line(
        new Recording(
            plan.options(),
            plan.clients(),
            plan.operations(),
            plan.faults(),
            plan.decisions().entrySet().stream()
                .map(one -> new Decided(one.getKey(), one.getValue()))
                .toList(),
            plan.endNanos(),
            plan.hasFinalPhase(),
            Optional.of(plan.ending() == Plan.Ending.PROBES),
            anomaly));
  }

  static Recording decode(String text) {
    return Json.convert(Json.parse(text), Recording.class);
  }

  /** Returns the plan for nodes with the given command line. */
  Plan toPlan(List<String> arguments) {
    SortedMap<DecisionName, Long> decided = new TreeMap<>();
    decisions.forEach(one -> decided.put(one.name, one.value));
    var plan =
        new Plan(
            Clock.VIRTUAL,
            options,
            arguments,
            clients,
            operations,
            faults,
            decided,
            endNanos,
            hasFinalPhase);
    return hasRecoveryProbes.orElse(true) ? plan : plan.withoutProbes();
  }
}
