package glomers.bench.explain;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Distinguishes a client's retries from the requests that nodes forward under the client's name.
 * Only the runs of Maelstrom and of earlier releases have the latter, because they do not record
 * who wrote a message.
 */
final class RepeatedRequests {

  enum Kind {
    RETRIED,
    FORWARDED
  }

  private final RecordQueries run;
  private final Map<Message, Kind> kinds = new HashMap<>();

  RepeatedRequests(RecordQueries run) {
    this.run = run;
    run.messages()
        .filter(one -> one.isFromClient() && one.isRequest() && !one.isSetup())
        .collect(Collectors.groupingBy(one -> one.sender() + " " + one.id()))
        .values()
        .forEach(this::classify);
  }

  Optional<Kind> kindOf(Message message) {
    return Optional.ofNullable(kinds.get(message));
  }

  /** Classifies the messages of one request, which are in the order of sending. */
  private void classify(List<Message> messages) {
    Message first = messages.getFirst();
    long patienceNanos = (long) (1e9 * run.record().options().load().patienceSeconds().orElse(0));
    Set<String> nodesOfClient = new HashSet<>(Set.of(first.dest()));
    boolean wasForwarded = false;
    for (Message message : messages.subList(1, messages.size())) {
      boolean isSecondNode =
          run.hasImpatientClients()
              && nodesOfClient.size() == 1
              && message.sentNanos() >= first.sentNanos() + patienceNanos
              && nodesOfClient.add(message.dest());
      // A node can forward a request to itself, or back to the client's node.
      boolean mayBeResent =
          message.traced().isCopy()
              || mayBeLateRetry(message)
              || run.hasImpatientClients() && !wasForwarded && message.body().equals(first.body());
      boolean isRetry = isSecondNode || nodesOfClient.contains(message.dest()) && mayBeResent;
      kinds.put(message, isRetry ? Kind.RETRIED : Kind.FORWARDED);
      wasForwarded |= !isRetry;
    }
  }

  private boolean mayBeLateRetry(Message message) {
    return run.record().options().adversity().lateRetries() > 0
        && run.operationOf(message).isEmpty();
  }
}
