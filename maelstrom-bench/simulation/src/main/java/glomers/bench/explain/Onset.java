package glomers.bench.explain;

import static glomers.bench.text.PlainText.format;

import glomers.bench.text.PlainText;
import glomers.bench.verdict.Explanation;
import glomers.bench.verdict.Explanation.Topic;
import glomers.bench.verdict.WrongReplies;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The earliest incorrect event that a run recorded. A report starts with this event, because the
 * anomaly that a checker finds is often a late symptom.
 *
 * @param node the node at which the event happened
 * @param isConclusive whether the event is wrong even during a fault
 */
record Onset(long timeNanos, String node, Explanation explanation, boolean isConclusive) {

  /**
   * An unanswered request is reported instead of a silent node only if it precedes the silence by
   * at least this much.
   */
  private static final long MIN_LEAD_NANOS = 1_000_000_000;

  static Optional<Explanation> of(FailureQueries failed) {
    RecordQueries run = failed.recorded();
    // If the run was aborted because of invalid output or a message storm, the abort message
    // already describes the first wrong event.
    if (run.record().failure().filter(failure -> !failure.isCrash()).isPresent()) {
      return Optional.empty();
    }
    Optional<Onset> silence = Silence.find(run);
    Optional<Onset> missingReply =
        UnansweredRequest.find(failed, silence.isEmpty())
            .filter(request ->
                silence.stream()
                    .allMatch(later -> request.timeNanos + MIN_LEAD_NANOS < later.timeNanos))
            .or(() -> silence);
    long establishedNanos =
        failed
            .anomaly()
            .map(anomaly -> WrongReplies.provenNanos(anomaly).orElse(Long.MAX_VALUE))
            .orElse(Long.MAX_VALUE);
    return Stream.concat(missingReply.stream(), rejectedType(run).stream())
        .filter(onset -> onset.timeNanos <= establishedNanos && !onset.distractsFromCrash(run))
        .min(Comparator.comparingLong(Onset::timeNanos))
        .map(Onset::explanation);
  }

  /** Joins a sentence and its details. */
  static String text(List<String> lines) {
    return String.join("\n  ", lines.stream().map(PlainText::line).toList());
  }

  /**
   * Returns whether this event should be ignored because a different node crashed. Faults can stall
   * requests even at correct nodes, so such an event does not explain the crash. A crash in the
   * setup cuts short the time that the other nodes have to start.
   */
  private boolean distractsFromCrash(RecordQueries run) {
    return (!run.record().haveClientsBegun() || run.record().isDisturbed() && !isConclusive)
        && run.record()
            .failure()
            .filter(one -> !one.ended().isEmpty() && !one.ended().equals(node))
            .isPresent();
  }

  /**
   * Finds a type of request between servers that always fails, because the receiver either does not
   * understand it or crashes.
   */
  private static Optional<Onset> rejectedType(RecordQueries run) {
    Map<String, List<Message>> replies = new LinkedHashMap<>();
    for (Message request : run.serverMessages().filter(one -> !one.isReply()).toList()) {
      String key = request.type() + " " + (request.isToService() ? request.dest() : "");
      request
          .reply()
          .ifPresent(reply -> replies.computeIfAbsent(key, _ -> new ArrayList<>()).add(reply));
    }
    return replies.values().stream()
        .filter(all -> run.isComplete() && all.stream().allMatch(Onset::isRejection))
        .filter(all -> !isAmbiguous(all.getFirst().request().orElseThrow(), run))
        .findFirst()
        .map(all -> {
          Message reply = all.getFirst();
          Message request = reply.request().orElseThrow();
          String sentence =
              format("%s, which replied %s.", request.asSent(), reply.text())
                  + (all.size() == 1
                      ? ""
                      : format(
                          " All %,d replies from %s to this message type were errors.",
                          all.size(), request.isToService() ? request.dest() : "nodes"));
          var explanation =
              new Explanation(Topic.OTHER, sentence, List.of(request.event(), reply.event()));
          return new Onset(request.sentNanos(), request.dest(), explanation, false);
        });
  }

  /** Returns whether a node's reply may answer another type of request that has the same ID. */
  private static boolean isAmbiguous(Message request, RecordQueries run) {
    return !request.isToService()
        && run.sentBy(request.sender()).stream()
            .filter(one -> one.isRequest() && one.dest().equals(request.dest()))
            .anyMatch(one -> one.id().equals(request.id()) && !one.type().equals(request.type()));
  }

  /** Returns whether a reply has the error code not-supported, malformed-request or crash. */
  private static boolean isRejection(Message reply) {
    return reply.isError() && Set.of(10, 12, 13).contains(reply.body().path("code").asInt(13));
  }
}
