package glomers.bench.cli;

import static glomers.bench.cli.UsageException.require;

import glomers.bench.checker.Anomaly;
import glomers.bench.checker.AnomalyType;
import glomers.bench.exchange.RunLines;
import glomers.bench.json.Json;
import glomers.bench.options.TestOptions;
import glomers.bench.run.Judgement;
import glomers.bench.run.Remark;
import glomers.bench.run.RunResult;
import glomers.bench.search.Difference;
import glomers.bench.search.SeedRun;
import glomers.bench.store.FinishedRun;
import glomers.bench.store.RunFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import tools.jackson.databind.JsonNode;

/** {@code analyze}: runs {@code check} on a stored run, like Maelstrom's command of that name. */
@Command(name = "analyze", sortOptions = false)
final class AnalyzeCommand extends Subcommand {

  @Option(
      names = {"-t", "--test"},
      paramLabel = "RUN")
  String test = "-1";

  @Option(names = "--store", paramLabel = "DIR", defaultValue = "store")
  Path store;

  /** Results of older benches don't say who was connected when, and what nodes waited for. */
  private static final Set<String> UNSEEN_IN_OLD_FILES =
      Set.of("stale-read", "stalled", "still-waiting", "exception");

  @Override
  public Integer call() throws IOException {
    Path folder = test.matches("-?\\d{1,9}") ? numbered(Integer.parseInt(test)) : named();
    FinishedRun run;
    try {
      run = FinishedRun.read(folder);
    } catch (IOException | IllegalArgumentException e) {
      throw new UsageException(e.getMessage());
    }
    CheckCommand check = new CheckCommand(); // judges, prints and stores
    check.main = main;
    check.store = store;
    Optional<TestOptions> options = run.options().or(() -> optionsOfCommand(run));
    if (options.isEmpty()) {
      return checkHistory(run, check);
    }
    RunResult result = run.result();
    Judgement judgement = withTheRest(check.judge(options.get(), result), run);
    String command = CommandText.of("analyze", "--test", folder.toString());
    return check.conclude(
        new SeedRun(options.get(), result, judgement), folder, command, run.isSimulated());
  }

  /** Maelstrom's runs, and those of older benches, have their options in their command alone. */
  private static Optional<TestOptions> optionsOfCommand(FinishedRun run) {
    List<String> words = List.of(run.results().path("command").asString("").split(" +"));
    if (!words.contains("test")) {
      return Optional.empty();
    }
    try {
      TestFlags flags =
          TestFlags.parse(words.subList(words.indexOf("test") + 1, words.size()), true);
      flags.simulate = true;
      flags.bin = run.folder().path(); // any existing file will do: nothing is started
      return Optional.of(flags.read(run.results().path("seed").asLong(0)));
    } catch (ParameterException | UsageException e) {
      return Optional.empty();
    }
  }

  /** Of a run whose options are unknown only the history is checked. */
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

  /** Adds what was found when the run was tested, and cannot be seen in its files. */
  private static Judgement withTheRest(Judgement judgement, FinishedRun run) {
    Map<String, Map<String, Object>> figures = new LinkedHashMap<>(judgement.results());
    JsonNode net = run.results().path("net");
    if (net.path("all").path("send-count").asLong(0) > 0) {
      Map<String, Object> known = new LinkedHashMap<>();
      net.forEachEntry((name, figure) -> known.put(name, Json.convert(figure, Object.class)));
      figures.put("net", known);
    }
    List<Remark> remarks = new ArrayList<>(judgement.remarks());
    run.remarks(Remark.Kind.RISKY_ON_MAELSTROM)
        .forEach(sentence -> remarks.add(new Remark(Remark.Kind.RISKY_ON_MAELSTROM, sentence)));
    Judgement whole =
        new Judgement(
            judgement.rules(),
            judgement.validities(),
            remarks,
            judgement.anomalies(),
            judgement.anomalyCounts(),
            figures);
    for (JsonNode anomaly : run.results().path("anomalies")) {
      String type = anomaly.path("type").asString();
      boolean isSeenInRunAlone =
          type.equals(Difference.NOT_REPEATABLE)
              || run.options().isEmpty() && UNSEEN_IN_OLD_FILES.contains(type);
      if (isSeenInRunAlone && !whole.anomalyCounts().containsKey(type)) {
        String description = anomaly.path("description").asString();
        var operations = anomaly.path("operations").valueStream().map(RunLines::operation).toList();
        whole = whole.with(new Anomaly(AnomalyType.ours(type), description, operations));
      }
    }
    return whole;
  }

  /** A folder, or, as on Maelstrom, a file in it. */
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
            .sorted(Comparator.comparing(run -> run.getFileName().toString())) // which is its time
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
