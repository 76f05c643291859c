package glomers.bench.exchange;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import glomers.bench.checker.Anomaly;
import glomers.bench.checker.kafka.KafkaChecker;
import glomers.bench.history.History;
import glomers.bench.history.Operation;
import glomers.bench.history.Operation.ErrorKind;
import glomers.bench.history.Operation.Outcome;
import glomers.bench.json.Json;
import glomers.bench.recording.HistoryWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class HistoryReaderTest {

  private static List<Operation> read(String text) throws IOException {
    return HistoryReader.read(new StringReader(text), "history", List.of(), 1, note -> {});
  }

  /** Each input has the same two operations: a write, and a compare-and-set that fails. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        """
        {:type :invoke, :f :write, :value [0 1], :process 0, :time 0, :index 0}
        {:type :invoke, :f :cas, :value [0 [1 2]], :process 1, :time 1, :index 1}
        {:type :ok, :f :write, :value [0 1], :process 0, :time 2, :index 2}
        {:type :info, :f :start-partition, :value nil, :process :nemesis, :time 3, :index 3}
        {:type :fail, :f :cas, :value [0 [1 2]], :process 1, :time 3, :index 4,
         :error [:precondition-failed "no"]}
        """,
        """
        [#jepsen.history.Op{:type :invoke, :f :write, :value [0 1], :process 0}
         #jepsen.history.Op{:type :invoke, :f :cas, :value [0 [1 2]], :process 1}
         #jepsen.history.Op{:type :ok, :f :write, :value [0 1], :process 0}
         #jepsen.history.Op{:type :fail, :f :cas, :value [0 [1 2]], :process 1,
                            :error [:precondition-failed "no"]}]
        """,
        """
        0\t:invoke\t:write\t[0 1]
        1\t:invoke\t:cas\t[0 [1 2]]
        0\t:ok\t:write\t[0 1]
        :nemesis\t:info\t:start-partition\tnil
        1\t:fail\t:cas\t[0 [1 2]]\t[:precondition-failed "no"]
        """,
        """
        [{"type": "invoke", "f": "write", "value": [0, 1], "process": 0},
         {"type": "invoke", "f": "cas", "value": [0, [1, 2]], "process": 1},
         {"type": "ok", "f": "write", "value": [0, 1], "process": 0},
         {"type": "fail", "f": "cas", "value": [0, [1, 2]], "process": 1,
          "error": ["precondition-failed", "no"]}]
        """,
        """
        {"type": ":invoke", "f": ":write", "value": [0, 1], "process": 0}
        {"type": ":invoke", "f": ":cas", "value": [0, [1, 2]], "process": 1}
        {"type": ":ok", "f": ":write", "value": [0, 1], "process": 0}
        {"type": ":fail", "f": ":cas", "value": [0, [1, 2]], "process": 1,
         "error": ["precondition-failed", "no"]}
        """,
        """
        {"type": "invoke", "f": "write", "value": [0.0, 1.0], "process": 0.0, "error": null}
        {"type": "invoke", "f": "cas", "value": [0.0, [1.0, 2.0]], "process": 1.0, "error": null}
        {"type": "ok", "f": "write", "value": [0.0, 1.0], "process": 0.0, "error": null}
        {"type": "fail", "f": "cas", "value": [0.0, [1.0, 2.0]], "process": 1.0,
         "error": ["precondition-failed", "no"]}
        """,
        """
        2021-02-26 23:39:00,100{GMT}\tINFO\t[main] jepsen.cli: Test options:
         {:concurrency 5, :generator #object[jepsen.Gen 0x2a "gen"], :client #<Client@1f>}
        INFO [2021-02-26 23:39:01,300] jepsen worker 0 - jepsen.util 0  :invoke :write  [0 1]
        2021-02-26 23:39:01,300{GMT}\tINFO\t[jepsen worker 1] jepsen.util: 1\t:invoke\t:cas\t[0 [1 2]]
        INFO [2021-02-26 23:39:01,300] jepsen worker 1 - jepsen.client threw {:type :info, :f
        \u001b[32m0 :ok :write [0 1]\u001b[0m
        1\u00a0:fail :cas [0\u00a0[1 2]] [:precondition-failed "no"]
        """,
        """
        ```clj
        user=> (def h (h/history ; comments, and {:type :ok} in them
                 [{:type :invoke, :f :write, :value [0 1], :process 0}
                  #_{:type :ok, :f :write, :value [0 1], :process 7}
                  ^{:line 4} {:type :invoke, :f :cas, :value [0 [0x1 2r10]], :process 1}
                  #:jepsen{:type :ok, :f :write, :value #{0 1N}, :process 0}
                  {:type :fail, :f :cas, :process 1, :error [:precondition-failed \\a]}]))
        #'user/h
        ```
        """,
        """
        [[0 :invoke :write [0 1]] [1 :invoke :cas [0 [1 2]]]
         [0 :ok :write [0 1]] [1 :fail :cas [0 [1 2]] [:precondition-failed]]]
        """,
        """
        {"type": "invoke", "f": "write", "value": [0, 1], "process": 0, "time": 100}
        {"type": "ok", "f": "write", "value": [0, 1], "process": 0, "time": 3000000000}
        {"type": "invoke", "f": "cas", "value": [0, [1, 2]], "process": 1, "time": 200}
        {"type": "fail", "f": "cas", "process": 1, "error": "precondition-failed", "time": 3000000001}
        """
      })
  void every_supported_format_gives_the_same_history(String text) throws IOException {
    List<Operation> history = read(text);

    assertThat(history).extracting(Operation::function).containsExactly("write", "cas");
    assertThat(history).extracting(Operation::outcome).containsExactly(Outcome.OK, Outcome.FAIL);
    assertThat(history)
        .extracting(Operation::input)
        .containsExactly(Json.parse("[0, 1]"), Json.parse("[0, [1, 2]]"));
    assertThat(history.get(1).errorKind()).isEqualTo(ErrorKind.PRECONDITION_FAILED);
    assertThat(history.get(0).completedNanos()).isLessThan(history.get(1).completedNanos());
    assertThat(history).extracting(Operation::node).containsExactly("p0", "p1");
  }

  /** As in Jepsen, one process's operations are sequential even if their timestamps are equal. */
  @Test
  void equal_timestamps_stay_concurrent_in_edn_except_within_a_process() throws IOException {
    History history = new History();
    history.ok(1, "write", 5, 5, 1, 2);
    history.ok(2, "read", null, null, 2, 3);
    history.ok(1, "read", null, 5, 2, 3);
    ByteArrayOutputStream edn = new ByteArrayOutputStream();
    EventWriter.write(history.operations(), edn);
    List<Operation> read = read(edn.toString(StandardCharsets.UTF_8));
    assertThat(read).extracting(Operation::process).containsExactly(1, 2, 1);
    assertThat(read.get(0).isBefore(read.get(1))).isFalse();
    assertThat(read.get(0).isBefore(read.get(2))).isTrue();
  }

  @Test
  void a_history_round_trips_through_edn() throws IOException {
    List<Operation> history =
        read(
            """
            {:type :invoke, :f :txn, :value [[:r 1 nil] [:w 2 "a \\"b\\""]], :process 0, :time 0}
            {:type :ok, :f :txn, :value [[:r 1 7] [:w 2 "a \\"b\\""]], :process 0, :time 5}
            {:type :invoke, :f :read, :value nil, :process 1, :time 6, :final? true}
            {:type :ok, :f :read, :value {"k" [1 2.5 true]}, :process 1, :time 8, :final? true}
            {:type :invoke, :f :read, :value nil, :process 1, :time 8}
            {:type :info, :f :read, :value nil, :process 1, :time 9, :error [:net-timeout "no"]}
            """);
    ByteArrayOutputStream written = new ByteArrayOutputStream();
    EventWriter.write(history, written);

    String text = written.toString(StandardCharsets.UTF_8);
    assertThat(text).contains("[[:r 1 nil] [:w 2 \"a \\\"b\\\"\"]]");
    List<Operation> again = read(text);
    assertThat(again).usingRecursiveComparison().ignoringFields("error").isEqualTo(history);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "hello",
        "{:type :ok, :f :read",
        "{:type :ok, :f :read]}",
        "{:type :ok, :f}",
        "{:type :maybe, :f :read}",
        "{:f :read, :process 1}",
        "{:type :ok, :f \"read}\\n{:type :ok}",
        "{\"a\": 1}",
        "{:a 1}",
        "{:a",
        "[{\"a\"",
        "{\"process\":0,\"function\":\"read\",\"invokedNanos\":1,\"outcome\":\"unknown\"}",
        "{\"process\":0,\"function\":\"read\",\"outcome\":\"info\"}",
        "{\"process\":\"c\",\"function\":\"read\",\"invokedNanos\":1,\"outcome\":\"info\"}",
        "{\"process\":0,\"function\":\"read\",\"invokedNanos\":9,\"outcome\":\"ok\",\"completedNanos\":1}"
      })
  void input_that_is_not_a_history_is_rejected(String text) {
    assertThatThrownBy(() -> read(text))
        .isInstanceOf(IOException.class)
        .hasMessageStartingWith("cannot read history: ");
  }

  @Test
  void blank_input_is_an_empty_history() throws IOException {
    assertThat(read(" \n")).isEmpty();
  }

  @Test
  void jepsen_kafka_histories_can_be_read_and_checked() throws IOException {
    String history =
        """
        {:index 0, :time 0, :type :invoke, :process 0, :f :send, :value [[:send "9" 1]]}
        {:index 1, :time 1, :type :ok, :process 0, :f :send, :value [[:send "9" [4 1]]]}
        {:index 2, :time 2, :type :invoke, :process 1, :f :assign, :value ["9"]}
        {:index 3, :time 3, :type :ok, :process 1, :f :assign, :value ["9"]}
        {:index 4, :time 4, :type :invoke, :process 1, :f :poll, :value [[:poll]]}
        {:index 5, :time 5, :type :ok, :process 1, :f :poll, :value [[:poll {"9" [[4 1]]}]]}
        {:index 6, :time 6, :type :invoke, :process 1, :f :poll, :value [[:poll]]}
        {:index 7, :time 7, :type :ok, :process 1, :f :poll, :value [[:poll {"9" [[4 1]]}]]}
        {:index 8, :time 8, :type :invoke, :process 1, :f :assign, :value ["9"], :seek-to-beginning? true}
        {:index 9, :time 9, :type :ok, :process 1, :f :assign, :value ["9"], :seek-to-beginning? true}
        {:index 10, :time 10, :type :invoke, :process 1, :f :poll, :value [[:poll]]}
        {:index 11, :time 11, :type :ok, :process 1, :f :poll, :value [[:poll {"9" [[4 1]]}]]}
        """;
    List<Operation> operations = read(history);
    assertThat(operations.getLast().isFinal()).isTrue();
    assertThat(new KafkaChecker().check(operations).anomalies())
        .extracting(Anomaly::type)
        .containsExactly("nonmonotonic-poll");
  }

  @Test
  void a_malformed_event_is_reported_with_its_line_number() {
    assertThatThrownBy(() -> read("{:type :ok, :f :read}\n\n{:type :done, :f :read, :process 1}"))
        .hasMessageContaining("line 3: an event's type must be invoke, ok, fail or info")
        .hasMessageContaining("\"done\"");
    assertThatThrownBy(() -> read("{:type :ok\n :f :read\n{:type :ok}"))
        .hasMessageContaining("line 3: a value is missing before the end of the input");
  }

  /** A run that was killed can leave an incomplete last line like this one. */
  @Test
  void a_truncated_history_is_read_up_to_its_last_complete_event_with_a_warning()
      throws IOException {
    List<String> notes = new ArrayList<>();
    String text = "{\"type\":\"ok\",\"f\":\"read\"}\n{\"type\":\"ok\",\"f\":\"re";
    assertThat(HistoryReader.read(new StringReader(text), "history", List.of(), 1, notes::add))
        .hasSize(1);
    assertThat(notes).singleElement().asString().contains("ends in the middle of line 2");
  }

  @Test
  void operations_without_a_process_each_get_a_distinct_process() throws IOException {
    List<Operation> history =
        read(
            """
            {:type :invoke :f :read   :value nil}
            {:type :invoke :f :write  :value 425}
            {:type :invoke :f :write  :value 430}
            {:type :ok     :f :write  :value 430}
            {:type :ok     :f :write  :value 425}
            {:type :ok     :f :read   :value #{430}}
            """);
    assertThat(history).extracting(Operation::process).doesNotHaveDuplicates();
    assertThat(history).allMatch(Operation::isOk);
    assertThat(history.get(2).completedNanos()).isLessThan(history.get(1).completedNanos());
  }

  /** Without invocations, only the operations of the same process are ordered. */
  @Test
  void an_operation_without_an_invocation_starts_as_early_as_its_process_allows()
      throws IOException {
    List<Operation> history =
        read(
            """
            {:type :ok, :process 0, :f :write, :value 1}
            {:type :ok, :process 1, :f :write, :value 2}
            {:type :ok, :process 0, :f :write, :value 3}
            """);
    assertThat(history).extracting(op -> op.input().asInt()).containsExactly(1, 2, 3);
    assertThat(history.get(2).invokedNanos())
        .isGreaterThan(history.get(0).completedNanos())
        .isLessThan(history.get(1).completedNanos());
  }

  @ParameterizedTest
  @CsvSource({
    "42N, 42",
    "+7, 7",
    "-0x1f, -31",
    "017, 15",
    "36rZ, 35",
    "1.5M, 1.5",
    "2e3, 2000.0",
    "1/3, \"1/3\"",
    "##Inf, \"Inf\"",
    "2r9, \"2r9\"",
    "123456789012345678901N, 123456789012345678901",
    "\\newline, \"\\n\"",
    "\\u0041, \"A\"",
    "#inst \"2020\", \"2020\"",
    ":a/b, \"a/b\"",
    "\"\\u00e9\", \"é\"",
  })
  void every_edn_value_maps_to_a_json_value(String edn, String json) throws IOException {
    assertThat(read("{:type :ok, :f :read, :value " + edn + "}").getFirst().output())
        .isEqualTo(Json.parse(json));
  }

  /** Jepsen's Kafka checker expects string keys, and an offset next to each message. */
  @Test
  void kafka_operations_round_trip_through_the_jepsen_format() throws IOException {
    String history =
        """
        {:index 0, :time 0, :type :invoke, :process 0, :node "n1", :f :send, :value [[:send "9" 1]]}
        {:index 1, :time 1, :type :ok, :process 0, :node "n1", :f :send, :value [[:send "9" [4 1]]]}
        {:index 2, :time 2, :type :invoke, :process 0, :node "n1", :f :assign, :value ["9"]}
        {:index 3, :time 3, :type :ok, :process 0, :node "n1", :f :assign, :value ["9"], :offsets {"9" 3}}
        {:index 4, :time 4, :type :invoke, :process 0, :node "n1", :f :poll, :value [[:poll]], :offsets {"9" 3}}
        {:index 5, :time 5, :type :ok, :process 0, :node "n1", :f :poll, :value [[:poll {"9" [[4 1]]}]]}
        """;
    ByteArrayOutputStream written = new ByteArrayOutputStream();
    EventWriter.write(read(history), written);
    assertThat(written.toString(StandardCharsets.UTF_8)).isEqualTo(history);
    assertThat(read(history).getLast().input()).isEqualTo(Json.parse("{\"offsets\": {\"9\": 3}}"));
  }

  @Test
  void the_log_of_an_aborted_maelstrom_run_is_reported_with_its_error() {
    String log =
        """
        2025-03-01 09:00:00,100{GMT}\tINFO\t[jepsen test runner] jepsen.core: Running test:
        {:concurrency 1}
        2025-03-01 09:00:11,300{GMT}\tWARN\t[jepsen test runner] jepsen.core: Test crashed!
        clojure.lang.ExceptionInfo: Expected node n0 to respond to an init message
        \tat slingshot.support$stack_trace.invoke(support.clj:201)
        """;

    assertThatThrownBy(
            () -> HistoryReader.read(new StringReader(log), "jepsen.log", List.of(), 1, _ -> {}))
        .hasMessage(
            "jepsen.log is a Maelstrom log without any operations, so there is nothing to check."
                + " Its first error is:\n  Expected node n0 to respond to an init message");
  }

  @ParameterizedTest
  @ValueSource(chars = {0, 'x', '\n'})
  void an_endless_input_without_events_is_refused(char filler) {
    Reader endless =
        new Reader() {
          @Override
          public int read(char[] buffer, int offset, int length) {
            Arrays.fill(buffer, offset, offset + length, filler);
            return length;
          }

          @Override
          public void close() {}
        };

    assertThatThrownBy(() -> HistoryReader.read(endless, "zeros", List.of(), 1, _ -> {}))
        .hasMessageStartingWith("cannot read zeros: its beginning contains no events");
  }

  @Test
  void an_operation_in_our_own_format_is_read_back() throws IOException {
    Operation write = read("0 :invoke :write [0 1]\n0 :ok :write [0 1]\n").getFirst();
    String line = HistoryWriter.toJson(write).toString();

    assertThat(read(line)).map(one -> HistoryWriter.toJson(one).toString()).containsExactly(line);
  }

  private static String line(int process, String outcome) {
    return "{\"index\":0,\"process\":%d,\"function\":\"generate\",\"invokedNanos\":1,\"outcome\":\"%s\",\"completedNanos\":2}\n"
        .formatted(process, outcome);
  }

  @ParameterizedTest
  @CsvSource({"ok, 0, ok", "ok, 1, ok", "fail, 0, ok", "ok, 0, info", "info, 1, ok"})
  void a_second_operation_with_the_same_index_is_refused(String first, int process, String second) {
    assertThatThrownBy(() -> read(line(0, first) + "\n" + line(process, second)))
        .hasMessageContaining("lines 1 and 3 both have the index 0");
  }

  @Test
  void a_completion_replaces_its_invocation() throws IOException {
    assertThat(read(line(0, "info") + line(0, "ok")))
        .extracting(Operation::outcome)
        .containsExactly(Outcome.OK);
  }

  @Test
  void a_history_is_read_up_to_its_limit() throws IOException {
    String text = line(0, "ok").repeat(2_000);

    assertThat(HistoryReader.readAll(new StringReader(text), text.length())).isEqualTo(text);
    assertThatThrownBy(() -> HistoryReader.readAll(new StringReader(text), text.length() - 1))
        .hasMessageContaining("exceeds the limit of")
        .hasMessageNotContaining("--rate");
  }
}
