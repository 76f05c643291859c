package glomers.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.flag.ShellWords;
import glomers.bench.program.HostTools;
import glomers.bench.verdict.Validity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that what a check prints beside its verdict is true, for a broadcast node with various
 * bugs.
 */
@Tag("integration")
final class CheckOutputTest {

  /** A correct node, with a place for a statement that runs before each request is handled. */
  private static final String NODE =
      """
      const values = new Set();
      let me, peers, delay = 0;
      const send = (dest, body) => console.log(JSON.stringify({src: me, dest, body}));
      require("readline").createInterface({input: process.stdin}).on("line", line => {
        const {src, body} = JSON.parse(line), {type, message} = body;
        const reply = {type: type + "_ok", in_reply_to: body.msg_id};
        if (type === "init") [me, peers] = [body.node_id, body.node_ids];
        %s;
        if (type === "copy") return values.add(message);
        if (type === "read") reply.messages = [...values];
        if (type === "broadcast") {
          values.add(message);
          setTimeout(() => peers.forEach(peer => send(peer, {type: "copy", message})), delay);
        }
        send(src, reply);
      });
      """;

  private static final String SMALL = " --node-count 2 --time-limit 2 --rate 20 --no-quick";

  @TempDir Path folder;

  @BeforeAll
  static void requireNode() throws IOException {
    HostTools.assumeInstalled("node");
  }

  private Path write(String bug) throws IOException {
    return Files.writeString(folder.resolve("node.js"), NODE.formatted(bug));
  }

  private BenchCli check(String command, String bug) throws IOException {
    return BenchCli.run(command, write(bug).toString(), "--store", folder + "/store");
  }

  private static void assertReproduced(BenchCli original, Validity verdict, String finding) {
    Matcher line = Pattern.compile("  reproduce +maelstrom-bench (.*)").matcher(original.out());
    assertThat(line.find()).as(original.toString()).isTrue();
    List<String> words = new ArrayList<>();
    ShellWords.split(line.group(1), ShellWords.Syntax.SHELL)
        .forEach(word -> words.add(word.value()));

    BenchCli again =
        BenchCli.run(words.removeFirst() + " --no-store --no-shrink", words.toArray(String[]::new));

    for (BenchCli bench : List.of(original, again)) {
      assertThat(bench.status()).as(bench.toString()).isEqualTo(verdict.exitStatus());
      assertThat(bench.out()).contains(finding);
    }
    assertThat(again.out()).containsPattern("(?m)(^|, )" + verdict.word() + " ");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "3b | INVALID | is lost | values.clear()",
        "3b --no-shrink | INVALID | is lost | values.clear()",
        "3b --rules all | INVALID | still lacks | peers = ['n1']",
        "3b | CRASHED | status 3 | process.exit(3)",
        "3b | CRASHED | status 3 | if (type === 'read') process.exit(3)",
        "3b | INVALID | not a message | if (type === 'read') console.log('reading')",
        "3b --no-shrink | UNKNOWN | aborted | if (type === 'copy') send(src, body)",
        "3d | INVALID | 400 | delay = 1500",
        "3d --latency 0 | INVALID | 30 | peers = Array(100).fill(me === 'n0' ? 'n1' : 'n0')",
      })
  void the_reproduce_line_of_a_check_gives_its_verdict_and_exit_status(
      String command, Validity verdict, String finding, String bug) throws IOException {
    assertReproduced(check(command + SMALL, bug), verdict, finding);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          ``          | true  | true  | function main() {}
          --processes | true  | true  | function main() {}
          -- fast     | true  | false | function main() {}
          ``          | true  | false | console.error('starting')
          ``          | false | true  | console.error('usage: node.js WORKLOAD')
          ``          | false | true  | process.exit(1)
          ``          | false | false | console.error(new Error('no configuration').stack)
          """)
  void the_advice_for_an_exit_before_the_first_message_fits_the_status_and_the_log(
      String options, boolean namesMainLoop, boolean namesArguments, String script)
      throws IOException {
    Path file = Files.writeString(folder.resolve("node.js"), script);
    List<String> words = new ArrayList<>(List.of(file.toString(), "--no-store"));
    ShellWords.split(options, ShellWords.Syntax.SHELL).forEach(word -> words.add(word.value()));

    String out = BenchCli.run("3a --no-shrink", words.toArray(String[]::new)).out();

    assertThat(out).contains("ABORTED");
    assertThat(out.contains("nothing calls the node's main loop")).as(out).isEqualTo(namesMainLoop);
    assertThat(out.contains("needs arguments")).as(out).isEqualTo(namesArguments);
  }

  @Test
  void a_node_that_exits_after_its_first_message_gets_no_advice_on_starting() throws IOException {
    assertThat(check("3b --no-shrink" + SMALL, "if (type === 'read') process.exit(0)").out())
        .contains("exited with status 0")
        .doesNotContain("main loop", "needs arguments");
  }

  @Test
  void the_reproduce_line_of_a_failed_replay_fails() throws IOException {
    check("3b --no-shrink" + SMALL, "values.clear()");
    BenchCli replay = check("3b --no-shrink" + SMALL, "values.clear()");

    assertThat(replay.out()).contains("the replay of an earlier failure");
    assertReproduced(replay, Validity.INVALID, "is lost");
  }

  @Test
  void the_reproduce_line_of_a_suite_has_its_limits() throws IOException {
    String test =
        "-w broadcast --node-count 2 --time-limit 2 --rate 20 --bin "
            + ShellWords.quote(write("delay = 1500").toString());
    Path list = Files.writeString(folder.resolve("list"), "slow | " + test + " | --max-millis 123");

    assertReproduced(
        BenchCli.run("suite --simulate --runs 1 --seed 1", list.toString()),
        Validity.INVALID,
        "123");
  }

  @Test
  void a_node_that_relies_on_the_size_of_its_cluster_passes_a_failure_of_fewer_nodes()
      throws IOException {
    String command = "3b --node-count 3 --time-limit 2";
    assertThat(check(command, "peers = []").out()).contains("Smallest failing run: 2 nodes");

    assertThat(check(command, "peers = ['n0', 'n1', 'n2']").out())
        .contains("last failures 2 of 2 valid", "\nVALID", "challenge 3c")
        .doesNotContain("saved failure", "Maelstrom may", "no-reply");
  }

  @Test
  void a_pass_with_late_replies_says_that_maelstrom_may_fail_it() throws IOException {
    String bug = "if (message === 3) return setTimeout(() => send(src, reply), 6000)";

    assertThat(check("3b" + SMALL, bug).out())
        .contains(
            "\nVALID  3b passes its run, but Maelstrom may fail this program",
            "  next          Maelstrom may fail")
        .doesNotContain("challenge 3c");
    assertThat(
            check("test -w broadcast --node-count 2 --time-limit 9 --simulate --seed 1 --bin", bug)
                .out())
        .containsPattern("\nVALID .*, but Maelstrom may fail this program");
  }

  @Test
  void a_write_during_init_gets_one_remark_and_a_plain_pass() throws IOException {
    String write =
        "if (src === 'seq-kv') return; if (type === 'init') send('seq-kv', {type: 'write', key: me, value: 0, msg_id: 1})";

    assertThat(check("3b" + SMALL, write).out())
        .contains("\nVALID  3b passes its run (", "challenge 3c")
        .containsOnlyOnce("before all nodes had answered init")
        .doesNotContain("Maelstrom may");
  }

  @Test
  void a_pass_shows_a_request_that_never_got_a_reply() throws IOException {
    String bug = "if (message === 3) return";

    assertThat(check("3b" + SMALL, bug).out())
        .contains("\nVALID", "without faults", "sent broadcast 3 to");
    assertThat(check("3b --nemesis pause --nemesis-interval 0.2" + SMALL, bug).out())
        .contains("\nVALID", "sent broadcast 3 to", "still had no reply at the end of the run")
        .doesNotContain("without faults");
  }

  @Test
  void a_pass_shows_the_line_at_which_a_handler_waits_for_ever() throws IOException {
    String bug = "if (message === 3) return (async () => { await new Promise(() => {}); })()";

    assertThat(check("3b" + SMALL, bug).out())
        .containsPattern("sent broadcast 3 to .*1 task was waiting in an await at node.js:8");
  }
}
