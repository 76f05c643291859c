package glomers.bench.explain;

import static glomers.bench.text.PlainText.format;

import glomers.bench.node.origin.Origin;
import glomers.bench.recording.Origins;
import glomers.bench.text.PlainText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;

/**
 * A line of the program's source with the lines around it, which a report quotes as rustc does.
 *
 * @param place the file's name and the line, as in {@code main.go:42}
 * @param label what happened at that line
 * @param text the source text by line number; empty if the file could not be read
 */
public record Snippet(String place, int line, String label, SortedMap<Integer, String> text) {

  private static final int QUOTED_LINES = 3;
  private static final int MAX_CHARS = 140;

  public static Snippet of(Origin.Frame frame, String label, Origins origins) {
    return new Snippet(origins.place(frame), frame.line(), label, origins.around(frame));
  }

  /**
   * Formats the heading, the line, and the two lines before it. A statement that continues is
   * followed instead.
   */
  public List<String> lines() {
    return lines(QUOTED_LINES);
  }

  /** Formats only the heading and the line itself. */
  public List<String> briefLines() {
    return lines(1);
  }

  private List<String> lines(int count) {
    boolean continues = text.getOrDefault(line, "").matches(".*[({\\[,]");
    List<Integer> numbers =
        text.keySet().stream()
            .filter(number ->
                (continues ? number >= line : number <= line) && !text.get(number).isBlank())
            .sorted(Comparator.comparingInt(number -> Math.abs(number - line)))
            .limit(count)
            .sorted()
            .toList();
    int indent =
        numbers.stream()
            .map(text::get)
            .mapToInt(one -> one.length() - one.stripLeading().length())
            .min()
            .orElse(0);
    List<String> lines =
        new ArrayList<>(List.of(PlainText.line(format("  --> %s: %s", place, label))));
    for (int number : numbers) {
      String marker = number == line && numbers.size() > 1 ? ">" : " ";
      lines.add(
          PlainText.line(
              format(
                  "  %s %4d | %s",
                  marker, number, PlainText.cut(text.get(number).substring(indent), MAX_CHARS))));
    }
    return lines;
  }
}
