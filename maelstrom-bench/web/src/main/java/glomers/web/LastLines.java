package glomers.web;

import glomers.bench.text.PlainText;
import java.util.ArrayDeque;
import java.util.Queue;

/** The end of a text, which is small enough for the page however much a program writes. */
final class LastLines {

  private static final int MAX_LINES = 200;
  private static final int MAX_LINE_CHARS = 2_000;

  private final Queue<String> lines = new ArrayDeque<>();
  private int omittedCount;

  void add(String line) {
    lines.add(PlainText.cut(line, MAX_LINE_CHARS));
    if (lines.size() > MAX_LINES) {
      lines.remove();
      omittedCount++;
    }
  }

  boolean isEmpty() {
    return lines.isEmpty();
  }

  /** Returns the lines, after one that says how many are left out, if any are. */
  String text() {
    String omission =
        omittedCount > 0 ? PlainText.format("(earlier lines not shown: %,d)\n", omittedCount) : "";
    return omission + String.join("\n", lines);
  }
}
