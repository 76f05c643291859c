package glomers.bench.cli.run;

import static glomers.bench.terminal.UsageException.require;

import glomers.bench.cli.options.Programs;
import glomers.bench.cli.options.Session;
import glomers.bench.cli.options.Subcommand;
import glomers.bench.cli.options.TestFlags;
import glomers.bench.cli.output.SweepOutput;
import glomers.bench.node.jvm.LoadedProgram;
import glomers.bench.options.TestOptions;
import glomers.bench.project.Runtimes;
import glomers.bench.run.RunSpec;
import glomers.bench.runner.CombinedResult;
import glomers.bench.runner.Limits;
import glomers.bench.runner.Policy;
import glomers.bench.runner.Runner;
import glomers.bench.runner.Series;
import glomers.bench.suite.SeedLine;
import glomers.bench.verdict.Metric;
import glomers.bench.verdict.RunMetrics;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code trade-off}: prints a table of how a node's option affects messages and latency. */
@Command(name = "trade-off")
public final class TradeOffCommand extends Subcommand {

  private static final int DEFAULT_RUNS = 3;

  @Option(names = "--vary", required = true, paramLabel = "OPTION")
  String option;

  @Option(names = "--values", required = true, split = ",", paramLabel = "VALUE")
  List<String> values;

  @Mixin TestFlags flags = new TestFlags();

  public TradeOffCommand(Session session) {
    super(session);
  }

  @Override
  public Integer call() {
    require(
        option.startsWith("--"),
        "--vary must be an option of the node, for example --round-millis, not '%s'.",
        option);
    flags.simulate = true;

    TestOptions options = flags.read(flags.seed != null ? flags.seed : 1);
    Map<Path, LoadedProgram> loaded = new HashMap<>();
    values = values.stream().distinct().toList();
    List<Runtimes> variants = values.stream().map(value -> start(value, loaded)).toList();
    variants.getFirst().program().diagnostic().ifPresent(this::print);
    return compare(options, variants);
  }

  private Runtimes start(String value, Map<Path, LoadedProgram> loaded) {
    List<String> arguments =
        Stream.concat(flags.arguments.stream(), Stream.of(option, value)).toList();
    Runtimes runtimes = Programs.simulators(flags.bin, arguments, flags.nodeOptions());
    runtimes.shareClasses(loaded);
    runtimes.start();
    return runtimes;
  }

  /** Simulates the program with each value, prints the table, and returns the exit status. */
  private int compare(TestOptions options, List<Runtimes> variants) {
    int runs = flags.runs == null ? DEFAULT_RUNS : flags.runs;
    var output = new SweepOutput(terminal, "");
    List<Series> series = new ArrayList<>();
    List<SeedLine.Test> keys = new ArrayList<>();
    for (int i = 0; i < values.size(); i++) {
      Runtimes runtimes = variants.get(i);
      var test = new RunSpec(options, runtimes.program(), runtimes.arguments());
      series.add(Series.ofSeeds(option + " " + values.get(i), test, runs, Limits.NONE));
      keys.add(output.expect(series.getLast().name(), runs, Limits.NONE, runtimes));
    }
    Policy policy =
        Policy.SWEEP
            .timedBy(session.limitClock())
            .fallingBackTo(one -> variants.get(series.indexOf(one)));
    CombinedResult result =
        output.record(Optional.empty(), () -> Runner.run(series, policy, output));

    List<RunMetrics> all =
        keys.stream().flatMap(key -> output.results.metrics(key).stream()).toList();

    List<Metric> measured =
        Stream.of(Metric.values()).filter(metric -> metric.median(all).isPresent()).toList();
    printRow("`" + option + "`", measured.stream().map(Metric::title), "Valid");
    printRow("---:", measured.stream().map(_ -> "---:"), "---");
    for (int i = 0; i < values.size(); i++) {
      List<RunMetrics> seeds = output.results.metrics(keys.get(i));
      Stream<String> medians = measured.stream().map(metric -> metric.text(metric.median(seeds)));
      long valid = seeds.stream().filter(RunMetrics::isValid).count();
      printRow(values.get(i), medians, valid + " of " + seeds.size());
    }
    output.printFailures(result.validity());
    return exitStatusOfMany(result.validity());
  }

  private void printRow(String first, Stream<String> cells, String last) {
    print("| %s | %s | %s |", first, String.join(" | ", cells.toList()), last);
  }
}
