package glomers.bench.explain;

import static java.util.function.Predicate.not;

import glomers.bench.node.origin.BlockedThread;
import glomers.bench.node.origin.Origin;
import glomers.bench.recording.Origins;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Links each message to what its sender was handling. Every link is either recorded in an {@link
 * Origin} or stated by {@code in_reply_to}; none is inferred from timing or content.
 */
final class Handlers {

  /**
   * The message that started a handler.
   *
   * @param hasSlept whether a timer has resumed the handler since then
   */
  private record Start(Message message, boolean hasSlept) {}

  private final Origins origins;
  private final Map<Long, Message> delivered = new HashMap<>();

  /** The IDs of the messages that arrived twice. Their two handlers cannot be told apart. */
  private final Set<Long> duplicated = new HashSet<>();

  private final Map<Message, Start> starts = new HashMap<>();
  private final Map<Message, List<Message>> sentByStart = new HashMap<>();

  Handlers(RecordQueries run) {
    origins = run.record().origins();
    run.messages()
        .filter(one -> one.traced().isCopy() && one.hasArrived())
        .forEach(one -> duplicated.add(one.traced().id()));
    for (Message message : run.messages().toList()) {
      start(originOf(message)).ifPresent(start -> starts.put(message, start));
      handled(message)
          .filter(_ -> !message.traced().isCopy())
          .ifPresent(
              input -> sentByStart.computeIfAbsent(input, _ -> new ArrayList<>()).add(message));
      if (message.hasArrived()) {
        delivered.putIfAbsent(message.traced().id(), message);
      }
    }
  }

  Origin originOf(Message sent) {
    return origins.of(sent.traced().id());
  }

  /** Returns the last message that a handler had received. */
  Optional<Message> input(Origin origin) {
    return origin.input().isPresent()
        ? Optional.ofNullable(delivered.get(origin.input().getAsLong()))
        : Optional.empty();
  }

  /** Returns the message on whose receipt a node sent a message, with no timer in between. */
  Optional<Message> trigger(Message sent) {
    return Optional.of(originOf(sent))
        .filter(not(Origin::isAfterTimer))
        .flatMap(this::input)
        .filter(one -> one.traced().id() < sent.traced().id());
  }

  /**
   * Follows the replies to a handler's own requests back to the message that started the handler.
   */
  private Optional<Start> start(Origin origin) {
    return input(origin)
        .map(input ->
            input.request().isPresent()
                ? starts.get(input.request().get())
                : new Start(input, false))
        .filter(start -> !duplicated.contains(start.message.traced().id()))
        .map(start -> new Start(start.message, start.hasSlept || origin.isAfterTimer()));
  }

  /** Returns the request or update whose handler sent a message. */
  Optional<Message> handled(Message sent) {
    return Optional.ofNullable(starts.get(sent))
        .filter(start -> !isBackground(start, sent))
        .map(Start::message);
  }

  /** Returns the request or update whose handler is, or has started, a blocked thread. */
  Optional<Message> handled(BlockedThread thread) {
    return start(thread.origin()).map(Start::message);
  }

  /**
   * A handler may start a periodic task, which no longer works for the request once that has its
   * reply.
   */
  private static boolean isBackground(Start start, Message sent) {
    return start.hasSlept
        && start
            .message
            .reply()
            .map(reply -> reply.traced().id() < sent.traced().id())
            .orElse(!start.message.isRequest());
  }

  /** Returns the messages that a request's handler sent, in order. */
  List<Message> sentFor(Message request) {
    return sentByStart.getOrDefault(request, List.of());
  }

  /**
   * Returns whether a request's handler was recorded up to its reply or, without a reply, at all.
   */
  boolean isRecorded(Message request) {
    return request.reply().map(sentFor(request)::contains).orElse(!sentFor(request).isEmpty());
  }
}
