package glomers.bench.explain;

import static java.util.function.Predicate.not;
import static java.util.stream.Collectors.toSet;

import glomers.bench.checker.Anomaly;
import glomers.bench.checker.Anomaly.NoOrder;
import glomers.bench.checker.AnomalyType;
import glomers.bench.explain.Trace.Relevance;
import glomers.bench.history.Operation;
import glomers.bench.network.TracedMessage;
import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.run.Evidence;
import glomers.bench.run.FaultEvent;
import glomers.bench.run.RunRecord;
import glomers.bench.run.RunVerdict;
import glomers.bench.text.PlainText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Selects the events of a trace. These are the events of the explanations, the operations that show
 * the anomaly, and some context: the faults at that time, and the messages that the nodes exchanged
 * around those operations. Messages are selected by their time and route, never by their contents.
 * For a tiny run, the context is the whole run.
 */
public final class Tracer {

  /** An anomaly's description names at most this many operations. */
  static final int MAX_REQUIRED_OPERATIONS = 4;

  private static final int MAX_OF_A_TYPE = 3;
  private static final int MAX_TINY_OPERATIONS = 8;
  private static final int MAX_TINY_MESSAGES = 5_000;
  private static final int MAX_OUTLINED_OPERATIONS = 30;
  private static final int MAX_WRITES = 3;
  private static final int MAX_OPERATIONS = 10;
  private static final int MAX_FAILED_OPERATIONS = 2;
  private static final int MAX_MESSAGES = 4;
  private static final int MAX_FAULTS = 6;
  private static final int MAX_NEAR_GAP = 5;
  private static final long MAX_REJECTED_AGE_NANOS = 5_000_000_000L;

  private final RecordedRun run;
  private final Anomaly anomaly;
  private final Subjects subjects;
  private final TraceBuilder builder;

  /** When the anomaly had occurred. Later events cannot have caused it. */
  private final long endNanos;

  private Tracer(Anomaly anomaly, RecordedRun run) {
    this.run = run;
    this.anomaly = anomaly;
    this.subjects = Subjects.of(anomaly.subject());
    this.builder = new TraceBuilder(run, anomaly);
    this.endNanos =
        run.record().failure().isPresent() || anomaly.type().equals("unseen")
            ? Long.MAX_VALUE
            : FailedRun.operations(anomaly).stream()
                .map(Operation::completedNanos)
                .max(Long::compare)
                .or(() ->
                    run.record().logs().conflicts().stream()
                        .map(conflict -> conflict.second().timeNanos())
                        .findFirst())
                .orElse(Long.MAX_VALUE);
  }

  /** Returns the trace of a failed run, which shows the events of its explanations. */
  public static Trace of(RunVerdict verdict, RunRecord record) {
    Anomaly anomaly =
        verdict
            .decisiveAnomaly()
            .orElseGet(() ->
                new Anomaly(
                    AnomalyType.ours("none"),
                    record.failure().map(RunRecord.Failure::sentence).orElse(""),
                    List.of()));
    return new Tracer(anomaly, new RecordedRun(record)).build(verdict.evidence());
  }

  /**
   * Returns a trace for each anomaly, in order. The first trace shows the events of the
   * explanations, and only the first few of each type have lines.
   */
  public static List<Trace> ofAnomalies(RunVerdict verdict, RunRecord record) {
    RecordedRun run = new RecordedRun(record);
    Map<AnomalyType, Integer> counts = new HashMap<>();
    List<Trace> traces = new ArrayList<>();
    for (Anomaly anomaly : verdict.anomalies()) {
      Evidence evidence = traces.isEmpty() ? verdict.evidence() : Evidence.NONE;
      traces.add(
          counts.merge(anomaly.kind(), 1, Integer::sum) <= MAX_OF_A_TYPE
              ? new Tracer(anomaly, run).build(evidence)
              : Trace.empty(anomaly));
    }
    return traces;
  }

  /** Returns whether a run is a small plan with adaptive faults, whose trace is an outline. */
  static boolean isOutlined(RunRecord record) {
    return record.messages().size() <= MAX_TINY_MESSAGES
        && record
            .plan()
            .filter(plan -> plan.operations().size() <= MAX_OUTLINED_OPERATIONS)
            .filter(plan -> plan.options().adversity().isAdaptive())
            .isPresent();
  }

  private Trace build(Evidence evidence) {
    evidence.explanations().forEach(one -> one.events().forEach(builder::name));
    boolean isOutlined = isOutlined(run.record());
    evidence.disturbances().forEach(builder::require);
    List<Operation> operations = addOperations();
    run.record().failure().ifPresent(failure -> addLastReceived(failure.ended()));

    List<Operation> ordinary = run.operations().filter(not(Operation::isFinal)).toList();
    boolean isTiny =
        ordinary.size() <= MAX_TINY_OPERATIONS
            && run.record().messages().size() <= MAX_TINY_MESSAGES;
    if (isTiny || isOutlined) {
      List<Operation> earlier =
          ordinary.stream().filter(one -> one.invokedNanos() <= endNanos).toList();
      earlier.forEach(one -> builder.add(one, Relevance.RELATED));
      run.record().faults().stream()
          .filter(event -> event.timeNanos() <= endNanos)
          .forEach(event -> builder.add(event, Relevance.RELATED));
      if (isOutlined) {
        addOutline();
      } else {
        addAllMessages(earlier, operations);
      }
    } else {
      List<Message> messages = selectMessages(operations).toList();
      messages.forEach(one -> builder.add(one.traced(), Relevance.REACTION));
      selectFaults(operations, messages).forEach(one -> builder.add(one, Relevance.RELATED));
    }

    List<String> notes =
        evidence.notes().isEmpty()
            ? List.of()
            : List.of("(In this run, " + PlainText.list(evidence.notes(), MAX_MESSAGES) + ".)");
    return new Trace(anomaly.description(), builder.lines(), notes);
  }

  // ------------------------------------------------------------------------------------ operations

  /**
   * Adds the anomaly's own operations, the writes of its values, and other reads that lack them.
   */
  private List<Operation> addOperations() {
    List<Operation> own =
        FailedRun.operations(anomaly).stream().filter(not(this::isWriteOfAnother)).toList();
    List<Operation> required =
        own.stream().noneMatch(Operation::isOk)
            ? own.stream().limit(MAX_FAILED_OPERATIONS).toList()
            : Stream.concat(own.stream().limit(MAX_REQUIRED_OPERATIONS - 1), last(own, 1).stream())
                .toList();
    required.forEach(one -> builder.add(one, Relevance.REQUIRED));

    Map<String, Operation> lacking = new LinkedHashMap<>();
    run.operations()
        .filter(one -> one.isFinal() && lacksSubject(one))
        .forEach(one -> lacking.put(one.node(), one));
    own.forEach(one -> lacking.remove(one.isFinal() ? one.node() : ""));
    List<Operation> writes =
        run.operations()
            .filter(one -> one.invokedNanos() <= endNanos && subjects.isWrittenBy(one))
            .toList();
    List<Operation> all =
        Stream.of(
                required.stream(),
                anomaly.noOrder().stream().flatMap(this::nearTheGap),
                rejectedWrites(),
                last(writes, MAX_WRITES).stream(),
                own.stream().filter(Operation::isOk).limit(MAX_OPERATIONS),
                lacking.values().stream().limit(MAX_WRITES))
            .flatMap(some -> some)
            .distinct()
            .sorted(Comparator.comparingLong(Operation::invokedNanos))
            .toList();
    all.forEach(one -> builder.add(one, Relevance.RELATED));
    return all;
  }

  /** Returns whether an operation adds an element other than the one that the trace follows. */
  private boolean isWriteOfAnother(Operation operation) {
    return subjects.element().isPresent()
        && Set.of("broadcast", "add").contains(operation.function())
        && !subjects.isWrittenBy(operation);
  }

  /** Returns whether a read lacks the anomaly's element, or is a poll for its unseen message. */
  private boolean lacksSubject(Operation read) {
    return subjects.isMissingFrom(read)
        || anomaly.type().equals("unseen")
            && read.function().equals("poll")
            && subjects.keys().stream().anyMatch(read.input().path("offsets")::has);
  }

  private static <T> List<T> last(List<T> all, int count) {
    return all.subList(Math.max(0, all.size() - count), all.size());
  }

  /** Selects the last operations that could be linearized, and those concurrent with the next. */
  private Stream<Operation> nearTheGap(NoOrder order) {
    List<Integer> near =
        Stream.of(order.prefix().reversed(), order.concurrent())
            .flatMap(some -> some.stream().limit(MAX_NEAR_GAP))
            .toList();
    return anomaly.operations().stream().filter(one -> near.contains(one.index()));
  }

  /**
   * Selects the last writes that got a definite error although the nonlinearizable operation
   * observed their value. The anomaly does not list them, because the checker assumes that such
   * writes did not happen.
   */
  private Stream<Operation> rejectedWrites() {
    if (anomaly.noOrder().isEmpty() || FailedRun.operations(anomaly).isEmpty()) {
      return Stream.of();
    }
    Operation unplaced = FailedRun.operations(anomaly).getFirst();
    boolean isCas = unplaced.function().equals("cas");
    JsonNode observed = isCas ? unplaced.input().path(1).path(0) : unplaced.output().path(1);
    List<Operation> rejected =
        run.operations()
            .filter(one -> one.outcome() == Operation.Outcome.FAIL)
            .filter(one -> one.errorKind() == Operation.ErrorKind.REFUSED)
            .filter(one -> one.invokedNanos() >= endNanos - MAX_REJECTED_AGE_NANOS)
            .filter(one -> one.invokedNanos() <= endNanos)
            .filter(one -> one.input().path(0).equals(unplaced.input().path(0)))
            .filter(one -> !observed.isNull() && observed.equals(valueWritten(one)))
            .toList();
    return last(rejected, MAX_FAILED_OPERATIONS).stream();
  }

  private static JsonNode valueWritten(Operation write) {
    JsonNode value = write.input().path(1);
    return write.function().equals("cas") ? value.path(1) : value;
  }

  // -------------------------------------------------------------------------------------- messages

  private Stream<Message> serverMessages() {
    return run.serverMessages().filter(one -> one.sentNanos() <= endNanos);
  }

  /** Adds what a node received, and did not answer, just before it exited. */
  private void addLastReceived(String node) {
    for (Message message : last(run.unansweredTail(node), MAX_MESSAGES)) {
      builder.add(message.traced(), Relevance.RELATED);
      message.request().ifPresent(request -> builder.add(request.traced(), Relevance.RELATED));
    }
  }

  /** Adds every message between servers, and the clients' retries, which are not operations. */
  private void addAllMessages(List<Operation> ordinary, List<Operation> shown) {
    serverMessages().forEach(one -> builder.add(one.traced(), Relevance.BACKGROUND));
    Stream.concat(
            run.messages().filter(run::isRetry),
            serverMessages().filter(one -> one.traced().fate().isMissed()))
        .forEach(one -> builder.add(one.traced(), Relevance.RELATED));

    // A write that no client waits for, such as that of a retried request, is easily overlooked.
    serverMessages()
        .filter(one -> one.isToService() && one.hasArrived() && one.sentNanos() >= 0)
        .filter(
            one -> run.operations().noneMatch(any -> RecordedRun.isDuring(any, one.sentNanos())))
        .filter(one -> KvAccess.written(one).isPresent())
        .limit(MAX_WRITES)
        .forEach(one -> builder.add(one.traced(), Relevance.RELATED));

    Stream.of(
            ordinary.stream().flatMap(one -> Stream.concat(during(one), firstSentAfter(one))),
            shown.stream().flatMap(one -> last(during(one).toList(), MAX_MESSAGES).stream()),
            commits(shown))
        .flatMap(some -> some)
        .forEach(one -> builder.add(one.traced(), Relevance.REACTION));
  }

  /** Adds the messages with which nodes take new roles, as in an election. */
  private void addOutline() {
    Set<TracedMessage> reactions =
        run.operations().flatMap(this::firstSentAfter).map(Message::traced).collect(toSet());
    long paceNanos = (long) (1e9 * run.record().options().adversity().nemesisIntervalSeconds());
    KeyMessages.select(serverMessages().map(Message::traced).toList(), paceNanos, reactions)
        .forEach(builder::addBurst);
  }

  /** Selects a few of the messages around the operations of a large run. */
  private Stream<Message> selectMessages(List<Operation> operations) {
    List<Operation> own = FailedRun.operations(anomaly);
    if (own.stream().noneMatch(Operation::isOk)) {
      return own.stream().limit(1).flatMap(this::during).limit(MAX_MESSAGES);
    }
    Operation wrong = own.getLast();
    List<String> readers = last(own, 2).stream().map(Operation::node).toList();
    Stream<Message> handling =
        last(own, 2).stream()
            .flatMap(one ->
                last(during(one).filter(not(Message::isReply)).toList(), MAX_MESSAGES).stream());
    Stream<Message> spreading =
        operations.stream()
            .filter(
                one -> subjects.isWrittenBy(one) && !readers.stream().allMatch(one.node()::equals))
            .limit(1)
            .flatMap(write -> spreading(write, readers));

    // A counter's read reflects all earlier updates, so the latest ones are the most telling.
    Stream<Message> latest =
        last(
            serverMessages()
                .filter(one -> subjects.items().isEmpty() && one.isBetweenNodes() && !one.isReply())
                .filter(one -> one.dest().equals(wrong.node()))
                .toList(),
            MAX_MESSAGES)
            .stream();
    return Stream.of(handling, spreading, latest, commits(operations)).flatMap(some -> some);
  }

  /** Selects the first messages after a write, from its node and to the nodes that read. */
  private Stream<Message> spreading(Operation write, List<String> readers) {
    Predicate<Message> isToReader =
        one -> readers.contains(one.dest()) && !one.dest().equals(write.node());
    return Stream.concat(
        firstSentAfter(write)
            .sorted(Comparator.comparing(one -> !isToReader.test(one)))
            .limit(MAX_MESSAGES),
        firstOnEachLink(write, isToReader)
            .sorted(Comparator.comparing(Message::hasArrived))
            .limit(MAX_MESSAGES));
  }

  /** Returns the messages that a node exchanged with servers while it handled an operation. */
  private Stream<Message> during(Operation operation) {
    return serverMessages()
        .filter(one -> RecordedRun.isDuring(operation, one.sentNanos()))
        .filter(one -> one.src().equals(operation.node()) || one.dest().equals(operation.node()));
  }

  /** Returns the first message that an operation's node sent to each peer after the request. */
  private Stream<Message> firstSentAfter(Operation operation) {
    return firstOnEachLink(operation, one -> one.src().equals(operation.node()));
  }

  private Stream<Message> firstOnEachLink(Operation since, Predicate<Message> filter) {
    Set<String> links = new HashSet<>();
    return serverMessages()
        .filter(one -> one.sentNanos() >= since.invokedNanos() && filter.test(one))
        .filter(one -> one.isBetweenNodes() && !one.isReply() && links.add(one.link()));
  }

  /**
   * Selects the last offset commits for the anomaly's key during the anomaly. They are shown as
   * messages, because they are not separate operations in the history.
   */
  private Stream<Message> commits(List<Operation> operations) {
    if (operations.isEmpty() || Set.of("lost-write", "unseen").contains(anomaly.type())) {
      return Stream.of(); // these last until the final polls, whose commits are irrelevant
    }
    List<Message> commits =
        run.messages()
            .filter(one -> one.isFromClient() && one.type().equals("commit_offsets"))
            .filter(one -> one.sentNanos() >= operations.getFirst().invokedNanos())
            .filter(one -> one.sentNanos() <= endNanos)
            .filter(one -> subjects.keys().stream().anyMatch(one.body().path("offsets")::has))
            .toList();
    return last(commits, 2).stream();
  }

  // ---------------------------------------------------------------------------------------- faults

  /**
   * Selects the faults of the nodes involved, the partitions that dropped a selected message, and
   * the partitions during which a failed or misordered operation began.
   */
  private Stream<FaultEvent> selectFaults(List<Operation> operations, List<Message> messages) {
    boolean partitionsMatter =
        !anomaly.dependencies().isEmpty()
            || anomaly.noOrder().isPresent()
            || operations.stream().noneMatch(Operation::isOk);
    Predicate<FaultEvent> isRelevantPartition =
        event ->
            messages.stream()
                    .filter(message -> message.traced().fate() == Fate.CUT)
                    .anyMatch(message -> isActive(event, message.arrivedNanos()))
                || partitionsMatter
                    && operations.stream().anyMatch(one -> isActive(event, one.invokedNanos()));
    Predicate<FaultEvent> isRelevantNodeFault =
        event ->
            operations.stream()
                .filter(one -> event.nodes().contains(one.node()))
                .anyMatch(one ->
                    isActive(event, one.invokedNanos())
                        || event.timeNanos() >= operations.getFirst().invokedNanos());
    Set<String> effects = new HashSet<>(); // a repeated fault is shown once
    return run.record().faults().stream()
        .filter(event -> event.timeNanos() <= endNanos)
        .filter(event ->
            (event.nodes().isEmpty() ? isRelevantPartition : isRelevantNodeFault).test(event))
        .filter(event -> event.nodes().isEmpty() || effects.add(event.effect()))
        .limit(MAX_FAULTS);
  }

  /** Returns whether an event starts a fault that has not ended by the given time. */
  private boolean isActive(FaultEvent start, long nanos) {
    return start.isStart()
        && start.timeNanos() <= nanos
        && run.record().faults().stream()
            .filter(other -> other.kind() == start.kind())
            .filter(other ->
                start.nodes().isEmpty() || !Collections.disjoint(start.nodes(), other.nodes()))
            .noneMatch(
                other -> other.timeNanos() > start.timeNanos() && other.timeNanos() <= nanos);
  }
}
