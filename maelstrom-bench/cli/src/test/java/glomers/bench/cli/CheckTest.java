package glomers.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code check} on histories in the formats that other tools produce. */
final class CheckTest {

  @TempDir Path folder;

  private BenchCli check(String options, String history) throws IOException {
    return check(options, history, StandardCharsets.UTF_8);
  }

  private BenchCli check(String options, String history, Charset charset) throws IOException {
    Path file = Files.writeString(folder.resolve("history"), history, charset);
    BenchCli run = BenchCli.run("check --no-store -w " + options + " " + file);
    return new BenchCli(run.status(), run.out().replaceFirst("^ +analyzing.*\\n", ""), run.err());
  }

  @Test
  void transactions_may_omit_the_function_the_invocation_and_the_value_of_a_read()
      throws IOException {
    String cycle =
        """
        {:type :ok, :process 0, :value [[:append 1 7] [:r 2 [8]]]}
        {:type :ok, :process 1, :value [[:append 2 8] [:r 1 [7]]]}
        """;
    assertThat(check("txn-list-append --consistency-models read-committed", cycle).out())
        .startsWith("INVALID")
        .contains("G1c");
    String good =
        """
        {:type :invoke, :process 0, :f :txn, :value [[:r 1] [:append 2 1]]}
        {:type :ok, :process 0, :f :txn, :value [[:r 1] [:append 2 1]]}
        {:type :invoke, :process 1, :f :txn, :value [[:r 2]]}
        {:type :ok, :process 1, :f :txn, :value [[:r 2 [1]]]}
        """;
    assertThat(check("txn-list-append", good).out()).startsWith("VALID");
  }

  private static final String CAS_OF_A_KEY =
      """
      {:process 0 :type :ok :f :write :value ["a" 1]}
      {:process 0 :type :ok :f :write :value ["b" 7]}
      {:process 0 :type :ok :f :cas :value %s}
      {:process 0 :type :invoke :f :read :value ["a" nil]}
      {:process 0 :type :ok :f :read :value ["a" %d]}
      """;

  @Test
  void a_cas_may_be_written_as_a_flat_list_of_key_old_value_and_new_value() throws IOException {
    assertThat(check("lin-kv", String.format(Locale.ROOT, CAS_OF_A_KEY, "[\"a\" 1 2]", 2)).out())
        .contains("are read as [key from to]", "\nVALID");
    assertThat(check("lin-kv", String.format(Locale.ROOT, CAS_OF_A_KEY, "[\"a\" 1 2]", 1)).out())
        .contains("\nINVALID");
  }

  @Test
  void a_cas_without_a_key_is_rejected_as_ambiguous_if_other_operations_have_keys()
      throws IOException {
    BenchCli bench = check("lin-kv", String.format(Locale.ROOT, CAS_OF_A_KEY, "[1 2]", 2));
    assertThat(bench.status()).isEqualTo(254);
    assertThat(bench.err())
        .contains("is ambiguous: the cas of process 0 has the value [1,2]", "[key [from to]]");
  }

  /** The write takes effect late, after its client has timed out and continued. */
  @Test
  void a_read_may_miss_the_same_clients_write_if_that_write_timed_out() throws IOException {
    String history =
        """
        {:type :invoke, :process 1, :f :txn, :value [[:w 7 1]]}
        {:type :%s, :process 1, :f :txn, :value [[:w 7 1]]}
        {:type :invoke, :process 1, :f :txn, :value [[:r 7 nil]]}
        {:type :ok, :process 1, :f :txn, :value [[:r 7 nil]]}
        {:type :invoke, :process 2, :f :txn, :value [[:r 7 nil]]}
        {:type :ok, :process 2, :f :txn, :value [[:r 7 1]]}
        """;
    assertThat(check("txn-rw-register", String.format(Locale.ROOT, history, "info")).out())
        .startsWith("VALID  ");
    assertThat(
            check(
                    "txn-rw-register --consistency-models read-atomic",
                    String.format(Locale.ROOT, history, "ok"))
                .out())
        .contains("stale-session-read");
  }

  /** pandas writes 1.0 for 1, and null for a missing field. */
  @Test
  void a_lost_message_is_found_when_integers_are_written_as_decimals() throws IOException {
    String history =
        """
        {"index":0,"process":0,"function":"send","input":{"key":"9","msg":1},"invokedNanos":0,"outcome":"ok","completedNanos":1,"output":{"offset":0},"errorKind":null}
        {"index":1,"process":0,"function":"send","input":{"key":"9","msg":2},"invokedNanos":2,"outcome":"ok","completedNanos":3,"output":{"offset":1},"errorKind":null}
        {"index":2,"process":1,"function":"poll","input":{"offsets":{"9":0}},"invokedNanos":4,"outcome":"ok","completedNanos":5,"output":{"msgs":{"9":[[1,2]]}},"errorKind":null}
        """;
    String decimals = history.replaceAll("([:\\[,])(\\d)", "$1$2.0");
    assertThat(decimals).contains("[[1.0,2.0]]");
    assertThat(check("kafka", decimals).out()).startsWith("INVALID").contains("lost-write");
    assertThat(check("kafka", decimals).out()).isEqualTo(check("kafka", history).out());
  }

  @Test
  void decimals_in_replies_match_integers_only_if_the_requests_also_use_decimals()
      throws IOException {
    String history =
        """
        {"type":"invoke","process":0,"f":"add","value":%1$s}
        {"type":"ok","process":0,"f":"add","value":%1$s}
        {"type":"invoke","process":1,"f":"read","value":null}
        {"type":"ok","process":1,"f":"read","value":[%2$s]}
        """;
    assertThat(check("g-set", String.format(Locale.ROOT, history, "5.0", "5")).out())
        .startsWith("VALID");
    assertThat(check("g-set", String.format(Locale.ROOT, history, "5", "5.0")).out())
        .startsWith("INVALID");
  }

  @Test
  void a_single_register_history_needs_no_keys() throws IOException {
    String history =
        """
        [{:type :invoke, :f :write, :process 0, :value 4} {:type :ok, :f :write, :process 0, :value 4}
         {:type :invoke, :f :read, :process 1, :value nil} {:type :ok, :f :read, :process 1, :value %s}]
        """;
    assertThat(check("lin-kv", String.format(Locale.ROOT, history, "4")).out()).startsWith("VALID");
    assertThat(check("lin-kv", String.format(Locale.ROOT, history, "3")).out())
        .startsWith("INVALID")
        .contains("the state could only be 4");
  }

  /** Knossos accepts this history, although none of its compare-and-set operations succeeded. */
  @Test
  void a_history_without_node_names_does_not_require_every_function_to_succeed()
      throws IOException {
    String history =
        """
        0 :invoke :write 4
        0 :ok :write 4
        1 :invoke :cas [2 3]
        1 :fail :cas [2 3]
        2 :invoke :read nil
        2 :ok :read 4
        """;
    assertThat(check("lin-kv", history).out()).startsWith("VALID");
    assertThat(check("lin-kv --node-count 3", history).out())
        .startsWith("INVALID")
        .contains("no cas operation succeeded (1 attempted)", "refused")
        .doesNotContain("no answer");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "kafka | :txn [[:append 1 2] [:r 1 [2]]] | Try -w txn-list-append",
        "unique-ids | :txn [[:w 1 2] [:r 1 2]] | Try -w txn-rw-register",
        "txn-list-append | :write 5 | Try -w lin-kv",
        "g-set | :send [[:send 1 2]] | Try -w kafka",
        "lin-kv | :acquire nil | No workload has these operations",
        "lin-kv | :read {0 10 1 20} | No workload has these operations",
      })
  void a_history_of_another_workload_is_rejected(String workload, String operation, String advice)
      throws IOException {
    BenchCli run = check(workload, "0 :invoke " + operation + "\n0 :ok " + operation + "\n");
    assertThat(run.status()).as(run.toString()).isEqualTo(254);
    assertThat(run.err()).contains("is not a history of " + workload, "1 × ", advice);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "lin-kv | 0 :invoke :write 4;0 :ok :write 4",
        "lin-kv | 0 :invoke :read nil;0 :info :read nil",
        "g-counter | 0 :invoke :add 4;0 :ok :add 4",
        "txn-rw-register | 0 :invoke :txn [[:w 1 2]];0 :ok :txn [[:w 1 2]]",
      })
  void a_history_with_nothing_to_check_has_an_unknown_verdict(String workload, String history)
      throws IOException {
    BenchCli run = check(workload, history.replace(';', '\n'));
    assertThat(run.out()).startsWith("UNKNOWN").contains("the replies contain no data to check");
    assertThat(run.status()).isEqualTo(2);
  }

  @Test
  void a_maelstrom_echo_history_may_record_the_whole_reply_body() throws IOException {
    String history =
        "0 :invoke :echo \"a\"\n0 :ok :echo {:echo \"%s\", :type \"echo_ok\", :in_reply_to 1}\n";
    assertThat(check("echo", String.format(Locale.ROOT, history, "a")).out()).startsWith("VALID");
    assertThat(check("echo", String.format(Locale.ROOT, history, "b")).out())
        .contains("wrong-echo");
  }

  @Test
  void ignored_operations_are_reported() throws IOException {
    String history = "0 :invoke :read nil\n0 :ok :read nil\n0 :invoke :drop nil\n0 :ok :drop nil\n";
    assertThat(check("lin-kv", history).out())
        .contains("1 × drop ignored, because such operations are not part of lin-kv");
  }

  @Test
  void a_binary_jepsen_file_is_recognized_and_history_edn_is_suggested() throws IOException {
    assertThat(check("lin-kv", "JEPSEN\0\0\0\1\u00ff", StandardCharsets.ISO_8859_1).err())
        .contains("history.edn")
        .doesNotContain("iconv");
  }

  @Test
  void a_legacy_encoding_and_excessive_nesting_get_specific_errors() throws IOException {
    String event = "{:type :ok, :process 0, :f :echo, :value \"é\"}\n";
    assertThat(check("echo", event, StandardCharsets.ISO_8859_1).err())
        .contains("not UTF-8", "iconv -f WINDOWS-1252 -t UTF-8");
    String deep = "\n{:type :ok, :value " + "[".repeat(200_000) + "]".repeat(200_000) + "}";
    assertThat(check("lin-kv", deep).err()).contains("line 2: values are nested more than 500");
  }

  @Test
  void a_duplicate_write_value_gives_an_unknown_verdict_instead_of_an_exception()
      throws IOException {
    String history =
        """
        {:type :ok, :process 0, :value [[:w 1 7] [:r 2 nil]]}
        {:type :ok, :process 1, :value [[:w 1 7]]}
        """;
    assertThat(check("txn-rw-register", history).out())
        .startsWith("UNKNOWN")
        .contains("cannot check this history", "must be unique")
        .doesNotContain("Exception");
  }
}
