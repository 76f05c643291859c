package glomers.bench.seed;

import static glomers.bench.text.PlainText.format;

import glomers.bench.history.Operation;
import glomers.bench.network.MessageJournal;
import glomers.bench.network.TracedMessage;
import glomers.bench.node.ProgramSource;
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
    return between(first, second)
        .or(() ->
            Optional.of(new Difference(end(first), end(second)))
                .filter(_ -> !first.failure().equals(second.failure())));
  }

  /**
   * Compares what the verdicts of two runs depend on, without their messages. The wording of a
   * failure may differ, because a node in an endless loop can be stopped at any of the loop's
   * lines.
   */
  static Optional<Difference> between(RunRecord first, RunRecord second) {
    if (!first.history().equals(second.history())) {
      return Optional.of(ofOperations(first.history(), second.history()));
    }
    if (!first
        .failure()
        .map(RunRecord.Failure::type)
        .equals(second.failure().map(RunRecord.Failure::type))) {
      return Optional.of(new Difference(end(first), end(second)));
    }
    return Optional.of(new Difference(totals(first), totals(second)))
        .filter(totals -> !totals.first.equals(totals.second));
  }

  private static String totals(RunRecord run) {
    return format(
        "%,d messages and %,d broken invariants in %.9f s",
        run.network().all().sendCount(),
        run.logs().conflicts().size(),
        run.timing().elapsedNanos() / 1e9);
  }

  private static String words(RunRecord run, MessageJournal messages, int place, int parting) {
    if (!(messages.event(place).orElse(null) instanceof TracedMessage event)) {
      return messages.omittedCount() == 0 ? NOTHING : "an unrecorded event";
    }
    String dest = event.dest();
    String text = excerpt(event.json(), parting);
    String what =
        switch (event.fate()) {
          case PENDING -> event.sender() + " sent " + dest + " " + text;
          case DELIVERED -> dest + " received " + text;
          case LOST -> text + " was lost";
          case CUT -> text + " was dropped by the partition";
          case GONE -> text + " arrived after " + dest + " had stopped";
        };
    // Print nanoseconds, because a node that reads a real clock may differ only slightly.
    return format("%s at %.9f s", what, (event.endNanos() - run.timing().beganNanos()) / 1e9);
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

  RunRecord.Violation toViolation(ProgramSource program) {
    String advice =
        program.program().isPresent()
            ? "To make failures reproducible, do not depend on identity hash codes, such as those of enums and of keys that lack a hashCode, or on files that change"
            : "Get time and randomness only from the language's standard library, and do not depend on memory addresses or on files that change";
    return new RunRecord.Violation(
        RunRecord.Violation.NOT_REPEATABLE,
        format(
            "the program is not deterministic: two runs of the same seed differ. %s. First run: %s; second run: %s",
            advice, first, second),
        List.of());
  }
}
