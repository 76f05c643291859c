package glomers.bench.verdict;

import glomers.bench.node.origin.BlockedThread;
import glomers.bench.plan.Plan;
import glomers.bench.text.PlainText;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A statement about a failed run, and the events that the statement is about. The trace shows all
 * of these events, and the report's timeline opens at the first one.
 *
 * <p>The sentence must be true for every program. Check every message before you claim that
 * something never happened. Do not interpret the contents of messages between nodes, which may use
 * any encoding, and do not infer the structure or the intention of a program from a symptom.
 *
 * @param sentence the statement. Further lines give details
 * @param control for a cause, the same run without that cause, which was simulated and passed.
 *     Empty if the sentence states only what the run recorded
 * @param blocked the blocked thread whose line a report quotes, if the statement is about one
 */
public record Explanation(
    Topic topic,
    String sentence,
    List<Event> events,
    Optional<Plan> control,
    Optional<BlockedThread> blocked) {

  /** The kind of event that an explanation is about. It selects the advice. */
  public enum Topic {
    PROTOCOL,
    LONG_LINE,
    UNREAD_INPUT,
    NO_REPLY,
    REFUSED_COMMIT,
    LOOP,
    REPETITION,
    GROWTH,
    NO_REPLICATION,
    LOSS,
    DUPLICATION,
    RESTART,
    STALE_READ,
    RACE,
    OVERWRITE,
    FAILED_REQUEST,
    SHARED_KEY,
    DELAY,
    COARSE_CLOCK,
    OTHER
  }

  /** Makes the text printable, because it may quote a node's output. */
  public Explanation {
    sentence = PlainText.lines(sentence);
    events = List.copyOf(events);
  }

  /** Creates an explanation that states what the run recorded. */
  public Explanation(Topic topic, String sentence, List<Event> events) {
    this(topic, sentence, events, Optional.empty(), Optional.empty());
  }

  /** Returns a copy that is also about another event. */
  public Explanation showing(Event event) {
    return new Explanation(
        topic,
        sentence,
        Stream.concat(events.stream(), Stream.of(event)).toList(),
        control,
        blocked);
  }

  /** Returns the sentence as the remark that a run's folder stores. */
  public Diagnostic toDiagnostic() {
    return new Diagnostic(
        control.isPresent() ? Diagnostic.Kind.CAUSE : Diagnostic.Kind.ONSET, sentence);
  }
}
