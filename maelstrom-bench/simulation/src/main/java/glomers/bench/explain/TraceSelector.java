package glomers.bench.explain;

import static java.util.function.Predicate.not;
import static java.util.stream.Collectors.toSet;

import glomers.bench.checker.Anomaly;
import glomers.bench.checker.Anomaly.NoOrder;
import glomers.bench.checker.AnomalyType;
import glomers.bench.explain.Trace.Relevance;
import glomers.bench.history.Operation;
import glomers.bench.nemesis.FaultEvent;
import glomers.bench.network.TracedMessage;
import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.node.log.LogLine;
import glomers.bench.recording.RunRecord;
import glomers.bench.text.PlainText;
import glomers.bench.verdict.Evidence;
import glomers.bench.verdict.RunVerdict;
import glomers.bench.verdict.WrongReplies;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Selects the events of a trace: the events of the explanations, the operations that show the
 * anomaly, the {@link Provenance} of their data, and the faults at that time. A small run also has
 * all its other events.
 */
public final class TraceSelector {

  /** An anomaly's description names at most this many operations. */
  static final int MAX_REQUIRED_OPERATIONS = 4;

  private static final int MAX_OF_A_TYPE = 3;
  private static final int MAX_TINY_OPERATIONS = 8;
  private static final int MAX_TINY_MESSAGES = 5_000;
  private static final int MAX_SHRUNK_OPERATIONS = 30;
  private static final int MAX_WRITES = 3;
  private static final int MAX_OPERATIONS = 10;
  private static final int MAX_FAILED_OPERATIONS = 2;
  private static final int MAX_MESSAGES = 4;
  private static final int MAX_FAULTS = 6;
  private static final int MAX_NEAR_GAP = 5;

  /** A handler that does not wait has logged its exception within this time. */
  private static final long MAX_HANDLING_NANOS = 100_000_000;

  private final RecordQueries run;
  private final Anomaly anomaly;
  private final Subjects subjects;
  private final TraceBuilder builder;

  /** The messages whose source lines say most about the anomaly, in that order. */
  private final List<Message> decisive = new ArrayList<>();

  /** When the anomaly had occurred. Later events cannot have caused it. */
  private final long endNanos;

  private TraceSelector(Anomaly anomaly, RecordQueries run) {
    this.run = run;
    this.anomaly = anomaly;
    this.subjects = Subjects.of(anomaly);
    this.builder = new TraceBuilder(run, anomaly);
    this.endNanos =
        run.record().failure().isPresent() || anomaly.type().equals("unseen")
            ? Long.MAX_VALUE
            : WrongReplies.evidence(anomaly).stream()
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
    return new TraceSelector(anomaly, new RecordQueries(record)).build(verdict.evidence());
  }

  /**
   * Returns a trace for each anomaly, in order. The first trace shows the events of the
   * explanations, and only the first few of each type have lines.
   */
  public static List<Trace> ofAnomalies(RunVerdict verdict, RunRecord record) {
    RecordQueries run = new RecordQueries(record);
    Map<AnomalyType, Integer> counts = new HashMap<>();
    List<Trace> traces = new ArrayList<>();
    for (Anomaly anomaly : verdict.anomalies()) {
      Evidence evidence = traces.isEmpty() ? verdict.evidence() : Evidence.NONE;
      traces.add(
          counts.merge(anomaly.kind(), 1, Integer::sum) <= MAX_OF_A_TYPE
              ? new TraceSelector(anomaly, run).build(evidence)
              : Trace.empty(anomaly));
    }
    return traces;
  }

  /** Returns whether a run is small enough for its trace to have all of its operations. */
  static boolean isSmall(RunRecord record) {
    return record.messages().size() <= MAX_TINY_MESSAGES
        && record.checkedHistory().stream().filter(not(Operation::isFinal)).count()
            <= (isShrunk(record) ? MAX_SHRUNK_OPERATIONS : MAX_TINY_OPERATIONS);
  }

  static boolean isShrunk(RunRecord record) {
    return record.timing().length() != RunRecord.Length.COMPLETE;
  }

  /** Returns whether a run is a small plan with adaptive faults, whose trace is an outline. */
  private static boolean isOutlined(RunRecord record) {
    return record.messages().size() <= MAX_TINY_MESSAGES
        && record
            .plan()
            .filter(plan -> plan.operations().size() <= MAX_SHRUNK_OPERATIONS)
            .filter(plan -> plan.options().adversity().isAdaptive())
            .isPresent();
  }

  private Trace build(Evidence evidence) {
    evidence.explanations().forEach(one -> one.events().forEach(builder::name));
    boolean isOutlined = isOutlined(run.record());
    evidence.disturbances().forEach(builder::require);
    List<Operation> operations = addOperations();
    run.record().failure().ifPresent(failure -> addLastReceived(failure.ended()));
    firstLineOfException().ifPresent(line -> addHandledMessage(line.node(), line.timeNanos()));
    addProbesBeforeCrash();
    List<Message> sources = addSources(operations);
    if (isSmall(run.record()) || isOutlined) {
      run.operations().filter(not(Operation::isFinal)).forEach(this::addWithCommit);
      run.record().faults().stream()
          .filter(event -> event.timeNanos() <= endNanos)
          .forEach(event -> builder.add(event, Relevance.RELATED));
      if (isOutlined) {
        addOutline();
      } else if (!run.record().isRunaway()) {
        addAllMessages();
      }
    } else {
      selectFaults(operations, sources).forEach(one -> builder.add(one, Relevance.RELATED));
    }
    List<String> notes =
        evidence.notes().isEmpty()
            ? List.of()
            : List.of("(In this run, " + PlainText.list(evidence.notes(), MAX_MESSAGES) + ".)");
    return new Trace(
        anomaly.description(),
        builder.lines(),
        notes,
        Snippets.select(run, evidence.explanations(), decisive));
  }

  // ------------------------------------------------------------------------------------ operations

  /**
   * Adds the anomaly's own operations, the writes of its values, and other reads that lack them.
   */
  private List<Operation> addOperations() {
    List<Operation> own = own(anomaly);
    List<Operation> required = required(anomaly);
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

  /** Adds an operation of a small run, and the commit that a Kafka client sends after a poll. */
  private void addWithCommit(Operation operation) {
    // Any update may have changed a computed value, but not a copied one.
    boolean mayHaveChanged = !operation.input().isNull() && subjects.versions().findAny().isEmpty();
    Relevance relevance =
        operation.invokedNanos() > endNanos
            ? Relevance.BACKGROUND
            : mayHaveChanged ? Relevance.RELATED : Relevance.REACTION;
    builder.add(operation, relevance);
    run.commitOf(operation)
        .filter(_ -> operation.function().equals("poll"))
        .ifPresent(commit -> builder.add(commit.traced(), relevance));
  }

  private static List<Operation> own(Anomaly anomaly) {
    return WrongReplies.evidence(anomaly).stream()
        .filter(not(Subjects.of(anomaly)::isWriteOfAnother))
        .toList();
  }

  /** Returns the operations that every trace of an anomaly shows. */
  static List<Operation> required(Anomaly anomaly) {
    List<Operation> own = own(anomaly);
    return own.stream().noneMatch(Operation::isOk)
        ? own.stream().limit(MAX_FAILED_OPERATIONS).toList()
        : Stream.concat(own.stream().limit(MAX_REQUIRED_OPERATIONS - 1), last(own, 1).stream())
            .toList();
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

  // -------------------------------------------------------------------------------------- messages

  private Stream<Message> serverMessages() {
    return run.serverMessages().filter(one -> one.sentNanos() <= endNanos);
  }

  /** Adds the last probes that sent data, because no anomaly names the operations of a crash. */
  private void addProbesBeforeCrash() {
    List<Operation> probes =
        run.record().history().stream()
            .filter(one -> one.isRecovery() && !one.input().isNull())
            .filter(_ -> run.record().failure().filter(RunRecord.Failure::isCrash).isPresent())
            .toList();
    last(probes, MAX_WRITES).forEach(one -> builder.add(one, Relevance.RELATED));
  }

  /**
   * Adds what a node received, and did not answer, just before it exited, and what led to the last
   * of these messages.
   */
  private void addLastReceived(String node) {
    List<Message> received = last(run.unansweredTail(node), MAX_MESSAGES);
    for (Message latest : last(received, 1)) {
      builder.add(latest.traced(), Relevance.REQUIRED);
      latest
          .request()
          .flatMap(run::accessOf)
          .flatMap(KvAccess::lastWrite)
          .or(() -> run.handlers().trigger(latest))
          .ifPresent(source -> {
            builder.add(source.traced(), Relevance.REQUIRED);
            if (latest.isReply()) {
              decisive.add(source);
            }
          });
    }
    for (Message message : received.reversed()) {
      builder.add(message.traced(), Relevance.RELATED);
      decisive.add(message);
      message.request().ifPresent(request -> builder.add(request.traced(), Relevance.RELATED));
    }
  }

  /** Prefers the exception of a node that stopped replying, because the reasons quote that one. */
  private Optional<LogLine> firstLineOfException() {
    RunRecord record = run.record();
    String hung = record.finalState().unanswered().request().map(one -> one.node()).orElse("");
    String exception = record.finalState().exceptions().get(hung);
    long beganNanos = record.timing().beganNanos();
    Optional<LogLine> earliest =
        record
            .logs()
            .exceptions()
            .map(one -> new LogLine(one.firstNanos() - beganNanos, one.node(), one.first()));
    return record.logs().lines().stream()
        .filter(line -> exception != null && line.node().equals(hung))
        .filter(line -> !line.text().isBlank() && exception.startsWith(line.text()))
        .findFirst()
        .or(() -> earliest);
  }

  /**
   * Adds the message whose handler reached the line of a node's exception. If that was not
   * recorded, adds the message that the node had just received.
   */
  private void addHandledMessage(String node, long nanos) {
    if (nanos >= run.endNanos() && !run.hasExited(node)) {
      return; // a future had caught the exception, and the bench logged it after the run
    }
    List<Message> received = run.receivedUntil(node, nanos);
    Stream<Message> recorded = received.stream().filter(run::hasReachedCrash);
    Stream<Message> recent =
        received.stream()
            .filter(one -> !run.isUnread(one.traced()))
            .takeWhile(one -> nanos - one.arrivedNanos() <= MAX_HANDLING_NANOS);
    Stream.concat(recorded, recent)
        .findFirst()
        .ifPresent(one ->
            builder.name(
                one.event(run.hasExited(node) ? "" : "then " + node + " logged its exception")));
  }

  /** Adds the messages that the anomaly's data came from, and returns them. */
  private List<Message> addSources(List<Operation> operations) {
    Provenance provenance = Provenance.of(run, anomaly, endNanos);
    Map<Message, Relevance> sources = provenance.select();
    sources.forEach((message, relevance) -> {
      builder.add(message.traced(), relevance);
      message.request().ifPresent(request -> builder.add(request.traced(), relevance));
    });
    provenance.firstWrong().ifPresent(decisive::add);
    // An anomaly may name only the write, although the reads that lack its value are the wrong
    // replies.
    List<Message> replies =
        Stream.concat(
                operations.stream().filter(this::lacksSubject),
                required(anomaly).reversed().stream())
            .filter(not(this::lacksWhatNeverArrived))
            .flatMap(one -> run.requestOf(one).flatMap(Message::reply).stream())
            .toList();
    // A final read usually only shows the state that earlier messages have left.
    if (WrongReplies.evidence(anomaly).stream().anyMatch(Operation::isFinal)) {
      sources.keySet().stream()
          .filter(one -> one.isBetweenNodes() && one.request().isEmpty() || isUpdate(one))
          .min(Comparator.comparing(Message::isToService).thenComparing(sources::get))
          .ifPresent(decisive::add);
    }
    replies.stream().limit(1).forEach(decisive::add);
    sources.keySet().stream()
        .sorted(
            Comparator.comparing((Message one) -> !isUpdate(one.request().orElse(one)))
                .thenComparing(sources::get)
                .thenComparing(Message::isFromClient))
        .map(one -> one.isFromClient() ? one.reply().orElse(one) : one.request().orElse(one))
        .forEach(decisive::add);
    decisive.addAll(replies);
    return List.copyOf(sources.keySet());
  }

  /** Returns whether a read's node never received the missing data, so its reply is not the bug. */
  private boolean lacksWhatNeverArrived(Operation read) {
    Predicate<Message> isFinalRead =
        one -> run.operationOf(one).filter(Operation::isFinal).isPresent();
    return (lacksSubject(read) || read.isFinal() && read.isOk() && !WrongReplies.prove(anomaly))
        && run.isComplete()
        && run.receivedUntil(read.node(), read.completedNanos()).stream()
            .filter(one -> !one.isSetup() && !isFinalRead.test(one))
            .noneMatch(
                subjects.versions().findAny().isPresent()
                    ? subjects::hasValueIn
                    : Message::hasData);
  }

  private static boolean isUpdate(Message request) {
    return request.isToService() && !request.type().equals("read");
  }

  /** Adds the messages between servers, and the clients' retries, which are not operations. */
  private void addAllMessages() {
    serverMessages().forEach(one -> builder.add(one.traced(), Relevance.BACKGROUND));
    run.messages()
        .filter(one -> run.repetitionOf(one).isPresent())
        .forEach(one -> builder.add(one.traced(), Relevance.RELATED));
  }

  /** Adds the messages with which nodes take new roles, as in an election. */
  private void addOutline() {
    Set<TracedMessage> reactions =
        run.operations().flatMap(this::firstSentAfter).map(Message::traced).collect(toSet());
    long paceNanos = (long) (1e9 * run.record().options().adversity().nemesisIntervalSeconds());
    KeyMessages.select(serverMessages().map(Message::traced).toList(), paceNanos, reactions)
        .forEach(builder::addBurst);
  }

  /** Returns the first message that an operation's node sent to each peer after the request. */
  private Stream<Message> firstSentAfter(Operation operation) {

    Set<String> links = new HashSet<>();
    return serverMessages()
        .filter(one ->
            one.sentNanos() >= operation.invokedNanos() && one.sender().equals(operation.node()))
        .filter(one -> one.isBetweenNodes() && !one.isReply() && links.add(one.link()));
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
