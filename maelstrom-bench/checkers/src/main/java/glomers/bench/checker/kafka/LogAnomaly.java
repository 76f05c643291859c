package glomers.bench.checker.kafka;

import glomers.bench.checker.AnomalyType;
import glomers.bench.checker.Rule;

/**
 * The anomalies of a log, each with the format of its description. Most have the names used by
 * Jepsen's {@code jepsen.tests.kafka}. Anomalies whose rule is {@code MAELSTROM} also fail a run on
 * the real Maelstrom.
 */
enum LogAnomaly {
  LOST_WRITE(
      "lost-write", "message %s was acknowledged at offset %d, but polls up to offset %d lack it"),
  /**
   * No poll returned the message, not even in the final phase, which reads every log to its end.
   */
  UNSEEN("unseen", "message %s was acknowledged at offset %d, but no poll returned that message"),
  INCONSISTENT_OFFSETS("inconsistent-offsets", "offset %d holds different messages: %s"),
  DUPLICATE("duplicate", "message %s appears at more than one offset: %s"),
  INT_NONMONOTONIC_POLL("int-nonmonotonic-poll", "one poll returned offset %d and then offset %d"),
  INT_POLL_SKIP("int-poll-skip", INT_NONMONOTONIC_POLL.words),
  NONMONOTONIC_POLL(
      "nonmonotonic-poll",
      "c%3$d had polled up to offset %d, but its next poll began at offset %d"),
  POLL_BELOW_POSITION(
      "nonmonotonic-poll", Rule.OURS, "a poll requested offset %d onward, but returned offset %d"),
  POLL_SKIP("poll-skip", NONMONOTONIC_POLL.words),
  POLL_BEYOND_POSITION(
      "poll-skip",
      Rule.OURS,
      "a poll requested offset %d onward, but its reply began at offset %d"),
  NONMONOTONIC_SEND(
      "nonmonotonic-send",
      "c%d sent message %s, which got offset %d, but its next message, %s, got offset %d"),
  /** A nonmonotonic send by a client that was assigned only other keys between the two sends. */
  NONMONOTONIC_SEND_ACROSS_ASSIGN("nonmonotonic-send", Rule.OURS, NONMONOTONIC_SEND.words),
  /** Aborted read. */
  G1A("G1a", "the send of message %s failed, but a poll returned it at offset %d"),
  /** Circular information flow in real time. */
  G1C_REALTIME("G1c-realtime", "a poll returned message %s at offset %d before it was sent"),
  /**
   * A message that no client sent. Jepsen's checker throws an exception on such a message, because
   * it cannot find the sender.
   */
  PHANTOM(
      "phantom",
      Rule.BREAKS_MAELSTROM,
      "a poll returned message %s at offset %d, which no client sent"),
  LATE_APPEARANCE(
      "late-appearance",
      Rule.OURS,
      "message %s appeared at offset %d after a poll of offsets %d to %d had missed it"),
  VANISHED_WRITE(
      "vanished-write",
      Rule.OURS,
      "message %s was polled at offset %d, but the final polls lack it"),
  /**
   * A committed offset that is higher than any offset that a client could have committed by then.
   */
  PHANTOM_COMMIT("phantom-commit", Rule.OURS, "c%d received %d as the committed offset, but %s");

  final AnomalyType type;

  final String words;

  LogAnomaly(String name, String words) {
    this(name, Rule.MAELSTROM, words);
  }

  LogAnomaly(String name, Rule rule, String words) {
    this.type = new AnomalyType(name, rule);
    this.words = words;
  }
}
