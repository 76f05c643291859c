package glomers.bench.cli.run;

import static glomers.bench.terminal.UsageException.requirePositive;

import glomers.bench.cli.options.NodeFlags;
import glomers.bench.cli.options.Programs;
import glomers.bench.cli.options.Session;
import glomers.bench.cli.options.Subcommand;
import glomers.bench.cli.options.TestedProgram;
import glomers.bench.cli.output.FailureOutput;
import glomers.bench.plan.Plan;
import glomers.bench.project.Runtimes;
import glomers.bench.run.RunSpec;
import glomers.bench.runner.CombinedResult;
import glomers.bench.runner.Policy;
import glomers.bench.runner.Runner;
import glomers.bench.runner.Series;
import glomers.bench.shrink.Shrinker;
import glomers.bench.store.RunFolder;
import glomers.bench.terminal.ShutdownHook;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code shrink}: shrinks a stored run that failed. */
@Command(name = "shrink")
public final class ShrinkCommand extends Subcommand {

  @Parameters(paramLabel = "FOLDER")
  Path folder;

  @Option(names = "--bin", paramLabel = "FILE", required = true)
  Path bin;

  /** The default shrinking time for nodes that run as processes, where one run can take 30 s. */
  private static final int PROCESS_SECONDS = 300;

  @Option(names = "--shrink-seconds", paramLabel = "SECONDS")
  Integer shrinkSeconds;

  @Mixin NodeFlags node = new NodeFlags();

  public ShrinkCommand(Session session) {
    super(session);
  }

  @Override
  public Integer call() throws IOException {
    requirePositive("--shrink-seconds", shrinkSeconds);
    Plan plan = Programs.plan(folder.resolve(RunFolder.PLAN), session::printError);
    Runtimes runtimes = Programs.replaying(plan, bin, node.options());
    RunSpec test = RunSpec.of(plan, runtimes.start());
    int usual = test.isSimulated() ? Policy.DEFAULT_SHRINK_SECONDS : PROCESS_SECONDS;
    Policy policy =
        Policy.CHECK
            .shrinkingFor(OptionalInt.of(shrinkSeconds == null ? usual : shrinkSeconds))
            .timedBy(session.limitClock());
    int tries = test.isSimulated() ? 1 : Shrinker.REAL_TIME_TRIES;
    CombinedResult result;
    try (var _ = ShutdownHook.of(ShutdownHook::killDescendants)) {
      result =
          Runner.run(
              Stream.generate(() -> Series.of(test)).limit(tries).toList(),
              policy,
              Runner.Listener.NONE);
    }
    var output =
        new FailureOutput(terminal, TestedProgram.of(runtimes, test.program()), Optional.empty());
    boolean isShrunk =
        result.failures().stream().anyMatch(failure -> output.shrinkStored(failure, folder));

    if (!isShrunk) {
      print(
          result.failures().isEmpty()
              ? "There is nothing to shrink: this run does not fail with this program."
              : "This failure cannot be shrunk. Read its report, or replay its plan with test --plan.");
    }
    return isShrunk ? 0 : 1;
  }
}
