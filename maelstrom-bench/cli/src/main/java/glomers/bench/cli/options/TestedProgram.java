package glomers.bench.cli.options;

import static glomers.bench.options.Setting.SEED;
import static glomers.bench.options.Setting.WORKLOAD;

import glomers.bench.flag.ShellWords;
import glomers.bench.launch.BuiltProgram;
import glomers.bench.launch.NodeLauncher;
import glomers.bench.launch.NodeOptions;
import glomers.bench.node.ProgramSource;
import glomers.bench.options.Settings;
import glomers.bench.project.Program;
import glomers.bench.project.Runtimes;
import glomers.bench.run.RunSpec;
import glomers.bench.runner.Limits;
import glomers.bench.terminal.CommandText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A program as the user named it. This class writes the commands that reproduce its runs.
 *
 * @param bin the value of {@code --bin}, which never names a build that an edit would outdate,
 *     unless the user has named that build
 * @param node the node options, which neither a test nor a plan records
 * @param built the file that the nodes were started from
 * @param buildCommand the shell command that must precede each command
 */
public record TestedProgram(Path bin, NodeOptions node, Path built, Optional<String> buildCommand) {

  public TestedProgram(Path bin, NodeOptions node) {
    this(bin, node, bin, Optional.empty());
  }

  /** Returns a program with the options that select the runtime on which it was started. */
  public static TestedProgram of(Runtimes runtimes, ProgramSource started) {
    Program found = runtimes.source();
    NodeLauncher launcher = runtimes.launcher(started);
    BuiltProgram built = launcher.program();
    return new TestedProgram(
        found.bin(built), launcher.options(), built.file(), found.buildCommand());
  }

  /** Returns the command that replays a plan. */
  public String replayCommand(String plan) {
    return command(List.of("test"), List.of("--plan", plan), List.of());
  }

  /** Returns the command that shrinks a stored run. */
  public String shrinkCommand(Path folder) {
    return command(List.of("shrink", folder.toString()), List.of(), List.of());
  }

  /** Returns the {@code test} command of a run, with additional options. */
  public String testCommand(RunSpec test, String... more) {
    Stream<String> mode = Stream.of("--simulate").filter(_ -> test.isSimulated());
    Stream<String> seed = Stream.of(SEED.name(), "" + test.options().seed());
    List<String> rest = Stream.of(mode, seed, Stream.of(more)).flatMap(words -> words).toList();
    return command("test", Settings.of(test.options()).without(SEED), rest, test.arguments());
  }

  /** Returns the {@code test} command of a run that must also meet limits. */
  public String testCommand(RunSpec test, Limits limits, String... more) {
    return testCommand(
        test, Stream.concat(limits.words().stream(), Stream.of(more)).toArray(String[]::new));
  }

  /** Returns a command that takes the options of {@code test}. */
  public String command(
      String name, Settings settings, List<String> more, List<String> nodeArguments) {
    List<String> end = new ArrayList<>(more);
    if (!nodeArguments.isEmpty()) {
      end.add("--");
      end.addAll(nodeArguments);
    }
    return command(
        List.of(name, "-w", settings.get(WORKLOAD).orElseThrow()),
        settings.without(WORKLOAD).words(),
        end);
  }

  private String command(List<String> start, List<String> options, List<String> end) {
    List<String> words =
        Stream.of(start, List.of("--bin", bin.toString()), options, node.words(), end)
            .flatMap(List::stream)
            .toList();
    return buildCommand.map(build -> "sh -c " + ShellWords.printable(build) + " && ").orElse("")
        + CommandText.of(words);
  }
}
