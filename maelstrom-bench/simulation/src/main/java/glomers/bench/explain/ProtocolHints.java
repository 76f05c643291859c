package glomers.bench.explain;

import static glomers.bench.text.PlainText.format;

import glomers.bench.checker.Anomaly;
import glomers.bench.history.Operation;
import glomers.bench.history.Operation.ErrorKind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Violations of Maelstrom's protocol, in any workload. */
final class ProtocolHints {

  private ProtocolHints() {}

  /** {@code c0 → n0 init; n0 → n1 init_ok} */
  static Optional<String> misdirectedInit(FailedRun run) {
    return run.recorded()
        .serverMessages()
        .filter(message -> message.type().equals("init_ok"))
        .findFirst()
        .map(message ->
            format(
                "%s sent init_ok to %s. Hint: send a reply to the src of its request.",
                message.src(), message.dest()));
  }

  /** {@code n0 → n1 {"message":7}}. Nodes that reply to such messages evidently handle them. */
  static Optional<String> missingType(FailedRun run) {
    List<Message> untyped =
        run.recorded()
            .serverMessages()
            .filter(one -> one.type().isEmpty() && !one.isReply())
            .toList();
    if (untyped.isEmpty() || untyped.stream().anyMatch(ProtocolHints::wasHandled)) {
      return Optional.empty();
    }
    Message first = untyped.getFirst();
    return Optional.of(
        format("%s sent %s a message without a type: %s. ", first.src(), first.dest(), first.text())
            + (first.body().path("body").has("type")
                ? "The body contains another body, so the message was wrapped twice. Hint: send only the inner body."
                : "Hint: give each body a \"type\"."));
  }

  /** A reply of type {@code _ok} comes from a default handler that appends to the empty type. */
  private static boolean wasHandled(Message untyped) {
    return untyped
        .reply()
        .filter(reply -> !reply.isError() && !reply.type().equals("_ok"))
        .isPresent();
  }

  /** Finds a request type that always timed out, which the checkers may tolerate. */
  static Optional<String> typeNeverAnswered(FailedRun failed) {
    RecordedRun run = failed.recorded();
    if (!run.isComplete()
        || run.record().isDisturbed()
        || run.operations().noneMatch(one -> one.errorKind() == ErrorKind.NO_ANSWER)) {
      return Optional.empty();
    }
    Map<String, List<Message>> byType = new LinkedHashMap<>();
    run.messages()
        .filter(one -> one.isFromClient() && one.hasArrived())
        .forEach(one -> byType.computeIfAbsent(one.type(), _ -> new ArrayList<>()).add(one));
    return byType.values().stream()
        .filter(requests -> requests.stream().allMatch(one -> one.reply().isEmpty()))
        .findFirst()
        .map(requests ->
            format(
                "No %s request got a reply (%,d sent). The first was %s, delivered to %s at %s.",
                requests.getFirst().type(),
                requests.size(),
                requests.getFirst().text(),
                requests.getFirst().dest(),
                requests.getFirst().arrivedAt()));
  }

  /** {@code c0 → n0 add 3; c0 → n0 add 3 again; n0 reads 6} */
  static Optional<String> retryAppliedTwice(FailedRun run) {
    Optional<Anomaly> anomaly = run.first("overcount", "duplicate");
    if (anomaly.isEmpty() || anomaly.get().operations().isEmpty()) {
      return Optional.empty();
    }
    Set<String> delivered = new HashSet<>();
    List<Message> retries =
        run.recorded()
            .messages()
            .filter(one -> one.isFromClient() && one.hasArrived())
            .filter(one -> Set.of("add", "send").contains(one.type()))
            .filter(one -> !delivered.add(one.src() + " " + one.dest() + " " + one.id()))
            .toList();
    return retries.stream()
        .filter(retry -> retry.type().equals("add") || isAbout(anomaly.get(), retry))
        .findFirst()
        .filter(retry ->
            retry.type().equals("send") || explainsExcess(run.recorded(), anomaly.get(), retries))
        .map(retry ->
            format(
                "%s received %s from %s twice, as happens when a client retries. Hint: recognize a retry by its src and msg_id, and apply it only once.",
                retry.dest(), retry.text(), retry.src()));
  }

  private static boolean isAbout(Anomaly duplicate, Message send) {
    return duplicate.operations().stream()
        .map(Operation::input)
        .anyMatch(input ->
            input.path("msg").equals(send.body().path("msg"))
                && input.path("key").equals(send.body().path("key")));
  }

  /** Returns whether the counter would not be too high if the retries counted as additions. */
  private static boolean explainsExcess(RecordedRun run, Anomaly overcount, List<Message> retries) {
    long added =
        CounterHints.additions(run).mapToLong(one -> Math.max(0, one.input().asLong(0))).sum();
    long retried =
        retries.stream().mapToLong(one -> Math.max(0, one.body().path("delta").asLong(0))).sum();
    return overcount.operations().getLast().output().asLong(0) <= added + retried;
  }
}
