package glomers.bench.explain;

import glomers.bench.checker.Anomaly;
import glomers.bench.history.Operation;
import glomers.bench.json.JsonSummary;
import glomers.bench.recording.RunRecord;
import glomers.bench.verdict.Explanation;
import glomers.bench.verdict.Explanation.Topic;
import glomers.bench.workload.WorkloadKind;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * A general remark on a kind of failure, which makes no claim about the program under test. A
 * remark speaks only of events that the trace must show: those of an explanation, or the operations
 * of the anomaly.
 *
 * @param section the section of a lesson that treats this kind of failure
 */
public record Advice(String sentence, Section section) {

  /**
   * The library's error, as Go's logger or a panic prints it. Other languages use its words too.
   */
  private static final Pattern GO_MISSING_HANDLER =
      Pattern.compile("(\\d{4}/\\d\\d/\\d\\d|panic:) .*No handler for \\{\"");

  /** The sections that advice refers to. */
  public enum Section {
    PROTOCOL("echo", "the-protocol"),
    ERRORS("echo", "when-a-request-fails"),
    GO_LIBRARY("echo", "maelstroms-go-library"),
    IDS("unique-ids", "no-coordination-counting"),
    INCARNATIONS("unique-ids", "surviving-a-restart-incarnation"),
    FLOODING("broadcast", "3b-five-nodes-flood"),
    RETRIES("broadcast", "3c-a-partitioned-network-retry"),
    RECOVERY("broadcast", "beyond-the-course-hub"),
    SEQ_KV("g-counter", "one-number-in-a-shared-store-seq-kv"),

    DUPLICATES("g-counter", "retries-and-restarts-turns"),
    LOGS("kafka-log", "5a-one-node-list"),
    LIN_KV("kafka-log", "5b-two-nodes-lin-kv"),
    ACKNOWLEDGEMENTS("kafka-log", "replicate-before-acknowledging-leader"),
    WRITE_ORDER("txn-rw-register", "6b-two-nodes-last-writer"),
    ISOLATION("txn-rw-register", "the-levels");

    private final String folder;
    private final String anchor;

    Section(String folder, String anchor) {
      this.folder = folder;
      this.anchor = anchor;
    }

    /** Returns the section's address within the repository. */
    @Override
    public String toString() {
      return folder + "/README.md#" + anchor;
    }
  }

  /**
   * Returns the most specific advice: on a node's crash, on requests that overlapped, on an
   * explanation, or else on the anomaly.
   */
  static Optional<Advice> of(FailedRun failed, List<Explanation> explanations) {
    RunRecord record = failed.recorded().record();
    WorkloadKind workload = WorkloadKind.of(record.options());
    return record
        .failure()
        .flatMap(Advice::of)
        .or(() ->
            failed
                .anomaly()
                .filter(Advice::skipsPendingSend)
                .flatMap(_ ->
                    advice(
                        "A poll must stop at an offset that is assigned but not yet stored.",
                        Section.LIN_KV)))
        .or(() ->
            explanations.stream()
                .filter(Advice::isShown)
                .sorted(Comparator.comparing(one -> one.topic() == Topic.DELAY))
                .filter(one -> fitsItsAdvice(one, failed.recorded()))
                .flatMap(one -> of(one.topic(), workload).stream())
                .findFirst())
        .or(() ->
            failed
                .anomaly()
                .filter(_ -> explanations.stream().allMatch(one -> one.blocked().isEmpty()))
                .flatMap(one -> of(one, workload)));
  }

  /**
   * Returns whether the trace shows what an explanation is about. An absence of messages has no
   * event to show.
   */
  private static boolean isShown(Explanation explanation) {
    return !explanation.events().isEmpty() || explanation.topic() == Topic.NO_REPLICATION;
  }

  /** Returns whether an explanation's messages are those that the advice on its topic speaks of. */
  private static boolean fitsItsAdvice(Explanation explanation, RecordedRun run) {
    List<Message> messages = run.messagesOf(explanation);
    return switch (explanation.topic()) {
      case LOOP -> messages.stream().noneMatch(Message::isToService);
      case REPETITION ->
          messages.stream().allMatch(one -> one.isBetweenNodes() && one.hasArrived());
      case PROTOCOL ->
          messages.stream()
              .anyMatch(one ->
                  one.type().isEmpty() || one.traced().involvesClient() || one.hasReplyType());
      case NO_REPLY ->
          explanation.blocked().isEmpty()
              && messages.stream().anyMatch(one -> one.isRequest() && one.reply().isEmpty());
      default -> true;
    };
  }

  private static boolean overlap(Operation one, Operation other) {
    return one.invokedNanos() < other.completedNanos()
        && other.invokedNanos() < one.completedNanos();
  }

  /** Recognizes two common crashes of Go nodes by the STDERR that the failure quotes. */
  private static Optional<Advice> of(RunRecord.Failure failure) {
    if (failure.ended().isEmpty()) {
      return Optional.empty();
    }
    if (failure.sentence().contains("fatal error: concurrent map")) {
      return advice(
          "A map that goroutines share needs a mutex. Maelstrom's Go library runs each handler in its own goroutine.",
          Section.GO_LIBRARY);
    }
    if (GO_MISSING_HANDLER.matcher(failure.sentence()).find()) {
      return advice(
          "Maelstrom's Go library needs a handler for each type of request, and for a reply to Send. A reply to RPC goes to its callback.",
          Section.GO_LIBRARY);
    }
    return Optional.empty();
  }

  private static Optional<Advice> of(Topic topic, WorkloadKind workload) {
    boolean isCounter = workload == WorkloadKind.G_COUNTER || workload == WorkloadKind.PN_COUNTER;
    return switch (topic) {
      case PROTOCOL ->
          advice(
              "A body has a type, and a reply swaps src and dest and names its request in in_reply_to.",
              Section.PROTOCOL);
      case LONG_LINE ->
          advice(
              "Go's bufio.Scanner reads lines of at most 65,536 bytes by default, but a message may be longer.",
              Section.PROTOCOL);
      case NO_REPLY -> advice("Every request needs a reply or an error.", Section.ERRORS);
      case REFUSED_COMMIT ->
          advice(
              "A client commits after each poll, and discards the messages if that commit fails.",
              Section.LOGS);
      case LOOP ->
          advice(
              "A loop never ends if nodes forward what they have already seen, or reply to replies.",
              Section.FLOODING);
      case REPETITION ->
          advice(
              "A node should stop sending a message once its receiver has the content.",
              Section.FLOODING);
      case FAILED_REQUEST ->
          advice(
              "A request that was refused has had no effect, and one without a reply may or may not take effect.",
              Section.ERRORS);
      case GROWTH ->
          advice(
              "Messages grow if nodes keep duplicates, or resend everything that they have ever sent.",
              Section.RETRIES);
      case NO_REPLICATION ->
          advice(
              "Nodes share no memory, so an update reaches another node only in a message.",
              isCounter
                  ? Section.SEQ_KV
                  : workload == WorkloadKind.KAFKA
                      ? Section.LIN_KV
                      : workload.isTransactional() ? Section.WRITE_ORDER : Section.FLOODING);
      case LOSS ->
          advice(
              "The network may drop any message, whether request or reply, without notice.",
              Section.RETRIES);
      case DUPLICATION -> advice("A message may be delivered more than once.", Section.DUPLICATES);
      case RESTART ->
          advice(
              workload == WorkloadKind.BROADCAST
                  ? "A restarted node has lost its memory, and may receive init but no topology."
                  : "A restarted node has lost its memory.",
              switch (workload) {
                case ECHO, UNIQUE_IDS -> Section.INCARNATIONS;
                case BROADCAST, G_SET -> Section.RECOVERY;
                default -> isCounter ? Section.DUPLICATES : Section.ACKNOWLEDGEMENTS;
              });
      case STALE_READ ->
          advice("Of the key-value services, only lin-kv rules out stale reads.", Section.SEQ_KV);
      case SHARED_KEY ->
          advice(
              "Each entry of each log needs its own key in the store. Numbers that are joined without a separator can collide.",
              Section.LIN_KV);
      case DELAY ->
          advice(
              "Any message may be delayed, and the nodes keep running in the meantime.",
              Section.ERRORS);
      case OVERWRITE ->
          isCounter || workload == WorkloadKind.KAFKA
              ? advice(
                  "Concurrent updates that start from the same state can overwrite each other.",
                  isCounter ? Section.SEQ_KV : Section.LIN_KV)
              : Optional.empty();
      case COARSE_CLOCK ->
          advice(
              "Two requests can read the same time. The wall clock of macOS ticks every microsecond.",
              Section.IDS);
      case RACE, OTHER -> Optional.empty();
    };
  }

  private static Optional<Advice> of(Anomaly anomaly, WorkloadKind workload) {
    if (anomaly.operations().stream().noneMatch(Operation::isOk)) {
      return Optional.empty();
    }
    return switch (workload) {
      case UNIQUE_IDS ->
          shown(anomaly, "generate").count() < 2
              ? Optional.empty()
              : advice(
                  (shown(anomaly, "generate").map(Operation::node).distinct().count() > 1
                          ? "An ID must differ between nodes."
                          : "An ID must differ between one node's requests.")
                      + (mayBeRounded(anomaly.operations().getFirst().output())
                          ? " JavaScript rounds integers above 2^53, and so does Reply in Maelstrom's Go library."
                          : ""),
                  Section.IDS);
      case KAFKA ->
          !hasWrongOffset(anomaly) && !skipsOwnSend(anomaly)
              ? Optional.empty()
              : advice(
                  "A poll returns [offset, message] pairs from the requested offset on, with the offsets that send returned.",
                  Section.LOGS);
      case TXN_RW_REGISTER, TXN_LIST_APPEND -> ofTransactions(anomaly);
      default -> Optional.empty();
    };
  }

  private static Optional<Advice> ofTransactions(Anomaly anomaly) {
    return switch (anomaly.type()) {
      case "divergence" ->
          advice(
              "Replicas converge only if they agree on the order of writes.", Section.WRITE_ORDER);
      case "G0" ->
          advice(
              "The writes of two transactions must have the same order on every key.",
              Section.ISOLATION);
      case "G1a" ->
          advice(
              "The writes of an aborted transaction must never become visible.", Section.ISOLATION);
      case "G1b" ->
          advice(
              "Only a transaction's last write to a key may become visible to others.",
              Section.ISOLATION);
      default -> Optional.empty();
    };
  }

  /** Returns whether a poll skipped the offset of a send that was still in progress. */
  private static boolean skipsPendingSend(Anomaly anomaly) {
    return anomaly.type().endsWith("poll-skip")
        && shown(anomaly, "poll")
            .anyMatch(poll -> shown(anomaly, "send").anyMatch(send -> overlap(send, poll)));
  }

  /**
   * Returns whether a poll returned an offset below the requested one, or a message at another
   * offset than its send did.
   */
  private static boolean hasWrongOffset(Anomaly anomaly) {
    for (Operation poll : shown(anomaly, "poll").toList()) {
      for (Map.Entry<String, JsonNode> log : poll.output().path("msgs").properties()) {
        for (JsonNode entry : log.getValue()) {
          long offset = entry.path(0).asLong(0);
          boolean isMoved =
              shown(anomaly, "send")
                  .filter(send -> JsonSummary.bare(send.input().path("key")).equals(log.getKey()))
                  .anyMatch(send ->
                      send.input().path("msg").equals(entry.path(1))
                          && send.output().path("offset").asLong(0) != offset);
          if (isMoved || offset < poll.input().path("offsets").path(log.getKey()).asLong(0)) {
            return true;
          }
        }
      }
    }
    return false;
  }

  /**
   * Returns whether a poll began after the requested offset, at which the same node had
   * acknowledged a send.
   */
  private static boolean skipsOwnSend(Anomaly anomaly) {
    return shown(anomaly, "send")
        .anyMatch(send -> {
          String key = JsonSummary.bare(send.input().path("key"));
          long offset = send.output().path("offset").asLong(0);
          return shown(anomaly, "poll")
              .filter(poll ->
                  poll.node().equals(send.node())
                      && poll.input().path("offsets").path(key).asLong(-1) == offset)
              .anyMatch(poll ->
                  poll.output().path("msgs").path(key).path(0).path(0).asLong(offset) > offset);
        });
  }

  private static Stream<Operation> shown(Anomaly anomaly, String function) {
    return Tracer.required(anomaly).stream()
        .filter(one -> one.isOk() && one.function().equals(function));
  }

  /** Returns whether an ID is a large number that survives a conversion to a 64-bit float. */
  private static boolean mayBeRounded(JsonNode id) {
    double value = id.isNumber() ? id.numberValue().doubleValue() : 0;
    return Math.abs(value) >= 0x1p53
        && Double.isFinite(value)
        && new BigDecimal(Double.toString(value)).compareTo(id.decimalValue()) == 0;
  }

  private static Optional<Advice> advice(String sentence, Section section) {
    return Optional.of(new Advice(sentence, section));
  }

  @Override
  public String toString() {
    return sentence + " See " + section + " in the bench's repository.";
  }
}
