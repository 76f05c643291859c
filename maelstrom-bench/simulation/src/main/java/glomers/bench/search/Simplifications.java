package glomers.bench.search;

import glomers.bench.engine.Decisions.Kind;
import glomers.bench.json.Json;
import glomers.bench.network.Latency;
import glomers.bench.network.Partition;
import glomers.bench.options.TestOptions;
import glomers.bench.options.TestOptions.NemesisKind;
import glomers.bench.run.DecisionName;
import glomers.bench.run.FaultSpan;
import glomers.bench.run.Plan;
import glomers.bench.run.PlannedOperation;
import glomers.bench.workload.Padding;
import glomers.bench.workload.Workloads;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Generates candidate plans that are shorter or easier to read, and may fail in the same way. */
final class Simplifications {

  private static final long MILLISECOND = TimeUnit.MILLISECONDS.toNanos(1);
  private static final List<Long> ROUND_GAPS_MILLIS =
      List.of(1L, 2L, 5L, 10L, 20L, 50L, 100L, 200L, 500L, 1_000L, 2_000L, 5_000L);

  private static final int MAX_EARLIER = 16;
  private static final int MAX_PREEMPTIONS = 30;

  private Simplifications() {}

  /** Returns the plan truncated to the given number of operations. */
  static Plan firstOf(Plan plan, int count) {
    List<PlannedOperation> operations = plan.operations().subList(0, count);
    long end = operations.isEmpty() ? 0 : operations.getLast().atNanos() + MILLISECOND;
    return plan.withOperations(operations)
        .withFaults(plan.faults().stream().filter(fault -> fault.startNanos() < end).toList())
        .withEnd(Math.min(end, plan.endNanos()));
  }

  static Plan accessing(Plan plan, int place, List<JsonNode> accesses) {
    List<PlannedOperation> operations = new ArrayList<>(plan.operations());
    operations.set(place, operations.get(place).with(Json.array().addAll(accesses)));
    return plan.withOperations(operations);
  }

  /** Returns the links from each node that clients use to every other node. */
  private static Stream<String> links(Plan plan) {
    return plan.clients().values().stream()
        .distinct()
        .flatMap(asked ->
            plan.options().nodes().stream()
                .filter(other -> !other.equals(asked))
                .map(other -> asked + ">" + other));
  }

  /**
   * Returns plans that move a decision to another message: the first on a link from a node that
   * clients use, or an earlier one on the same link.
   */
  static List<Plan> earlier(Plan plan, DecisionName name) {
    return Stream.concat(
            links(plan).map(link -> name.at(link, 0)),
            LongStream.range(0, Math.min(name.number(), MAX_EARLIER))
                .mapToObj(number -> name.at(name.subject(), number)))
        .filter(other -> other.number() < name.number() && !plan.decisions().containsKey(other))
        .map(other -> plan.deciding(decisions -> decisions.put(other, decisions.remove(name))))
        .toList();
  }

  /** Returns plans that replace a partition, if any, with the loss of one such first message. */
  static List<Plan> withLoss(Plan plan) {
    Plan whole = plan.withFaults(withoutCuts(plan));
    return links(plan)
        .filter(unused -> !whole.equals(plan))
        .map(link -> new DecisionName(Kind.LOSS, link, 0, 0))
        .map(name -> whole.deciding(decisions -> decisions.put(name, 1L)))
        .toList();
  }

  private static List<FaultSpan> withoutCuts(Plan plan) {
    return plan.faults().stream().filter(fault -> fault.kind() != NemesisKind.PARTITION).toList();
  }

  /**
   * Returns plans that replace many single losses with one node isolated for the whole run. A loss
   * is identified by its index on a link, which refers to another message once an operation is
   * removed.
   */
  static List<Plan> withCut(Plan plan) {
    TestOptions options = plan.options();
    Plan whole = allowingPartitions(plan).without(plan.named(Set.of(Kind.LOSS)));
    return options.nodes().stream()
        .map(alone -> {
          List<String> nodes = new ArrayList<>(options.nodes());
          nodes.sort(Comparator.comparing(node -> !node.equals(alone))); // it is named first
          Partition cut =
              Partition.of(nodes, (one, other) -> one.equals(alone) || other.equals(alone));
          List<FaultSpan> faults = new ArrayList<>(withoutCuts(plan)); // partitions cannot overlap
          faults.addFirst(new FaultSpan(0, plan.endNanos(), cut, ""));
          return whole.withFaults(faults);
        })
        .toList();
  }

  static Plan allowingPartitions(Plan plan) {
    TestOptions options = plan.options();
    Set<NemesisKind> nemeses = EnumSet.of(NemesisKind.PARTITION);
    nemeses.addAll(options.adversity().nemeses());
    return plan.withOptions(options.withAdversity(options.adversity().withNemeses(nemeses)));
  }

  /** Returns changes to a plan's options that each give shorter runs, in the order to try them. */
  static List<UnaryOperator<Plan>> smallerOptions() {
    UnaryOperator<Plan> threeNodes = Simplifications::withThreeNodes;
    UnaryOperator<Plan> halfTheTime =
        plan ->
            with(
                plan,
                "--time-limit "
                    + Math.max(
                        (long) plan.options().adversity().nemesisDelaySeconds() + 1,
                        Math.ceilDiv(plan.options().load().timeLimitSeconds(), 2)));
    UnaryOperator<Plan> halfTheRate =
        plan -> with(plan, "--rate " + plan.options().load().rate() / 2);
    return List.of(threeNodes, halfTheTime, halfTheRate, halfTheTime, halfTheTime);
  }

  private static Plan withThreeNodes(Plan plan) {
    TestOptions options = plan.options();
    if (options.nodes().size() <= 3) {
      return plan;
    }
    int unit = Workloads.concurrencyUnit(options.workload(), 3);
    int clients =
        Math.ceilDiv(3 * options.load().concurrency(), options.nodes().size() * unit) * unit;
    return with(plan.withNodes(options.nodes().subList(0, 3)), "--concurrency " + clients);
  }

  private static Plan with(Plan plan, String options) {
    return plan.withOptions(plan.options().with(options));
  }

  /** Returns the messages that are held back, apart from duplicates. */
  static List<DecisionName> heldMessages(Plan plan) {
    return plan.named(Set.of(Kind.HOLD)).stream().filter(name -> name.copy() == 0).toList();
  }

  /** Returns a plan that holds back only the given messages, and loses the other held ones. */
  static Plan holdingOnly(Plan plan, List<DecisionName> kept) {
    Set<DecisionName> stillHeld = new HashSet<>(kept);
    return plan.deciding(all -> {
      for (DecisionName name : heldMessages(plan)) {
        if (!stillHeld.contains(name)) {
          all.remove(name);
          all.put(new DecisionName(Kind.LOSS, name.subject(), name.number(), 0), 1L);
        }
      }
    });
  }

  /** Returns a plan that keeps only the given duplicates. */
  static Plan duplicatingOnly(Plan plan, List<DecisionName> kept) {
    Set<DecisionName> copies = new HashSet<>(kept);
    return plan.deciding(all ->
        all.keySet()
            .removeIf(name ->
                (name.kind() == Kind.COPY || name.copy() > 0)
                    && !copies.contains(
                        new DecisionName(Kind.COPY, name.subject(), name.number(), 0))));
  }

  // ------------------------------------------------------------------------------- easier to read

  /**
   * Returns plans that keep one of a few preemptions, and start all operations during its pause.
   * The other preemptions often serve only to make the operations overlap.
   */
  static List<Plan> withOnePreemption(Plan plan) {
    List<DecisionName> points = plan.named(Set.of(Kind.PREEMPTION));
    if (points.size() < 2 || points.size() > MAX_PREEMPTIONS) {
      return List.of();
    }
    Plan together = plan.withOperations(plan.operations().stream().map(one -> one.at(0)).toList());
    return points.stream()
        .map(kept ->
            together.deciding(all ->
                all.keySet()
                    .removeIf(name ->
                        !name.subject().equals(kept.subject()) || name.number() != kept.number())))
        .toList();
  }

  static Plan withShortValues(Plan plan) {
    TestOptions options = plan.options();
    return plan.withOptions(options.withData(options.data().withValueBytes(0)));
  }

  static Plan withoutLatency(Plan plan) {
    TestOptions options = plan.options();
    return plan.withOptions(options.withAdversity(options.adversity().withLatency(Latency.NONE)))
        .without(plan.named(Set.of(Kind.LATENCY)));
  }

  /** Renumbers keys and values as 1, 2, 3 and so on, in order of first use. */
  static Plan renumbered(Plan plan) {
    Map<JsonNode, JsonNode> numbers = new HashMap<>();
    UnaryOperator<JsonNode> renumber =
        value ->
            value.isNumber()
                ? numbers.computeIfAbsent(value, _ -> Json.number(numbers.size() + 1))
                : value;
    return plan.withOperations(
        plan.operations().stream()
            .map(one -> one.with(Padding.withValues(one.invocation().input(), renumber)))
            .toList());
  }

  /** Returns plans with a shorter gap before an event, shortest first. */
  static List<Plan> withGap(Plan plan, int place) {
    List<Long> times = times(plan);
    long after = times.get(place);
    long gap = after - (place == 0 ? 0 : times.get(place - 1));
    return ROUND_GAPS_MILLIS.stream()
        .map(millis -> place == 0 ? 0 : millis * MILLISECOND)
        .distinct()
        .filter(other -> other < gap)
        .map(other -> retimed(plan, nanos -> nanos < after ? nanos : nanos - gap + other))
        .toList();
  }

  /** Returns the times at which events start or end. */
  static List<Long> times(Plan plan) {
    Set<Long> times = new TreeSet<>(Set.of(plan.endNanos()));
    plan.operations().forEach(operation -> times.add(operation.atNanos()));
    plan.faults().forEach(fault -> times.addAll(List.of(fault.startNanos(), fault.stopNanos())));
    return List.copyOf(times);
  }

  private static Plan retimed(Plan plan, UnaryOperator<Long> time) {
    List<PlannedOperation> operations =
        plan.operations().stream().map(one -> one.at(time.apply(one.atNanos()))).toList();
    List<FaultSpan> faults =
        plan.faults().stream()
            .map(one -> one.at(time.apply(one.startNanos()), time.apply(one.stopNanos())))
            .toList();
    return plan.withOperations(operations).withFaults(faults).withEnd(time.apply(plan.endNanos()));
  }
}
