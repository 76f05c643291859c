package glomers.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.cli.options.TestFlags;
import glomers.bench.cli.options.TestedProgram;
import glomers.bench.fixture.SmallNode;
import glomers.bench.flag.Flags;
import glomers.bench.options.TestOptions;
import glomers.bench.run.RunSpec;
import glomers.bench.terminal.Terminal;
import glomers.bench.verdict.Metric;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class CommandLineTest {

  @TempDir Path directory;

  private String program() throws IOException {
    Path program = Files.writeString(directory.resolve("node"), "#!/bin/sh\n");
    assertThat(program.toFile().setExecutable(true)).isTrue();
    return program.toString();
  }

  @Test
  void a_repeated_option_reports_which_value_is_used() {
    assertThat(BenchCli.run("test --node-count 3 -w echo --node-count 5 -w echo").out())
        .isEqualTo("--node-count is given more than once (3, 5). Using the last value, 5.\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--rate 5 | --workload is missing. Choose one of: echo,",
        "-w lin-kv --node-count 3 | --concurrency must be a multiple of 2n for lin-kv",
        "-w ecco | --workload must be one of echo,",
        "-w echo --rate -1 | --rate must not be negative",
        "-w ecco --rate -1 -w echo --rate 0 --time-limit 0 | --time-limit must be positive",
        "-w echo --rate fast | --rate must be a number, not 'fast'",
        "-w echo --frobnicate | Unknown option: '--frobnicate'. A node's own options follow '--'."
            + " All options: maelstrom-bench test",
        "-w echo --node-cuont 2 | Did you mean --node-count",
        "-w echo --nodes a,lin-kv | must not be called lin-kv, because a service has that name",
        "-w echo --nodes a,,b | A node's name is empty",
        "-w echo --nodes a,c1 | which is reserved for clients",
        "-w echo --nodes a,../../x | '../../x' is not a valid node name",
        "-w echo --nodes a,.x | '.x' is not a valid node name",
        "-w echo --nodes-file /no/such | one name per line",
        "-w echo --node-count 3 --nemesis pause --max-down 4 | --max-down must be from 1 to",
        "-w echo --simulate --runs 2 --test-count 2 | cannot be combined",
        "-w echo --time-limit 0 | --time-limit must be positive",
        "-w echo --availability most | --availability must be a number, not 'most'",
        "-w echo --concurrency 2m | --concurrency must be an integer",
        "-w echo --latency-dist normal | --latency-dist must be one of constant, uniform,"
            + " exponential",
        "-w echo --nemesis earthquake | --nemesis must be one of partition, kill, pause, one-way",
        "-w echo --max-down most | --max-down must be an integer, not 'most'",
        "-w echo --nemesis-delay -1 | --nemesis-delay must not be negative",
        "-w echo --nemesis partition --time-limit 5 --nemesis-delay 5 | shorter than --time-limit",
        "-w echo --loss 2 | --loss must be from 0 to 1",
        "-w echo --runs 5 | --runs needs --simulate; with processes, use --test-count",
        "-w echo –-nemesis partition | '–-nemesis' begins with a typographic dash",
        "-w txn-rw-register --consistency-models eventual | unknown consistency model \"eventual\"",
        "-w echo --simulate --bin pom.xml | it is not a jar. It must be an executable, a script",
      })
  void an_invalid_command_line_is_explained_without_a_stack_trace(String options, String sentence)
      throws IOException {
    BenchCli bench = BenchCli.run("test --no-store --bin " + program() + " " + options);
    assertThat(bench.err()).contains(sentence).doesNotContain("\tat ");
    assertThat(bench.status()).isEqualTo(254);
  }

  @Tag("integration")
  @Test
  void a_missing_or_non_executable_program_is_explained() throws IOException {
    assertThat(BenchCli.run("test -w echo").err()).contains("--bin is missing");
    assertThat(BenchCli.run("test -w echo --bin /no/such").err())
        .contains("There is no file /no/such");
    Path file = Files.writeString(directory.resolve("plain"), "");
    assertThat(BenchCli.run("test -w echo --bin " + file).err())
        .contains("is not executable. Run: chmod +x");
  }

  @Test
  void an_unwritable_store_is_reported_before_the_run_starts() throws IOException {
    Path file = Files.writeString(directory.resolve("file"), "");
    BenchCli bench = BenchCli.run("test -w echo --bin " + program() + " --store " + file);
    assertThat(bench.err())
        .contains("Cannot write results to " + file, "--no-store")
        .doesNotContain("\tat ");
    assertThat(bench.status()).isEqualTo(254);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "limits /no/such --median-millis 1 | There is no folder /no/such. Run a test first",
        "limits . | Specify at least one limit: --messages-per-operation",
        "limits . --median-millis 1 | is not the folder of a finished run",
        "limits . --median-milis 1 | All options: maelstrom-bench limits --help",
        "perf --bin /no/such | There is no file /no/such. Build it",
        "perf --bin . | . is a folder",
        "check -w echo . | . is a folder. To check a stored run, use: maelstrom-bench analyze --test .",
        "perf --bin /bin/sh --runs 0 | must be positive",
        "trade-off --vary round --values 1 -w echo --bin . | --vary must be an option of the node",
        "trade-off --vary --x --values 1 -w echo --bin . | It must be an executable, a script",
        "limits . --frobnicate | Unknown option: '--frobnicate'. All options",
        "3c --round-millis 100 | A node's own options follow '--'.",
        "play --bin x --round-millis 100 | A node's own options follow '--'.",
        "limits . x --median-millis 1 | 'x' is not expected here. All options",
        "suite /no/such | Cannot read /no/such. For the file format",
        "suite | Missing required parameter: 'LIST'. All options: maelstrom-bench suite --help",
        "serve --store /no/such | There is no folder /no/such. Run a test first",
        "serve --store . --port 65536 | --port must be from 0 to 65535",
        "serve --store . --port http | 'http' is not an integer",
        "analyze --store /no/such | There is no run -1 in /no/such (number of stored runs: 0)",
        "analyze --test /no/such | There is no run /no/such. Pass a run's folder",
        "tset | Unknown command 'tset'. Known: test, swarm, shrink, trade-off, limits, report,"
            + " check, suite, merge, analyze, serve, play,"
            + " perf, completion, all, 1, 2, 3, 3a,",
        "t\uFFFDst | The current locale cannot represent the command line. Run the command with LC_ALL=C.UTF-8",
        "check -w lin-kv /no/such | There is no file /no/such",
        "check -w lin-kv --concurrency 2m /no/such | --concurrency must be an integer",
        "check -w lin-k /no/such | --workload must be one of echo",
      })
  void the_other_commands_explain_usage_errors_without_a_stack_trace(
      String commandLine, String sentence) {
    BenchCli bench = BenchCli.run(commandLine);
    assertThat(bench.err()).contains(sentence).doesNotContain("\tat ");
    assertThat(bench.status()).isEqualTo(254);
  }

  @Tag("integration")
  @Test
  void perf_rejects_a_program_that_is_not_an_echo_node_without_a_stack_trace() throws IOException {
    BenchCli bench = BenchCli.run("perf --nodes 1 --runs 1 --messages 1 --bin " + program());
    assertThat(bench.status()).isEqualTo(255);
    assertThat(bench.out()).contains("ABORTED", "exited before it replied to init", "-w echo");
    assertThat(bench.err()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "test ",
        "limits ",
        "report ",
        "trade-off ",
        "perf ",
        "suite ",
        "serve ",
        "3c ",
        "completion ",
        "analyze "
      })
  void the_help_of_every_command_has_an_example_and_explains_every_option(String command) {
    var program =
        Main.program(
            BenchCli.session(
                List.of(), new Terminal(System.out, false, false), new PrintWriter(System.err)));
    for (String name : command.isEmpty() ? new String[0] : command.split(" ")) {
      program = program.getSubcommands().get(name);
    }
    assertThat(program.getUsageMessage()).contains("\n  maelstrom-bench ");
    // Wider lines would wrap in a terminal, and a wrapped command cannot be copied.
    assertThat(program.getCommandSpec().usageMessage().footer())
        .flatExtracting(text -> text.lines().toList())
        .allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(79));
    assertThat(program.getCommandSpec().options())
        .filteredOn(option -> !option.hidden())
        .isNotEmpty()
        .allSatisfy(option -> assertThat(option.description()).isNotEmpty());
    assertThat(BenchCli.run(command + "--help").status()).isZero();
  }

  @Tag("integration")
  @Test
  void a_symbolic_link_is_resolved_and_at_sign_arguments_reach_the_node_unchanged()
      throws IOException {
    Path target = Files.writeString(directory.resolve("target"), "#!/bin/sh\necho $0 $1 >&2\n");
    assertThat(target.toFile().setExecutable(true)).isTrue();
    Path link = Files.createSymbolicLink(directory.resolve("link"), target);
    String words =
        "test -w echo --node-count 1 --no-store --no-shrink --bin " + link + " -- @" + target;
    assertThat(BenchCli.run(words).out()).contains(target.toRealPath() + " @" + target);
  }

  @Test
  void a_stored_run_is_checked_again_with_its_own_consistency_models() throws IOException {
    Path history = directory.resolve("history.edn");
    Files.writeString(
        history,
        """
        {:index 0, :time 0, :type :invoke, :process 0, :f :txn, :value [[:w 1 5]]}
        {:index 1, :time 1000, :type :ok, :process 0, :f :txn, :value [[:w 1 5]]}
        {:index 2, :time 2000, :type :invoke, :process 0, :f :txn, :value [[:r 1 nil]]}
        {:index 3, :time 3000, :type :ok, :process 0, :f :txn, :value [[:r 1 nil]]}
        """);
    String store = " --store " + directory.resolve("store");
    String check = "check -w txn-rw-register --consistency-models ";
    BenchCli strict = BenchCli.run(check + "strict-serializable" + store + " " + history);
    BenchCli loose = BenchCli.run(check + "read-committed" + store + " " + history);
    assertThat(strict.status()).as(strict.toString()).isEqualTo(1);
    assertThat(loose.status()).as(loose.toString()).isZero();
    assertThat(strict.out()).containsPattern("  report +\\S+index.html");
    assertThat(BenchCli.run("analyze" + store).status()).isZero();
    assertThat(BenchCli.run("analyze -t 0" + store).status()).isEqualTo(1);
  }

  @Test
  void running_without_a_command_suggests_one() {
    var terminal = new Terminal(System.out, false, false);
    var err = new java.io.StringWriter();
    assertThat(Main.run(BenchCli.session(List.of(), terminal, new java.io.PrintWriter(err))))
        .isEqualTo(254);
    assertThat(err.toString()).contains("maelstrom-bench 3c");
  }

  @Test
  void the_command_that_reproduces_a_seed_keeps_the_node_arguments_at_the_end() {
    TestFlags flags =
        TestFlags.parse(
            List.of(
                "-w",
                "echo",
                "--node-count=2",
                "--bin",
                "a b",
                "--runs",
                "100",
                "--seed=3",
                "--trace",
                "--",
                "--seed",
                "x"),
            false);
    var test =
        new RunSpec(
            flags.given().toOptions().withSeed(17), SmallNode.program(_ -> {}), flags.arguments);

    assertThat(new TestedProgram(flags.bin, flags.nodeOptions()).testCommand(test))
        .endsWith(
            "test -w echo --bin 'a b' --node-count 2 --trace --simulate --seed 17 -- --seed x");
  }

  @Test
  void the_version_is_that_of_the_poms() throws IOException {
    BenchCli bench = BenchCli.run("--version");

    assertThat(bench.status()).isZero();
    assertThat(Files.readString(Path.of("../../pom.xml")))
        .contains(
            "\n  <version>" + bench.out().strip().replace("maelstrom-bench ", "") + "</version>");
  }

  @ParameterizedTest
  @ValueSource(strings = {"3c", "test", "swarm", "trade-off"})
  void a_short_help_leads_to_a_full_help_with_every_option_by_subject(String command) {
    String full = BenchCli.run(command + " --help-all").out();

    assertThat(BenchCli.run(command + " --help").out())
        .contains("--help-all")
        .doesNotContain("--loss=")
        .satisfies(help ->
            assertThat(help.lines()).hasSizeLessThanOrEqualTo(command.equals("3c") ? 40 : 55));
    assertThat(full).containsSubsequence("\nLoad:\n", "--rate=", "\nNetwork:\n", "--loss=");
    assertThat(TestOptions.flags())
        .map(Flags::name)
        .filteredOn(name -> !name.equals("--workload"))
        .allMatch(name -> full.indexOf(name + "=") > full.indexOf("\nProgram and cluster:"));
  }

  @Test
  void the_help_of_a_challenge_lists_no_option_that_the_command_refuses() {
    assertThat(BenchCli.run("3c --help-all").out())
        .contains("--watch", "--no-quick")
        .doesNotContain("--bin=", "--workload=", "--plan=", "--test-count=");
  }

  @Test
  void the_remaining_maelstrom_options_are_accepted() {
    var flags = new TestFlags();
    new picocli.CommandLine(flags)
        .parseArgs(
            "--nodes",
            "a,b",
            "--username",
            "root",
            "--no-ssh",
            "--logging-json",
            "-n",
            "d",
            "--",
            "--flag",
            "value");
    assertThat(flags.arguments).containsExactly("--flag", "value");
    assertThat(flags.given().words()).containsExactly("--nodes", "a,b,d");
  }

  @Test
  void a_nodes_file_must_not_repeat_a_name(@TempDir Path folder) throws IOException {
    Path names = Files.writeString(folder.resolve("nodes.txt"), "n1\r\n\r\n n1\n");

    assertThat(BenchCli.run("test -w echo --bin /bin/cat --nodes-file", names.toString()).err())
        .contains("Two nodes have the same name.");
  }

  @ParameterizedTest
  @ValueSource(strings = {"limits", "suite", "trade-off"})
  void the_help_defines_stable_latency_as_the_reports_do(String command) {
    assertThat(BenchCli.run(command + " --help").out())
        .containsIgnoringWhitespaces(Metric.STABLE_MEDIAN.meaning());
  }

  @ParameterizedTest
  @ValueSource(strings = {"test -w echo --simulate --bin pom.xml", "check -w echo pom.xml"})
  void a_huge_cluster_is_refused_with_its_limit(String command) {
    BenchCli bench = BenchCli.run(command + " --node-count 2000000000");

    assertThat(bench.err()).contains("--node-count must be from 1 to 10000");
    assertThat(bench.status()).isEqualTo(254);
  }
}
