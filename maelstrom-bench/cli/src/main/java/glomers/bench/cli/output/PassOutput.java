package glomers.bench.cli.output;

import glomers.bench.course.Course;
import glomers.bench.explain.Summary;
import glomers.bench.node.log.LoggedExceptions;
import glomers.bench.page.CheckedProperties;
import glomers.bench.runner.Limits;
import glomers.bench.runner.Ruling;
import glomers.bench.seed.CheckedRun;
import glomers.bench.store.RunFolder;
import glomers.bench.store.RunReport;
import glomers.bench.store.RunSetup;
import glomers.bench.store.StoredRun;
import glomers.bench.suite.Overload;
import glomers.bench.terminal.Terminal;
import glomers.bench.verdict.RunMetrics;
import glomers.bench.verdict.RunVerdict;
import glomers.bench.verdict.Validity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Prints a single run that has no trace: its verdict, its metrics, what it has shown, and its
 * limits.
 */
public record PassOutput(Terminal terminal, Limits limits) {

  /**
   * Prints a run, and returns its verdict under the limits.
   *
   * @param folder the run's folder, which need not exist
   */
  public Validity print(RunReport report, Validity ofCheckers, Path folder) throws IOException {
    CheckedRun run = report.run();
    RunVerdict verdict = run.verdict().withoutWarning(LoggedExceptions.WARNING);
    RunMetrics metrics = verdict.metrics();
    Validity validity = Ruling.validityUnderLimits(ofCheckers, metrics, limits);
    List<String> lines =
        new ArrayList<>(Summary.lines(report.title(), verdict, run.record(), terminal.hasColor()));
    if (validity != ofCheckers) {
      lines.set(
          0, validity.word(terminal.hasColor()) + "  " + Ruling.describeOverLimit(report.title()));
    }

    StoredRun stored = report.preview(new RunFolder(folder));
    if (ofCheckers == Validity.VALID) {
      lines.add("  faults        " + RunSetup.of(stored).describeFaults());
      CheckedProperties.withoutModels(stored).map("  checked       "::concat).ifPresent(lines::add);
    }
    run.record().logs().exceptions().ifPresent(logged -> lines.add(logged.line("this run")));
    if (limits.equals(Limits.NONE)) {
      lines.addAll(Course.compareWithLimits(run.options(), metrics));
    } else {
      limits.compare(metrics).forEach(row -> lines.add("  limit         " + row.limitWords()));
      Overload.remark(stored, limits).map("  note          "::concat).ifPresent(lines::add);
    }
    lines.forEach(terminal::println);
    return validity;
  }
}
