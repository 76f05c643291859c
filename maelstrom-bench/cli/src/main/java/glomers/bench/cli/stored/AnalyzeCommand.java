package glomers.bench.cli.stored;

import static glomers.bench.terminal.UsageException.require;

import glomers.bench.checker.RuleSet;
import glomers.bench.cli.options.Session;
import glomers.bench.cli.options.Subcommand;
import glomers.bench.cli.options.TestFlags;
import glomers.bench.flag.ShellWords;
import glomers.bench.launch.LaunchException;
import glomers.bench.options.Setting;
import glomers.bench.options.Settings;
import glomers.bench.options.TestOptions;
import glomers.bench.recording.RunRecord;
import glomers.bench.store.RunFolder;
import glomers.bench.store.StoredRun;
import glomers.bench.terminal.CommandText;
import glomers.bench.terminal.UsageException;
import glomers.bench.text.PlainText;
import glomers.bench.workload.Workloads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code analyze}: runs {@code check} on a stored run, like Maelstrom's command of that name. */
@Command(name = "analyze")
public final class AnalyzeCommand extends Subcommand {

  private static final String MAELSTROMS_DEFAULT_WORKLOAD = "lin-kv";

  @Option(
      names = {"-t", "--test"},
      paramLabel = "RUN")
  String test = "-1";

  @Option(names = "--store", paramLabel = "DIR", defaultValue = "store")
  Path store;

  @Option(names = "--rules", paramLabel = "RULES")
  RuleSet rules;

  @Parameters(paramLabel = "OPTION", arity = "0..*")
  List<String> givenOptions = new ArrayList<>();

  public AnalyzeCommand(Session session) {
    super(session);
  }

  @Override
  public Integer call() throws IOException {
    Path folder = test.matches("-?\\d{1,9}") ? numbered(Integer.parseInt(test)) : named();
    StoredRun run;
    try {
      run = StoredRun.read(folder, givenOptions);
    } catch (IOException | IllegalArgumentException e) {
      throw new UsageException(e.getMessage());
    }
    CheckCommand check = new CheckCommand(session); // checks, prints and saves the run
    check.store = store;
    check.rules = Optional.ofNullable(rules);
    require(
        givenOptions.isEmpty() || run.isMaelstroms() && session.arguments().contains("--"),
        "Only a run of Maelstrom takes its options after --. To select a run, use --test.");
    Optional<RunRecord> record = record(run);
    if (record.isEmpty()) {
      return checkHistory(run, check);
    }
    String command = command(folder, givenOptions);
    String source = folder + (run.isCounted() ? "" : StoredRun.NOT_COUNTED);
    int status = check.conclude(record.get(), source, command, run.isSimulated());
    run.unrecordedWarnings().forEach(warning -> print("  - " + warning));
    if (!run.isCounted()) {
      print(
          "  - Its check did not count this run, because the machine was busy or the run stopped early.");
    }
    return status;
  }

  /** Returns the run's record; empty for an old run of the bench whose options are unknown. */
  private Optional<RunRecord> record(StoredRun run) throws IOException {
    if (run.isMaelstroms()) {
      return Optional.of(run.record(withNodesOfClients(optionsOfMaelstrom(run))));
    }
    try {
      Optional<TestOptions> options = optionsOfBench(run);
      options.ifPresent(Workloads::create); // rejects an unknown workload
      return options.map(run::record);
    } catch (RuntimeException e) {
      throw ReportCommand.corrupt(run.folder().path(), e);
    }
  }

  private String command(Path folder, List<String> options) {
    List<String> words = new ArrayList<>(List.of("analyze", "--test", folder.toString()));
    if (rules != null) {
      words.addAll(List.of("--rules", PlainText.label(rules)));
    }
    if (!options.isEmpty()) {
      words.add("--");
      words.addAll(options);
    }
    return CommandText.of(words);
  }

  /** Leaves out the nodes without a client, from which Maelstrom attempts no final read. */
  private static TestOptions withNodesOfClients(TestOptions options) {
    return options.withNodes(options.nodes().stream().limit(options.load().concurrency()).toList());
  }

  /** Returns the options of Maelstrom's run, or asks for them, because they decide the verdict. */
  private TestOptions optionsOfMaelstrom(StoredRun run) throws IOException {
    try {
      Settings settings = settingsOfCommand(run);
      if (givenOptions.isEmpty()) {
        return TestFlags.resolve(
            settings.withDefault(Setting.WORKLOAD, MAELSTROMS_DEFAULT_WORKLOAD), true);
      }
      TestOptions given = TestFlags.resolve(settings, true);
      List<String> nodes = run.folder().loggedNodes();
      require(
          nodes.isEmpty() || Set.copyOf(nodes).equals(Set.copyOf(given.nodes())),
          "They do not match the run's nodes, %s.",
          String.join(", ", nodes));
      return given;
    } catch (ParameterException | UsageException | LaunchException e) {
      Path folder = run.folder().path();
      throw new UsageException(
          "Cannot read the run's options from %s. %s\nThe verdict depends on them. Add all the options that followed 'maelstrom test': %s",
          givenOptions.isEmpty() ? folder.resolve("jepsen.log") : "the words after --",
          e.getMessage(),
          command(folder, List.of("OPTIONS")));
    }
  }

  /** Returns the options of the bench's run. Older versions recorded only its command line. */
  private Optional<TestOptions> optionsOfBench(StoredRun run) {
    try {
      long seed = run.results().path("seed").asLong(0);
      return run.options()
          .or(() -> Optional.of(TestFlags.resolve(settingsOfCommand(run), true).withSeed(seed)));
    } catch (ParameterException | UsageException | LaunchException e) {
      return Optional.empty();
    }
  }

  private Settings settingsOfCommand(StoredRun run) {
    List<String> words =
        ShellWords.split(run.results().path("command").asString(""), ShellWords.Syntax.SHELL)
            .stream()
            .map(ShellWords.Token::value)
            .dropWhile(word -> !word.equals("test"))
            .toList();
    require(!words.isEmpty(), "The test's command line is missing.");
    return TestFlags.parse(words.subList(1, words.size()), givenOptions.isEmpty()).given();
  }

  /** Checks the history of an old run, which recorded only its workload and consistency models. */
  private static int checkHistory(StoredRun run, CheckCommand check) throws IOException {
    JsonNode options = run.results().path("options");
    List<String> models =
        options.path("consistency-models").valueStream().map(JsonNode::asString).toList();
    Path folder = run.folder().path().toAbsolutePath();
    check.workload = options.path("workload").asString(folder.getParent().getFileName().toString());
    check.consistencyModels = models.isEmpty() ? null : String.join(",", models);
    check.file = folder.resolve("history.jsonl").toString();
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
