package glomers.bench.cli.stored;

import static glomers.bench.terminal.UsageException.require;

import glomers.bench.cli.options.LimitFlags;
import glomers.bench.cli.options.Session;
import glomers.bench.cli.options.Subcommand;
import glomers.bench.page.PageWriter;
import glomers.bench.runner.Limits;
import glomers.bench.runner.Ruling;
import glomers.bench.store.RunFolder;
import glomers.bench.store.StoredRun;
import glomers.bench.suite.Overload;
import glomers.bench.terminal.UsageException;
import glomers.bench.verdict.RunMetrics;
import glomers.bench.verdict.Validity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalDouble;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/**
 * {@code limits}: checks a finished run of this bench or Maelstrom against performance limits.
 *
 * <p>If a latency limit is missed while client requests were slow too, the command says that the
 * machine may have been overloaded.
 */
@Command(name = "limits")
public final class LimitsCommand extends Subcommand {

  @Parameters(paramLabel = "FOLDER")
  Path folder;

  @Mixin LimitFlags flags = new LimitFlags();

  public LimitsCommand(Session session) {
    super(session);
  }

  @Override
  public Integer call() {
    Limits limits = flags.limits();
    require(
        !limits.equals(Limits.NONE),
        "Specify at least one limit: --messages-per-operation, --median-millis or --max-millis.");
    require(Files.isDirectory(folder), "There is no folder " + folder + ". Run a test first.");
    try {
      RunMetrics metrics = StoredRun.metrics(folder);
      limits.compare(metrics).forEach(line -> print(line.toString()));
      Validity ofCheckers = metrics.isValid() ? Validity.VALID : Validity.INVALID;
      if (!metrics.isValid()) {
        print("The run is not valid.");
      } else if (Ruling.isOverLimit(ofCheckers, metrics, limits)) {
        print("INVALID  " + Ruling.describeOverLimit("The run") + ".");
      }
      review(folder, limits).ifPresent(this::print);
      return Ruling.validityUnderLimits(ofCheckers, metrics, limits).exitStatus();
    } catch (IOException e) {
      throw new UsageException(e.getMessage());
    }
  }

  /**
   * Adds the limits to the run's report, and looks for signs of overload. Neither affects the
   * verdict.
   *
   * @return a remark on overload, or an error message if the report could not be written
   */
  public static Optional<String> review(Path folder, Limits limits) {
    String sentence = "Cannot add the limits to the run's report: ";
    try {
      new RunFolder(folder).writeLimits(limits);
      StoredRun run = StoredRun.read(folder);
      PageWriter.write(run, OptionalDouble.empty());
      return Overload.remark(run, limits);
    } catch (IOException e) {
      return Optional.of(sentence + e.getMessage());
    } catch (RuntimeException e) {
      // A corrupt file can make the parsers throw any runtime exception.
      String cause = " is corrupt or was written by another version (" + e.getMessage() + ").";
      return Optional.of(sentence + folder + cause);
    }
  }
}
