package glomers.bench.cli.run;

import static glomers.bench.terminal.CommandText.JAVA;
import static glomers.bench.terminal.UsageException.require;

import glomers.bench.cli.options.Session;
import glomers.bench.cli.options.Subcommand;
import glomers.bench.launch.TemporaryFolder;
import glomers.bench.perf.EmptyJvm;
import glomers.bench.perf.Measurements;
import glomers.bench.perf.Measurements.Program;
import glomers.bench.project.NamedFile;
import glomers.bench.terminal.CommandText;
import glomers.bench.verdict.Validity;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code perf}: measures an echo node's performance and, where possible, compares it with baselines
 * that are measured in the same run.
 */
@Command(name = "perf")
public final class PerfCommand extends Subcommand {

  @Option(names = "--bin", required = true, paramLabel = "JAR")
  Path bin;

  @Option(names = "--beside", paramLabel = "PROGRAM")
  List<Path> beside = List.of();

  @Option(names = "--nodes", defaultValue = "25", paramLabel = "N")
  int nodes;

  @Option(names = "--messages", defaultValue = "1000000", paramLabel = "N")
  int messages;

  @Option(names = "--runs", defaultValue = "5", paramLabel = "N")
  int runs;

  public PerfCommand(Session session) {
    super(session);
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    NamedFile.requireExecutable(bin);
    require(
        nodes > 0 && messages > 0 && runs > 0, "--nodes, --messages and --runs must be positive.");
    beside.forEach(NamedFile::requireExecutable);
    List<Program> programs = new ArrayList<>(List.of(emptyJvm(), echoNode(bin)));
    programs.add(
        new Program("java -jar " + bin.getFileName(), false, JAVA, "-jar", bin.toString()));
    beside.forEach(other -> programs.add(echoNode(other)));
    try {
      print(Measurements.of(programs, nodes, messages, runs));
    } catch (CompletionException
        | IllegalArgumentException
        | IOException
        | UncheckedIOException e) {
      print("ABORTED  %s: %s.", bin, cause(e));
      print(
          "  To check that it is an echo node, run: "
              + CommandText.of("test", "-w", "echo", "--bin", bin.toString()));
      return Validity.CRASHED.exitStatus();
    }
    return 0;
  }

  private static Program echoNode(Path file) {
    return new Program(file.toString(), true, file.toAbsolutePath().toString());
  }

  /**
   * Returns the baseline program. Its class is copied out of the bench's jar, because opening that
   * jar would slow down its startup.
   */
  private static Program emptyJvm() throws IOException {
    Path folder = TemporaryFolder.create();
    String file = EmptyJvm.class.getName().replace('.', '/') + ".class";
    Files.createDirectories(folder.resolve(file).getParent());
    try (InputStream code = EmptyJvm.class.getResourceAsStream("/" + file)) {
      Files.copy(code, folder.resolve(file));
    }
    return new Program(
        "an empty JVM",
        false,
        JAVA,
        "-XX:+UseSerialGC",
        "-XX:TieredStopAtLevel=1",
        "-XX:-UsePerfData",
        "-cp",
        folder.toString(),
        EmptyJvm.class.getName());
  }

  /** Returns the message of the root cause. */
  private static String cause(Throwable e) {
    return e.getCause() == null ? e.getMessage() : cause(e.getCause());
  }
}
