package glomers.bench.suite;

import glomers.bench.run.RunFigures;
import glomers.bench.run.Validity;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;

/**
 * The end of a list of scenarios: a row each, figures beside their limits. It is Markdown whose
 * columns are aligned, so it can be read where it is printed and pasted where it is wanted.
 */
public final class SuiteTable {

  private static final List<String> HEADINGS =
      List.of(
          "scenario",
          "verdict",
          "messages/op",
          "bytes/op",
          "median, ms",
          "maximum, ms",
          "ok",
          "time");

  private static final double ROUND_FROM = 100;

  private SuiteTable() {}

  /**
   * One scenario.
   *
   * @param verdict what it came to, in words
   * @param validity how good that is: not {@link Validity#VALID} if a limit was missed
   * @param figures those to show
   * @param limits what they were held against
   * @param seconds how long it took
   */
  public record Row(
      String name,
      String verdict,
      Validity validity,
      RunFigures figures,
      Limits limits,
      double seconds) {

    public static Row ofRun(
        String name, Validity validity, RunFigures figures, Limits limits, double seconds) {
      return validity == Validity.VALID && !limits.areKept(figures)
          ? new Row(name, "OVER LIMIT", Validity.INVALID, figures, limits, seconds)
          : new Row(name, validity.word(), validity, figures, limits, seconds);
    }

    /** That of several seeds: medians, but the worst maximum and the smallest part of successes. */
    public static Row ofSeeds(String name, List<RunFigures> seeds, Limits limits, double seconds) {
      long valid = seeds.stream().filter(RunFigures::isValid).count();
      long over = seeds.stream().filter(seed -> seed.isValid() && !limits.areKept(seed)).count();
      return new Row(
          name,
          valid + " of " + seeds.size() + " valid" + (over == 0 ? "" : ", " + over + " OVER LIMIT"),
          valid == seeds.size() && over == 0 ? Validity.VALID : Validity.INVALID,
          new RunFigures(
              valid == seeds.size(),
              Figure.MESSAGES.median(seeds),
              Figure.BYTES.median(seeds),
              Figure.STABLE_MEDIAN.median(seeds),
              Figure.STABLE_MAXIMUM.of(seeds).max(),
              Figure.MEDIAN.median(seeds),
              Figure.MAXIMUM.of(seeds).max(),
              seeds.stream().flatMapToDouble(seed -> seed.okFraction().stream()).min()),
          limits,
          seconds);
    }

    private List<String> cells() {
      return List.of(
          name,
          verdict,
          beside(figures.messagesPerOperation(), limits.messagesPerOperation(), "%.2f"),
          text(figures.bytesPerOperation(), "%,.0f"),
          latency(figures.medianMillis(), limits.medianMillis(), figures.operationMedianMillis()),
          latency(figures.maxMillis(), limits.maxMillis(), figures.operationMaxMillis()),
          text(Figure.OK.of(figures), "%.2f %%"),
          "%.1f s".formatted(seconds));
    }
  }

  /**
   * The table's lines.
   *
   * @param color whether colours may be used
   */
  public static List<String> lines(List<Row> rows, boolean color) {
    List<String> lines = aligned(HEADINGS, 2, rows.stream().map(Row::cells).toList());
    int from = lines.getFirst().indexOf("verdict");
    int to = lines.getFirst().indexOf(" | ", from);
    for (int i = 0; i < rows.size(); i++) {
      String line = lines.get(i + 2); // below the headings and the rule
      String verdict = rows.get(i).validity().paint(line.substring(from, to), color);
      lines.set(i + 2, line.substring(0, from) + verdict + line.substring(to));
    }
    return lines;
  }

  /**
   * The lines of any table.
   *
   * @param texts how many columns are aligned left; numbers follow, aligned right
   */
  static List<String> aligned(List<String> headings, int texts, List<List<String>> rows) {
    String format = "|";
    String rule = "|";
    for (int i = 0; i < headings.size(); i++) {
      int width = headings.get(i).length();
      for (List<String> row : rows) {
        width = Math.max(width, row.get(i).length());
      }
      format += (i < texts ? " %-" : " %") + width + "s |";
      // Two more for the blanks around a cell, one of them for the colon that aligns numbers right.
      rule += "-".repeat(width + 1) + (i < texts ? "-|" : ":|");
    }
    List<String> lines = new ArrayList<>(List.of(format.formatted(headings.toArray()), rule));
    for (List<String> row : rows) {
      lines.add(format.formatted(row.toArray()));
    }
    return lines;
  }

  /** The stable latency if there is a limit to it, else that of the operations. */
  private static String latency(
      OptionalDouble stable, OptionalDouble limit, OptionalDouble ofOperations) {
    OptionalDouble figure = limit.isPresent() ? stable : ofOperations;
    return beside(figure, limit, figure.orElse(0) >= ROUND_FROM ? "%.0f" : "%.1f");
  }

  private static String beside(OptionalDouble figure, OptionalDouble limit, String format) {
    String text = text(figure, format);
    if (limit.isEmpty()) {
      return text;
    }
    String relation =
        figure.isEmpty() ? "of" : figure.getAsDouble() < limit.getAsDouble() ? "<" : "OVER";
    return text + " " + relation + " " + Limits.grouped(limit.getAsDouble()).replace(",", "");
  }

  private static String text(OptionalDouble figure, String format) {
    return figure.isPresent() ? format.formatted(figure.getAsDouble()) : "-";
  }
}
