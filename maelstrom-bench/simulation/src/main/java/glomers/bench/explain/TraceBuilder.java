package glomers.bench.explain;

import static glomers.bench.text.PlainText.format;
import static java.util.function.Predicate.not;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import glomers.bench.checker.Anomaly;
import glomers.bench.explain.Trace.Arrow;
import glomers.bench.explain.Trace.Line;
import glomers.bench.explain.Trace.Relevance;
import glomers.bench.history.Operation;
import glomers.bench.json.JsonSummary;
import glomers.bench.nemesis.FaultEvent;
import glomers.bench.network.Packet;
import glomers.bench.network.TracedMessage;
import glomers.bench.text.PlainText;
import glomers.bench.text.Seconds;
import glomers.bench.verdict.Event;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Turns events into the lines of a trace. It merges the events that can share a line. */
final class TraceBuilder {

  /** A group with more similar messages than this is folded into the line of its first message. */
  private static final int MAX_SIMILAR = 4;

  private static final int MAX_REASON_CHARS = 70;
  private static final long MIN_NOTED_DELAY_NANOS = 10_000_000;

  /** The resolution of a trace's times. */
  private static final long MIN_NOTED_REORDERING_NANOS = 1_000_000;

  /**
   * A line, and when its event took effect.
   *
   * @param isFolded whether the line stands for repeated messages. Its times are those of the first
   */
  private record Timed(Line line, long endNanos, boolean isFolded) {

    Timed(Line line, long endNanos) {
      this(line, endNanos, false);
    }
  }

  private final RecordQueries run;
  private final Anomaly anomaly;
  private final Subjects subjects;
  private final OperationText operationText;

  private final Map<Operation, Relevance> operations = new LinkedHashMap<>();
  private final Map<FaultEvent, Relevance> faults = new LinkedHashMap<>();
  private final Map<TracedMessage, Relevance> messages = new HashMap<>();
  private final Map<TracedMessage, Set<String>> remarks = new HashMap<>();

  /** The remarks on the requests that started operations. */
  private final Map<Operation, Set<String>> requestRemarks = new HashMap<>();

  /** The messages that an explanation names, which are never folded into an earlier line. */
  private final Set<TracedMessage> named = new HashSet<>();

  /** The messages that share the line of a message, because a node sent them to several peers. */
  private final Map<TracedMessage, List<TracedMessage>> bursts = new HashMap<>();

  TraceBuilder(RecordQueries run, Anomaly anomaly) {
    this.run = run;
    this.anomaly = anomaly;
    this.subjects = Subjects.of(anomaly);
    this.operationText = new OperationText(anomaly, TraceSelector.isSmall(run.record()));
  }

  /** Adds an event that an explanation is about. */
  void name(Event event) {
    require(event);
    if (event instanceof Event.Sent sent) {
      named.add(sent.message());
    }
  }

  /** Adds an event that must be shown, possibly in the line of a similar event. */
  void require(Event event) {
    switch (event) {
      case Event.Invoked invoked -> add(invoked.operation(), Relevance.REQUIRED);
      case Event.Fault fault -> add(fault.fault(), Relevance.REQUIRED);
      case Event.Sent(TracedMessage message, String remark) -> {
        add(message, Relevance.REQUIRED);
        if (!remark.isEmpty()) {
          remarks.computeIfAbsent(message, _ -> new LinkedHashSet<>()).add(remark);
        }
      }
    }
  }

  void add(Operation operation, Relevance relevance) {
    operations.merge(operation, relevance, TraceBuilder::higher);
  }

  void add(FaultEvent fault, Relevance relevance) {
    faults.merge(fault, relevance, TraceBuilder::higher);
  }

  void add(TracedMessage message, Relevance relevance) {
    messages.merge(message, relevance, TraceBuilder::higher);
  }

  /** Adds equal messages as one line, except for those that have a line already. */
  void addBurst(List<TracedMessage> equal) {
    List<TracedMessage> rest = equal.stream().filter(not(messages::containsKey)).toList();
    if (!rest.isEmpty()) {
      add(rest.getFirst(), Relevance.REACTION);
      bursts.put(rest.getFirst(), rest);
    }
  }

  private static Relevance higher(Relevance one, Relevance other) {
    return one.compareTo(other) <= 0 ? one : other;
  }

  /**
   * Returns the lines in chronological order, and simultaneous messages in the order of sending.
   */
  List<Line> lines() {
    List<Timed> timed = new ArrayList<>(messageLines()); // adds the operations of named requests
    operations.forEach((operation, relevance) -> timed.add(line(operation, relevance)));
    faults.forEach((fault, relevance) -> timed.add(line(fault, relevance)));
    return timed.stream()
        .sorted(
            Comparator.comparingLong((Timed one) -> one.line.timeNanos())
                .thenComparingInt(one -> rank(one.line))
                .thenComparingLong(one -> sendOrder(one.line))
                .thenComparingLong(Timed::endNanos))
        .map(one -> withDelay(one, timed))
        .toList();
  }

  /** Orders simultaneous lines: faults, then operations, then messages. */
  private static int rank(Line line) {
    return line.arrow() == Arrow.NONE ? 0 : line.operation().isPresent() ? 1 : 2;
  }

  /**
   * Returns the ID of a line's first message, or 0. The network numbers messages as it gets them.
   */
  private static long sendOrder(Line line) {
    return line.messages().isEmpty() ? 0 : line.messages().getFirst();
  }

  private Timed line(Operation operation, Relevance relevance) {
    String flaw = "";
    if (anomaly.noOrder().filter(order -> order.unplaced() == operation.index()).isPresent()) {
      flaw = "cannot be linearized";
    } else if (subjects.isMissingFrom(operation) && followsWrite(operation)) {
      flaw =
          (operation.isFinal() ? "still lacks " : "lacks ")
              + JsonSummary.cut(JsonSummary.bare(subjects.element().orElseThrow()));
    }
    Line line =
        new Line(
            operation.invokedNanos(),
            "c" + operation.process(),
            Arrow.TO,
            operation.node(),
            (operation.isRecovery() ? "recovery: " : "") + operationText.of(operation),
            withRemarks(flaw, requestRemarks.getOrDefault(operation, Set.of())),
            !flaw.isEmpty(),
            OptionalInt.of(operation.index()),
            List.of(),
            relevance,
            run.requestOf(operation).flatMap(run::placeOfReceiver).stream().toList());
    return new Timed(
        line, operation.isOk() ? operation.completedNanos() : operation.invokedNanos());
  }

  private boolean followsWrite(Operation read) {
    return operations.keySet().stream()
        .anyMatch(one -> subjects.isWrittenBy(one) && one.invokedNanos() <= read.completedNanos());
  }

  private static Timed line(FaultEvent fault, Relevance relevance) {
    long nanos = fault.timeNanos();
    return new Timed(
        new Line(
            nanos,
            "nemesis",
            Arrow.NONE,
            "",
            fault.effect(),
            "",
            false,
            OptionalInt.empty(),
            List.of(),
            relevance,
            List.of()),
        nanos);
  }

  private List<Timed> messageLines() {
    List<Message> shown = run.messages().filter(one -> messages.containsKey(one.traced())).toList();
    Set<Long> resends = MessageLog.resends(shown.stream().map(Message::traced).toList());
    Set<Message> merged = new HashSet<>();
    Map<Object, List<Timed>> similar = new LinkedHashMap<>();
    for (Message message : shown) {
      TracedMessage traced = message.traced();
      Optional<Operation> operation = operationStartedBy(message);
      if (operation.isPresent()) {
        add(operation.get(), messages.get(traced));
        requestRemarks.put(operation.get(), remarksOn(traced));
        continue;
      }
      if (merged.contains(message)) {
        continue;
      }
      Optional<Message> reply = message.reply().filter(this::sharesLineOfRequest);
      reply.ifPresent(merged::add);
      Timed timed = line(message, reply, resends.contains(traced.id()));
      Object kind =
          List.of(timed.line.ends(), message.type(), timed.line.fate(), timed.line.places());
      Object key = named.contains(traced) && similar.containsKey(kind) ? traced : kind;
      similar.computeIfAbsent(key, _ -> new ArrayList<>()).add(timed);
    }
    return similar.values().stream().flatMap(TraceBuilder::foldRepeats).toList();
  }

  /** Returns the operation whose first request a message is. Its line stands for the message. */
  private Optional<Operation> operationStartedBy(Message message) {
    return Optional.of(message)
        .filter(one -> one.isFromClient() && run.repetitionOf(one).isEmpty())
        .flatMap(run::operationOf)
        .filter(one -> one.node().equals(message.dest()))
        .filter(one -> one.began().equals(Seconds.of(message.sentNanos())))
        .filter(one -> !message.type().equals("commit_offsets"));
  }

  /** Returns whether a reply is unremarkable. An outline shows each message by itself. */
  private boolean sharesLineOfRequest(Message reply) {
    return reply.hasArrived()
        && run.rejectionOf(reply).isEmpty()
        && bursts.isEmpty()
        && !named.contains(reply.traced())
        && reply.reply().isEmpty()
        && reply.sender().equals(reply.request().orElseThrow().dest())
        && reply.dest().equals(reply.request().orElseThrow().sender());
  }

  private Timed line(Message message, Optional<Message> reply, boolean isResent) {
    TracedMessage traced = message.traced();
    List<TracedMessage> equal = bursts.getOrDefault(traced, List.of(traced));
    String fate =
        switch (traced.fate()) {
          case DELIVERED ->
              run.rejectionOf(message)
                  .map(reason -> "rejected: " + PlainText.cut(reason, MAX_REASON_CHARS))
                  .orElse("");
          case LOST -> "lost";
          case CUT -> "dropped by partition";
          case GONE ->
              "not delivered: "
                  + (Packet.isClient(message.dest())
                      ? "the client had stopped waiting"
                      : equal.size() > 1 ? "they are down" : message.dest() + " is down");
          case PENDING -> "in flight at the end";
        };
    String repeat =
        run.repetitionOf(message)
            .map(kind ->
                kind == RepeatedRequests.Kind.RETRIED ? ", retried" : ", forwarded by a node")
            .orElse(traced.isCopy() ? ", duplicate" : isResent ? ", resent" : "");
    Set<String> allRemarks = new LinkedHashSet<>(remarksOn(traced));
    reply.ifPresent(
        one -> remarksOn(one.traced()).forEach(remark -> allRemarks.add("reply " + remark)));
    Relevance relevance = messages.get(traced);
    if (reply.filter(one -> messages.get(one.traced()) == Relevance.REQUIRED).isPresent()) {
      relevance = Relevance.REQUIRED;
    }

    String text =
        (message.isSetup() ? message.type() + " msg_id=" + message.id() : text(message))
            + repeat
            + reply.map(one -> " → " + text(one)).orElse("");
    Line line =
        new Line(
            traced.isCopy() && !named.contains(traced) ? traced.endNanos() : traced.sentNanos(),
            equal.stream().map(TracedMessage::sender).distinct().sorted().collect(joining(" ")),
            Arrow.TO,
            equal.stream().map(TracedMessage::dest).distinct().collect(joining(" ")),
            text,
            withRemarks(fate, allRemarks),
            !fate.isEmpty(),
            OptionalInt.empty(),
            Stream.concat(equal.stream(), reply.map(Message::traced).stream())
                .map(TracedMessage::id)
                .toList(),
            relevance,
            places(message, reply));
    return new Timed(line, fate.isEmpty() ? traced.endNanos() : line.timeNanos());
  }

  /**
   * Names the sender's line and the receiver's. A reply that is shown by itself has the receiver's
   * line instead.
   */
  private List<String> places(Message message, Optional<Message> reply) {
    Optional<String> receiver =
        run.placeOfReceiver(message).filter(_ -> reply.equals(message.reply()));
    Optional<String> sender =
        run.placeOf(message).or(() -> receiver.filter(_ -> message.isBetweenNodes()).map(_ -> "?"));
    return Stream.concat(sender.stream(), receiver.stream()).toList();
  }

  private Set<String> remarksOn(TracedMessage message) {
    Set<String> all = new LinkedHashSet<>(remarks.getOrDefault(message, Set.of()));
    if (run.isUnread(message)) {
      all.add("not yet read when " + message.dest() + " failed");
    } else if (run.racedWithTimer(message)) {
      all.add("a timer was due too, and may have run first");
    }
    return all;
  }

  private static String withRemarks(String fate, Set<String> remarks) {
    return Stream.concat(Stream.of(fate), remarks.stream())
        .filter(not(String::isEmpty))
        .collect(joining(", "));
  }

  private String text(Message message) {
    String phase = run.isRecovery(message) ? "recovery: " : "";
    return phase
        + (message.type().isEmpty()
            ? message.text()
            : MessageText.of(message.body(), subjects::isIn));
  }

  /** Folds many equal messages, and many similar ones of the same relevance. */
  private static Stream<Timed> foldRepeats(List<Timed> group) {
    Map<Relevance, List<List<Timed>>> byRelevance =
        group.stream()
            .collect(groupingBy(one -> one.line.what(), LinkedHashMap::new, toList()))
            .values()
            .stream()
            .collect(groupingBy(TraceBuilder::highest, TreeMap::new, toList()));
    return byRelevance.values().stream()
        .flatMap(texts ->
            texts.size() > MAX_SIMILAR
                ? Stream.of(fold(texts.stream().flatMap(List::stream).toList(), " and similar"))
                : texts.stream()
                    .flatMap(equal ->
                        equal.size() > MAX_SIMILAR ? Stream.of(fold(equal, "")) : equal.stream()));
  }

  private static Relevance highest(List<Timed> group) {
    return group.stream()
        .map(one -> one.line.relevance())
        .reduce(TraceBuilder::higher)
        .orElseThrow();
  }

  private static Timed fold(List<Timed> similar, String suffix) {
    Line first = similar.getFirst().line;
    List<Long> ids =
        similar.stream().flatMap(one -> one.line.messages().stream()).distinct().toList();
    String text = format("%s%s, %,d times", first.what(), suffix, similar.size());
    return new Timed(
        first.with(text, first.fate(), ids, highest(similar)), similar.getFirst().endNanos, true);
  }

  /**
   * Adds the arrival or reply time to a line, if the order of the lines would mislead without it.
   */
  private static Line withDelay(Timed one, List<Timed> all) {
    Line line = one.line;
    if (!spansAnotherEvent(one, all) && !isReordered(one, all)) {
      return line;
    }
    String verb = line.operation().isPresent() ? "answered" : "arrives";
    String when = format("%s at %.3f s", verb, one.endNanos / 1e9);
    String fate = line.fate().isEmpty() ? when : when + ", " + line.fate();
    return line.with(line.what(), fate, line.messages(), line.relevance());
  }

  /** Returns whether another event happened at a line's receiver during a notable delay. */
  private static boolean spansAnotherEvent(Timed one, List<Timed> all) {
    Line line = one.line;
    return !one.isFolded
        && one.endNanos - line.timeNanos() >= MIN_NOTED_DELAY_NANOS
        && all.stream()
            .map(Timed::line)
            .filter(other -> other.who().equals(line.whom()) || other.whom().equals(line.whom()))
            .anyMatch(
                other -> line.timeNanos() < other.timeNanos() && other.timeNanos() < one.endNanos);
  }

  /** Returns whether a message reached its receiver after a simultaneous one that follows it. */
  private static boolean isReordered(Timed one, List<Timed> all) {
    Line line = one.line;
    return !line.messages().isEmpty()
        && all.stream()
            .filter(other -> other.line.timeNanos() == line.timeNanos())
            .filter(other -> sendOrder(other.line) > sendOrder(line))
            .filter(other -> other.line.whom().equals(line.whom()) && !other.line.isAnomalous())
            .anyMatch(other -> one.endNanos - other.endNanos >= MIN_NOTED_REORDERING_NANOS);
  }
}
