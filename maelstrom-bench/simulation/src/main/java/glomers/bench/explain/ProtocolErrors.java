package glomers.bench.explain;

import static glomers.bench.text.PlainText.format;

import glomers.bench.history.Operation;
import glomers.bench.network.Packet;
import glomers.bench.recording.RunRecord.Failure;
import glomers.bench.verdict.Explanation;
import glomers.bench.verdict.Explanation.Topic;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Finds messages that violate Maelstrom's protocol, or that a common library cannot read. */
final class ProtocolErrors {

  /** The default limit of Go's {@code bufio.Scanner}, which the official Go library uses. */
  private static final int SCANNER_LIMIT = 1 << 16;

  private static final int MIN_UNREQUESTED_POLLS = 3;

  private ProtocolErrors() {}

  static Optional<Explanation> ofAbortedRun(RecordQueries run) {
    return run.record()
        .failure()
        .flatMap(failure ->
            misdirectedInit(run)
                .or(() -> noOutput(run, failure))
                .or(() ->
                    longMessage(run, failure).map(one -> longLine(one, Growth.upTo(one, run))))
                .or(() -> beforeTopology(run, failure)));
  }

  private static Explanation about(Message message, String sentence) {
    return new Explanation(Topic.PROTOCOL, sentence, List.of(message.event()));
  }

  /** Finds an {@code init_ok} that is not addressed to a client, in a run whose setup failed. */
  private static Optional<Explanation> misdirectedInit(RecordQueries run) {
    return run.messages()
        .filter(one -> one.type().equals("init_ok") && !Packet.isClient(one.dest()))
        .findFirst()
        .filter(_ -> run.endNanos() == 0)
        .map(one ->
            about(
                one,
                format(
                    "A node sent init_ok with \"src\":\"%s\" and \"dest\":\"%s\", so it did not reach the client.",
                    one.traced().src(), one.dest())));
  }

  /** Reports a setup that timed out before any node had sent a message. */
  private static Optional<Explanation> noOutput(RecordQueries run, Failure failure) {
    boolean isSilent =
        run.isComplete()
            && failure.isCrash()
            && failure.ended().isEmpty()
            && run.messages().allMatch(one -> one.isFromClient() && one.type().equals("init"))
            && !run.hasForgedSenders();
    String sentence =
        "No node sent any message, not even init_ok. A message counts as sent only after the program has written a newline and flushed STDOUT.";
    return Optional.of(new Explanation(Topic.PROTOCOL, sentence, List.of())).filter(_ -> isSilent);
  }

  /**
   * Finds a peer's message that reached a node before its {@code topology}, if that node then
   * exited.
   */
  private static Optional<Explanation> beforeTopology(RecordQueries run, Failure failure) {
    List<Message> received = run.receivedBy(failure.ended());
    boolean isInSetup =
        run.endNanos() == 0 && run.messages().anyMatch(one -> one.type().equals("topology"));
    return received.stream()
        .takeWhile(one -> isInSetup && !one.type().equals("topology"))
        .filter(Message::isBetweenNodes)
        .findFirst()
        .map(one ->
            about(
                one,
                format(
                    "%s received %s, before it had received topology.",
                    one.dest(), one.asReceived())));
  }

  /** Finds a very long message that a node received after its last reply, before it exited. */
  private static Optional<Message> longMessage(RecordQueries run, Failure failure) {
    return run.unansweredTail(failure.ended()).stream()
        .filter(one -> one.traced().json().length() > SCANNER_LIMIT)
        .findFirst();
  }

  private static Explanation longLine(Message message, Optional<Explanation> growth) {
    String sentence =
        format(
            "After its last reply, %s received %s, a message of %,d characters.",
            message.dest(), message.asReceived(), message.traced().json().length());
    return new Explanation(
        Topic.LONG_LINE,
        Onset.text(
            Stream.concat(Stream.of(sentence), growth.map(Explanation::sentence).stream())
                .toList()),
        growth.map(Explanation::events).orElse(List.of(message.event())));
  }

  /** Finds the first message that its receiver could not read. */
  static Optional<Explanation> rejection(RecordQueries run) {
    return run.serverMessages()
        .filter(one -> run.rejectionOf(one).isPresent())
        .findFirst()
        .map(one ->
            about(
                one,
                format(
                    "%s, and %s rejected it: %s.",
                    one.asSent(), one.dest(), run.rejectionOf(one).orElseThrow())));
  }

  /** Finds messages without a type, unless their receivers handle such messages successfully. */
  static Optional<Explanation> missingType(RecordQueries run) {
    List<Message> untyped =
        run.serverMessages().filter(one -> one.type().isEmpty() && !one.isReply()).toList();
    // A reply of type _ok comes from a default handler that appends _ok to any type.
    boolean isHandled =
        untyped.stream()
            .flatMap(one -> one.reply().stream())
            .anyMatch(reply -> !reply.isError() && !reply.type().equals("_ok"));
    return untyped.stream()
        .findFirst()
        .filter(one -> !isHandled && !one.body().path("type").isString())
        .map(one -> about(one, one.asSent() + ", a body without a \"type\" string."));
  }

  /** Finds two different requests that had the same {@code msg_id} and were pending together. */
  static Optional<Explanation> reusedId(RecordQueries run) {
    Map<String, Message> previous = new HashMap<>();
    for (Message request : run.serverMessages().filter(Message::isRequest).toList()) {
      Message other = previous.put(request.link() + " " + request.id(), request);
      if (other != null
          && other.reply().filter(reply -> reply.arrivedNanos() > request.sentNanos()).isPresent()
          && !other.payload().equals(request.payload())
          && !run.wasStopped(request.sender(), other.sentNanos(), request.sentNanos())) {
        String sentence =
            format(
                "%s sent %s two requests with msg_id %s before either reply had arrived: %s and %s.",
                request.sender(), request.dest(), request.id(), other.text(), request.text());
        return Optional.of(
            new Explanation(Topic.PROTOCOL, sentence, List.of(other.event(), request.event())));
      }
    }
    return Optional.empty();
  }

  /**
   * Finds polls that return messages of keys which the client did not request. Maelstrom's
   * histories record no requested keys, so a poll without any proves nothing.
   */
  static Optional<String> unrequestedKeys(RecordQueries run) {
    List<Operation> polls =
        run.succeeded("poll")
            .filter(poll -> !poll.input().path("offsets").isEmpty())
            .filter(poll -> unrequestedKey(poll).isPresent())
            .toList();
    return polls.stream()
        .findFirst()
        .filter(_ -> polls.size() >= MIN_UNREQUESTED_POLLS)
        .map(first ->
            format(
                "%,d polls returned keys that the client had not requested, first key %s from %s at %s.",
                polls.size(), unrequestedKey(first).orElseThrow(), first.node(), first.began()));
  }

  private static Optional<String> unrequestedKey(Operation poll) {
    JsonNode logs = poll.output().path("msgs");
    return logs.propertyNames().stream()
        .filter(key -> !logs.get(key).isEmpty() && !poll.input().path("offsets").has(key))
        .findFirst();
  }
}
