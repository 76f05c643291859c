package glomers.bench.cli.stored;

import static glomers.bench.terminal.UsageException.require;

import glomers.bench.cli.options.Session;
import glomers.bench.cli.options.Subcommand;
import glomers.bench.cli.options.TestFlags;
import glomers.bench.cli.output.RunFiles;
import glomers.bench.launch.LaunchException;
import glomers.bench.options.TestOptions;
import glomers.bench.store.FinishedRun;
import glomers.bench.store.RunFolder;
import glomers.bench.terminal.CommandText;
import glomers.bench.terminal.UsageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import tools.jackson.databind.JsonNode;

/** {@code analyze}: runs {@code check} on a stored run, like Maelstrom's command of that name. */
@Command(name = "analyze")
public final class AnalyzeCommand extends Subcommand {

  @Option(
      names = {"-t", "--test"},
      paramLabel = "RUN")
  String test = "-1";

  @Option(names = "--store", paramLabel = "DIR", defaultValue = "store")
  Path store;

  public AnalyzeCommand(Session session) {
    super(session);
  }

  @Override
  public Integer call() throws IOException {
    Path folder = test.matches("-?\\d{1,9}") ? numbered(Integer.parseInt(test)) : named();
    FinishedRun run;
    try {
      run = FinishedRun.read(folder);
    } catch (IOException | IllegalArgumentException e) {
      throw new UsageException(e.getMessage());
    }
    CheckCommand check = new CheckCommand(session); // checks, prints and saves the run
    check.store = store;
    Optional<TestOptions> options = run.options().or(() -> optionsOfCommand(run));
    if (options.isEmpty()) {
      return checkHistory(run, check);
    }
    String command = CommandText.of("analyze", "--test", folder.toString());
    boolean isCounted = !run.results().path("title").asString("").endsWith(RunFiles.NOT_COUNTED);
    String source = folder + (isCounted ? "" : RunFiles.NOT_COUNTED);
    int status = check.conclude(run.record(options.get()), source, command, run.isSimulated());
    run.unrecordedWarnings().forEach(warning -> print("  - " + warning));
    if (!isCounted) {
      print(
          "  - Its check did not count this run, because the machine was busy or the run stopped early.");
    }
    return status;
  }

  /**
   * Parses the options from a run's command line, which is the only place where Maelstrom and older
   * versions of the bench record them.
   */
  private static Optional<TestOptions> optionsOfCommand(FinishedRun run) {
    List<String> words = List.of(run.results().path("command").asString("").split(" +"));
    if (!words.contains("test")) {
      return Optional.empty();
    }
    try {
      TestFlags flags =
          TestFlags.parse(words.subList(words.indexOf("test") + 1, words.size()), true);
      return Optional.of(
          TestFlags.resolve(flags.given(), true).withSeed(run.results().path("seed").asLong(0)));
    } catch (ParameterException | UsageException | LaunchException e) {
      return Optional.empty();
    }
  }

  /** Checks only the history of a run whose options are unknown. */
  private static int checkHistory(FinishedRun run, CheckCommand check) throws IOException {
    JsonNode options = run.results().path("options");
    List<String> models =
        options.path("consistency-models").valueStream().map(JsonNode::asString).toList();
    Path folder = run.folder().path().toAbsolutePath();
    check.workload = options.path("workload").asString(folder.getParent().getFileName().toString());
    check.consistencyModels = models.isEmpty() ? null : String.join(",", models);
    check.file = folder.resolve(run.isMaelstroms() ? "history.edn" : "history.jsonl").toString();
    return check.call();
  }

  /**
   * Returns the run's folder. As in Maelstrom, {@code --test} may also name a file in the folder.
   */
  private Path named() {
    Path path = Path.of(test);
    require(
        Files.exists(path),
        "There is no run " + path + ". Pass a run's folder or number to --test.");
    return Files.isDirectory(path) ? path : path.toAbsolutePath().getParent();
  }

  private Path numbered(int number) {
    List<Path> runs =
        RunFolder.all(store).stream()
            // the name is a timestamp
            .sorted(Comparator.comparing(run -> run.getFileName().toString()))
            .toList();
    int place = number < 0 ? runs.size() + number : number;
    boolean exists = place >= 0 && place < runs.size();
    require(
        exists,
        "There is no run %d in %s (number of stored runs: %d).",
        number,
        store,
        runs.size());
    return runs.get(place);
  }
}
