package glomers.bench.cli.options;

import static glomers.bench.options.Setting.SEED;
import static glomers.bench.options.Setting.WORKLOAD;

import glomers.bench.launch.NodeLauncher;
import glomers.bench.launch.NodeOptions;
import glomers.bench.options.Settings;
import glomers.bench.run.RunSpec;
import glomers.bench.runner.Limits;
import glomers.bench.terminal.CommandText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A program as the user named it. This class writes the commands that reproduce its runs.
 *
 * @param bin the program's file
 * @param node the node options, which neither a test nor a plan records
 */
public record TestedProgram(Path bin, NodeOptions node) {

  /** Returns the program whose nodes a launcher starts. */
  public static TestedProgram of(NodeLauncher launcher) {
    return new TestedProgram(launcher.program().file(), launcher.options());
  }

  /** Returns the command that replays a plan. */
  public String replayCommand(String subcommand, String plan) {
    List<String> words =
        new ArrayList<>(List.of(subcommand, "--bin", bin.toString(), "--plan", plan));
    words.addAll(node.words());
    return CommandText.of(words);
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
    List<String> words =
        new ArrayList<>(
            List.of(name, "-w", settings.get(WORKLOAD).orElseThrow(), "--bin", bin.toString()));
    words.addAll(settings.without(WORKLOAD).words());
    words.addAll(node.words());
    words.addAll(more);
    if (!nodeArguments.isEmpty()) {
      words.add("--");
      words.addAll(nodeArguments);
    }
    return CommandText.of(words);
  }
}
