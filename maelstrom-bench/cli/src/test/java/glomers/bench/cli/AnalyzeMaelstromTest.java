package glomers.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that {@code analyze} checks a run of Maelstrom with that run's options and results. */
final class AnalyzeMaelstromTest {

  private static final String WRITE_SKEW =
      """
      {:index 0, :time 1, :type :invoke, :process 0, :f :txn, :value [[:r 1 nil] [:w 2 1]]}
      {:index 1, :time 2, :type :invoke, :process 1, :f :txn, :value [[:r 2 nil] [:w 1 1]]}
      {:index 2, :time 3, :type :ok, :process 0, :f :txn, :value [[:r 1 nil] [:w 2 1]]}
      {:index 3, :time 4, :type :ok, :process 1, :f :txn, :value [[:r 2 nil] [:w 1 1]]}
      {:index 4, :time 5, :type :invoke, :process 1, :f :txn, :value [[:r 2 nil]]}
      {:index 5, :time 6, :type :fail, :process 1, :f :txn, :value [[:r 2 nil]]}
      """;

  private static final String FINAL_POLL_WITHOUT_RESULT =
      """
      {:index 0, :time 1, :type :invoke, :process 0, :f :send, :value [[:send "3" 1]]}
      {:index 1, :time 2, :type :ok, :process 0, :f :send, :value [[:send "3" [0 1]]]}
      {:index 2, :time 3, :type :invoke, :process 0, :f :assign, :value [3], :seek-to-beginning? true}
      {:index 3, :time 4, :type :ok, :process 0, :f :assign, :value [3], :seek-to-beginning? true}
      {:index 4, :time 5, :type :invoke, :process 0, :f :poll, :value [[:poll]]}
      {:index 5, :time 6, :type :ok, :process 0, :f :poll, :value [[:poll]]}
      """;

  private static final String TRANSACTIONS = "-w txn-rw-register --node-count 2 ";

  @TempDir Path run;
  @TempDir Path store;

  private void write(String history, String options) throws IOException {
    Files.writeString(run.resolve("results.edn"), "{:valid? true}");
    Files.writeString(run.resolve("history.edn"), history);
    Files.writeString(
        run.resolve("jepsen.log"),
        "INFO jepsen.core: Test version 0123abc\nINFO jepsen.core: Command line:\nlein run test "
            + options);
  }

  private BenchCli analyze(String options) {
    return BenchCli.run("analyze --rules maelstrom --test " + run + " --store " + store + options);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "0 | --consistency-models read-committed",
        "0 | --bin Ann's/node --consistency-models read-committed",
        "1 | --consistency-models \"read-committed , serializable\"",
        "1 | --consistency-models read-committed --availability total",
      })
  void the_options_are_read_from_the_log_of_a_run_inside_a_git_repository(
      int status, String options) throws IOException {
    write(WRITE_SKEW, TRANSACTIONS + options);
    BenchCli bench = analyze("");

    assertThat(bench.status()).as(bench.toString()).isEqualTo(status);
  }

  @Test
  void a_violated_model_was_tested_although_no_transaction_read_a_write() throws IOException {
    write(WRITE_SKEW, TRANSACTIONS + "--consistency-models serializable");

    assertThat(analyze("").out())
        .contains("INVALID", "serializable required")
        .doesNotContain("no model was tested");
  }

  @ParameterizedTest
  @CsvSource({"0, hello", "1, goodbye"})
  void an_echo_is_taken_from_the_whole_reply_that_maelstrom_records(int status, String echo)
      throws IOException {
    write(
        """
        {:type :invoke, :process 0, :f :echo, :value "hello"}
        {:type :ok, :process 0, :f :echo, :value {:type "echo_ok", :in_reply_to 1, :echo "%s"}}
        """
            .formatted(echo),
        "-w echo --node-count 1");

    assertThat(analyze("").status()).isEqualTo(status);
  }

  @Test
  void no_size_is_shown_for_messages_that_maelstrom_only_counted() throws IOException {
    write(WRITE_SKEW, TRANSACTIONS + "--consistency-models read-committed");
    Files.writeString(
        run.resolve("results.edn"),
        "{:net {:servers {:send-count 6, :recv-count 6}}, :valid? true}");

    assertThat(analyze("").out()).contains("2.00 per operation (6 between servers)\n");
  }

  @Test
  void options_that_cannot_be_read_are_asked_for() throws IOException {
    write(WRITE_SKEW, TRANSACTIONS + "--rate fast");
    BenchCli unreadable = analyze("");
    Files.delete(run.resolve("jepsen.log"));
    Path logs = Files.createDirectories(run.resolve("node-logs"));
    Files.createFile(logs.resolve("n0.log"));
    Files.createFile(logs.resolve("n1.log"));

    for (BenchCli bench :
        List.of(
            unreadable,
            analyze(""),
            analyze(" -- -w txn-rw-register"),
            analyze(" -- " + TRANSACTIONS + "--models x"))) {
      assertThat(bench.out()).doesNotContain("VALID");
      assertThat(bench.err()).contains("Cannot read the run's options", "-- OPTIONS");
    }
    assertThat(analyze(" -- " + TRANSACTIONS + "--consistency-models read-committed").status())
        .isZero();
  }

  @ParameterizedTest
  @CsvSource({"0, [[0 1]]", "1, []"})
  void a_final_poll_of_maelstrom_0_2_3_has_a_result_only_in_the_text_file(
      int status, String entries) throws IOException {
    write(FINAL_POLL_WITHOUT_RESULT, "-w kafka --node-count 1");
    assertThat(analyze("").out()).contains("UNKNOWN", "history.txt");

    Files.writeString(
        run.resolve("history.txt"),
        """
        0 :invoke :send [[:send "3" 1]]
        0 :ok :send [[:send "3" [0 1]]]
        0 :invoke :assign ["3"]
        0 :ok :assign ["3"]
        0 :invoke :poll [[:poll]]
        0 :ok :poll [[:poll {"3" %s}]]
        """
            .formatted(entries));
    assertThat(analyze("").status()).isEqualTo(status);
  }

  @Test
  void a_poll_whose_request_was_not_recorded_is_not_said_to_return_other_keys() throws IOException {
    String sendAndPoll =
        """
        {:type :invoke, :process 0, :f :send, :value [[:send "7" %1$d]]}
        {:type :ok, :process 0, :f :send, :value [[:send "7" [%1$d %1$d]]]}
        {:type :invoke, :process 0, :f :poll, :value [[:poll]]}
        {:type :ok, :process 0, :f :poll, :value [[:poll {"7" [[%1$d %1$d]]}]]}
        """;
    write(
        IntStream.range(0, 6).mapToObj(sendAndPoll::formatted).collect(Collectors.joining()),
        "-w kafka --node-count 1");

    assertThat(analyze("").out())
        .contains("VALID  kafka")
        .doesNotContain("INVALID", "not requested");
  }

  @Test
  void a_node_without_a_client_needs_no_final_read() throws IOException {
    write(
        """
        {:time 1, :type :invoke, :process 0, :f :broadcast, :value 0}
        {:time 2, :type :ok, :process 0, :f :broadcast, :value 0}
        {:time 11000000000, :type :invoke, :process 0, :f :read, :final? true}
        {:time 11001000000, :type :ok, :process 0, :f :read, :value [0], :final? true}
        """,
        "-w broadcast --node-count 3 --concurrency 1");
    Path logs = Files.createDirectory(run.resolve("node-logs"));
    for (String node : List.of("n0", "n1", "n2")) {
      Files.createFile(logs.resolve(node + ".log"));
    }
    BenchCli bench = BenchCli.run("analyze --test " + run + " --store " + store);

    assertThat(bench.status()).as(bench.toString()).isZero();
    assertThat(bench.out()).doesNotContain("no-final-read");
  }

  @Test
  void a_timeout_in_a_run_without_faults_is_shown() throws IOException {
    write(
        """
        {:time 1, :type :invoke, :process 0, :f :generate}
        {:time 2, :type :ok, :process 0, :f :generate, :value 1}
        {:time 3, :type :invoke, :process 0, :f :generate}
        {:time 5000000003, :type :info, :process 0, :f :generate, :error :net-timeout}
        """,
        "-w unique-ids --node-count 1");
    Files.writeString(
        run.resolve("results.edn"), "{:valid? true, :net {:clients {:send-count 5}}}");

    assertThat(analyze("").out()).contains("no-reply", "timed out without a reply");
  }
}
