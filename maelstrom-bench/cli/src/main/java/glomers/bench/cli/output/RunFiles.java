package glomers.bench.cli.output;

import static glomers.bench.text.PlainText.format;

import glomers.bench.engine.Clock;
import glomers.bench.junit.RunArchive;
import glomers.bench.options.TestOptions;
import glomers.bench.page.PageWriter;
import glomers.bench.plan.Plan;
import glomers.bench.seed.CheckedRun;
import glomers.bench.store.RunFolder;
import glomers.bench.store.RunReport;
import glomers.bench.store.StoredRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/** Saves a run's history, faults, messages, results and report. */
public final class RunFiles implements RunArchive {

  /**
   * The prefix of the error message if the files cannot be written, for example because the disk is
   * full. Such an error does not affect the verdict.
   */
  public static final String NOT_WRITTEN = "Cannot write some of the run's files: ";

  /** Creates the archive. JUnit tests of nodes load it as a service, so it must be public. */
  public RunFiles() {}

  @Override
  public Path keep(Path folder, String command, CheckedRun run, Plan plan, List<String> takenAway)
      throws IOException {
    TestOptions options = run.options();
    // The title of a shrunk run omits the time limit and the rate, which no longer apply.
    String title =
        takenAway.isEmpty()
            ? title(options)
            : format(
                "%s, %s, shrunk%s",
                options.workload(),
                RunReport.nodes(options.nodes()),
                fromSeed(folder.resolve("..").normalize()));
    return keep(folder, title, command, run, plan, takenAway);
  }

  /**
   * Names the seed of the original run, if it has one. The seed of a shrunk run may differ, because
   * shrinking also tries short runs with other seeds.
   */
  private static String fromSeed(Path original) {
    try {
      return StoredRun.results(original)
          .optional("seed")
          .map(seed -> " from seed " + seed.asLong())
          .orElse("");
    } catch (IOException e) {
      return ""; // the shrunk run is still worth saving
    }
  }

  /** Saves a run under the given title, and returns the path of its report. */
  static Path keep(
      Path folder, String title, String command, CheckedRun run, Plan plan, List<String> takenAway)
      throws IOException {
    boolean isSimulated = plan.clock() == Clock.VIRTUAL;
    var report = new RunReport(title, command, isSimulated, run, Optional.of(plan), takenAway);
    RunFolder files = RunFolder.at(folder);
    files.writeLogs(run.record());
    write(report, files);
    if (!takenAway.isEmpty()) {
      PageWriter.linkToShrunk(folder.resolve(".."));
    }
    return folder.resolve(PageWriter.NAME);
  }

  /**
   * Writes all files of a checked run. A bug in the report writer becomes an {@link IOException},
   * so that the caller can still print the verdict.
   */
  public static StoredRun write(RunReport report, RunFolder folder) throws IOException {
    StoredRun run = report.write(folder);
    try {
      PageWriter.write(run, OptionalDouble.empty());
      return run;
    } catch (IOException | RuntimeException e) {
      throw new IOException("cannot write the run's report: " + e, e);
    }
  }

  /** Returns a one-line description of the test. */
  public static String title(TestOptions options) {
    double rate = options.load().rate();
    return format(
        "%s, %s, %d s at %s ops/s, seed %d",
        options.workload(),
        RunReport.nodes(options.nodes()),
        options.load().timeLimitSeconds(),
        rate == Math.rint(rate) ? Long.toString((long) rate) : Double.toString(rate),
        options.seed());
  }
}
