package glomers.bench.verdict;

import glomers.bench.text.PlainText;
import java.util.List;
import java.util.stream.Stream;

/**
 * What the bench found out about a failed run.
 *
 * @param explanations the tested cause, if there is one, and then the most telling recorded fact
 * @param disturbances the faults, drops and delays that shrinking could not remove
 * @param notes descriptions of the other decisions that it could not remove, such as preemptions
 * @param messageCounts a table of the messages by route, type and outcome
 * @param log the quoted lines of the nodes' STDERR
 */
public record Evidence(
    List<Explanation> explanations,
    List<Event> disturbances,
    List<String> notes,
    List<String> messageCounts,
    List<String> log) {

  public static final Evidence NONE =
      new Evidence(List.of(), List.of(), List.of(), List.of(), List.of());

  public Evidence {
    messageCounts = messageCounts.stream().map(PlainText::line).toList();
    log = log.stream().map(PlainText::line).toList();
  }

  /** Returns the events that a trace must show, starting with those of the first explanation. */
  public List<Event> events() {
    return Stream.concat(
            explanations.stream().flatMap(one -> one.events().stream()), disturbances.stream())
        .toList();
  }

  /** Returns the counts of messages, and then the log. */
  public List<String> lines() {
    return Stream.concat(messageCounts.stream(), log.stream()).toList();
  }
}
