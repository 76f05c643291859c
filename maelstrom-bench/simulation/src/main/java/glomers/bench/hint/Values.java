package glomers.bench.hint;

import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;

import glomers.bench.history.Operation;
import glomers.bench.json.JsonWords;
import glomers.bench.network.TracedMessage;
import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.story.Trail;
import glomers.bench.text.Seconds;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Why a node lacks a value that it should have, or has one that it should not. */
final class Values {

  private static final String[] NEED_TALK = {
    "lost", "incomplete-node", "divergence", "wrong-sum", "inconsistent-offsets", "unseen"
  };

  private Values() {}

  /** {@code c0 → n0 broadcast 7; c1 → n1 read → []; (no node sends anything)} */
  static Optional<String> noTalk(FailedRun run) {
    boolean isSilent = !run.result.messages().isEmpty() && run.serverMessages() == 0;
    String mend =
        run.wasAsked("broadcast")
            ? ""
            : ". Who the others are stands in init's node_ids: a topology comes with broadcast alone";
    return run.first(NEED_TALK)
        // One that was killed may have had something to say.
        .filter(_ -> isSilent && run.nodes().size() > 1 && run.kills().findAny().isEmpty())
        .map(_ -> "The nodes sent each other nothing, so none knows what others were told" + mend);
  }

  /** {@code c0 → n0 broadcast 7; …; n1 reads []} */
  static Optional<String> lacked(FailedRun run) {
    return run.first("lost", "incomplete-node", "divergence")
        .filter(anomaly -> anomaly.subject().hasItems())
        // What breaks a stricter rule alone does not decide.
        .filter(one ->
            run.anomalies.stream().noneMatch(other -> other.rule().compareTo(one.rule()) < 0))
        .flatMap(anomaly -> {
          Trail trail = new Trail(anomaly.subject(), run.result);
          return anomaly.operations().stream()
              .filter(one -> one.output().isContainer() && !trail.writes().isEmpty())
              .min(
                  Comparator.comparing((Operation one) -> trail.isIn(one.output()))
                      .thenComparing(one -> trail.isKnownTo(one.node())))
              .flatMap(answer ->
                  diedWithIt(run, trail)
                      .or(() -> notRepeated(run, trail, answer.node()))
                      .or(() -> forgotten(run, trail, answer))
                      .or(() -> aloneSinceRestart(run, trail, answer.node()))
                      .or(() -> notToldAtAll(run, trail, answer.node()))
                      .or(() -> ignored(trail, answer)));
        });
  }

  /** {@code c0 → n0 broadcast 7; n0 is killed; (nobody had heard of it)} */
  private static Optional<String> diedWithIt(FailedRun run, Trail trail) {
    return diedWith(run, trail.writes().stream(), trail.carriers())
        // Somebody may have it from a disk.
        .filter(_ -> run.operations().noneMatch(one -> one.isFinal() && trail.isIn(one.output())));
  }

  /**
   * What to say of a node that acknowledged something and was killed before it told others.
   *
   * @param news the messages that may have told of it
   */
  static Optional<String> diedWith(
      FailedRun run, Stream<Operation> writes, List<TracedMessage> news) {
    for (Operation write : writes.filter(Operation::isOk).toList()) {
      if (run.killed(write.node(), write.completedNanos(), Long.MAX_VALUE).orElse(null)
              instanceof Long killed
          && news.stream()
              .filter(one -> one.src().equals(write.node()) && one.hasArrived())
              .noneMatch(
                  one -> one.sentNanos() >= write.invokedNanos() && one.sentNanos() <= killed)) {
        return Optional.of(
            "%s acknowledged %s %s at %s, and forgot it when it was killed at %s: nobody else had heard of it. Acknowledge only what another node, or a disk, has"
                .formatted(
                    write.node(),
                    write.function(),
                    JsonWords.brief(write.input()),
                    write.ended(),
                    Seconds.of(killed)));
      }
    }
    return Optional.empty();
  }

  /** {@code n0 → n1 gossip 7, lost; (nobody tells n1 again)} */
  private static Optional<String> notRepeated(FailedRun run, Trail trail, String node) {
    Set<String> reached =
        trail.carriers().stream()
            .filter(TracedMessage::hasArrived)
            .map(TracedMessage::dest)
            .collect(toSet());
    return trail.carriers().stream()
        .filter(one -> one.fate().isMissed() && !reached.contains(one.dest()))
        // What the node itself never heard says more than what somebody before it did not.
        .min(Comparator.comparing(one -> !one.dest().equals(node)))
        .map(missed ->
            Said.of(missed)
                .tell(
                    "{src} told {dest} of %s at {sent}, but %s, and nobody told {dest} again. %s",
                    trail.names(missed),
                    missed.fate() == Fate.CUT
                        ? "a partition dropped the message"
                        : "the message was lost",
                    run.killed(missed.src(), missed.sentNanos(), Long.MAX_VALUE).isPresent()
                        ? "{src} was killed, and forgot it. Let nodes compare what they know, or write it down"
                        : "Repeat a message until it is answered"));
  }

  /** {@code n0 → n1 gossip 7; n1 is killed; n1 reads []} */
  private static Optional<String> forgotten(FailedRun run, Trail trail, Operation answer) {
    long knownNanos = trail.knownNanos(answer.node());
    return run.killed(answer.node(), knownNanos, answer.invokedNanos())
        .map(killedNanos ->
            "%s had %s at %s, forgot it when it was killed at %s, and nobody told it again"
                .formatted(
                    answer.node(), trail.names(), Seconds.of(knownNanos), Seconds.of(killedNanos)));
  }

  /** {@code c0 → n0 broadcast 7; (n0 tells nobody)} */
  private static Optional<String> notToldAtAll(FailedRun run, Trail trail, String node) {
    if (trail.isKnownTo(node) || run.result.messages().isEmpty()) {
      return Optional.empty();
    }
    if (run.amongNodes().noneMatch(said -> said.dest().equals(node))) {
      return Optional.of("No node ever sent %s anything".formatted(node));
    }
    List<TracedMessage> carriers = trail.carriers();
    return Optional.of(
        carriers.isEmpty()
            ? "%s told no other node of %s"
                .formatted(trail.writes().getFirst().node(), trail.names())
            : "Nobody ever told %s of %s; ".formatted(node, trail.names())
                + Said.of(carriers.getLast())
                    .tell("the last who was told is {dest}, at {arrived}"));
  }

  /** {@code n0 is restarted; c0 → n0 broadcast 7; (n0 tells nobody any more)} */
  private static Optional<String> aloneSinceRestart(FailedRun run, Trail trail, String lacking) {
    Map<String, Long> lasts =
        run.amongNodes()
            .filter(said -> !said.isAnswer())
            .collect(toMap(Said::src, Said::sentNanos, Math::max));
    boolean isBroadcast = trail.writes().getFirst().function().equals("broadcast");
    return run.kills()
        .filter(event -> !event.isStart() && isBroadcast && !trail.isKnownTo(lacking))
        .flatMap(event ->
            event.nodes().stream()
                .filter(node -> lasts.getOrDefault(node, Long.MAX_VALUE) < event.timeNanos())
                .filter(node -> trail.isKnownTo(node) && trail.knownNanos(node) > event.timeNanos())
                .map(node ->
                    "%s told no other node anything after its restart at %s. It gets no topology again then: who the others are stands in init's node_ids"
                        .formatted(node, Seconds.of(event.timeNanos()))))
        .findFirst();
  }

  /** {@code n0 → n1 gossip 7; n1 reads []} */
  private static Optional<String> ignored(Trail trail, Operation answer) {
    return trail
        .newsTo(answer.node())
        .filter(news -> news.endNanos() < answer.invokedNanos() && !trail.isIn(answer.output()))
        .map(news ->
            Said.of(news)
                .tell(
                    "{dest} got {text} at {arrived}, but did not keep %s. Does it handle that type, and does it know an answer by in_reply_to alone?",
                    trail.names()));
  }
}
