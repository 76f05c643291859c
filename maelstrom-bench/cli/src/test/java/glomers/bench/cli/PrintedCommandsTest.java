package glomers.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import glomers.bench.flag.ShellWords;
import glomers.bench.page.Browser;
import glomers.bench.program.EnabledIfTracingWorks;
import glomers.bench.program.HostTools;
import glomers.bench.project.Repository;
import glomers.txn.TxnProgram;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Pastes each kind of command that the bench prints into a shell, with awkward paths and arguments.
 */
@Tag("integration")
@EnabledIfTracingWorks
final class PrintedCommandsTest {
  private static final List<String> ARGUMENTS =
      List.of("--", "it's $HOME", "", "--peers=a,b", "@pom.xml", "--simulate", "1");

  /** Makes a node exit unless its arguments have arrived unchanged. */
  private static final String CHECK =
      "[ \"$(printf '<%s>' \"$@\")\" = \"<it's \\$HOME><><--peers=a,b><@pom.xml><--simulate><1>\" ] || exit 9\n";

  private static final String WRONG = "answer=',\"echo\":\"no\"'";
  private static final String TEST = "test -w echo --node-count 1 --time-limit 1";

  private final PlayingCommand server = new PlayingCommand();
  private Path directory;

  @BeforeEach
  void createDirectory(@TempDir Path parent) throws IOException {
    directory = Files.createDirectory(parent.resolve("Ann's $olutions"));
  }

  @AfterEach
  void stopServer() throws InterruptedException {
    server.stop();
  }

  private String node(String commands) throws IOException {
    return ShellNode.write(directory, ShellNode.echo(CHECK + commands)).toString();
  }

  private BenchCli run(String command, String... more) {
    return BenchCli.run(
        command,
        Stream.of(List.of(more), List.of("--store", directory + "/store"), ARGUMENTS)
            .flatMap(List::stream)
            .toArray(String[]::new));
  }

  /**
   * Returns the arguments that a shell makes of the first command after a label, and runs the build
   * command before it, if there is one.
   */
  private static List<String> words(String text, String label) throws IOException {
    Matcher command =
        Pattern.compile(Pattern.quote(label) + ".*?(sh -c .* && |)maelstrom-bench (.*)")
            .matcher(text);
    assertThat(command.find()).as("%s in %s", label, text).isTrue();
    Process shell =
        new ProcessBuilder("sh", "-c", command.group(1) + "printf '%s\\0' " + command.group(2))
            .start();
    return new ArrayList<>(List.of(shell.inputReader().readAllAsString().split("\0")));
  }

  /** Runs a printed command, with options that only shorten it or keep it from saving files. */
  private static BenchCli paste(BenchCli bench, String label, String... options)
      throws IOException {
    return paste(bench.out() + bench.err(), label, options);
  }

  private static BenchCli paste(String text, String label, String... options) throws IOException {
    List<String> words = words(text, label);
    words.addAll(1, List.of(options));
    BenchCli pasted = BenchCli.run(words.removeFirst(), words.toArray(String[]::new));
    assertThat(pasted.err()).isEmpty();
    assertThat(pasted.out()).doesNotContain("status 9", "more than once");
    return pasted;
  }

  @Test
  void a_shrunk_failure_is_reproduced_played_and_checked_again() throws Exception {
    BenchCli check = run("1", node(WRONG));
    BenchCli replay = paste(check, "  reproduce ", "--no-store");
    assertThat(paste(replay, "  reproduce ").out()).contains("wrong-echo");
    assertThat(playedFailure(check)).isNotEmpty().doesNotContain("status 9");
    assertThat(paste(check, "  after a fix ", "--no-shrink").out()).contains("wrong-echo");
  }

  @ParameterizedTest
  @EnumSource
  void every_command_of_a_failed_check_or_search_fails_until_the_program_is_fixed(FixableNode node)
      throws Exception {
    HostTools.assumeInstalled(node.tool);
    Repository repository = Repository.in(directory);
    node.writeWithBug(repository);
    String check =
        "2 --node-count 1 --rate 5 --time-limit 1 --availability 0.1 --exceptions fail --no-quick --runs 1 --seed 0";
    String root = repository.root().toString();
    BenchCli plain = BenchCli.run(check + " --rules all -C", root, "--store", directory + "/plain");
    BenchCli deep = BenchCli.run(check + " --deep -C", root, "--store", directory + "/deep");

    for (BenchCli failed : List.of(plain, deep)) {
      assertThat(failed.out().lines())
          .as(failed.toString())
          .last()
          .asString()
          .startsWith("  after a fix ");
      assertThat(replayStatuses(failed)).containsOnly(1);
      assertThat(playedFailure(failed)).contains("exception");
      assertThat(paste(failed, "  after a fix ", "--no-shrink").out())
          .contains("fails in the replay of an earlier failure");
    }

    node.fix(repository);

    // The checks come last, because their builds would hide a command that builds nothing.
    for (BenchCli failed : List.of(deep, plain)) {
      assertThat(playedFailure(failed)).isEmpty();
      assertThat(replayStatuses(failed)).containsOnly(0);
    }
    assertThat(paste(plain, "  after a fix ").status()).isZero();
    assertThat(paste(deep.out(), "  after a fix ", "--time", "1").out())
        .containsSubsequence("Searching with", "last failures 1 of 1 valid")
        .doesNotContain("INVALID");
  }

  /** Runs each reproduce line. A search prints one for its seed, and one for the shrunk plan. */
  private static List<Integer> replayStatuses(BenchCli failed) throws IOException {
    List<Integer> statuses = new ArrayList<>();
    for (String line : failed.out().lines().filter(it -> it.startsWith("  reproduce ")).toList()) {
      statuses.add(paste(line, "", "--no-store", "--no-shrink").status());
    }
    return statuses;
  }

  /** Plays the last reproduce line, and returns why its run fails; empty if that run passes. */
  private String playedFailure(BenchCli failed) throws Exception {
    List<String> play = words(failed.out().substring(failed.out().lastIndexOf("  reproduce ")), "");
    assertThat(play).startsWith("test", "--bin");
    URI address =
        server.play(directory, Path.of(play.get(2)), play.stream().skip(3).toArray(String[]::new));
    String reason = server.finalVerdict(address).required("reason").asString();
    server.stop();
    return reason;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        TEST + " --bin",
        TEST + " --simulate --runs 2 --bin",
        "swarm -w echo --mode deep --seed 1 --runs 1 --node-count 1 --bin",
        "1",
        "1 --processes"
      })
  void a_seed_is_reproduced(String command) throws IOException {
    assertThat(
            paste(
                    run(command, node(WRONG), "--no-shrink"),
                    "  reproduce ",
                    "--no-store",
                    "--no-shrink")
                .out())
        .contains("wrong-echo");
  }

  @Test
  void a_seed_of_a_suite_is_reproduced() throws IOException {
    Path list =
        Files.writeString(
            directory.resolve("list"),
            "one | -w echo --time-limit 1 --bin "
                + ShellWords.quote(node(WRONG))
                + " "
                + ShellWords.join(ARGUMENTS));
    assertThat(
            paste(
                    BenchCli.run("suite --simulate --runs 1 --no-shrink", list.toString()),
                    "  reproduce ",
                    "--no-store",
                    "--no-shrink")
                .out())
        .contains("wrong-echo");
  }

  @Test
  void a_stored_run_is_shrunk_and_analyzed() throws IOException {
    assertThat(paste(run(TEST + " --no-shrink --bin", node(WRONG)), "  shrink ").out())
        .contains("Smallest failing run");
    assertThat(paste(BenchCli.run("check -w echo", directory + "/store/latest"), "use:").out())
        .contains("wrong-echo");
  }

  @Test
  void a_pass_is_followed_by_a_search_or_by_more_runs() throws IOException {
    assertThat(paste(run("1 --time-limit 1", node("")), "  next ", "--time", "1").out())
        .contains("Searching with");
    assertThat(
            paste(run("1 --time-limit 1 --no-quick --processes --runs 1", node("")), "  next ")
                .out())
        .contains("passes all 10 runs");
  }

  @Test
  void a_test_of_transactions_is_followed_by_a_search() throws IOException {
    Path program = ProgramFolder.naming(TxnProgram.class, directory);
    BenchCli test =
        BenchCli.run(
            "test -w txn-rw-register --consistency-models read-committed --simulate --seed 1 --time-limit 1 --no-store --bin",
            program.toString());
    assertThat(paste(test, "run:\n", "--runs", "1", "--mode", "deep", "--no-store").out())
        .contains("random configurations of txn-rw-register");
  }

  @Test
  void a_stricter_failure_is_counted() throws IOException {
    String crashesOnce =
        "[ $count != 1 ] || { count=2; printf '{\"src\":\"%s\",\"dest\":\"%s\",\"body\":{\"type\":\"error\",\"code\":13,\"in_reply_to\":%s}}\\n' $dest $src $msg_id; continue; }\nanswer=\",\\\"id\\\":$count\"";
    assertThat(
            paste(
                    run(
                        "2 --node-count 1 --rate 10 --availability 0.1 --time-limit 1 --no-quick --no-shrink --rules maelstrom",
                        node(crashesOnce)),
                    "  stricter ")
                .out())
        .contains("\nINVALID", "all rules");
  }

  @Test
  void a_program_that_cannot_be_simulated_is_checked_with_processes() throws IOException {
    // The bench does not simulate the system call that reads an I/O priority.
    HostTools.assumeInstalled("ionice");
    BenchCli refused = run("1 --time-limit 1 --no-quick --deep --time 1", node("ionice >&2"));

    assertThat(paste(refused, "as processes instead, run:").out()).contains("as processes in");
  }

  @Test
  void a_row_of_a_table_is_traced() throws IOException {
    Path first = Files.move(Path.of(node(WRONG + " # echo_ok")), directory.resolve("echo one.sh"));
    assertThat(paste(run("all --no-shrink -C", directory.toString()), "  trace ").out())
        .contains("wrong-echo");
    Files.copy(first, directory.resolve("echo two.sh"));
    assertThat(paste(run("all --no-shrink -C", directory.toString()), "  trace ").out())
        .contains("echo one.sh", "wrong-echo");
  }

  @Test
  void a_refused_command_is_corrected() throws IOException {
    assertThat(paste(run("1 --time-limit 1 --bin", node("")), "without --bin:").out())
        .contains("\nVALID");
  }

  @Test
  void a_start_script_is_recorded() throws IOException {
    Files.writeString(directory.resolve("run-my node.sh"), "#!/bin/sh\nexit 3\n");
    assertThat(paste(BenchCli.run("1 -C", directory.toString()), "\n  ", "--no-store").out())
        .contains("Recorded ./run-my node.sh", "status 3");
  }

  @Test
  void a_node_that_cannot_be_measured_is_tested() throws IOException {
    Path exits = ShellNode.write(directory, "exit 3");
    BenchCli perf = BenchCli.run("perf --nodes 1 --messages 1 --runs 1 --bin", exits.toString());
    assertThat(paste(perf, "echo node, run:", "--no-store").out()).contains("status 3");
  }

  @Test
  void the_reports_of_a_test_of_an_analysis_and_of_a_history_are_reproduced() throws Exception {
    run(TEST + " --simulate --no-shrink --bin", node(WRONG));
    Path tested = directory.resolve("store/latest").toRealPath();
    BenchCli.run("analyze --test", tested.toString(), "--store", directory + "/analyzed");
    BenchCli.run("check -w echo", tested + "/history.jsonl", "--store", directory + "/checked");

    try (Browser browser = browser()) {
      for (String store : List.of("store", "analyzed", "checked")) {
        browser.open(directory.resolve(store + "/latest/index.html").toUri());
        assertThat(
                paste(text(browser, "#repeat .command code"), "", "--store", directory + "/again")
                    .out())
            .contains("wrong-echo");
      }
    }
  }

  @Test
  void the_report_of_a_shrunk_run_says_how_to_play_it() throws Exception {
    run(TEST + " --simulate --bin", node(WRONG));

    try (Browser browser = browser()) {
      browser.open(directory.resolve("store/latest/shrunk/index.html").toUri());
      assertThat(text(browser, "#repeat")).contains("replace “test” with “play”");
    }
  }

  @Test
  void a_played_run_is_reproduced_and_its_missing_report_is_generated() throws Exception {
    Path program = Path.of(node(WRONG));
    String[] options =
        Stream.concat(Stream.of("-w", "echo"), ARGUMENTS.stream()).toArray(String[]::new);
    URI address = server.play(directory, program, options);
    try (Browser browser = browser()) {
      browser.open(address);
      server.after(browser, "document.querySelector('.call').click()");
      server.after(browser, "document.getElementById('save').click()");
      assertThat(paste(text(browser, "#kept pre"), "", "--no-store", "--no-shrink").out())
          .contains("wrong-echo");

      Path saved = directory.resolve("store/latest").toRealPath();
      Files.delete(saved.resolve("index.html"));
      URI listing = address.resolve("/echo/" + saved.getFileName() + "/");
      String command =
          browser
              .evaluate(
                  """
                  fetch('%s')
                    .then(response => response.text())
                    .then(html => new DOMParser().parseFromString(html, 'text/html').querySelector('p code').textContent)
                  """
                      .formatted(listing))
              .asString();
      paste(command, "", "--around", "0");
      assertThat(saved.resolve("index.html")).exists();
    }
  }

  @Test
  void the_node_that_the_playground_offers_is_played() throws Exception {
    HostTools.assumeInstalled("python3");
    Path program = ProgramFolder.naming(TxnProgram.class, directory.resolve("bin"));
    try (Browser browser = browser()) {
      browser.open(server.play(directory, program, "-w", "txn-rw-register"));
      List<String> play = words(text(browser, "#own pre:last-of-type"), "");
      Path offered =
          Files.writeString(directory.resolve(play.removeLast()), text(browser, "#own pre"));
      assertThat(List.of(play.removeFirst(), play.removeLast())).containsExactly("play", "--bin");
      server.stop();

      browser.open(server.play(directory, offered, play.toArray(String[]::new)));
      server.after(browser, "document.querySelector('.call').click()");
      assertThat(browser.evaluate("run.view.choices.length").asInt()).isOne();
    }
  }

  private Browser browser() throws IOException, InterruptedException {
    assumeTrue(Browser.installed().isPresent(), "there is no Chromium to open the page in");
    return new Browser(
        Browser.installed().orElseThrow(),
        Files.createDirectory(directory.resolveSibling("profile")));
  }

  private static String text(Browser browser, String selector) {
    return browser
        .evaluate("document.querySelector('%s').textContent".formatted(selector))
        .asString();
  }
}
