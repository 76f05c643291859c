package glomers.bench.explain;

import glomers.bench.network.TracedMessage;
import glomers.bench.recording.RunRecord;
import glomers.bench.verdict.Validity;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The result of an experiment, which runs a variant of a failing plan.
 *
 * @param messages the JSON of the run's messages; empty if they were not kept
 */
public record Trial(Validity validity, Set<String> messages) {

  /** Creates a result that has only a verdict. */
  public Trial(Validity validity) {
    this(validity, Set.of());
  }

  public static Trial of(Validity validity, RunRecord record) {
    return new Trial(
        validity, record.messages().stream().map(TracedMessage::json).collect(Collectors.toSet()));
  }

  boolean hasMessagesOf(Trial other) {
    return !messages.isEmpty() && messages.equals(other.messages);
  }
}
