package glomers.web;

import glomers.bench.checker.Anomaly;
import glomers.bench.history.Operation;
import glomers.bench.json.Json;
import glomers.bench.network.TracedMessage;
import glomers.bench.node.Guest;
import glomers.bench.node.WorkLimit;
import glomers.bench.plan.Plan;
import glomers.bench.play.Cutoff;
import glomers.bench.play.FailureKinds;
import glomers.bench.recording.RunRecord;
import glomers.bench.run.RunObserver;
import glomers.bench.run.RunSpec;
import glomers.bench.seed.CheckedRun;
import glomers.bench.verdict.Event;
import glomers.bench.verdict.Explanation.Topic;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import tools.jackson.databind.node.ObjectNode;

/**
 * What the nodes of the learner's program received, sent and logged in a run, and which lines of
 * the program sent each message. Recording call stacks is slow, so it takes a separate simulation.
 */
final class Transcript implements ScriptGuest.Tap {

  /** The page gets the call stacks of this many messages from the start of a run. */
  private static final int MAX_MESSAGES = 20_000;

  /** The moment that the cluster shows, and the end of the transcript, on the loop's clock. */
  private final long shownNanos;

  private final long endNanos;
  private final LastLines lines = new LastLines();
  private final LastLines laterLines = new LastLines();

  /** The call stack of each message, by sender and in the order of sending. */
  private final Map<String, Queue<String>> callStacks = new HashMap<>();

  private Transcript(long shownNanos, long endNanos) {
    this.shownNanos = shownNanos;
    this.endNanos = endNanos;
  }

  /** Creates an empty transcript that ends with the run's failure, if it has one. */
  private static Transcript covering(Plan plan, CheckedRun run, boolean isRecorded) {
    RunRecord record = run.record();
    if (record.failure().isPresent()) {
      return new Transcript(Long.MAX_VALUE, Long.MAX_VALUE);
    }
    long beganNanos = record.timing().beganNanos();
    OptionalLong failed = lastCompletion(failingOperations(run));
    if (!isRecorded) {
      return new Transcript(beganNanos + plan.endNanos(), beganNanos + failed.orElse(0));
    }
    // A shrunk plan may end before its requests arrive, and the final reads come later still.
    long endNanos = failed.orElse(lastCompletion(record.history()).orElse(plan.endNanos()));
    return new Transcript(beganNanos + endNanos, beganNanos + endNanos);
  }

  /** Returns the operations that the page names when it explains a failure. */
  private static List<Operation> failingOperations(CheckedRun run) {
    if (!run.verdict().validity().isFailure()) {
      return List.of();
    }
    return FailureKinds.malformedReply(run.verdict())
        .map(Anomaly::operations)
        .orElseGet(() -> run.record().history().stream().filter(run.trace()::shows).toList());
  }

  private static OptionalLong lastCompletion(List<Operation> operations) {
    return operations.stream().mapToLong(Operation::completedNanos).max();
  }

  /**
   * Returns the {@code transcript} up to the last move or up to a failure, and the {@code senders}:
   * JSON with the call stacks of the {@code messages} by ID, and of the replies to the {@code
   * operations} by index. If the nodes ran away, {@code loop} is the call stack of a message that
   * they kept sending. A {@link RefusedRetry} also has a {@code loop}, and {@code retry} describes
   * it.
   *
   * @param isRecorded whether the plan is that of a check, rather than the reader's moves
   */
  static Map<String, String> of(Plan plan, CheckedRun run, boolean isRecorded) {
    RunRecord record = run.record();
    Optional<RefusedRetry> retry =
        record.isRunaway() ? Optional.empty() : RefusedRetry.find(record);
    Optional<TracedMessage> repeated =
        retry.map(RefusedRetry::request).or(() -> repeatedMessage(run));
    // Of a runaway, only the first lap is worth the cost of its call stacks.
    long lastNanos =
        repeated.map(TracedMessage::sentNanos).orElse(0L) + record.timing().beganNanos();
    RunObserver cutoff = record.isRunaway() ? Cutoff.after(lastNanos) : RunObserver.NONE;
    Transcript transcript = covering(plan, run, isRecorded);
    RunSpec.of(plan, new ScriptGuest.Program(transcript, WorkLimit.NONE)).run(cutoff);

    ObjectNode senders = transcript.senders(record);
    return Map.of(
        "transcript",
        transcript.text(),
        "senders",
        Json.line(senders),
        "retry",
        retry.map(RefusedRetry::sentence).orElse(""),
        "loop",
        repeated
            .map(message -> senders.path("messages").path(Long.toString(message.id())).asString(""))
            .orElse(""));
  }

  /** Returns the last message from a node that the explanation of a runaway refers to. */
  private static Optional<TracedMessage> repeatedMessage(CheckedRun run) {
    return run.verdict().evidence().explanations().stream()
        .filter(one -> List.of(Topic.LOOP, Topic.REPETITION, Topic.GROWTH).contains(one.topic()))
        .flatMap(explanation -> explanation.events().stream())
        .filter(Event.Sent.class::isInstance)
        .map(event -> ((Event.Sent) event).message())
        .filter(message -> run.record().options().nodes().contains(message.sender()))
        .reduce((_, later) -> later)
        .filter(_ -> run.record().isRunaway());
  }

  @Override
  public void accept(Guest.World world, String sign, String text) {
    String node = world.output().name();
    if (sign.equals(CALL_STACKS)) {
      text.lines().forEach(callStacks.computeIfAbsent(node, _ -> new ArrayDeque<>())::add);
    } else if (world.loop().nowNanos() <= Math.max(shownNanos, endNanos)) {
      LastLines part = world.loop().nowNanos() <= shownNanos ? lines : laterLines;
      text.lines().forEach(line -> part.add(node + " " + sign + " " + line));
    }
  }

  private String text() {
    return laterLines.isEmpty()
        ? lines.text()
        : lines.text()
            + "\n\nWithout further moves, the run continues and fails:\n"
            + laterLines.text();
  }

  /**
   * Pairs each node's messages with its call stacks. Message IDs ascend in the order of sending.
   */
  private ObjectNode senders(RunRecord record) {
    ObjectNode senders = Json.object();
    ObjectNode messages = senders.putObject("messages");
    Map<String, String> replies = new HashMap<>();
    List<TracedMessage> sent =
        record.messages().stream()
            .filter(message -> !message.isCopy() && callStacks.containsKey(message.sender()))
            .sorted(Comparator.comparingLong(TracedMessage::id))
            .limit(MAX_MESSAGES)
            .toList();
    for (TracedMessage message : sent) {
      if (callStacks.get(message.sender()).poll() instanceof String stack) {
        messages.put(Long.toString(message.id()), stack);
        if (message.involvesClient()) {
          replies.put(message.sender() + " " + message.endNanos(), stack);
        }
      }
    }

    // An operation completes at the moment at which its reply arrives.
    ObjectNode operations = senders.putObject("operations");
    for (Operation operation : record.history()) {
      if (replies.get(operation.node() + " " + operation.completedNanos())
          instanceof String stack) {
        operations.put(Integer.toString(operation.index()), stack);
      }
    }
    return senders;
  }
}
