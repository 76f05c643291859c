package glomers.bench.explain;

import static glomers.bench.text.PlainText.format;

import glomers.bench.checker.Anomaly;
import glomers.bench.history.Operation;
import glomers.bench.json.JsonSummary;
import glomers.bench.network.TracedMessage;
import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.text.Seconds;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Explains why a node lacks a value. Nodes may encode values in any way, so these hints state only
 * which messages contained the value. They make no claims about a node's state.
 */
final class ReplicationHints {

  private static final String[] NEED_REPLICATION = {
    "lost", "incomplete-node", "divergence", "wrong-sum", "inconsistent-offsets", "unseen"
  };

  private final RecordedRun run;
  private final Trail trail;

  /** The read that lacks the value. */
  private final Operation read;

  private ReplicationHints(RecordedRun run, Trail trail, Operation read) {
    this.run = run;
    this.trail = trail;
    this.read = read;
  }

  /**
   * Finds a cluster whose nodes never send each other anything. Example: {@code c0 → n0 broadcast
   * 7; c1 → n1 read → []}.
   */
  static Optional<String> noMessages(FailedRun failed) {
    RecordedRun run = failed.recorded();
    boolean isSilent = run.isComplete() && run.serverMessageCount() == 0;

    return failed
        .first(NEED_REPLICATION)
        .filter(_ -> isAboutReplication(failed.anomalies().getFirst()))
        // Skip runs with kills, because a killed node may have been about to send something.
        .filter(_ -> isSilent && run.nodes().size() > 1 && run.kills().findAny().isEmpty())
        .map(_ -> "The nodes sent no messages to each other or to a service.");
  }

  private static boolean isAboutReplication(Anomaly anomaly) {
    return List.of(NEED_REPLICATION).contains(anomaly.type())
        || anomaly.operations().stream().map(Operation::node).distinct().count() > 1;
  }

  /**
   * Explains why a read lacks an acknowledged value. Example: {@code c0 → n0 broadcast 7; …; n1
   * reads []}.
   */
  static Optional<String> missingValue(FailedRun failed) {
    return failed
        .first("lost", "incomplete-node", "divergence")
        .filter(anomaly -> anomaly.subject().hasItems() && failed.recorded().isComplete())
        // Skip an anomaly that violates only a stricter rule than another one, because it does not
        // decide the verdict.
        .filter(one ->
            failed.anomalies().stream().noneMatch(other -> other.rule().compareTo(one.rule()) < 0))
        .flatMap(anomaly -> explain(failed.recorded(), anomaly));
  }

  private static Optional<String> explain(RecordedRun run, Anomaly anomaly) {
    Trail trail = new Trail(anomaly.subject(), run.record());
    if (trail.writes().isEmpty() || !trail.isComplete()) {
      return Optional.empty();
    }
    return anomaly.operations().stream()
        .filter(one -> one.output().isContainer())
        .min(
            Comparator.comparing((Operation one) -> trail.isIn(one.output()))
                .thenComparing(one -> trail.hasReached(one.node())))
        .map(read -> new ReplicationHints(run, trail, read))
        .flatMap(hints ->
            hints
                .writerKilled()
                .or(hints::neverResent)
                .or(hints::lostInRestart)
                .or(hints::silentSinceRestart)
                .or(hints::receivedButMissing)
                .or(hints::receivedElsewhereButMissing)
                .or(hints::neverSent));
  }

  /** Finds a write whose node was killed after acknowledging it and before replicating it. */
  private Optional<String> writerKilled() {
    // The value was not lost in the kill if a final read has it. A node may have recovered it from
    // disk, or received it in another encoding.
    if (run.operations().anyMatch(one -> one.isFinal() && trail.isIn(one.output()))) {
      return Optional.empty();
    }
    for (Operation write : trail.writes().stream().filter(Operation::isOk).toList()) {
      if (run.killedNanos(write.node(), write.completedNanos(), Long.MAX_VALUE).orElse(null)
              instanceof Long killed
          && trail.carriers().stream()
              .filter(one -> one.src().equals(write.node()) && one.hasArrived())
              .noneMatch(
                  one -> one.sentNanos() >= write.invokedNanos() && one.sentNanos() <= killed)) {
        return Optional.of(
            format(
                "%s acknowledged %s %s at %s and was killed at %s, before any message containing it was delivered.",
                write.node(),
                write.function(),
                JsonSummary.brief(write.input()),
                write.ended(),
                Seconds.of(killed)));
      }
    }
    return Optional.empty();
  }

  /**
   * Finds a value that was dropped and never resent. For example, {@code n0 → n1 gossip 7} is
   * dropped, and no later message to n1 contains 7.
   */
  private Optional<String> neverResent() {
    Map<String, TracedMessage> lastAttempts = new LinkedHashMap<>();
    trail.carriers().forEach(one -> lastAttempts.put(one.dest(), one));
    return lastAttempts.values().stream()
        .filter(
            one -> one.fate().isMissed() && trail.deliveredTo(one.dest(), Long.MIN_VALUE).isEmpty())
        .filter(one -> !trail.hasReached(one.dest()) || trail.writes().size() > 1)
        .filter(one -> one.dest().equals(read.node()) || !trail.hasReached(read.node()))
        .min(Comparator.comparing(one -> !one.dest().equals(read.node())))
        .map(this::describeLoss);
  }

  private String describeLoss(TracedMessage last) {
    Message message = new Message(last);
    long attempts =
        trail.carriers().stream()
            .filter(one -> one.dest().equals(last.dest()) && one.src().equals(last.src()))
            .count();
    // Messages of another type may be an anti-entropy protocol that encodes the value differently.
    boolean hasOtherProtocol =
        run.peerMessages()
            .filter(one -> one.dest().equals(last.dest()) && one.sentNanos() > last.sentNanos())
            .filter(one -> one.sentNanos() < read.completedNanos()) // later ones test recovery
            .anyMatch(one -> !one.isReply() && !one.type().equals(message.type()));
    String facts =
        format(
            "%s sent value %s to %s %s, but %s and %s.",
            last.src(),
            trail.names(last),
            last.dest(),
            attempts == 1
                ? "at " + message.sentAt()
                : format("%,d times, last at %s", attempts, message.sentAt()),
            attempts == 1 ? loss(last) : "that attempt was " + message.fate(),
            hasOtherProtocol
                ? "no later message to " + last.dest() + " contained it"
                : attempts == 1 ? "it was never resent" : "no other followed");
    return run.killedNanos(last.src(), last.sentNanos(), Long.MAX_VALUE)
        .map(nanos -> format("%s %s was killed at %s.", facts, last.src(), Seconds.of(nanos)))
        .orElse(hasOtherProtocol ? facts : facts + " Hint: retry until acknowledged.");
  }

  static String loss(TracedMessage message) {
    return message.fate() == Fate.CUT ? "a partition dropped it" : "the network lost it";
  }

  /**
   * Finds a value that a node received, and then lost in a restart. Example: {@code n0 → n1 gossip
   * 7; n1 is killed; n1 reads []}.
   */
  private Optional<String> lostInRestart() {
    long receivedNanos = trail.reachedNanos(read.node());
    return run.killedNanos(read.node(), receivedNanos, read.invokedNanos())
        .filter(killedNanos -> trail.deliveredTo(read.node(), killedNanos).isEmpty())
        .map(killedNanos ->
            format(
                "%s received value %s at %s and was killed at %s. No message delivered to it after the restart contained that value.",
                read.node(), trail.names(), Seconds.of(receivedNanos), Seconds.of(killedNanos)));
  }

  /**
   * Finds a node that has stopped replicating since its restart. For example, after {@code n0
   * restarts; c0 → n0 broadcast 7}, n0 sends nothing to other nodes.
   */
  private Optional<String> silentSinceRestart() {
    Map<String, Long> lastSent = new HashMap<>();
    run.peerMessages()
        .filter(one -> !one.isReply())
        .forEach(one -> lastSent.put(one.src(), one.sentNanos()));
    boolean isBroadcast = trail.writes().getFirst().function().equals("broadcast");
    return run.kills()
        .filter(restart -> !restart.isStart() && isBroadcast && !trail.hasReached(read.node()))
        .flatMap(restart ->
            restart.nodes().stream()
                .filter(node -> lastSent.getOrDefault(node, Long.MAX_VALUE) < restart.timeNanos())
                .filter(node ->
                    trail.hasReached(node) && trail.reachedNanos(node) > restart.timeNanos())
                .map(node ->
                    format(
                        "%s initiated no message to another node after its restart at %s. Hint: a restarted node gets init but no topology; node_ids in init lists all nodes.",
                        node, Seconds.of(restart.timeNanos()))))
        .findFirst();
  }

  /**
   * Finds a value that was never sent to the node that lacks it. For example, after {@code c0 → n0
   * broadcast 7}, no message to n1 contains 7.
   */
  private Optional<String> neverSent() {
    String node = read.node();
    if (trail.hasReached(node) || trail.deliveredTo(node, Long.MIN_VALUE).isPresent()) {
      return Optional.empty();
    }
    if (run.serverMessages().noneMatch(message -> message.dest().equals(node))) {
      return Optional.of(format("No node sent %s any message.", node));
    }
    List<String> reached =
        trail.carriers().stream()
            .filter(TracedMessage::hasArrived)
            .map(TracedMessage::dest)
            .distinct()
            .toList();
    return Optional.of(
        format(
                "No message delivered to %s contained value %s, which a client sent to %s.",
                node, trail.names(), trail.writes().getFirst().node())
            + (reached.isEmpty()
                ? ""
                : " Messages with that value reached " + String.join(", ", reached) + "."));
  }

  /**
   * Finds a value that a node received but does not return. Example: {@code n0 → n1 gossip 7; n1
   * reads []}.
   */
  private Optional<String> receivedButMissing() {
    return trail
        .firstDelivery(read.node())
        .filter(one -> one.endNanos() < read.invokedNanos() && !trail.isIn(read.output()))
        .filter(one -> run.killedNanos(read.node(), one.endNanos(), read.invokedNanos()).isEmpty())
        .map(Message::new)
        .map(message ->
            format(
                "%s received %s from %s at %s, but its read at %s lacks %s.",
                message.dest(),
                message.text(),
                message.src(),
                message.arrivedAt(),
                read.began(),
                trail.names()));
  }

  /** Finds a node that received the value but lacks it. Such a node cannot pass the value on. */
  private Optional<String> receivedElsewhereButMissing() {
    return run.succeeded("read")
        .filter(one -> one.isFinal() && trail.isMissingFrom(one))
        .flatMap(one -> new ReplicationHints(run, trail, one).receivedButMissing().stream())
        .findFirst();
  }
}
