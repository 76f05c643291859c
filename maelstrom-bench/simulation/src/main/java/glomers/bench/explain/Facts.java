package glomers.bench.explain;

import static glomers.bench.text.PlainText.format;

import glomers.bench.checker.Anomaly;
import glomers.bench.history.Operation;
import glomers.bench.recording.RunRecord;
import glomers.bench.text.Seconds;
import glomers.bench.verdict.Event;
import glomers.bench.verdict.Explanation;
import glomers.bench.verdict.Explanation.Topic;
import glomers.bench.verdict.WrongReplies;
import glomers.bench.workload.WorkloadKind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Selects the recorded fact that says most about a failure. A fact makes no claim about a cause.
 */
final class Facts {

  /** Operations that a node can complete without any other node. */
  private static final Set<String> LOCAL_FUNCTIONS = Set.of("echo", "generate");

  /** Neither contention on a key nor a queue of input stalls a correct node for this long. */
  private static final long MIN_STUCK_NANOS = 1_000_000_000;

  private static final int KEY_DOES_NOT_EXIST = 20;

  private final FailureQueries failed;
  private final RecordQueries run;

  private Facts(FailureQueries failed) {
    this.failed = failed;
    this.run = failed.recorded();
  }

  /** Returns an event that is wrong in itself or, failing that, a notable one. */
  static Optional<Explanation> find(FailureQueries failed) {
    Facts facts = new Facts(failed);
    RecordQueries run = failed.recorded();
    return ofAbort(run)
        .or(() -> Optional.of(run).filter(_ -> failed.isAboutAvailability()).flatMap(Storm::find))
        .or(() ->
            ProtocolErrors.rejection(run)
                .filter(_ -> failed.isAboutAvailability() || failed.isAboutFinalState()))
        .or(facts::unparsedInput)
        .or(facts::stuckCas)
        .or(() -> Onset.of(failed))
        .or(() -> RefusedCommits.find(failed))
        .or(facts::malformedReply)
        .or(() -> ProtocolErrors.missingType(run))
        .or(facts::noMessages)
        .or(facts::overwrite)
        .or(facts::successAfterFailure)
        .or(() -> Obstacles.stuckLock(run))
        .or(() -> ProtocolErrors.reusedId(run))
        .or(facts::silenceAfterUpdate);
  }

  /**
   * Returns a fact about a run on which no experiments were made. It may be a stale read or a
   * dropped message, which are otherwise named only as confirmed causes.
   */
  static Optional<Explanation> untested(FailureQueries failed) {
    Facts facts = new Facts(failed);
    return find(failed).or(facts::staleRead).or(facts::lastMessageDropped);
  }

  /** Returns the event that aborted a run, if the reason for the abort does not show it. */
  static Optional<Explanation> ofAbort(RecordQueries run) {
    return run.record().isRunaway() ? Storm.find(run) : ProtocolErrors.ofAbortedRun(run);
  }

  static Optional<Explanation> wrongReplyBeforeAbort(FailureQueries failed) {
    return failed
        .anomalyBeforeAbort()
        .map(anomaly ->
            new Explanation(
                Topic.OTHER,
                anomaly.reason(),
                WrongReplies.evidence(anomaly).reversed().stream()
                    .limit(TraceSelector.MAX_REQUIRED_OPERATIONS)
                    .<Event>map(Event.Invoked::new)
                    .toList()));
  }

  /**
   * Finds a message that a node left unparsed while it waited for more input. An exception or a
   * blocked thread of that node says more.
   */
  private Optional<Explanation> unparsedInput() {
    if (failed.isAborted() || !failed.isAboutAvailability() && !failed.isAboutFinalState()) {
      return Optional.empty();
    }
    RunRecord record = run.record();
    return run.messages()
        .filter(one -> record.origins().unparsed().contains(one.traced().id()))
        .filter(one -> one.arrivedNanos() + MIN_STUCK_NANOS <= run.endNanos())
        .filter(one ->
            !run.wasStopped(one.dest(), one.arrivedNanos(), one.arrivedNanos() + MIN_STUCK_NANOS))
        .filter(one -> !record.finalState().exceptions().containsKey(one.dest()))
        .filter(one ->
            record.finalState().blockedThreads().getOrDefault(one.dest(), List.of()).isEmpty())
        .findFirst()
        .map(one ->
            new Explanation(
                Topic.UNREAD_INPUT,
                format(
                    "%s received %s, but waited for more input without parsing that line.",
                    one.dest(), one.asReceived()),
                List.of(one.event("left unread"))));
  }

  /** Finds a key on which a node's cas kept failing while its client waited. */
  private Optional<Explanation> stuckCas() {
    if (!run.isComplete() || failed.isAborted() || !failed.isAboutAvailability()) {
      return Optional.empty();
    }
    Map<List<Object>, List<KvAccess>> streaks = new LinkedHashMap<>();
    for (KvAccess access : run.kvAccesses()) {
      if (access.isFailedCas() && access.lastWrite().isPresent()) {
        streaks
            .computeIfAbsent(
                List.of(access.request().sender(), access.lastWrite().get()),
                _ -> new ArrayList<>())
            .add(access);
      }
    }
    for (List<KvAccess> streak : streaks.values()) {
      Message first = streak.getFirst().request();
      Message write = streak.getFirst().lastWrite().orElseThrow();
      long nanos = streak.getLast().request().sentNanos() - first.sentNanos();
      if (nanos >= MIN_STUCK_NANOS && isWhileClientWaits(first, failed.operations().stream())) {
        String sentence =
            format(
                "%s. Then %,d cas requests of %s on that key failed over %s, the first%s, with no write in between.",
                write.asSent(), streak.size(), first.sender(), Seconds.of(nanos), first.when());
        return Optional.of(
            new Explanation(Topic.NO_REPLY, sentence, List.of(write.event(), first.event())));
      }
    }
    return Optional.empty();
  }

  private static boolean isWhileClientWaits(Message message, Stream<Operation> operations) {
    return operations.anyMatch(one ->
        one.node().equals(message.sender()) && RecordQueries.isDuring(one, message.sentNanos()));
  }

  /** Reports a reply that its client discarded, so that the checkers could not see its values. */
  private Optional<Explanation> malformedReply() {
    return failed.anomalies().stream()
        .filter(one -> one.type().equals("malformed-reply"))
        .findFirst()
        .filter(_ -> !failed.isAboutAvailability() && mayLackReply(failed.anomalies().getFirst()))
        .flatMap(one ->
            run.requestOf(one.operations().getFirst())
                .map(request ->
                    new Explanation(Topic.OTHER, one.description(), List.of(request.event()))));
  }

  /** Returns whether a discarded reply could have prevented an anomaly. */
  private static boolean mayLackReply(Anomaly anomaly) {
    return !WrongReplies.prove(anomaly)
        && (anomaly.subject().hasItems()
            || anomaly.operations().stream().noneMatch(Operation::isOk));
  }

  /** Reports a cluster in which an anomaly spans nodes that never communicated. */
  private Optional<Explanation> noMessages() {
    boolean isSilent =
        run.isComplete()
            && failed.original().network().servers().sendCount() == 0
            && run.serverMessageCount() == 0
            && !failed.isAboutAvailability()
            && failed.operations().stream()
                .noneMatch(one -> LOCAL_FUNCTIONS.contains(one.function()))
            && spansNodes()
            && !run.hasForgedSenders();
    String sentence = "The nodes sent no messages to each other or to a service.";
    return Optional.of(new Explanation(Topic.NO_REPLICATION, sentence, List.of()))
        .filter(_ -> isSilent);
  }

  /** Finds an update after which its node sent nothing to a server until the final reads. */
  private Optional<Explanation> silenceAfterUpdate() {
    if (!failed.isAboutFinalState()
        || !run.isComplete()
        || run.record().isDisturbed()
        || run.hasForgedSenders()) {
      return Optional.empty();
    }
    Operation read = failed.operations().getLast();
    return updates()
        .filter(update -> update.isOk() && !update.node().equals(read.node()))
        .filter(update -> isSilentUntilFinalReads(update.node(), update.invokedNanos()))
        .findFirst()
        .map(update ->
            new Explanation(
                Topic.OTHER,
                format(
                    "%s received the %s at %s, and sent nothing to another node or a service from then until the final reads.",
                    update.node(), update.name(), update.began()),
                List.of(new Event.Invoked(update))));
  }

  private boolean isSilentUntilFinalReads(String node, long fromNanos) {
    long untilNanos =
        run.operations().filter(Operation::isFinal).findFirst().orElseThrow().invokedNanos();
    return fromNanos < untilNanos
        && run.sentBy(node).stream()
            .filter(one -> !one.traced().involvesClient())
            .noneMatch(one -> one.sentNanos() >= fromNanos && one.sentNanos() < untilNanos);
  }

  /** Returns the operations that wrote the anomaly's values, or that contribute to its sum. */
  private Stream<Operation> updates() {
    Subjects subjects = Subjects.of(failed.anomaly().orElseThrow());
    boolean isSum = subjects.items().isEmpty();
    return run.operations()
        .filter(one -> one.invokedNanos() <= failed.endNanos())
        .filter(one ->
            isSum
                ? one.function().equals("add") && one.input().asLong(0) != 0
                : subjects.isWrittenBy(one));
  }

  /** Returns whether the anomaly's operations, or the updates before a final read, span nodes. */
  private boolean spansNodes() {
    return Stream.concat(
                failed.anomaly().stream().flatMap(anomaly -> anomaly.operations().stream()),
                run.operations().filter(one -> !one.isFinal() && failed.isAboutFinalState()))
            .map(Operation::node)
            .distinct()
            .count()
        > 1;
  }

  /** Finds a write to a service that destroyed data on which the wrong reply depends. */
  private Optional<Explanation> overwrite() {
    if (failed.anomaly().isEmpty() || failed.isAboutAvailability() || run.kvAccesses().isEmpty()) {
      return Optional.empty();
    }
    Provenance provenance = Provenance.of(run, failed.anomaly().get(), failed.endNanos());
    // A register's value is meant to be replaced, but a message in a log is not.
    boolean isLog = WorkloadKind.of(run.record().options()) == WorkloadKind.KAFKA;
    Optional<Explanation> replacement = provenance.replacement().filter(_ -> isLog);
    // Nodes that create a key with the same value usually only initialize it, but not if an entry
    // is lost next.
    boolean isEntryLost = replacement.filter(one -> one.topic() == Topic.OVERWRITE).isPresent();
    return run.kvAccesses().stream()
        .filter(one -> one.isOverwrite() && (isEntryLost || !one.repeatsCreation()))
        .filter(one ->
            provenance.dependsOn(one.request())
                || isEntryLost && provenance.dependsOn(one.lastWrite().orElseThrow()))
        .filter(one -> isWhileClientWaits(one.request(), run.operations()))
        .findFirst()
        .map(one ->
            one.explainOverwrite(one.lastWrite().flatMap(run::accessOf).flatMap(KvAccess::ownRead)))
        .or(() -> replacement);
  }

  /**
   * Finds a handler that reported success to its client, although its last request to a server had
   * failed. A read also counts if that request later returned new data.
   */
  private Optional<Explanation> successAfterFailure() {
    if (failed.anomaly().isEmpty()
        || failed.isAboutAvailability()
        || run.record().origins().byMessage().isEmpty()) {
      return Optional.empty();
    }
    return Stream.concat(updates(), failed.operations().stream())
        .filter(Operation::isOk)
        .flatMap(one -> run.requestOf(one).flatMap(this::successAfterFailure).stream())
        .findFirst();
  }

  private Optional<Explanation> successAfterFailure(Message request) {
    Handlers handlers = run.handlers();
    if (!(request.reply().orElse(null) instanceof Message reply) || !handlers.isRecorded(request)) {
      return Optional.empty();
    }
    List<Message> earlier =
        handlers.sentFor(request).stream()
            .takeWhile(one -> one != reply)
            .filter(Message::isRequest)
            .toList();
    if (earlier.isEmpty()) {
      return Optional.empty();
    }
    // After an error from a service, a handler may still notify its peers without waiting for them.
    Message last =
        handlers
            .trigger(reply)
            .filter(Message::isError)
            .flatMap(Message::request)
            .filter(earlier::contains)
            .filter(refused ->
                earlier.stream()
                        .dropWhile(one -> one != refused)
                        .skip(1)
                        .noneMatch(Message::isToService)
                    && refused.isToService())
            .orElse(earlier.getLast());
    Optional<Message> result =
        last.reply().filter(one -> one.hasArrived() && one.arrivedNanos() <= reply.sentNanos());
    boolean isMissingKey =
        last.type().equals("read")
            && result
                .filter(one -> one.body().path("code").asInt(0) == KEY_DOES_NOT_EXIST)
                .isPresent();
    boolean isResultLate =
        !request.hasData()
            && last.reply().orElse(null) instanceof Message late
            && late.hasData()
            && run.receivedUntil(reply.sender(), reply.sentNanos()).stream()
                .noneMatch(
                    one -> one.link().equals(late.link()) && one.payload().equals(late.payload()));
    boolean hasFailed =
        result
            .map(one -> one.isError() && !isMissingKey)
            .orElse(handlers.originOf(reply).isAfterTimer());
    String sentence =
        format(
            "%s replied %s to %s, although the handler's last request%s, %s to %s, had %s.",
            reply.sender(),
            reply.text(),
            reply.dest(),
            last == earlier.getLast() ? "" : " to a service",
            last.text(),
            last.dest(),
            result.map(one -> "failed with " + one.text()).orElse("no reply yet"));
    Topic topic = hasFailed ? Topic.FAILED_REQUEST : Topic.OTHER;
    return Optional.of(new Explanation(topic, sentence, List.of(last.event(), request.event())))
        .filter(_ -> hasFailed || isResultLate);
  }

  /** Finds a stale result of a node's last read of a key during the operation that went wrong. */
  private Optional<Explanation> staleRead() {
    Map<String, KvAccess> lastReads = new LinkedHashMap<>();
    List<Operation> last = failed.operations().reversed().stream().limit(1).toList();
    run.kvAccesses().stream()
        .filter(one -> isWhileClientWaits(one.request(), last.stream()) && one.isRead())
        .forEach(one -> lastReads.put(one.location(), one));
    return lastReads.values().stream()
        .filter(KvAccess::isStaleRead)
        .findFirst()
        .map(KvAccess::explainStaleRead);
  }

  /** Finds a dropped source of a wrong final read, after which its link carried nothing more. */
  private Optional<Explanation> lastMessageDropped() {
    if (!failed.isAboutFinalState() || !run.isComplete()) {
      return Optional.empty();
    }
    Provenance provenance = Provenance.of(run, failed.anomaly().orElseThrow(), failed.endNanos());
    for (Message message :
        provenance.firstWrong().map(Set::of).orElse(provenance.select().keySet())) {
      if (message.traced().fate().isMissed()
          && message.dest().equals(failed.operations().getLast().node())
          && silenceAfter(message, failed).orElse(null) instanceof String silence) {
        String sentence =
            format("%s, and it was %s. %s", message.asSent(), message.fate(), silence);
        return Optional.of(new Explanation(Topic.LOSS, sentence, List.of(message.event())));
      }
    }
    return Optional.empty();
  }

  /**
   * Describes a link that carried nothing from a given message until the anomaly had occurred. In a
   * run that the bench aborted for its traffic, the sender may not have stopped.
   */
  static Optional<String> silenceAfter(Message last, FailureQueries failed) {
    if (last.isReply()
        || last.traced().isCopy()
        || !last.isBetweenNodes()
        || failed.recorded().record().isRunaway()
        || failed.recorded().hasForgedSenders()) {
      return Optional.empty();
    }
    Optional<Message> next = failed.recorded().nextOnLink(last);
    String duration =
        next.map(one -> " for " + Seconds.of(one.sentNanos() - last.sentNanos())).orElse("");
    return Optional.of(
            format("%s sent nothing more to %s%s.", last.sender(), last.dest(), duration))
        .filter(_ -> next.stream().allMatch(one -> one.sentNanos() > failed.endNanos()));
  }
}
