package glomers.bench.explain;

import static glomers.bench.text.PlainText.format;

import glomers.bench.checker.Anomaly;
import glomers.bench.checker.Subject.Item;
import glomers.bench.history.Operation;
import glomers.bench.json.JsonSummary;
import glomers.bench.verdict.Event;
import glomers.bench.verdict.Explanation;
import glomers.bench.verdict.Explanation.Topic;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Names a {@code commit_offsets} request that got an error. The history shows it only as a poll
 * that failed, and omits the messages that the poll had returned.
 */
final class RefusedCommits {

  /** The anomalies about a message that a client's successful polls lack. */
  private static final Set<String> MISSED = Set.of("poll-skip", "lost-write", "unseen");

  private RefusedCommits() {}

  static Optional<Explanation> find(FailureQueries failed) {
    return ofAllCommits(failed)
        .or(() ->
            failed
                .anomaly()
                .filter(anomaly -> MISSED.contains(anomaly.type()))
                .flatMap(anomaly -> ofMissedMessage(anomaly, failed.recorded())));
  }

  /** Reports that no commit succeeded, neither in this run nor in the run before shrinking. */
  private static Optional<Explanation> ofAllCommits(FailureQueries failed) {
    RecordQueries run = failed.recorded();
    List<Message> commits =
        run.messages()
            .filter(one -> one.isFromClient() && one.type().equals("commit_offsets"))
            .toList();
    if (commits.isEmpty()
        || !run.isComplete()
        || !commits.stream().allMatch(RefusedCommits::isRefused)
        || failed.original().history().stream().anyMatch(RefusedCommits::hasCommitted)) {
      return Optional.empty();
    }
    return Optional.of(
        explain(commits.getFirst(), "All commit_offsets requests got an error.", run));
  }

  /** Finds a poll that returned the anomaly's message, but whose commit was refused. */
  private static Optional<Explanation> ofMissedMessage(Anomaly anomaly, RecordQueries run) {
    // A skip concerns the client of its first poll, whereas any client can miss a lost message.
    Optional<Operation> skipper =
        anomaly.operations().stream()
            .filter(one -> isPoll(one) && anomaly.type().equals("poll-skip"))
            .findFirst();
    List<Operation> failedPolls =
        run.operations()
            .filter(poll -> isPoll(poll) && poll.outcome() == Operation.Outcome.FAIL)
            .filter(poll -> skipper.stream().allMatch(one -> one.process() == poll.process()))
            .toList();
    for (Item item : anomaly.subject().items()) {
      String key = item.key().map(JsonSummary::bare).orElse("");
      Optional<Message> commit =
          failedPolls.stream()
              .filter(
                  poll -> returned(poll, key, run).anyMatch(new Subjects(List.of(item))::isValue))
              .flatMap(poll -> run.commitOf(poll).stream())
              .filter(RefusedCommits::isRefused)
              .findFirst();
      if (commit.isPresent()) {
        String consequence =
            format(
                "So the poll before that commit failed, although it had returned message %s of key %s.",
                item.value().orElseThrow(), key);
        return Optional.of(explain(commit.get(), consequence, run));
      }
    }
    return Optional.empty();
  }

  /** Returns the messages of a key that a node's reply to a poll contained. */
  private static Stream<JsonNode> returned(Operation poll, String key, RecordQueries run) {
    return run.requestOf(poll).flatMap(Message::reply).stream()
        .flatMap(reply -> reply.body().path("msgs").path(key).valueStream())
        .map(entry -> entry.path(1));
  }

  private static Explanation explain(Message commit, String consequence, RecordQueries run) {
    String sentence =
        format(
            "%s, which replied %s. %s",
            commit.asSent(), commit.reply().orElseThrow().text(), consequence);
    List<Event> events = new ArrayList<>(List.of(commit.event()));
    run.operationOf(commit).map(Event.Invoked::new).ifPresent(events::add);
    return new Explanation(Topic.REFUSED_COMMIT, sentence, events);
  }

  private static boolean isPoll(Operation operation) {
    return operation.function().equals("poll");
  }

  private static boolean hasCommitted(Operation operation) {
    return isPoll(operation)
        && operation.output().path("msgs").valueStream().anyMatch(entries -> !entries.isEmpty());
  }

  private static boolean isRefused(Message request) {
    return request.reply().filter(Message::isError).isPresent();
  }
}
