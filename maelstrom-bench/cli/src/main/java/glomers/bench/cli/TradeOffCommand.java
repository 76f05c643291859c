package glomers.bench.cli;

import static glomers.bench.terminal.UsageException.require;

import glomers.bench.launch.Programs;
import glomers.bench.node.LoadedProgram;
import glomers.bench.node.ProgramSource;
import glomers.bench.options.TestOptions;
import glomers.bench.run.RunMetrics;
import glomers.bench.run.SeedTest;
import glomers.bench.suite.Limits;
import glomers.bench.suite.Metric;
import glomers.bench.suite.SeedLine;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code trade-off}: prints a table of how a node's option affects messages and latency. */
@Command(name = "trade-off", sortOptions = false)
final class TradeOffCommand extends Subcommand {

  private static final int DEFAULT_RUNS = 3;

  @Option(names = "--vary", required = true, paramLabel = "OPTION")
  String option;

  @Option(names = "--values", required = true, split = ",", paramLabel = "VALUE")
  List<String> values;

  @Mixin TestFlags flags = new TestFlags();

  @Override
  public Integer call() {
    require(
        option.startsWith("--"),
        "--vary must be an option of the node, for example --round-millis, not '%s'.",
        option);
    flags.simulate = true;

    TestOptions options = flags.read(flags.seed != null ? flags.seed : 1);
    int runs = flags.runs == null ? DEFAULT_RUNS : flags.runs;
    Map<Path, LoadedProgram> loaded = new HashMap<>();
    List<Sweep.Subject> tests = new ArrayList<>();
    for (String value : values) {
      List<String> arguments =
          Stream.concat(flags.arguments.stream(), Stream.of(option, value)).toList();
      ProgramSource program = Programs.load(flags.bin, arguments, flags.wasm, loaded);
      SeedTest test = new SeedTest(options, program, arguments);
      var line = new SeedLine.Test("", option + " " + value, tests.size(), runs, Limits.NONE);
      tests.add(new Sweep.Subject(line, test, flags.bin, flags.wasm, main.arguments));
    }
    tests.stream()
        .flatMap(test -> test.test().program().diagnostic().stream())
        .findFirst()
        .ifPresent(this::print);
    Sweep sweep = new Sweep(main.terminal, new Sweep.Options(), true);
    sweep.run(tests, false);

    List<RunMetrics> all =
        tests.stream().flatMap(test -> sweep.results.metrics(test.line()).stream()).toList();
    List<Metric> measured =
        Stream.of(Metric.values()).filter(metric -> metric.median(all).isPresent()).toList();
    printRow("`" + option + "`", measured.stream().map(Metric::title), "Valid");
    printRow("---:", measured.stream().map(_ -> "---:"), "---");
    for (int i = 0; i < values.size(); i++) {
      List<RunMetrics> seeds = sweep.results.metrics(tests.get(i).line());
      Stream<String> medians = measured.stream().map(metric -> metric.text(metric.median(seeds)));
      long valid = seeds.stream().filter(RunMetrics::isValid).count();
      printRow(values.get(i), medians, valid + " of " + seeds.size());
    }
    sweep.printFailures();
    return SuiteCommand.exitStatus(sweep.results.validity());
  }

  private void printRow(String first, Stream<String> cells, String last) {
    print("| %s | %s | %s |", first, String.join(" | ", cells.toList()), last);
  }
}
