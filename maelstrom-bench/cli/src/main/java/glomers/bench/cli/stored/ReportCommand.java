package glomers.bench.cli.stored;

import static glomers.bench.terminal.UsageException.require;

import glomers.bench.cli.options.Session;
import glomers.bench.cli.options.Subcommand;
import glomers.bench.explain.Trace;
import glomers.bench.page.Overview;
import glomers.bench.page.PageWriter;
import glomers.bench.store.RunFolder;
import glomers.bench.store.RunReport;
import glomers.bench.store.StoredRun;
import glomers.bench.store.UnfinishedRun;
import glomers.bench.terminal.UsageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalDouble;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code report}: writes the HTML report of a finished run of this bench or Maelstrom. */
@Command(name = "report")
public final class ReportCommand extends Subcommand {

  @Parameters(paramLabel = "FOLDER")
  Path folder;

  @Option(names = "--around", paramLabel = "SECONDS")
  Double aroundSeconds;

  public ReportCommand(Session session) {
    super(session);
  }

  @Override
  public Integer call() {
    require(Files.isDirectory(folder), "There is no folder " + folder + ". Run a test first.");
    try {
      UnfinishedRun.finish(new RunFolder(folder), count -> terminal.analysis(count, false));
      StoredRun run = StoredRun.read(folder);
      String sentence = Overview.of(run).sentence();
      print(sentence);
      run.diagnostics().stream()
          .filter(reason -> !sentence.contains(reason))
          .forEach(reason -> print("  - " + reason));
      for (JsonNode anomaly : run.results().path("anomalies")) {
        Trace trace = RunReport.trace(anomaly);
        if (trace.hasLines()) {
          print("  - " + trace.title());
          trace.text().forEach(line -> print("    " + line));
          break;
        }
      }
      run.results().path("evidence").forEach(line -> print("  " + line.asString()));
      OptionalDouble focusNanos =
          aroundSeconds == null ? OptionalDouble.empty() : OptionalDouble.of(aroundSeconds * 1e9);
      print("  report        " + PageWriter.write(run, focusNanos));
    } catch (IOException e) {
      throw new UsageException(e.getMessage());
    } catch (RuntimeException e) {
      throw corrupt(folder, e);
    }
    return 0;
  }

  /**
   * Explains a failure to read a run. A corrupt file can make the parsers throw any runtime
   * exception.
   */
  static UsageException corrupt(Path folder, RuntimeException cause) {
    return new UsageException(
        "%s is corrupt or was written by another version (%s). Run the test again.",
        folder, cause.getMessage());
  }
}
