package glomers.bench.explain;

import static glomers.bench.text.PlainText.format;

import glomers.bench.checker.Anomaly;
import glomers.bench.checker.Subject.Item;
import glomers.bench.history.Operation;
import glomers.bench.json.JsonSummary;
import glomers.bench.verdict.Explanation;
import glomers.bench.verdict.Explanation.Topic;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Names a {@code commit_offsets} request that got an error. The history shows it only as a poll
 * that failed, and omits the messages that the poll had returned.
 */
final class RefusedCommits {

  /** The anomalies about a message that a client's successful polls lack. */
  private static final Set<String> MISSED = Set.of("poll-skip", "lost-write", "unseen");

  private RefusedCommits() {}

  static Optional<Explanation> find(FailureQueries failed) {
    return ofAllCommits(failed.recorded())
        .or(() ->
            failed
                .anomaly()
                .filter(anomaly -> MISSED.contains(anomaly.type()))
                .flatMap(anomaly -> ofMissedMessage(anomaly, failed.recorded())));
  }

  /** Finds a poll that returned the anomaly's message, but whose commit was refused. */
  private static Optional<Explanation> ofMissedMessage(Anomaly anomaly, RecordQueries run) {
    // A skip concerns the client of the anomaly's first poll. Any client could have seen the others.
    Optional<Operation> skipper =
        anomaly.operations().stream()
            .filter(one -> isPoll(one) && anomaly.type().equals("poll-skip"))
            .findFirst();
    return run.operations()
        .filter(poll -> isPoll(poll) && poll.outcome() == Operation.Outcome.FAIL)
        .filter(poll -> skipper.stream().allMatch(one -> one.process() == poll.process()))
        .flatMap(poll ->
            anomaly.subject().items().stream()
                .filter(item -> hasReturned(poll, item, run))
                .flatMap(item ->
                    run.commitOf(poll).stream()
                        .filter(RefusedCommits::isRefused)
                        .map(commit -> explain(commit, item))))
        .findFirst();
  }

  private static boolean isPoll(Operation operation) {
    return operation.function().equals("poll");
  }

  private static boolean isRefused(Message request) {
    return request.reply().filter(Message::isError).isPresent();
  }

  private static boolean hasReturned(Operation poll, Item item, RecordQueries run) {
    String key = item.key().map(JsonSummary::bare).orElse("");
    return run.requestOf(poll).flatMap(Message::reply).stream()
        .flatMap(reply -> reply.body().path("msgs").path(key).valueStream())
        .anyMatch(entry -> new Subjects(List.of(item)).isValue(entry.path(1)));
  }

  private static Explanation explain(Message commit, Item item) {
    String sentence =
        format(
            "%s, which replied %s. So the poll before that commit failed, although it had returned message %s of key %s.",
            commit.asSent(),
            commit.reply().orElseThrow().text(),
            item.value().orElseThrow(),
            JsonSummary.bare(item.key().orElseThrow()));
    return new Explanation(Topic.REFUSED_COMMIT, sentence, List.of(commit.event()));
  }

  /** Reports that no commit succeeded. */
  private static Optional<Explanation> ofAllCommits(RecordQueries run) {
    List<Message> commits =
        run.messages()
            .filter(one -> one.isFromClient() && one.type().equals("commit_offsets"))
            .toList();
    if (commits.isEmpty()
        || !run.isComplete()
        || !commits.stream().allMatch(RefusedCommits::isRefused)) {
      return Optional.empty();
    }
    Message first = commits.getFirst();
    String sentence =
        format(
            "%s, which replied %s. All %,d commit_offsets requests got an error.",
            first.asSent(), first.reply().orElseThrow().text(), commits.size());
    return Optional.of(new Explanation(Topic.REFUSED_COMMIT, sentence, List.of(first.event())));
  }
}
