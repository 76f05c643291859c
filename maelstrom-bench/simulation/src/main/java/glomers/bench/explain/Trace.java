package glomers.bench.explain;

import glomers.bench.checker.Anomaly;
import glomers.bench.history.Operation;
import glomers.bench.text.PlainText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * The events that led to an anomaly, in chronological order.
 *
 * @param title the description of the anomaly
 * @param lines the events; empty if none were selected
 * @param notes sentences about what has no line
 * @param snippets the source text of the decisive events
 */
public record Trace(String title, List<Line> lines, List<String> notes, List<Snippet> snippets) {

  /** A trace of at most this many lines is printed whole. */
  private static final int MAX_WHOLE_LINES = 30;

  /** The limit for a longer trace, such as the outline of many elections. */
  private static final int MAX_SELECTED_LINES = 100;

  /** The minimum and maximum width, in characters, of the column that precedes the fate. */
  private static final int MIN_COLUMN = 16;

  private static final int MAX_COLUMN = 44;

  public Trace {
    lines = List.copyOf(lines);
    notes = List.copyOf(notes);
  }

  /** Creates a trace without source text. */
  public Trace(String title, List<Line> lines, List<String> notes) {
    this(title, lines, notes, List.of());
  }

  /** How much a line matters. A trace that is too long loses its least relevant lines. */
  public enum Relevance {
    /** An explanation is about the event, or the failure needs it. The line is always shown. */
    REQUIRED,
    /** An operation or a fault that may have affected the anomaly, or a decisive source. */
    RELATED,
    /** A message on the way of the anomaly's data; see {@link Provenance}. */
    REACTION,
    BACKGROUND
  }

  public enum Arrow {
    TO,
    BETWEEN,
    NONE
  }

  /**
   * An operation, a fault, or one or more messages.
   *
   * @param timeNanos when it began, since the clients started
   * @param who the sender: a client ({@code c1}), a node, a service or the nemesis
   * @param whom the receivers, separated by spaces; empty for a fault
   * @param what a short description
   * @param fate the outcome, if it is notable; otherwise empty
   * @param isAnomalous whether the outcome is part of the anomaly
   * @param operation the {@link glomers.bench.history.Operation#index} of the operation
   * @param messages the {@link glomers.bench.network.TracedMessage#id}s of the messages
   * @param places the source lines that sent the message and its reply, as far as they are known
   */
  public record Line(
      long timeNanos,
      String who,
      Arrow arrow,
      String whom,
      String what,
      String fate,
      boolean isAnomalous,
      OptionalInt operation,
      List<Long> messages,
      Relevance relevance,
      List<String> places) {

    /** Returns a copy for the same time and route. */
    Line with(
        String otherWhat, String otherFate, List<Long> otherMessages, Relevance otherRelevance) {
      return new Line(
          timeNanos,
          who,
          arrow,
          whom,
          otherWhat,
          otherFate,
          isAnomalous,
          operation,
          otherMessages,
          otherRelevance,
          places);
    }

    /** Returns the last column: the fate, and the source lines. */
    private String annotation() {
      return places.isEmpty() ? fate : (fate + "  [" + String.join(" → ", places) + "]").strip();
    }

    /** Returns the sender and the receivers, for example {@code c1 → n1}. */
    public String ends() {
      return switch (arrow) {
        case TO -> who + " → " + whom;
        case BETWEEN -> who + " ↔ " + whom;
        case NONE -> who;
      };
    }
  }

  /** Returns a trace without lines. */
  public static Trace empty(Anomaly anomaly) {
    return new Trace(anomaly.description(), List.of(), List.of());
  }

  public boolean hasLines() {
    return !lines.isEmpty();
  }

  public boolean shows(Operation operation) {
    return lines.stream()
        .anyMatch(line -> line.operation.equals(OptionalInt.of(operation.index())));
  }

  /** Formats the trace and its notes. */
  public List<String> text() {
    List<Line> shown = lines.size() <= MAX_WHOLE_LINES ? lines : selectedLines();
    List<String> text = new ArrayList<>(columns(shown));
    if (shown.size() < lines.size()) {
      text.add("(" + PlainText.count(lines.size() - shown.size(), "more event") + " not shown)");
    }
    text.addAll(notes);
    return text.stream().map(PlainText::line).toList();
  }

  /** Returns all required lines and, up to the limit, the other relevant or anomalous ones. */
  private List<Line> selectedLines() {
    long relevant =
        lines.stream()
            .filter(one -> one.relevance != Relevance.BACKGROUND || one.isAnomalous)
            .count();
    long required = lines.stream().filter(one -> one.relevance == Relevance.REQUIRED).count();
    return mostRelevant((int) Math.max(required, Math.min(relevant, MAX_SELECTED_LINES)));
  }

  /**
   * Returns the most relevant lines in their order, and prefers anomalous and then earlier ones.
   */
  public List<Line> mostRelevant(int count) {
    return IntStream.range(0, lines.size())
        .boxed()
        .sorted(
            Comparator.comparing((Integer index) -> lines.get(index).relevance)
                .thenComparing(index -> !lines.get(index).isAnomalous))
        .limit(count)
        .sorted()
        .map(lines::get)
        .toList();
  }

  /** Formats the time of a line. The setup precedes the start of the clients, which is time 0. */
  static String time(long nanos) {
    long millis = Math.round(nanos / 1e6);
    return millis < 0 ? "setup" : PlainText.format("%.3f s", millis / 1e3);
  }

  private static List<String> columns(List<Line> lines) {
    int ends = lines.stream().mapToInt(line -> line.ends().length()).max().orElse(1);
    int what =
        lines.stream()
            .filter(line -> !line.annotation().isEmpty())
            .mapToInt(line -> line.what().length())
            .max()
            .orElse(0);
    String format = "%9s  %-" + ends + "s  %-" + Math.clamp(what, MIN_COLUMN, MAX_COLUMN) + "s  %s";
    return lines.stream()
        .map(line ->
            PlainText.format(
                    format, time(line.timeNanos()), line.ends(), line.what(), line.annotation())
                .stripTrailing())
        .toList();
  }
}
