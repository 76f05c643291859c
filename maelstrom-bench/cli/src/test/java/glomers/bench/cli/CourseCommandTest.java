package glomers.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import glomers.bench.course.Challenge;
import glomers.bench.engine.LimitClock;
import glomers.bench.program.CommandLines;
import glomers.bench.program.HostTools;
import glomers.bench.store.RunFolder;
import glomers.bench.terminal.Terminal;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Scanner;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;

/** Tests {@code maelstrom-bench 3c} and the related commands in a learner's repository. */
@Tag("integration")
final class CourseCommandTest {

  private static final Map<Character, String> PROGRAMS =
      Map.of(
          '1', "echo.EchoProgram",
          '2', "uniqueids.UniqueIdsProgram",
          '3', "broadcast.BroadcastProgram",
          '4', "counter.CounterProgram",
          '5', "kafka.KafkaProgram",
          '6', "txn.TxnProgram");

  @TempDir Path repository;

  /** Writes a program that starts our solution of a challenge. */
  private void solve(String challenge, String file) throws IOException {
    writeMain(PROGRAMS.get(challenge.charAt(0)), file);
  }

  private void writeMain(String program, String file) throws IOException {
    Files.writeString(
        repository.resolve(file),
        "void main(String[] options) { glomers.%s.main(options); }".formatted(program));
  }

  private BenchCli run(String commandLine) {
    String options = " -C " + repository + " --store " + repository.resolve("store");
    return BenchCli.runProcesses(commandLine.replaceFirst("( |$)", options + "$1"));
  }

  @Test
  void a_broadcast_without_retries_fails_a_quick_run_and_gets_a_trace() throws IOException {
    writeMain("broadcast.broken.NeverResends", "Broadcast.java");
    BenchCli bench = run("3c --simulate -- --step flood");
    assertThat(bench.out())
        .startsWith("3c Fault-tolerant broadcast: ./Broadcast.java (Java, chosen by its name)\n")
        .contains(
            "\nINVALID  3c fails in a quick run", "Smallest failing run", "dropped by partition")
        .doesNotContain("scenario 3c");
    assertIsOneBlock(bench.out());
    assertThat(bench.status()).isEqualTo(1);
  }

  /** Asserts that a failure takes at most 20 lines, or 17 if shrunk, and ends with its commands. */
  private static void assertIsOneBlock(String out) {
    List<String> block = out.lines().dropWhile(line -> !line.startsWith("INVALID ")).toList();

    assertThat(block)
        .hasSizeLessThanOrEqualTo(out.contains("Smallest failing run") ? 17 : 20)
        .noneMatch(line -> line.startsWith("  shrinking"));
    assertThat(block.getLast()).startsWith("  after a fix   ");
    assertThat(block.get(block.size() - 2)).startsWith("  reproduce     ");
    String report = block.get(block.size() - 3);
    assertThat(report).startsWith("  report        ");
    assertThat(Path.of(report.substring("  report        ".length()))).isRegularFile();
  }

  /** Writes a counter that refuses its requests at first, and then ignores every nth addition. */
  private void writeCounter(int refusedMillis, int ignoredEvery) throws IOException {
    Files.writeString(
        repository.resolve("Counter.java"),
        String.format(
            Locale.ROOT,
            """
            import glomers.core.message.*;
            import glomers.core.message.CounterVerbs.*;
            import glomers.core.message.CounterVerbs.Request;
            import glomers.core.node.*;
            import glomers.core.runtime.Nodes;

            void main(String[] options) {
              Nodes.run(options, Request.class, context -> new Node<>() {
                boolean isReady;
                long sum;
                long additions;

                {
                  context.after(java.time.Duration.ofMillis(%d), () -> isReady = true);
                }

                public void onRequest(Message<Request> request) {
                  if (!isReady) {
                    throw new RequestFailed(ErrorCode.TEMPORARILY_UNAVAILABLE, "no leader yet");
                  } else if (request.body() instanceof Add add) {
                    sum += ++additions %% %d == 0 ? 0 : add.delta();
                    context.reply(request, new AddOk());
                  } else {
                    context.reply(request, new ReadOk(sum));
                  }
                }
              });
            }
            """,
            refusedMillis,
            ignoredEvery));
  }

  @ParameterizedTest
  @CsvSource({"'', 10", "--runs 3, 3", "--time-limit 2, 2"})
  void a_cheap_scenario_gets_more_seeds_unless_the_user_chooses_its_size(String options, int seeds)
      throws IOException {
    solve("4", "Counter.java");

    assertThat(run(("4 --no-quick " + options).strip()).out())
        .contains("scenario 4    %d of %d valid".formatted(seeds, seeds), "\nVALID  4 passes");
  }

  @Test
  void a_node_that_needs_two_seconds_to_start_passes_and_its_refusals_are_named()
      throws IOException {
    writeCounter(2_000, Integer.MAX_VALUE);

    BenchCli bench = run("4 --simulate --node-count 1 --time-limit 4");

    assertThat(bench.out())
        .contains("\nVALID  4 passes")
        .containsPattern("0 timed out, [1-9]\\d* refused");
  }

  @Test
  void a_failure_ends_with_its_report_and_its_command_whether_or_not_it_is_shrunk()
      throws IOException {
    writeCounter(Integer.MAX_VALUE, 1);

    String shrunk = run("4 --simulate").out();
    String whole = run("4 --simulate --no-shrink").out();

    assertThat(shrunk).contains("never-ok", "Smallest failing run: 1 node, 1 operation\n");
    assertIsOneBlock(shrunk);
    assertThat(whole).contains("never-ok").doesNotContain("Smallest failing run");
    assertIsOneBlock(whole);
    assertThat(shrunk).doesNotContain("\n  run  ");
    assertThat(whole).contains("\n  run           g-counter, ");
  }

  @Test
  void a_check_without_a_verdict_ends_with_its_command() throws IOException {
    solve("3a", "Broadcast.java");

    BenchCli bench = run("3a --simulate --no-quick --rate 0");

    assertThat(bench.out()).contains("\nUNKNOWN", "no read returned any value");
    assertThat(bench.out().lines()).last().asString().startsWith("  after a fix   ");
  }

  @Test
  void the_time_of_a_failed_check_includes_its_build() throws IOException {
    Path node = ShellNode.write(repository, "exit 3");
    Files.writeString(
        repository.resolve("maelstrom-bench.txt"), "1 | build: sleep 1 | run: " + node);

    assertThat(run("1 --processes").out()).containsPattern(", [1-9][0-9.]* s in total");
  }

  @Test
  void a_replayed_failure_is_not_intermittent_if_every_run_of_the_scenario_fails()
      throws IOException {
    // The counter ignores its 100th addition. Some quick runs get that far, and every scenario.
    writeCounter(0, 100);
    String check = "4 --simulate --node-count 1 --no-shrink";
    assertThat(run(check).out()).contains("\nINVALID");

    assertThat(run(check).out())
        .contains("fails in the replay of an earlier failure")
        .doesNotContain("intermittent");
  }

  @Test
  void a_failure_that_only_some_seeds_of_the_scenario_show_is_called_intermittent()
      throws IOException {
    writeCounter(0, 34);

    BenchCli bench =
        run("4 --simulate --node-count 1 --time-limit 1 --no-quick --no-shrink --runs 6");

    assertThat(bench.out())
        .contains(
            "\nINVALID  4 fails in the course's scenario",
            "runs of the scenario with your options failed\n");
  }

  @Test
  void a_failure_in_a_late_seed_is_counted_although_the_time_for_more_seeds_is_over()
      throws IOException {
    writeCounter(0, 43); // the first seed with that many additions is seed 19
    String check =
        "4 --simulate --node-count 1 --time-limit 1 --no-quick --no-shrink --no-store --runs 50 -C ";
    // Time passes only for the thread that decides when the sample ends, so no run is cut short.
    Thread caller = Thread.currentThread();
    var nanos = new AtomicLong();
    LimitClock clock =
        () -> Thread.currentThread() == caller ? nanos.addAndGet(10_000_000_000L) : 0;

    assertThat(BenchCli.run(CommandLines.split(check + repository), clock).out())
        .contains("4 fails in the course's scenario", "intermittent  1 of 20 runs");
  }

  @Test
  void a_quick_run_that_fails_says_that_the_scenario_passes_also_in_a_table() throws IOException {
    writeCounter(0, 5);
    String options = " --simulate --node-count 1 --time-limit 1 --rate 3 --no-shrink --no-store";

    assertThat(List.of(run("4" + options).out(), run("all" + options).out()))
        .allSatisfy(out ->
            assertThat(out)
                .containsSubsequence("4 fails in a quick run", "scenario with your options passed")
                .doesNotContain("Maelstrom may miss"));
  }

  @Test
  void a_failure_is_explained_even_if_the_simulator_refuses_another_seed() throws IOException {
    HostTools.assumeTracing();
    // The node exits in seed 0. In most other seeds, it first creates a named pipe.
    Path node =
        Files.writeString(
            repository.resolve("node"),
            """
            #!/bin/sh
            read -r init
            [ $(($(od -An -N1 -tu1 /dev/urandom) % 4)) = 3 ] || mkfifo pipe
            """);
    assertThat(node.toFile().setExecutable(true)).isTrue();

    BenchCli bench = run("1 " + node + " --simulate --no-quick --no-shrink");

    assertThat(bench.out()).as(bench.toString()).containsSubsequence("ABORTED", "  reproduce ");
    assertThat(bench.status()).isEqualTo(255);
  }

  @Test
  void a_check_that_saves_no_run_repairs_the_gitignore_of_an_earlier_release() throws IOException {
    solve("1", "Echo.java");
    Path rules = Files.createDirectory(repository.resolve("store")).resolve(".gitignore");
    Files.writeString(rules, "*\n");
    String firstRun = "20260101T120000.000";
    Files.createDirectories(repository.resolve("store/echo/" + firstRun));
    Files.setLastModifiedTime(rules, FileTime.from(RunFolder.started(firstRun).orElseThrow()));

    assertThat(run("1 --no-quick --time-limit 1").status()).isZero();

    assertThat(Files.readAllLines(rules)).contains("/latest").doesNotContain("*");
  }

  @Test
  void a_node_that_lacks_a_module_gets_the_remedy() throws IOException {
    HostTools.assumeInstalled("python3");
    Files.writeString(repository.resolve("echo.py"), "import no_such_wire\nprint('echo_ok')\n");
    assertThat(run("1 --no-shrink").out())
        .contains("The module no_such_wire is missing", "PYTHONPATH");
  }

  /** Maelstrom's own tutorial reports a median of 386 ms for this topology. */
  @Test
  void retries_along_tree4_keep_the_limits_of_3d_in_every_seed() throws IOException {
    solve("3d", "Broadcast.java");

    BenchCli bench =
        run("3d --simulate --no-quick --seed 1 --runs 10 --topology tree4 -- --step retry");

    assertThat(bench.out()).contains("10 of 10 valid", "\nVALID  3d passes");
  }

  @Test
  void limits_apply_to_the_scenario_but_not_to_quick_runs() throws IOException {
    solve("3d", "Broadcast.java");

    BenchCli bench = run("3d --simulate --node-count 3 --time-limit 3 -- --round-millis 2000");

    assertThat(bench.out())
        .containsSubsequence(
            "quick runs    5 of 5 valid",
            "\nINVALID  3d passes the checkers, but exceeds the course's limits",
            "per operation (limit 30; ours ",
            "(OVER the limit of 400; ours ");
  }

  @Test
  void a_pass_shows_the_metrics_and_the_next_steps_and_leaves_no_files() throws IOException {
    solve("3c", "Broadcast.java");
    BenchCli bench = run("3c --simulate");
    assertThat(bench.out())
        .containsSubsequence(
            "\nVALID  3c passes", "per operation (no limit; ours", "challenge 3d", "--deep");
    assertThat(bench.status()).isZero();
    assertThat(repository.toFile().list()).containsExactly("Broadcast.java");
  }

  @Test
  void a_stricter_failure_in_the_last_challenge_does_not_finish_the_course() throws IOException {
    solve("6c", "Txn.java");

    assertThat(run("6c --simulate --time-limit 1 --no-shrink -- --step one-node").out())
        .containsSubsequence("\nVALID  6c passes", "\n  stricter  ", "\n  next  ", "fix that first")
        .doesNotContain("finished the course");
  }

  @Test
  void a_violation_of_stricter_rules_is_reported_but_fails_the_check_only_with_rules_all()
      throws IOException {
    solve("6b", "Txn.java");
    String command = "6b --simulate --time-limit 1 --no-shrink%s -- --step one-node";
    BenchCli course = run(String.format(Locale.ROOT, command, ""));
    assertThat(course.out())
        .containsSubsequence(
            "\nVALID  6b passes",
            "\n  stricter  ",
            "--rules all --",
            "(stricter than Maelstrom)",
            "c0 → n0",
            "\n  next          a run broke a stricter rule, so fix that first",
            "--rules all --")
        .doesNotContain("challenge 6c");
    assertThat(course.status()).isZero();
    assertThat(run(String.format(Locale.ROOT, command, " --rules all")).status()).isEqualTo(1);
  }

  @Test
  void the_all_command_checks_every_solved_challenge_with_its_recorded_arguments()
      throws IOException {
    solve("1", "Echo.java");
    solve("3a", "Node.java");
    Files.writeString(repository.resolve("Counter.java"), "void main( { // add_ok, delta");
    assertThat(run("3 Node.java --save --simulate --no-quick --time-limit 1 -- --step list").out())
        .startsWith("Recorded ./Node.java for 3 in ./maelstrom-bench.txt");
    Files.writeString(
        repository.resolve("maelstrom-bench.txt"),
        "3d | Node.java -- --step retry\n",
        StandardOpenOption.APPEND);
    BenchCli bench = run("all --simulate --time-limit 2");
    assertThat(bench.out())
        .containsPattern("\\| 1  ./Echo.java +\\| VALID ")
        .containsPattern("\\| 3a ./Node.java +\\| VALID ")
        .containsPattern("\\| 3b ./Node.java +\\| INVALID ")
        .containsPattern("\\| 3d ./Node.java +\\| INVALID ")
        .containsPattern("\\| 4  ./Counter.java +\\| CANNOT RUN ")
        .contains("Found no solution of 2, 5a, 5b, 5c, 6a, 6b, 6c.");
    assertThat(bench.status()).isEqualTo(1);
  }

  @Test
  void a_java_file_that_does_not_use_the_library_is_traced() throws IOException {
    HostTools.assumeTracing();
    Files.writeString(
        repository.resolve("Echo.java"),
        "void main() { System.err.println(\"usage: node CHALLENGE\"); } // echo_ok");
    BenchCli bench = run("1");
    assertThat(bench.out())
        .containsSubsequence("simulated in", "usage: node CHALLENGE", "needs arguments");
    assertThat(repository.resolve("store/.gitignore")).exists();
  }

  @Test
  void a_message_storm_has_no_verdict_and_its_next_step_is_to_fix_the_loop() throws IOException {
    Files.writeString(
        repository.resolve("Echo.java"),
        """
        import glomers.core.message.EchoVerbs.*;
        import glomers.core.runtime.Nodes;

        void main(String[] options) {
          Nodes.run(options, Request.class, context -> request -> {
            if (request.body() instanceof Echo echo && request.src().startsWith("c")) {
              context.reply(request, new EchoOk(echo.echo()));
            }
            context.send(context.self(), request.body());
          });
        }
        """);
    BenchCli bench = run("1 --simulate");

    assertThat(bench.out())
        .containsSubsequence(
            "\nUNKNOWN  1 has no verdict, because a message storm aborted ",
            "run with the storm: 1 node, 1 operation",
            "Message storm",
            "budget of work")
        .contains("  next          fix the loop")
        .doesNotContain("failing", "may tolerate", "--processes");
    assertThat(bench.status()).isEqualTo(2);
  }

  @Test
  void several_clusters_of_processes_can_pass_in_parallel() throws IOException {
    // The node exits if another cluster has used its working directory.
    String script = ShellNode.echo().replace("count=0", "count=0; mkdir lock || exit 1");
    Path node = ShellNode.write(repository, script);
    BenchCli bench = run("1 " + node + " --processes --runs 3 --time-limit 1");
    assertThat(bench.out())
        .contains("3 of 3 valid, as processes", "\nVALID  1 passes all 4 runs")
        .doesNotContain("weaker than a simulation");
  }

  @Test
  void a_deep_search_runs_after_a_pass_and_injects_only_the_faults_of_the_challenge()
      throws IOException {
    writeMain("broadcast.broken.NeverResends", "Broadcast.java");
    BenchCli bench = run("3b --deep --time 2 -- --step flood");
    assertThat(bench.out())
        .containsSubsequence("\nVALID  3b passes", "Searching with", "seeds valid");
    assertThat(bench.status()).isZero();
  }

  @Test
  @Timeout(300)
  void watch_checks_again_after_a_save() throws IOException, InterruptedException {
    Files.writeString(
        repository.resolve("Echo.java"), "import glomers.core.*; void main( { // echo_ok");
    // A PipedInputStream would fail whenever the thread that wrote to it last has ended.
    Pipe output = Pipe.open();
    var stream = new PrintStream(Channels.newOutputStream(output.sink()), true);
    var terminal = new Terminal(stream, false, false);
    List<String> words = List.of("1", "--watch", "--simulate", "-C", repository.toString());
    Thread watching =
        Thread.ofPlatform()
            .start(() ->
                Main.run(BenchCli.session(words, terminal, new PrintWriter(Writer.nullWriter()))));
    try {
      Iterator<String> lines = new Scanner(output.source()).useDelimiter("\n");
      assertThat(round(lines)).contains("does not compile");
      solve("1", "Echo.java");
      assertThat(round(lines)).containsSubsequence("Checking again", "VALID  1 passes");
    } finally {
      watching.interrupt();
      watching.join();
    }
  }

  private static String round(Iterator<String> lines) {
    StringBuilder text = new StringBuilder();
    while (text.indexOf("Watching for changes") < 0) {
      text.append(lines.next()).append('\n');
    }
    return text.toString();
  }

  @ParameterizedTest
  @FieldSource("glomers.bench.course.Course#ALL")
  void our_solution_passes_with_metrics_close_to_the_reference_metrics(Challenge challenge)
      throws IOException {
    solve(challenge.id(), "Node.java");
    BenchCli bench = run(challenge.id() + " --simulate --runs 1 " + makefileOptions(challenge));
    assertThat(bench.status()).as(bench.toString()).isZero();
    assertThat(bench.out()).doesNotContain("stricter");
    Pattern comparison = Pattern.compile("([\\d,.]+) [a-z ]+\\([^;)]*; ours ([\\d,.]+)\\)");
    assertThat(comparison.matcher(bench.out()).results())
        .isNotEmpty()
        .allSatisfy(match ->
            assertThat(number(match.group(1)))
                .as(bench.out())
                .isCloseTo(
                    number(match.group(2)),
                    within(Math.max(0.011, 0.02 * number(match.group(1))))));
  }

  /** Returns the options that the Makefile passes to our solution. */
  private static String makefileOptions(Challenge challenge) throws IOException {
    return Files.readAllLines(Path.of("../course/course.txt")).stream()
        .filter(line -> line.startsWith(challenge.id() + " |"))
        .map(line -> (line + " | ").split("\\|"))
        .map(columns -> ("-- " + columns[7].strip()).strip())
        .findFirst()
        .orElseThrow();
  }

  private static double number(String text) {
    return Double.parseDouble(text.replace(",", ""));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "3c | Found no Go main package",
        "all | Found no solution here",
        "3c missing | There is no file or directory",
        "3c a b | Name at most one program",
        "3c --bin x | without --bin: maelstrom-bench 3c x",
        "3c -w echo | --workload does not apply",
        "3c --time 5 | use --time-limit",
        "3c --runs 0 | --runs must be positive",
        "3 --deep | --deep searches one challenge",
        "all --save | --save needs a challenge",
        "3f | Unknown command '3f'",
      })
  void an_invalid_command_line_is_explained(String commandLine, String sentence) {
    BenchCli bench = run(commandLine);
    assertThat(bench.err()).contains(sentence);
    assertThat(bench.status()).isEqualTo(254);
  }

  @Test
  void bash_completes_challenges_and_their_options() throws IOException {
    HostTools.assumeInstalled("bash");
    Path script =
        Files.writeString(repository.resolve("completion"), BenchCli.run("completion").out());
    assertThat(complete(script, "3")).contains("3a", "3e").doesNotContain("4");
    assertThat(complete(script, "3c --wat")).containsExactly("--watch");
    assertThat(complete(script, "sw")).containsExactly("swarm");
    assertThat(script)
        .content()
        .as("the fallback to file names")
        .contains(" -o default maelstrom-bench")
        .doesNotContain("+o default");
  }

  private static List<String> complete(Path script, String words) throws IOException {
    String commands =
        """
        . %s
        COMP_LINE='maelstrom-bench %s'; COMP_WORDS=($COMP_LINE); COMP_CWORD=$((${#COMP_WORDS[@]} - 1))
        _complete_maelstrom-bench; printf '%%s\\n' "${COMPREPLY[@]}"
        """
            .formatted(script, words);
    return new ProcessBuilder("bash", "-c", commands).start().inputReader().readAllLines();
  }

  @Test
  void the_help_of_a_command_states_no_default_that_the_command_replaces() {
    assertThat(BenchCli.run("3c --help-all").out().replaceAll("\\s+", " "))
        .contains("send requests. Default: as in the challenge.")
        .doesNotContain("Default: strict-serializable");
    assertThat(BenchCli.run("swarm --help-all").out().replaceAll("\\s+", " "))
        .contains("send requests. Default: chosen by the search.");
  }

  @Test
  void a_failure_and_its_shrunk_run_keep_the_logs_of_their_nodes() throws IOException {
    writeIds("context.log(\"generating\"); String id = \"same\";");
    assertThat(run("2 --simulate --time-limit 1 --rate 10").out())
        .contains("duplicate-id")
        .doesNotContain("intermittent", "deterministic");
    assertThat(repository.resolve("store/latest/node-logs/n0.log"))
        .content()
        .contains("generating");
    assertThat(repository.resolve("store/latest/shrunk/node-logs/n0.log"))
        .content()
        .contains("generating");
  }

  @Test
  void uncontrolled_randomness_fails_no_correct_node_and_is_named_below_a_failure()
      throws IOException {
    writeIds("String id = UUID.randomUUID().toString() + new Object().hashCode();");
    assertThat(run("2 --time-limit 1 --rate 10").out()).contains("\nVALID  2 passes");
    writeIds("String id = \"id-\" + new Object().hashCode() % 10;");
    assertThat(run("2 --no-quick --time-limit 1 --rate 100").out())
        .containsSubsequence(
            "\nINVALID", "duplicate-id", "not deterministic", "identity hash codes")
        .doesNotContain("Smallest");
  }

  private void writeIds(String statements) throws IOException {
    Files.writeString(
        repository.resolve("UniqueIds.java"),
        """
        import glomers.core.message.UniqueIdsVerbs.*;
        import glomers.core.runtime.Nodes;

        void main(String[] options) {
          Nodes.run(options, Request.class, context -> request -> {
            %s
            context.reply(request, new GenerateOk(id));
          });
        }
        """
            .formatted(statements));
  }

  private static final String LOG_EXCEPTION =
      "printf 'TypeError: oops\\n    at handle (/srv/node.js:7:1)\\n' >&2\n";

  @Test
  void a_pass_shows_a_second_reply_to_init_and_the_logged_exceptions() throws IOException {
    String twice =
        "[ \"$type\" != init ] || ! sleep 0.1 || printf '{\"src\":\"%s\",\"dest\":\"%s\",\"body\":{\"type\":\"init_ok\",\"in_reply_to\":1}}\\n' \"$dest\" \"$src\"\ndone\n";
    Path node = ShellNode.write(repository, ShellNode.echo(LOG_EXCEPTION).replace("done\n", twice));
    assertThat(run("1 " + node + " --time-limit 1").out())
        .containsSubsequence("\nVALID", "replied to init or topology more than once")
        .containsPattern(
            "\n  exceptions    \\d\\d logged in 2 runs; the first by n0: TypeError: oops at node.js:7\n")
        .containsOnlyOnce("oops");
  }

  @Test
  void a_failure_states_its_exception_once_and_is_not_intermittent_unless_a_run_passed()
      throws IOException {
    Path node =
        ShellNode.write(repository, ShellNode.echo(LOG_EXCEPTION + "answer=',\"echo\":\"no\"'"));
    assertThat(run("1 " + node + " --processes --no-shrink").out())
        .containsOnlyOnce("oops")
        .containsSubsequence(
            "\nINVALID", "TypeError: oops", "the course's own test has not been run")
        .doesNotContain("intermittent");
  }

  @Test
  void all_names_a_challenge_that_it_skips_because_its_file_has_several() throws IOException {
    HostTools.assumeInstalled("python3");
    Files.writeString(
        repository.resolve("main.py"),
        "#!/usr/bin/env python3\nimport handlers\nREPLY = 'echo_ok'");
    Files.writeString(repository.resolve("handlers.py"), "REPLIES = 'generate_ok', 'txn_ok'");

    assertThat(run("all --simulate").out())
        .contains("Found no solution of 3a, 3b, 3c, 3d, 3e, 4, 5a, 5b, 5c.")
        .containsPattern("\nSkipped 2, 6a, 6b, 6c, .* name it: .* 2 -C ");
  }

  @Test
  void all_says_that_it_skips_a_challenge_whose_reply_only_a_unit_test_names() throws IOException {
    HostTools.assumeInstalled("python3");
    Files.writeString(
        repository.resolve("main.py"),
        "#!/usr/bin/env python3\nREPLY = 'echo_ok'\ndef test_ids():\n    assert 'generate_ok'\n");

    assertThat(run("all --simulate").out())
        .contains("\nSkipped 2, for which the bench found no handler outside unit tests");
  }
}
