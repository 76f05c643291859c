package glomers.bench.cli;

import static glomers.bench.terminal.UsageException.requirePositive;

import glomers.bench.launch.NodeOptions;
import glomers.bench.launch.Programs;
import glomers.bench.run.SeedTest;
import glomers.bench.store.RunFolder;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code shrink}: shrinks a stored run that failed. */
@Command(name = "shrink", sortOptions = false)
final class ShrinkCommand extends Subcommand {

  @Parameters(paramLabel = "FOLDER")
  Path folder;

  @Option(names = "--bin", paramLabel = "FILE", required = true)
  Path bin;

  /** The default shrinking time for nodes that run as processes, where one run can take 30 s. */
  private static final int PROCESS_SECONDS = 300;

  @Option(names = "--shrink-seconds", paramLabel = "SECONDS")
  Integer shrinkSeconds;

  @Mixin NodeOptions node = new NodeOptions();

  @Override
  public Integer call() throws IOException {
    requirePositive("--shrink-seconds", shrinkSeconds);
    SeedTest test = Programs.replay(Programs.plan(folder.resolve(RunFolder.PLAN)), bin, node);
    int usual = test.isSimulated() ? TestFlags.SHRINK_SECONDS : PROCESS_SECONDS;
    var session = new ShrinkSession(main.terminal, shrinkSeconds == null ? usual : shrinkSeconds);
    boolean isShrunk =
        session.shrinkStored(new ShrinkSession.Program(test.program(), bin, node), test, folder);
    if (!isShrunk) {
      print(
          "There is nothing to shrink: this run does not fail with this program, or its failure (a message storm or never-ok) cannot be shrunk.");
    }
    return isShrunk ? 0 : 1;
  }
}
