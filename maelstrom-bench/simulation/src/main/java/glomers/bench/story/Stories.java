package glomers.bench.story;

import static java.util.Collections.disjoint;
import static java.util.function.Predicate.not;

import glomers.bench.checker.Anomaly;
import glomers.bench.checker.Anomaly.NoOrder;
import glomers.bench.checker.AnomalyType;
import glomers.bench.history.Operation;
import glomers.bench.json.JsonWords;
import glomers.bench.nemesis.FaultEvent;
import glomers.bench.network.Packet;
import glomers.bench.network.TracedMessage;
import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.run.RunResult;
import glomers.bench.story.Story.Arrow;
import glomers.bench.story.Story.Line;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Tells how things went wrong, out of what a run left: of a value, or of versions of keys, who
 * asked for it to be stored, which messages carried it, which of those never arrived, and what was
 * answered in the end. Where there is nothing to follow, as for a counter: what the node at issue
 * heard from others before it answered. Of a tiny run it tells nearly everything.
 */
public final class Stories {

  private static final int MAX_OF_A_TYPE = 3;
  private static final int MAX_TINY_OPERATIONS = 8;
  private static final int MAX_TINY_MESSAGES = 5_000;
  private static final int MAX_WRITES = 3;
  private static final int MAX_OPERATIONS = 10;
  private static final int MAX_EVENTS = 6;
  private static final int MAX_NEAR_GAP = 5;

  private final Anomaly anomaly;
  private final RunResult run;
  private final boolean isTiny;
  private final Trail trail;
  private final OperationWords words;
  private final Timeline timeline = new Timeline();

  private Stories(Anomaly anomaly, RunResult run) {
    this.anomaly = anomaly;
    this.run = run;
    this.isTiny =
        run.history().stream().filter(not(Operation::isFinal)).count() <= MAX_TINY_OPERATIONS
            && run.messages().size() <= MAX_TINY_MESSAGES;
    this.trail = new Trail(anomaly.subject(), run);
    this.words = new OperationWords(anomaly.subject());
  }

  /** A story for each anomaly, in their order. Of many of one type only the first few are told. */
  public static List<Story> of(List<Anomaly> anomalies, RunResult run) {
    Map<AnomalyType, Integer> told = new HashMap<>();
    return anomalies.stream()
        .map(anomaly ->
            told.merge(anomaly.kind(), 1, Integer::sum) <= MAX_OF_A_TYPE
                ? of(anomaly, run)
                : Story.untold(anomaly))
        .toList();
  }

  /** The story of one anomaly. */
  public static Story of(Anomaly anomaly, RunResult run) {
    return new Stories(anomaly, run).tell();
  }

  private Story tell() {
    List<Operation> operations = operationsThatBear().distinct().toList();
    operations.forEach(this::tell);
    List<TracedMessage> told = messagesThatBear();
    told.forEach(this::tell);
    (isTiny ? run.faults().stream() : faultsThatBear(operations, told))
        .toList()
        .forEach(this::tell);
    int more = trail.carriers().size() - told.size();
    String rest =
        "Not shown: %,d more message%s that carried it.".formatted(more, more == 1 ? "" : "s");
    List<String> remarks = more > 0 ? List.of(rest) : List.of();
    return new Story(anomaly.description(), timeline.inOrder(), remarks);
  }

  /** Who asked for it to be stored, what shows that it went wrong, and who lacks it in the end. */
  private Stream<Operation> operationsThatBear() {
    if (anomaly.noOrder().isPresent() && !isTiny) {
      return nearTheGap(anomaly.noOrder().get());
    }
    Map<String, Operation> lacking = new LinkedHashMap<>();
    run.history().stream()
        .filter(one -> one.isFinal() && trail.isMissingFrom(one))
        .forEach(one -> lacking.put(one.node(), one));
    Stream<Operation> chosen =
        Stream.of(
                trail.writes().stream().limit(MAX_WRITES),
                anomaly.operations().stream().filter(not(trail::isWriteOfAnother)),
                lacking.values().stream())
            .flatMap(some -> some)
            .distinct()
            .limit(MAX_OPERATIONS);
    return isTiny
        ? Stream.concat(run.history().stream().filter(not(Operation::isFinal)), chosen)
        : chosen;
  }

  /** The operation that fits no order, the last ones before it, and those concurrent with it. */
  private Stream<Operation> nearTheGap(NoOrder order) {
    List<Integer> near =
        Stream.of(List.of(order.unplaced()), order.prefix().reversed(), order.concurrent())
            .flatMap(some -> some.stream().limit(MAX_NEAR_GAP))
            .toList();
    return anomaly.operations().stream().filter(one -> near.contains(one.index()));
  }

  private void tell(Operation operation) {
    String flaw = "";
    if (anomaly.noOrder().filter(order -> order.unplaced() == operation.index()).isPresent()) {
      flaw = "fits no order";
    } else if (trail.isMissingFrom(operation)) {
      flaw = (operation.isFinal() ? "still lacks " : "lacks ") + trail.names();
    }
    Line line =
        new Line(
            operation.invokedNanos(),
            "c" + operation.process(),
            Arrow.TO,
            operation.node(),
            words.of(operation),
            flaw,
            !flaw.isEmpty(),
            OptionalInt.of(operation.index()),
            List.of());
    timeline.add(line, operation.isOk() ? operation.completedNanos() : operation.invokedNanos());
  }

  /**
   * Those that carried it; if none did, all of a tiny run, or what the node at issue heard last.
   */
  private List<TracedMessage> messagesThatBear() {
    Stream<TracedMessage> among =
        run.messages().stream().filter(not(TracedMessage::involvesClient));
    if (isTiny) {
      Set<String> asked = new HashSet<>();
      return Stream.concat(
              trail.carriers().isEmpty() ? among : trail.carriers().stream(),
              // No operation of its own tells of a client's request that came again.
              run.messages().stream()
                  .filter(message -> Packet.isClient(message.src()) && message.sentNanos() >= 0)
                  .filter(message ->
                      !asked.add(message.src() + JsonWords.body(message.json()).path("msg_id"))))
          .toList();
    }
    if (anomaly.subject().hasItems() || anomaly.operations().isEmpty()) {
      return firstCarriers();
    }
    Operation answer = anomaly.operations().getLast();
    List<TracedMessage> own =
        among
            .filter(message -> message.sentNanos() <= answer.completedNanos())
            .filter(message -> List.of(message.src(), message.dest()).contains(answer.node()))
            .toList();
    return own.subList(Math.max(0, own.size() - MAX_EVENTS), own.size());
  }

  /**
   * Of each link the first that arrived, and the first that did not. What somebody never heard
   * comes first, then how others heard of it.
   */
  private List<TracedMessage> firstCarriers() {
    Set<String> links = new HashSet<>();
    return trail.carriers().stream()
        .filter(one -> links.add(one.src() + " " + one.dest() + " " + one.fate()))
        .sorted(
            Comparator.comparing((TracedMessage one) -> trail.isKnownTo(one.dest()))
                .thenComparing(one -> !trail.newsTo(one.dest()).equals(Optional.of(one))))
        .limit(MAX_EVENTS)
        .toList();
  }

  private void tell(TracedMessage message) {

    long sentNanos = message.isCopy() ? message.endNanos() : message.sentNanos();
    String fate =
        switch (message.fate()) {
          case DELIVERED -> "";
          case LOST -> "lost";
          case CUT -> "dropped by partition";
          case GONE -> "unread: " + message.dest() + " is gone";
          case PENDING -> "in flight at the end";
        };
    String what =
        Packet.isClient(message.src())
            ? JsonWords.type(JsonWords.body(message.json())) + ", retried"
            : trail.words(message) + (message.isCopy() ? ", duplicate" : "");
    Line line =
        new Line(sentNanos, message.src(), Arrow.TO, message.dest(), what, List.of(message.id()));
    timeline.add(line.with(fate, !fate.isEmpty()), fate.isEmpty() ? message.endNanos() : sentNanos);
  }

  /**
   * Those of the nodes at issue, partitions that dropped something, and those in which a
   * transaction ran that did not see another.
   */
  private Stream<FaultEvent> faultsThatBear(List<Operation> operations, List<TracedMessage> told) {
    Set<String> effects = new HashSet<>(); // a repeated fault is told once
    return run.faults().stream()
        .filter(event ->
            event.nodes().isEmpty()
                ? told.stream()
                        .filter(message -> message.fate() == Fate.CUT)
                        .anyMatch(message -> isNextTo(event, message.endNanos()))
                    || !anomaly.dependencies().isEmpty()
                        && operations.stream().anyMatch(one -> isDuring(event, one))
                : operations.stream()
                        .filter(one -> event.nodes().contains(one.node()))
                        .anyMatch(one -> timeline.spans(event.timeNanos()) || isDuring(event, one))
                    && effects.add(event.effect()))
        .limit(MAX_EVENTS);
  }

  /** Whether an operation began in the middle of a fault: {@code n1 paused; c0 → n1 echo}. */
  private boolean isDuring(FaultEvent event, Operation operation) {
    return event.isStart()
        && event.timeNanos() <= operation.invokedNanos()
        && isNextTo(event, operation.invokedNanos());
  }

  /**
   * Whether it is the last event of its fault, and about the same nodes, before a moment, or the
   * first after it.
   */
  private boolean isNextTo(FaultEvent event, long nanos) {
    boolean isBefore = event.timeNanos() <= nanos;
    return run.faults().stream()
        .filter(other -> other.fault().equals(event.fault()))
        .filter(other -> event.nodes().isEmpty() || !disjoint(event.nodes(), other.nodes()))
        .filter(other -> other.timeNanos() <= nanos == isBefore)
        .noneMatch(
            other -> Math.abs(other.timeNanos() - nanos) < Math.abs(event.timeNanos() - nanos));
  }

  private void tell(FaultEvent event) {
    Line line = new Line(event.timeNanos(), "nemesis", Arrow.NONE, "", event.effect(), List.of());
    timeline.add(line, event.timeNanos());
  }
}
