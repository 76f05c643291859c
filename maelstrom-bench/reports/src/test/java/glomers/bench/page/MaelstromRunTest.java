package glomers.bench.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import glomers.bench.history.Operation;
import glomers.bench.history.Operation.Outcome;
import glomers.bench.json.Json;
import glomers.bench.nemesis.FaultEvent;
import glomers.bench.network.TracedMessage;
import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.store.StoredRun;
import glomers.bench.verdict.Metric;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import org.fressian.FressianWriter;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MaelstromRunTest {

  /** The value of Maelstrom's clock when the clients started, in nanoseconds. */
  private static final long CLOCK = 7_000_000_000_000L;

  private static final long MILLI = 1_000_000;

  @TempDir Path directory;

  private Path folder;

  @BeforeEach
  void makeFolder() throws IOException {
    folder = Files.createDirectories(directory.resolve("store/broadcast/20261121T022949.123Z"));
    Path logs = Files.createDirectory(folder.resolve("node-logs"));
    Files.writeString(logs.resolve("n1.log"), "second\n");
    Files.writeString(logs.resolve("n0.log"), "first\nlast\n");
    Files.writeString(
        folder.resolve("jepsen.log"),
        """
        2026-11-21 01:38:47,277{GMT}	INFO	[jepsen test runner] jepsen.core: Command line:
        lein run test -w broadcast --bin ./node --node-count 2 --time-limit 20 --rate 10
        """);
    Files.writeString(
        folder.resolve("results.edn"),
        """
        {:stats {:valid? true, :count 3, :ok-count 2, :fail-count 0, :info-count 1}
         :availability {:valid? true, :ok-fraction 0.6666}
         :net {:servers {:send-count 2, :recv-count 1, :msg-count 2, :msgs-per-op 0.6666}}
         :workload {:valid? false, :lost (0), :stable-latencies {0 0, 0.5 4, 1 9}}
         :valid? false}
        """);
    Files.writeString(
        folder.resolve("history.edn"),
        """
        {:index 0, :time 1000000, :type :info, :process :nemesis, :f :start-partition, :value :majority}
        {:index 1, :time 2000000, :type :info, :process :nemesis, :f :start-partition, :value [:isolated {"n1" #{"n0"}, "n0" #{"n1"}}]}
        {:index 2, :time 10000000, :type :invoke, :process 0, :f :broadcast, :value 0}
        {:index 3, :time 12000000, :type :ok, :process 0, :f :broadcast, :value 0}
        {:index 4, :time 20000000, :type :invoke, :process 1, :f :read, :value nil}
        {:index 5, :time 30000000, :type :info, :process 1, :f :read, :value nil, :error :net-timeout}
        {:index 6, :time 40000000, :type :info, :process :nemesis, :f :stop-partition, :value nil}
        {:index 7, :time 41000000, :type :info, :process :nemesis, :f :stop-partition, :value :network-healed}
        {:index 8, :time 900000000, :type :invoke, :process 0, :f :read, :value nil, :final? true}
        {:index 9, :time 901000000, :type :ok, :process 0, :f :read, :value [], :final? true}
        """);
  }

  private void writeJournal() throws IOException {
    Path journal = Files.createDirectory(folder.resolve("net-journal"));
    try (OutputStream out = Files.newOutputStream(journal.resolve("0.fressian"))) {
      FressianWriter writer = new FressianWriter(out);
      event(writer, 0, 10 * MILLI, "send", 0, "c4", "n0", Map.of("type", "broadcast"));
      event(writer, 2, 13 * MILLI, "send", 1, "n0", "n1", Map.of("type", "gossip", "value", 0));
      event(writer, 3, 20 * MILLI, "send", 2, "c5", "n1", Map.of("type", "read"));
      event(writer, 5, 900 * MILLI, "send", 3, "c4", "n0", Map.of("type", "read"));
    }
    try (OutputStream out = Files.newOutputStream(journal.resolve("1.fressian"))) {
      FressianWriter writer = new FressianWriter(out);
      event(writer, 1, 11 * MILLI, "recv", 0, "c4", "n0", Map.of("type", "broadcast"));
      event(writer, 4, 21 * MILLI, "recv", 2, "c5", "n1", Map.of("type", "read"));
    }
  }

  /**
   * Writes an event in Maelstrom's format, where the type is a keyword with a namespace and a name.
   */
  private static void event(
      FressianWriter writer,
      long id,
      long nanos,
      String type,
      long messageId,
      String src,
      String dest,
      Map<String, Object> body)
      throws IOException {
    writer.writeTag("ev", 4);
    writer.writeInt(id);
    writer.writeInt(CLOCK + nanos);
    writer.writeTag("key", 2);
    writer.writeNull();
    writer.writeString(type);
    writer.writeTag("msg", 4);
    writer.writeInt(messageId);
    writer.writeString(src);
    writer.writeString(dest);
    writer.writeObject(body);
  }

  @Test
  void the_verdict_metrics_and_command_are_read_from_a_maelstrom_run() throws IOException {
    StoredRun run = StoredRun.read(folder);
    Overview page = Overview.of(run);
    assertThat(run.results().path("title").asString())
        .isEqualTo("broadcast, 2 nodes, 20 s at 10 ops/s");
    assertThat(page.harness()).startsWith("Tested by Maelstrom in real time, 2026-11-2");
    assertThat(run.results().path("verdict").asString()).isEqualTo("invalid");
    assertThat(page.sentence()).isEqualTo("Invalid: 1 × lost among 3 operations.");
    assertThat(page.metrics())
        .extracting(Metric.Row::name, Metric.Row::value)
        .contains(
            tuple("Messages per operation", "0.67"), tuple("Stable latency, maximum", "9 ms"));
    assertThat(run.results().path("command").asString())
        .isEqualTo(
            "maelstrom test -w broadcast --bin ./node --node-count 2 --time-limit 20 --rate 10");
  }

  @Test
  void invocations_and_completions_become_operations_and_faults() throws IOException {
    StoredRun run = StoredRun.read(folder);
    assertThat(run.history())
        .extracting(
            Operation::node, Operation::function, Operation::outcome, Operation::completedNanos)
        .containsExactly(
            tuple("n0", "broadcast", Outcome.OK, 12 * MILLI),
            tuple("n1", "read", Outcome.INFO, 30 * MILLI),
            tuple("n0", "read", Outcome.OK, 901 * MILLI));
    assertThat(run.history().get(1).error()).isEqualTo("net-timeout");
    assertThat(run.history().getLast().isFinal()).isTrue();
    assertThat(run.faults())
        .extracting(FaultEvent::timeNanos, FaultEvent::isStart, FaultEvent::description)
        .containsExactly(
            tuple(MILLI, true, "majority n0 | n1"), tuple(41 * MILLI, false, "healed"));
    assertThat(run.results().at("/anomalies/0/operations/0/function").asString())
        .isEqualTo("broadcast");
  }

  @ParameterizedTest
  @CsvSource({
    "'', n0 n1 n0 n1 n0",
    "' --concurrency 3', n0 n1 n0 n0 n1",
    "' --concurrency=3', n0 n1 n0 n0 n1",
    "' --concurrency 1n', n0 n1 n0 n1 n0",
    "' --concurrency 2n', n0 n1 n0 n1 n0",
    "' --concurrency 1', n0 n0 n0 n0 n0",
  })
  void all_processes_of_a_client_thread_map_to_the_same_node(String option, String nodes)
      throws IOException {
    Path log = folder.resolve("jepsen.log");
    Files.writeString(log, Files.readString(log).stripTrailing() + option + "\n");
    StringBuilder history = new StringBuilder();
    for (int process = 0; process < 5; process++) {
      history.append(
          String.format(
              Locale.ROOT,
              "{:index %d, :time %d, :type :invoke, :process %d, :f :read, :value nil}%n",
              process,
              1_000 * process,
              process));
    }
    Files.writeString(folder.resolve("history.edn"), history);

    assertThat(StoredRun.read(folder).history())
        .extracting(Operation::node)
        .containsExactly(nodes.split(" "));
  }

  @Test
  void journal_times_are_converted_to_the_clock_of_the_history() throws IOException {
    writeJournal();
    StoredRun run = StoredRun.read(folder);
    assertThat(run.messages())
        .extracting(
            TracedMessage::sender,
            TracedMessage::sentNanos,
            TracedMessage::endNanos,
            TracedMessage::fate)
        .containsExactly(
            tuple("c4", 10 * MILLI, 11 * MILLI, Fate.DELIVERED),
            tuple("n0", 13 * MILLI, 13 * MILLI, Fate.CUT),
            tuple("c5", 20 * MILLI, 21 * MILLI, Fate.DELIVERED),
            tuple("c4", 900 * MILLI, 900 * MILLI, Fate.PENDING));
    assertThat(run.messages().get(1).json())
        .startsWith("{\"src\":\"n0\",\"dest\":\"n1\",\"body\":{")
        .contains("\"type\":\"gossip\"");
    assertThat(Json.line(PageData.of(run, List.of(), OptionalDouble.empty()).get("logs")))
        .isEqualTo(
            """
            [{"node":"n0","count":2,"lines":["first","last"]},\
            {"node":"n1","count":1,"lines":["second"]}]\
            """);
  }

  @Test
  void without_a_journal_there_are_no_messages() throws IOException {
    assertThat(StoredRun.read(folder).messages()).isEmpty();
  }

  @Test
  void a_folder_without_a_run_is_rejected() {
    assertThatThrownBy(() -> StoredRun.read(directory))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("is not the folder of a finished run");
  }

  @Test
  void an_undelivered_message_is_not_blamed_on_a_partition_that_never_happened()
      throws IOException {
    writeJournal();
    Path history = folder.resolve("history.edn");
    Files.writeString(history, Files.readString(history).replaceAll(".*start-partition.*", ""));

    assertThat(StoredRun.read(folder).messages().get(1).fate()).isEqualTo(Fate.PENDING);
  }

  @Test
  void the_timeline_shows_only_the_end_of_a_long_message_id() throws IOException {
    Path journal = Files.createDirectory(folder.resolve("net-journal"));
    try (OutputStream out = Files.newOutputStream(journal.resolve("0.fressian"))) {
      Map<String, Object> body = Map.of("type", "gossip", "msg_id", 1_700_000_000_123_456_789L);
      event(new FressianWriter(out), 0, MILLI, "send", 0, "n0", "n1", body);
    }

    assertThat(Json.line(PageData.of(StoredRun.read(folder), List.of(), OptionalDouble.empty())))
        .contains(", msg_id …456789");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "1 | Checked: the transactions satisfied read-committed.",
        "nil | No consistency model was tested, because no transaction read another's write."
      })
  void a_pass_names_its_consistency_model_only_if_a_read_tested_it(String read, String sentence)
      throws IOException {
    Files.writeString(
        folder.resolve("jepsen.log"),
        "Command line:\nlein run test -w txn-rw-register --consistency-models read-committed\n");
    Files.writeString(folder.resolve("results.edn"), "{:workload {:valid? true}, :valid? true}");
    Files.writeString(
        folder.resolve("history.edn"),
        """
        {:index 0, :time 1, :type :invoke, :process 0, :f :txn, :value [[:w 7 1]]}
        {:index 1, :time 2, :type :ok, :process 0, :f :txn, :value [[:w 7 1]]}
        {:index 2, :time 3, :type :invoke, :process 1, :f :txn, :value [[:r 7 nil]]}
        {:index 3, :time 4, :type :ok, :process 1, :f :txn, :value [[:r 7 %s]]}
        """
            .formatted(read));
    assertThat(Overview.of(StoredRun.read(folder)).checked()).isEqualTo(sentence);
  }
}
