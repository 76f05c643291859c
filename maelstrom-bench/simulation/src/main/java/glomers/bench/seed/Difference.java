package glomers.bench.seed;

import static glomers.bench.text.PlainText.format;

import glomers.bench.history.Operation;
import glomers.bench.network.MessageJournal;
import glomers.bench.network.TracedMessage;
import glomers.bench.recording.HistoryWriter;
import glomers.bench.recording.RunRecord;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The first point at which two runs of one seed diverge.
 *
 * @param first a description of the event in the first run, with its time
 * @param second a description of the corresponding event in the second run
 */
public record Difference(String first, String second) {

  private static final int MAX_TEXT_CHARS = 160;

  /**
   * How many characters of the common prefix are shown before the first difference of two strings.
   */
  private static final int COMMON_CHARS = 60;

  private static final String NOTHING = "nothing more happened";

  /** Compares two runs and their recorded messages. */
  static Optional<Difference> between(
      RunRecord first,
      MessageJournal firstMessages,
      RunRecord second,
      MessageJournal secondMessages) {
    if (!firstMessages.isSame(secondMessages)) {
      int place = 0;
      while (firstMessages.event(place).isPresent()
          && firstMessages.event(place).equals(secondMessages.event(place))) {
        place++;
      }
      Optional<String> one = firstMessages.event(place).map(TracedMessage::json);
      Optional<String> other = secondMessages.event(place).map(TracedMessage::json);
      if (one.isEmpty() && other.isEmpty()) {
        String after = format("an unrecorded event after %,d identical message events", place);
        return Optional.of(new Difference(after, "a different event"));
      }
      int parting = parting(one.orElse(""), other.orElse(""));
      return Optional.of(
          new Difference(
              words(first, firstMessages, place, parting),
              words(second, secondMessages, place, parting)));
    }
    if (!first.history().equals(second.history())) {
      return Optional.of(ofOperations(first.history(), second.history()));
    }
    return Optional.of(new Difference(end(first), end(second)))
        .filter(_ -> !first.failure().equals(second.failure()));
  }

  private static String words(RunRecord run, MessageJournal messages, int place, int parting) {
    if (!(messages.event(place).orElse(null) instanceof TracedMessage event)) {
      return messages.omittedCount() == 0 ? NOTHING : "an unrecorded event";
    }
    String dest = event.dest();
    String text = excerpt(event.json(), parting);
    String what =
        switch (event.fate()) {
          case PENDING -> event.src() + " sent " + dest + " " + text;
          case DELIVERED -> dest + " received " + text;
          case LOST -> text + " was lost";
          case CUT -> text + " was dropped by the partition";
          case GONE -> text + " arrived after " + dest + " had stopped";
        };
    // Print nanoseconds, because a node that reads a real clock may differ only slightly.
    return format("%s at %.9f s", what, (event.endNanos() - run.beganNanos()) / 1e9);
  }

  private static Difference ofOperations(List<Operation> first, List<Operation> second) {
    int place = Arrays.mismatch(first.toArray(), second.toArray());
    String one = text(first, place);
    String other = text(second, place);
    int parting = parting(one, other);
    return new Difference(excerpt(one, parting), excerpt(other, parting));
  }

  private static String text(List<Operation> history, int place) {
    return place < history.size()
        ? "the operation " + HistoryWriter.toJson(history.get(place))
        : NOTHING;
  }

  private static String end(RunRecord run) {
    return run.failure().map(RunRecord.Failure::sentence).orElse("the run ended");
  }

  /** Returns the index of the first character that differs. */
  private static int parting(String one, String other) {
    return Arrays.mismatch(one.toCharArray(), other.toCharArray());
  }

  private static String excerpt(String text, int parting) {
    if (text.length() <= MAX_TEXT_CHARS) {
      return text;
    }
    int latest = text.length() - MAX_TEXT_CHARS;
    int start = Math.clamp(parting - COMMON_CHARS, 0, latest);
    return (start == 0 ? "" : "…")
        + text.substring(start, start + MAX_TEXT_CHARS)
        + (start == latest ? "" : "…");
  }

  String sentence() {
    return "two runs of the same seed differ (get time and randomness only from the node's Context). First run: "
        + first
        + "; second run: "
        + second;
  }

  RunRecord.Violation toViolation() {
    return new RunRecord.Violation(RunRecord.Violation.NOT_REPEATABLE, sentence(), List.of());
  }
}
