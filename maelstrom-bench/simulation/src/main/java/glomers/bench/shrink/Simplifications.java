package glomers.bench.shrink;

import glomers.bench.engine.Decisions.Kind;
import glomers.bench.json.Json;
import glomers.bench.nemesis.FaultSpan;
import glomers.bench.network.Latency;
import glomers.bench.network.Partition;
import glomers.bench.options.TestOptions;
import glomers.bench.options.TestOptions.NemesisKind;
import glomers.bench.plan.DecisionName;
import glomers.bench.plan.Plan;
import glomers.bench.plan.PlannedOperation;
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
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Generates candidate plans that are shorter or easier to read, and may fail in the same way. */
final class Simplifications {

  private static final long MILLISECOND = TimeUnit.MILLISECONDS.toNanos(1);
  private static final List<Long> ROUND_GAPS_MILLIS = List.of(1L, 10L, 100L, 500L, 1_000L, 5_000L);

  private static final int MAX_EARLIER = 16;
  private static final int MAX_PREEMPTIONS = 30;

  /**
   * The kinds of decision that affect only timing. They are grouped so that a failure usually needs
   * either a whole group or none of it.
   */
  static final List<Set<Kind>> TIMING =
      List.of(
          Set.of(Kind.PREEMPTION, Kind.PREEMPTION_STEPS),
          Set.of(Kind.THREAD_ORDER),
          Set.of(Kind.HANDLING, Kind.REACTION, Kind.LATENESS, Kind.START, Kind.SYNC),
          Set.of(Kind.LATENCY),
          Set.of(Kind.PAUSE));

  /** How many requests to a service a removed operation is assumed to have caused, at most. */
  private static final int MAX_REQUESTS_PER_OPERATION = 3;

  private Simplifications() {}

  static Plan withoutTiming(Plan plan) {
    return plan.deciding(all ->
        all.keySet()
            .removeIf(name -> TIMING.stream().anyMatch(kinds -> kinds.contains(name.kind()))));
  }

  /** Returns a plan without faults, in which every decision has its default. */
  static Plan undisturbed(Plan plan) {
    return plan.withFaults(List.of()).withOnly(Set.of());
  }

  static Plan withoutIdleClients(Plan plan) {
    Set<Integer> active =
        plan.operations().stream().map(PlannedOperation::client).collect(Collectors.toSet());
    return plan.withClients(active::contains);
  }

  /** Returns a plan in which a fault affects only the given nodes. */
  static Plan affecting(Plan plan, int index, List<String> nodes) {
    List<FaultSpan> faults = new ArrayList<>(plan.faults());
    faults.set(index, faults.get(index).among(nodes));
    return plan.withFaults(faults);
  }

  /**
   * Returns two plans that each replace two successive partitions with one of them, extended to
   * cover both periods.
   */
  static List<Plan> joiningPartitions(Plan plan, int index) {
    List<FaultSpan> pair =
        plan.faults().stream()
            .skip(index)
            .limit(2)
            .filter(fault -> fault.kind() == NemesisKind.PARTITION)
            .toList();
    if (pair.size() < 2) {
      return List.of();
    }
    return pair.stream()
        .map(kept -> {
          List<FaultSpan> faults = new ArrayList<>(plan.faults());
          faults.remove(index + 1);
          faults.set(index, kept.at(pair.getFirst().startNanos(), pair.getLast().stopNanos()));
          return plan.withFaults(faults);
        })
        .toList();
  }

  /** Returns the reads and writes of an operation; empty unless it is a transaction. */
  static List<JsonNode> accesses(Plan plan, int index) {
    return plan.operations().stream()
        .skip(index)
        .limit(1)
        .map(PlannedOperation::invocation)
        .filter(invocation -> invocation.function().equals("txn"))
        .flatMap(invocation -> invocation.input().valueStream())
        .toList();
  }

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

  /** Returns the links from each node that has clients to every other node. */
  private static Stream<String> links(Plan plan) {
    return plan.clients().values().stream()
        .distinct()
        .flatMap(asked ->
            plan.options().nodes().stream()
                .filter(other -> !other.equals(asked))
                .map(other -> asked + ">" + other));
  }

  /**
   * Returns plans that move a decision to another message. The new message is either the first one
   * on a link from a node that has clients, or an earlier one on the same link.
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

  /**
   * Returns plans that lack one operation, and in which the only stale response comes a few
   * requests earlier. A stale response is identified by its index among the service's requests, so
   * removing an earlier operation alone makes that index refer to another request.
   */
  static List<Plan> withEarlierStaleResponse(Plan plan) {
    List<DecisionName> lags = plan.named(Set.of(Kind.LAG));
    List<Plan> plans = new ArrayList<>();
    if (lags.size() != 1) {
      return plans;
    }
    DecisionName lag = lags.getFirst();
    for (int shift = 1; shift <= Math.min(MAX_REQUESTS_PER_OPERATION, lag.number()); shift++) {
      DecisionName earlier = lag.at(lag.subject(), lag.number() - shift);
      Plan shifted = plan.deciding(all -> all.put(earlier, all.remove(lag)));
      for (int index = 0; index < plan.operations().size(); index++) {
        List<PlannedOperation> rest = new ArrayList<>(plan.operations());
        rest.remove(index);
        plans.add(shifted.withOperations(rest));
      }
    }
    return plans;
  }

  /**
   * Returns plans that replace all partitions with a single lost message: the first one on a link
   * from a node that has clients.
   */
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
   * Returns plans that replace many individual losses by isolating one node for the whole run. This
   * helps later steps, because a loss is identified by its index on a link, and removing an
   * operation makes that index refer to another message.
   */
  static List<Plan> withCut(Plan plan) {
    if (!mayPartition(plan.options())) {
      return List.of();
    }
    Plan whole = plan.without(plan.named(Set.of(Kind.LOSS)));
    return plan.options().nodes().stream().map(node -> isolating(whole, node)).toList();
  }

  /**
   * Returns whether a partition may replace lost messages. A node that only tolerates losses may
   * rightly be unavailable or stale during a partition.
   */
  static boolean mayPartition(TestOptions options) {
    TestOptions.Demands demands = options.demands();
    return options.adversity().nemeses().stream()
            .anyMatch(kind -> kind.scheduled() == NemesisKind.PARTITION)
        || demands.okFraction().orElse(0) == 0
            && demands.maxStallSeconds().isEmpty()
            && demands.maxStaleSeconds().isEmpty();
  }

  /** Returns a plan whose only partition isolates one node for the whole run. */
  static Plan isolating(Plan plan, String alone) {
    List<String> nodes = new ArrayList<>(plan.options().nodes());
    nodes.sort(Comparator.comparing(node -> !node.equals(alone))); // list the isolated node first
    Partition cut = Partition.of(nodes, (one, other) -> one.equals(alone) || other.equals(alone));
    List<FaultSpan> faults = new ArrayList<>(withoutCuts(plan)); // partitions cannot overlap
    faults.addFirst(new FaultSpan(0, plan.endNanos(), cut, ""));
    return allowingPartitions(plan).withFaults(faults);
  }

  static Plan allowingPartitions(Plan plan) {
    TestOptions options = plan.options();
    Set<NemesisKind> nemeses = EnumSet.of(NemesisKind.PARTITION);
    nemeses.addAll(options.adversity().nemeses());
    return plan.withOptions(options.withAdversity(options.adversity().withNemeses(nemeses)));
  }

  /** Returns the delayed messages, excluding duplicates. */
  static List<DecisionName> heldMessages(Plan plan) {
    return plan.named(Set.of(Kind.HOLD)).stream().filter(name -> name.copy() == 0).toList();
  }

  /** Returns a plan that still delays the given messages, and drops all other delayed messages. */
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
   * For a plan with few preemptions, returns plans that each keep one preemption and start all
   * operations during its pause. The other preemptions often serve only to make the operations
   * overlap.
   */
  static List<Plan> withOnePreemption(Plan plan) {
    List<DecisionName> points = plan.named(Set.of(Kind.PREEMPTION));
    if (points.size() < 2 || points.size() > MAX_PREEMPTIONS) {
      return List.of();
    }
    Plan together = plan.withOperations(plan.operations().stream().map(one -> one.at(0)).toList());
    return points.stream().map(kept -> together.withOnly(decisionsAt(kept, plan))).toList();
  }

  /** Returns the decisions about one preemption point, such as the length of its pause. */
  private static Set<DecisionName> decisionsAt(DecisionName point, Plan plan) {
    Set<DecisionName> names = new HashSet<>(plan.decisions().keySet());
    names.removeIf(
        name -> !name.subject().equals(point.subject()) || name.number() != point.number());
    return names;
  }

  /** Returns a plan in which each killed node loses only its latest unsynced record. */
  static Plan withSmallDiskLosses(Plan plan) {
    return plan.deciding(all ->
        all.replaceAll((name, count) -> name.kind() == Kind.UNSYNCED ? Math.min(count, 1) : count));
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

  /** Returns a plan that starts with its first operation, and ends with its last. */
  static Plan compressed(Plan plan) {
    long startNanos = plan.operations().getFirst().atNanos();
    return retimed(
        firstOf(plan, plan.operations().size()), nanos -> Math.max(0, nanos - startNanos));
  }

  /** Returns a plan that starts at once, and in which no gap between events exceeds 1 ms. */
  static Plan withShortGaps(Plan plan) {
    Map<Long, Long> shortened = new HashMap<>();
    List<Long> times = times(plan);
    long nanos = 0;
    for (int i = 0; i < times.size(); i++) {
      nanos += i == 0 ? 0 : Math.min(MILLISECOND, times.get(i) - times.get(i - 1));
      shortened.put(times.get(i), nanos);
    }
    return retimed(plan, shortened::get);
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
