package glomers.bench.shrink;

import glomers.bench.checker.Anomaly;
import glomers.bench.checker.Subject;
import glomers.bench.history.Operation;
import glomers.bench.plan.Plan;
import glomers.bench.plan.PlannedOperation;
import glomers.bench.recording.RunRecord;
import glomers.bench.seed.CheckedRun;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Generates much smaller plans from the record of a failing run, using the time at which its
 * anomaly occurred and the operations and nodes involved. Each such plan takes one attempt to
 * verify, whereas delta debugging would need dozens (Scott et al., "Minimizing Faulty Executions of
 * Distributed Systems", NSDI 2016).
 */
final class Slices {

  private static final long MILLISECOND = TimeUnit.MILLISECONDS.toNanos(1);

  /**
   * How long a node stays isolated after the last operation, so that batched messages are dropped
   * too.
   */
  private static final long ISOLATION_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** The maximum number of operations in a tiny plan. Larger plans are left to delta debugging. */
  private static final int MAX_TINY_OPERATIONS = 10;

  private static final int MAX_ISOLATED_NODES = 3;
  private static final int MAX_RUNAWAY_OPERATIONS = 2;

  private final Plan plan;
  private final RunRecord run;
  private final Anomaly anomaly;
  private final OptionalLong endNanos;
  private final boolean needsFinalPhase;

  Slices(CheckedRun failed, Symptom symptom) {
    this.run = failed.record();
    this.plan = run.plan().orElseThrow();
    this.anomaly = symptom.in(failed).orElseThrow();
    this.endNanos = Symptom.endNanos(anomaly, run);
    this.needsFinalPhase = symptom.needsFinalPhase();
  }

  /**
   * Returns the plan without the events that began after the anomaly, which cannot have caused it.
   */
  Plan cutOff() {
    if (endNanos.isEmpty() || endNanos.getAsLong() >= plan.endNanos() && run.failure().isEmpty()) {
      return plan;
    }
    long end = Math.max(0, endNanos.getAsLong());
    Plan cut =
        plan.withOperations(plan.operations().stream().filter(one -> one.atNanos() <= end).toList())
            .withEnd(Math.min(plan.endNanos(), end + MILLISECOND));
    boolean isCompleteBeforeFinalPhase = !needsFinalPhase && end < plan.endNanos();
    return isCompleteBeforeFinalPhase ? cut.withoutFinalPhase() : cut;
  }

  /** Returns the truncated plan with only the operations on the anomaly's keys or values. */
  Plan aboutTheSubject() {
    Set<Operation> evidence = new HashSet<>(anomaly.operations());
    return only(one ->
        evidence.contains(one)
            || anomaly.subject().items().stream().anyMatch(item -> concerns(one, item)));
  }

  /**
   * Returns tiny plans that have only the anomaly's own operations and nodes, smallest first. Each
   * plan either has no faults or, if the original run dropped messages, isolates one of those
   * nodes.
   */
  List<Plan> tiny() {
    if (run.isRunaway()) {
      // Any one update usually starts the loop or the growth.
      return run.history().stream()
          .filter(one -> !one.isFinal() && !one.input().isNull())
          .limit(MAX_RUNAWAY_OPERATIONS)
          .flatMap(update -> tiny(only(update::equals)).stream())
          .toList();
    }
    Optional<Subject.Item> value =
        anomaly.subject().items().stream().findFirst().filter(item -> item.key().isEmpty());
    // If an anomaly involves many values, as an incomplete read does, one value is enough to
    // reproduce it.
    Plan slice =
        only(one ->
            value
                .map(item ->
                    concerns(one, item) || !needsFinalPhase && anomaly.operations().contains(one))
                .orElse(anomaly.operations().contains(one)));
    return tiny(slice);
  }

  private List<Plan> tiny(Plan slice) {
    if (slice.operations().isEmpty() || slice.operations().size() > MAX_TINY_OPERATIONS) {
      return List.of();
    }
    Plan calm =
        Simplifications.compressed(
            Simplifications.withoutIdleClients(slice).withFaults(List.of()).withOnly(Set.of()));
    List<String> involved =
        Stream.concat(
                calm.clients().values().stream(),
                Stream.concat(
                    anomaly.subject().node().stream(),
                    anomaly.operations().stream().map(Operation::node)))
            .distinct()
            .toList();
    List<Plan> candidates = new ArrayList<>();
    for (List<String> nodes :
        List.of(
            plan.options().nodes().stream().filter(involved::contains).toList(),
            plan.options().nodes())) {
      candidates.add(calm.withNodes(nodes));
      if (run.network().hasDrops()
          && nodes.size() > 1
          && Simplifications.mayPartition(plan.options())) {
        Plan longer = calm.withEnd(calm.endNanos() + ISOLATION_NANOS);
        involved.stream()
            .limit(Math.min(MAX_ISOLATED_NODES, nodes.size() - 1))
            .forEach(
                node -> candidates.add(Simplifications.isolating(longer, node).withNodes(nodes)));
      }
    }
    return candidates.stream().distinct().toList();
  }

  /** Returns the truncated plan with only the operations whose recorded results match a filter. */
  private Plan only(Predicate<Operation> isKept) {
    List<PlannedOperation> unmatched = new LinkedList<>(plan.operations());
    Set<PlannedOperation> kept = new HashSet<>();
    for (Operation operation : run.history()) {
      // An operation starts late if its client is busy, so the history's order may differ from the
      // plan's.
      for (Iterator<PlannedOperation> each = unmatched.iterator();
          !operation.isFinal() && each.hasNext(); ) {
        PlannedOperation planned = each.next();
        if (planned.atNanos() > operation.invokedNanos()) {
          break;
        }
        if (planned.invocation().function().equals(operation.function())
            && isSentTo(planned, operation.node())) {
          each.remove();
          if (isKept.test(operation)) {
            kept.add(planned);
          }
          break;
        }
      }
    }
    Plan cut = cutOff();
    return cut.withOperations(cut.operations().stream().filter(kept::contains).toList());
  }

  private boolean isSentTo(PlannedOperation planned, String node) {
    return plan.options().load().patienceSeconds().isPresent()
        || node.equals(plan.clients().get(planned.client()));
  }

  /**
   * Returns whether an operation accesses the item's key. For an item without a key, returns
   * whether the operation adds the item's value.
   */
  private static boolean concerns(Operation operation, Subject.Item item) {
    JsonNode input = operation.input();
    if (item.key().isEmpty()) {
      return item.value().equals(Optional.of(input));
    }
    JsonNode key = item.key().get();
    return switch (operation.function()) {
      case "txn" -> input.valueStream().anyMatch(access -> access.path(1).equals(key));
      case "read", "write", "cas" -> input.path(0).equals(key);
      default ->
          mentions(input, key.asString("")) || mentions(operation.output(), key.asString(""));
    };
  }

  /** Returns whether a key occurs as a string or as the name of a field, at any depth. */
  private static boolean mentions(JsonNode json, String key) {
    return json.isString() && json.stringValue().equals(key)
        || json.has(key)
        || json.valueStream().anyMatch(part -> mentions(part, key));
  }
}
