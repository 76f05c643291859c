package glomers.bench.cli.course;

import static glomers.bench.text.PlainText.format;

import glomers.bench.cli.options.Session;
import glomers.bench.project.ProjectException;
import glomers.bench.runner.CombinedResult;
import glomers.bench.runner.Limits;
import glomers.bench.seed.CheckedRun;
import glomers.bench.suite.SuiteTable;
import glomers.bench.terminal.Terminal;
import glomers.bench.verdict.RunMetrics;
import glomers.bench.verdict.Validity;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Prints the outcomes of several checks: a few lines after each, and one table at the end. */
final class TablePrinter {
  private final Session session;
  private final Terminal terminal;
  private final Set<String> printedOnce = new HashSet<>();
  private final List<SuiteTable.Row> rows = new ArrayList<>();

  TablePrinter(Session session) {
    this.session = session;
    this.terminal = session.terminal();
  }

  /**
   * Prints an outcome briefly, saves its failure, and returns its verdict for {@link #addRow}.
   *
   * @param traceCommand the command that explains a failure in full
   */
  String print(CheckOutcome outcome, String traceCommand) {
    Solution solution = outcome.solution();
    CombinedResult result = outcome.result();
    String verdict = result.validity().word();
    terminal.println("  " + verdict + "  " + outcome.headline());
    outcome.weakEvidence().filter(printedOnce::add).ifPresent(terminal::println);
    if (result.failures().isEmpty()) {
      result.tally().warnings().forEach(terminal::println);
    }
    for (CombinedResult.Failure failure : result.failures()) {
      // A hang is reported before its replay, which hangs too.
      String reason =
          (failure.isHang() ? Optional.<CheckedRun>empty() : failure.run())
              .flatMap(failed -> failed.verdict().reasons().stream().findFirst())
              .orElse(failure.summary().reason());
      terminal.println("  - " + reason.lines().findFirst().orElse(""));
      failure.exceptionsLine(false, reason.lines().limit(1).toList()).ifPresent(terminal::println);
      solution.regressions().originOf(failure).ifPresent(terminal::println);
      outcome.measureIntermittence().ifPresent(terminal::println);
      solution
          .output(terminal)
          .save(failure)
          .ifPresent(folder -> {
            solution.regressions().remember(folder, failure);
            terminal.println("  files         " + folder);
          });
      if (failure.run().isPresent()) {
        terminal.println("  trace         " + traceCommand);
      }
    }
    if (result.failures().isEmpty()
        && result.stricterFailure().orElse(null) instanceof CombinedResult.Failure stricter) {
      terminal.println(
          "  stricter      " + stricter.summary().reason().lines().findFirst().orElse(""));
      verdict += outcome.isOverLimit() ? "" : ", but not by our rules";
    } else if (result.validity() == Validity.VALID && result.tally().mayFailOnMaelstrom()) {
      verdict += ", but may fail on Maelstrom";
    }
    return verdict;
  }

  void addRow(String name, String verdict, CheckOutcome outcome, double seconds) {
    CombinedResult result = outcome.result();
    Limits limits =
        result.failures().isEmpty() ? outcome.solution().challenge().limits() : Limits.NONE;
    rows.add(
        new SuiteTable.Row(name, verdict, result.validity(), outcome.metrics(), limits, seconds));
  }

  /** Adds the row of a solution that could not be built or started. */
  void addError(String name, RuntimeException error, double seconds) {
    if (printedOnce.add(error.getMessage())) {
      session.printError(error.getMessage());
    }
    String verdict = error instanceof ProjectException ? "BUILD FAILED" : "CANNOT RUN";
    rows.add(
        new SuiteTable.Row(name, verdict, Validity.CRASHED, RunMetrics.NONE, Limits.NONE, seconds));
  }

  /** Prints the table, and returns whether all its rows are valid. */
  boolean printTable(List<String> unsolved, double seconds) {
    terminal.println("");
    SuiteTable.lines(rows, terminal.hasColor()).forEach(terminal::println);
    long valid = rows.stream().filter(row -> row.validity() == Validity.VALID).count();
    terminal.println(
        format(
            "%d of %d valid and within the course's limits, in %.1f s",
            valid, rows.size(), seconds));
    if (!unsolved.isEmpty()) {
      terminal.println("Found no solution of " + String.join(", ", unsolved) + ".");
    }
    return valid == rows.size();
  }
}
