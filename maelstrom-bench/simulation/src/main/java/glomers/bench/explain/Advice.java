package glomers.bench.explain;

import glomers.bench.history.Operation;
import glomers.bench.node.log.LogLine;
import glomers.bench.recording.RunRecord;
import glomers.bench.verdict.Explanation;
import glomers.bench.verdict.Explanation.Topic;
import glomers.bench.workload.WorkloadKind;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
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
    WRITE_ORDER("txn-rw-register", "6b-two-nodes-last-writer");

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
   * Returns the most specific advice: on a node's crash, on an explanation, or else on duplicate
   * IDs.
   */
  static Optional<Advice> of(FailureQueries failed, List<Explanation> explanations) {
    RunRecord record = failed.recorded().record();
    WorkloadKind workload = WorkloadKind.of(record.options());
    return ofGoCrash(failed.recorded())
        .or(() ->
            explanations.stream()
                .filter(Advice::isShown)
                .sorted(Comparator.comparing(one -> one.topic() == Topic.DELAY))
                .filter(one -> fitsItsAdvice(one, failed.recorded(), failed.original()))
                .flatMap(one -> of(one.topic(), workload).stream())
                .findFirst())
        .or(() ->
            failed
                .anomaly()
                .filter(one -> one.type().equals("duplicate-id"))
                .flatMap(one -> ofDuplicateIds(TraceSelector.required(one))));
  }

  /**
   * Returns whether the trace shows what an explanation is about. An absence of messages has no
   * event to show.
   */
  private static boolean isShown(Explanation explanation) {
    return !explanation.events().isEmpty() || explanation.topic() == Topic.NO_REPLICATION;
  }

  /** Returns whether an explanation's messages are those that the advice on its topic speaks of. */
  private static boolean fitsItsAdvice(
      Explanation explanation, RecordQueries run, RunRecord original) {
    List<Message> messages = run.messagesOf(explanation);
    return switch (explanation.topic()) {
      // With calls of a service, the named message must go to a peer whose reply is not in the lap.
      case LOOP ->
          messages.stream().noneMatch(Message::isToService)
              || messages.getFirst().isBetweenNodes()
                  && messages.getFirst().reply().filter(messages::contains).isEmpty();
      case REPETITION ->
          messages.stream().allMatch(one -> one.isBetweenNodes() && one.hasArrived());
      case PROTOCOL ->
          messages.stream()
              .anyMatch(one ->
                  one.type().isEmpty() || one.traced().involvesClient() || one.hasReplyType());
      case NO_REPLY ->
          explanation.blocked().isEmpty()
              && run.record().finalState().exceptions().isEmpty()
              && original.finalState().exceptions().isEmpty()
              && run.record().options().nodes().stream().noneMatch(run::hasExited)
              && messages.stream().anyMatch(one -> one.isRequest() && one.reply().isEmpty());
      // The replay of a shrunk plan is too short to show that a program never sends anything.
      case NO_REPLICATION -> original.timing().length() == RunRecord.Length.COMPLETE;
      case LOSS -> messages.stream().noneMatch(run::isSenderRetrying);
      default -> true;
    };
  }

  /** Recognizes two common crashes of Go nodes by what the runtime or the library has logged. */
  private static Optional<Advice> ofGoCrash(RecordQueries run) {
    List<String> log =
        run.record().logs().lines().stream()
            .filter(line -> run.hasExited(line.node()))
            .map(LogLine::text)
            .toList();
    if (log.stream().anyMatch(line -> line.contains("fatal error: concurrent map"))) {
      return advice(
          "A map that goroutines share needs a mutex. Maelstrom's Go library runs each handler in its own goroutine.",
          Section.GO_LIBRARY);
    }
    if (log.stream().anyMatch(line -> GO_MISSING_HANDLER.matcher(line).find())) {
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
      case UNREAD_INPUT ->
          advice(
              "One read of STDIN can return several lines, and select or poll does not report the lines that are already in a buffer.",
              Section.PROTOCOL);
      case NO_REPLY -> advice("Every request needs a reply or an error.", Section.ERRORS);
      case REFUSED_COMMIT ->
          advice(
              "Maelstrom's client commits after each poll, and skips that poll's messages if the commit fails. Retry inside the node instead of replying with an error.",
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
              "A request with a definite error has had no effect. After a timeout or an indefinite error, such as 0 or 13, it may or may not take effect.",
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
              "The network may drop any message between nodes, whether request or reply, without notice.",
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
              "Entries that are written separately need different keys in the store. Numbers that are joined without a separator can collide.",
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

  private static Optional<Advice> ofDuplicateIds(List<Operation> generated) {
    return advice(
        (generated.stream().map(Operation::node).distinct().count() > 1
                ? "An ID must differ between nodes."
                : "An ID must differ between one node's requests.")
            + (mayBeRounded(generated.getFirst().output())
                ? " JavaScript rounds integers above 2^53, and so does Reply in Maelstrom's Go library."
                : ""),
        Section.IDS);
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
