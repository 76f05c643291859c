package glomers.bench.cli.stored;

import static glomers.bench.options.Setting.AVAILABILITY;
import static glomers.bench.options.Setting.CONCURRENCY;
import static glomers.bench.options.Setting.MODELS;
import static glomers.bench.options.Setting.NODES;
import static glomers.bench.options.Setting.NODE_COUNT;
import static glomers.bench.options.Setting.RATE;
import static glomers.bench.options.Setting.TIME_LIMIT;
import static glomers.bench.options.Setting.WORKLOAD;
import static glomers.bench.terminal.UsageException.require;
import static glomers.bench.text.PlainText.format;

import glomers.bench.checker.RuleSet;
import glomers.bench.cli.options.Session;
import glomers.bench.cli.options.Subcommand;
import glomers.bench.cli.options.TestFlags;
import glomers.bench.cli.output.RunFiles;
import glomers.bench.exchange.HistoryReader;
import glomers.bench.exchange.Vocabulary;
import glomers.bench.explain.Summary;
import glomers.bench.file.UserText;
import glomers.bench.history.Deaths;
import glomers.bench.history.Operation;
import glomers.bench.options.Setting;
import glomers.bench.options.Settings;
import glomers.bench.options.TestOptions;
import glomers.bench.page.PageWriter;
import glomers.bench.recording.RunRecord;
import glomers.bench.seed.CheckedRun;
import glomers.bench.store.RunFolder;
import glomers.bench.store.RunReport;
import glomers.bench.terminal.CommandText;
import glomers.bench.terminal.UsageException;
import glomers.bench.text.PlainText;
import glomers.bench.workload.Workloads;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code check}: checks a history from any source.
 *
 * <p>The history is interpreted as follows:
 *
 * <ul>
 *   <li>An export from a tool such as pandas may have {@code 1.0} for {@code 1}, and null for a
 *       missing field. However, if requests have {@code 1} and only replies have {@code 1.0}, the
 *       values differ, as on Maelstrom.
 *   <li>A process that continues after an operation with an unknown outcome is treated as a new
 *       process.
 *   <li>Values can be nested up to 500 levels deep, and strings can have up to 100 million
 *       characters.
 *   <li>In {@code lin-kv}, a history without keys is treated as a single register, which may have
 *       an initial value.
 * </ul>
 */
@Command(name = "check")
public final class CheckCommand extends Subcommand {

  @Option(
      names = {"-w", "--workload"},
      paramLabel = "NAME",
      required = true)
  String workload;

  @Option(names = "--node-count", paramLabel = "NUM")
  Integer nodeCount;

  @Option(names = "--concurrency", paramLabel = "NUM")
  String concurrency = "1n";

  @Option(names = "--consistency-models", paramLabel = "LIST")
  String consistencyModels;

  @Option(names = "--store", paramLabel = "DIR", defaultValue = "store")
  Path store;

  @Option(names = "--no-store")
  boolean noStore;

  @Parameters(paramLabel = "FILE")
  String file;

  /** The rules that replace those of the run. */
  Optional<RuleSet> rules = Optional.empty();

  public CheckCommand(Session session) {
    super(session);
  }

  @Override
  public Integer call() throws IOException {
    TestFlags.requireWorkload(workload);
    List<Operation> history = history();
    TestOptions options = options(history);
    try {
      Workloads.create(options).checker(Deaths.NONE);
    } catch (IllegalArgumentException e) {
      throw new UsageException(e.getMessage());
    }
    RunRecord record = RunRecord.ofEvents(options, history, List.of(), List.of(), Optional.empty());
    return conclude(record, name(), command(), false);
  }

  /**
   * Checks a run, prints the verdict, writes it to the store, and returns the exit status.
   *
   * @param source where the run was read from
   */
  int conclude(RunRecord record, Object source, String command, boolean isSimulated)
      throws IOException {
    RunRecord ruled =
        rules.map(record.options().demands()::withRules).map(record::demanding).orElse(record);
    CheckedRun run = CheckedRun.check(ruled, terminal.analysis(record.history().size(), false));
    String tested = run.options().workload();
    String title =
        format(
            "%s, %s of %s",
            tested, PlainText.count(run.record().history().size(), "operation"), source);
    List<String> lines =
        new ArrayList<>(Summary.lines(title, run.verdict(), run.record(), terminal.hasColor()));
    if (!noStore) {
      RunFolder folder = RunFolder.create(store, tested);
      RunFiles.write(new RunReport(title, command, isSimulated, run), folder);
      lines.add("  report        " + folder.path().resolve(PageWriter.NAME));
    }
    print(lines);
    return run.verdict().validity().exitStatus();
  }

  private String command() {
    List<String> words = new ArrayList<>(List.of("check", "-w", workload));
    if (nodeCount != null) {
      words.addAll(List.of("--node-count", nodeCount.toString(), "--concurrency", concurrency));
    }
    if (consistencyModels != null) {
      words.addAll(List.of("--consistency-models", consistencyModels));
    }
    words.add(file);
    return CommandText.of(words);
  }

  private String name() {
    return file.equals("-") ? "STDIN" : file;
  }

  private List<Operation> history() {
    String analyze = CommandText.of("analyze", "--test", file);
    require(
        !Files.isDirectory(Path.of(file)),
        "%s is a folder. To check a stored run, use: %s",
        file,
        analyze);
    int count = nodeCount == null ? 0 : nodeCount;
    int clients = clients(Math.max(1, count)); // also validates the count
    List<String> nodes = IntStream.range(0, count).mapToObj(number -> "n" + number).toList();
    try (Reader reader =
        UserText.reader(file.equals("-") ? System.in : Files.newInputStream(Path.of(file)))) {
      List<Operation> all = HistoryReader.read(reader, name(), nodes, clients, this::note);
      require(!all.isEmpty(), name() + " contains no operations.");
      return Vocabulary.select(workload, all, this::note);
    } catch (NoSuchFileException e) {
      throw new UsageException("There is no file " + file + ".");
    } catch (IOException e) {
      throw new UsageException(e.getMessage());
    } catch (IllegalArgumentException e) {
      throw new UsageException(name() + " is " + e.getMessage());
    }
  }

  /** Returns the number of clients for a concurrency such as {@code 10} or {@code 2n}. */
  private int clients(int nodes) {
    return TestFlags.valid(() ->
            Settings.parse(Map.of(CONCURRENCY.name(), concurrency))
                .with(NODE_COUNT, nodes)
                .toOptions())
        .load()
        .concurrency();
  }

  private void note(String sentence) {
    print("  " + name() + ": " + sentence + ".");
  }

  /**
   * Derives test options from a history. If the history has final reads, only the nodes that
   * received a final read are included.
   */
  private TestOptions options(List<Operation> history) {
    boolean hasFinalReads = history.stream().anyMatch(Operation::isFinal);
    List<String> nodes =
        history.stream()
            .filter(operation -> nodeCount != null || !hasFinalReads || operation.isFinal())
            .map(Operation::node)
            .distinct()
            .sorted()
            .toList();
    int unit = Workloads.concurrencyUnit(workload, nodes.size());
    long seconds = (history.getLast().completedNanos() + 999_999_999) / 1_000_000_000;
    double rate = Math.round(10.0 * history.size() / Math.max(1, seconds)) / 10.0;
    Settings settings =
        Settings.parse(
                consistencyModels == null ? Map.of() : Map.of(MODELS.name(), consistencyModels))
            .with(WORKLOAD, workload)
            .with(NODES, nodes)
            .with(CONCURRENCY, Setting.Count.of((long) nodes.size() * unit))
            .with(TIME_LIMIT, Math.max(1, seconds))
            .with(RATE, rate);
    // A history without node names comes from another tool, so do not require operations to
    // succeed.
    boolean isForeign = history.stream().allMatch(one -> one.node().equals("p" + one.process()));
    return (isForeign ? settings.with(AVAILABILITY, 0) : settings).toOptions();
  }
}
