package glomers.bench.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import glomers.bench.client.Invocation;
import glomers.bench.engine.Clock;
import glomers.bench.fixture.SmallNode;
import glomers.bench.history.Operation;
import glomers.bench.json.Json;
import glomers.bench.nemesis.FaultSpan;
import glomers.bench.node.ProgramSource;
import glomers.bench.options.TestOptions;
import glomers.bench.options.TestOptions.Adversity;
import glomers.bench.options.TestOptions.NemesisKind;
import glomers.bench.run.RunSpec;
import glomers.bench.seed.CheckedRun;
import glomers.bench.workload.WorkloadKind;
import glomers.bench.workload.Workloads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that an error in an edited plan is reported with its location. */
final class PlanFileTest {

  private static final long SECOND = 1_000_000_000;

  private static String text() {
    TestOptions options = TestOptions.defaults("broadcast", 2);
    Adversity adversity =
        new Adversity(
            options.adversity().latency(),
            options.adversity().linkFaults(),
            Set.of(NemesisKind.KILL),
            10,
            OptionalInt.of(1));
    return PlanFile.write(
        new Plan(
            Clock.VIRTUAL,
            options.withAdversity(adversity),
            List.of("--step", "flood"),
            Map.of(0, "n0"),
            List.of(new PlannedOperation(SECOND, 0, new Invocation("broadcast", Json.number(7)))),
            List.of(
                new FaultSpan(NemesisKind.KILL, SECOND, 2 * SECOND, List.of("n1")),
                new FaultSpan(NemesisKind.KILL, 3 * SECOND, 4 * SECOND, List.of("n0", "n1"))),
            new TreeMap<>(),
            5 * SECOND,
            true));
  }

  @Test
  void a_plan_round_trips_through_its_file() {
    assertThat(PlanFile.write(PlanFile.read(text()))).isEqualTo(text());
  }

  @Test
  void a_plan_of_version_1_keeps_its_scheduler_when_it_is_written_again() {
    assertThat(PlanFile.read(text()).toDecisions().needFirstScheduler()).isFalse();
    Plan old = PlanFile.read(text().replace("\"version\": 3", "\"version\": 1"));
    assertThat(PlanFile.read(PlanFile.write(old)).toDecisions().needFirstScheduler()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "1, kafka, linger, leader",
    "1, kafka, elections, raft",
    "1, kafka, pre-vote, raft",
    "1, kafka, recovery, raft",
    "1, g-counter, deltas, quiescent",
    "1, txn-rw-register, causal, deltas",
    "1, txn-rw-register, deltas, deltas",
    "1, broadcast, causal, causal",
    "2, txn-rw-register, causal, causal",
    "3, kafka, linger, linger"
  })
  void only_a_plan_of_version_1_gets_the_current_name_of_a_renamed_step(
      int version, String workload, String stored, String current) {
    String plan =
        text()
            .replace("\"version\": 3", "\"version\": " + version)
            .replace("\"workload\":\"broadcast\"", "\"workload\":\"" + workload + "\"")
            .replace("flood", stored);

    assertThat(PlanFile.read(plan).arguments()).containsExactly("--step", current);
  }

  @ParameterizedTest(name = "{2}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "\"version\": 3         | \"version\": 4       | version: only versions 1 to 3 are supported",
        "\"endSeconds\": 5       | \"endSeconds\": -1   | endSeconds must not be -1",
        "\"with\":7            | \"whit\":7           | operations[0].whit: unknown key 'whit'; known:"
            + " atSeconds, client, ask, with",
        "\"client\":0            | \"client\":3         | operations[0].client: there is no client"
            + " 3",
        "{\"0\":\"n0\"}          | {\"0\":\"n7\"}       | nodesByClient: unknown node 'n7'",
        "[\"n1\"]}               | [\"n9\"]}           | faults[0]: unknown node 'n9'",
        "\"untilSeconds\":2      | \"untilSeconds\":0   | faults[0].untilSeconds: the fault ends before",
        "\"fromSeconds\":3       | \"fromSeconds\":2    | faults[1].fromSeconds: the fault overlaps",
        "\"fault\":\"kill\"       | \"fault\":\"pause\"   | faults[0].fault: options.adversity.nemeses does not include",
        "\"hasFinalPhase\": true | \"hasFinalPhase\": 1 | hasFinalPhase must not be 1",
        "\"broadcast\"           | \"telepathy\"        | options: invalid value: unknown"
            + " workload 'telepathy'",
        "[\"n0\",\"n1\"]        | [\"n0\",\"n0\"]      | options: invalid value: two nodes have"
            + " the same name",
        "[\"n0\",\"n1\"]        | [\"n0\",\"c1\"]      | the node name 'c1' is reserved",
        "[\"n0\",\"n1\"]        | [\"n0\",\"seq-kv\"]  | the node name 'seq-kv' is reserved",
        "\"concurrency\":2       | \"concurrency\":\"2n\" | options: load.concurrency must not be"
            + " \"2n\"",
        "\"valueBytes\":0        | \"valueBytes\":-1      | options: invalid value:"
            + " data.valueBytes must not be -1.0",
      })
  void an_invalid_field_is_reported_with_its_path(String right, String wrong, String complaint) {
    assertThat(text()).contains(right);
    assertThatThrownBy(() -> PlanFile.read(text().replaceFirst(quoted(right), wrong)))
        .isInstanceOf(PlanFormatException.class)
        .hasMessageContaining(complaint);
  }

  @Test
  void a_plan_that_exceeds_the_parser_limits_is_rejected() {
    for (String endless : List.of("[".repeat(200_000), "{\"version\":" + "1".repeat(5_000) + "}")) {
      assertThatThrownBy(() -> PlanFile.read(endless))
          .isInstanceOf(PlanFormatException.class)
          .hasMessageContaining("more than 500 levels deep");
    }
  }

  @Test
  void an_empty_file_is_rejected() {
    assertThatThrownBy(() -> PlanFile.read("\n"))
        .isInstanceOf(PlanFormatException.class)
        .hasMessage("it is empty");
  }

  private static String quoted(String text) {
    return Pattern.quote(text);
  }

  private static String deciding(String decision) {
    return text().replace("\"decisions\": []", "\"decisions\": [" + decision + "]");
  }

  private static List<String> warnings(String plan) {
    List<String> warnings = new ArrayList<>();
    PlanFile.read(plan, warnings::add);
    return warnings;
  }

  @ParameterizedTest
  @CsvSource({
    "1f8b0800, decompress it",
    "7b22e9223a317d, not UTF-8",
    "efbbbf, it is empty",
    "fffe, it is empty"
  })
  void the_error_for_a_compressed_misencoded_or_empty_file_names_the_cause(
      String hex, String cause, @TempDir Path folder) throws IOException {
    Path file = Files.write(folder.resolve("plan.json"), HexFormat.of().parseHex(hex));

    assertThatThrownBy(() -> PlanFile.read(file, _ -> {})).hasMessageContaining(cause);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"n1>NODE", "NODE>seq-kv", "c3>NODE", "NODE", "NODE/1 at a/b.go:3", "c-NODE-1>n1"})
  void a_decision_about_an_unknown_node_gets_a_warning(String subject) {
    String plan = deciding("{\"about\":\"" + subject + "\",\"number\":0,\"isLost\":true}");
    assertThat(warnings(plan.replace("NODE", "n0"))).isEmpty();
    assertThat(warnings(plan.replace("NODE", "n7")))
        .singleElement()
        .asString()
        .startsWith("decisions[0].about: unknown node 'n7'");
  }

  @Test
  void an_unknown_option_gets_a_warning() {
    assertThat(warnings(text().replace("okFraction", "okFractoin")))
        .singleElement()
        .asString()
        .contains("options.demands.okFractoin: unknown key", "okFraction");
  }

  @ParameterizedTest
  @ValueSource(strings = {"-1", "1e30", "\"long\""})
  void an_invalid_time_of_a_decision_is_reported_with_its_path(String value) {
    assertThatThrownBy(() ->
            PlanFile.read(
                deciding("{\"about\":\"n0>n1\",\"number\":0,\"travelMillis\":" + value + "}")))
        .hasMessageStartingWith("decisions[0].travelMillis")
        .hasMessageNotContaining("unknown");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "version",
        "endSeconds",
        "rate",
        "meanMillis",
        "lossProbability",
        "atSeconds",
        "client",
        "fromSeconds",
        "number"
      })
  void a_number_that_is_missing_or_is_no_number_is_named(String key) {
    String plan = deciding("{\"about\":\"n0>n1\",\"number\":0,\"isLost\":true}");
    for (String edit : List.of("", "$1\"many\",", "$1null,", "$1[],")) {
      assertThat(complaint(plan.replaceFirst("(\"" + key + "\": ?)[\\d.]+,", edit)))
          .contains(key + (edit.isEmpty() ? " is missing" : " must not be"));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"version", "clock", "ask", "with", "fault", "fromSeconds", "about", "isLost"})
  void a_mistyped_key_is_called_unknown_even_if_the_right_key_is_required(String key) {
    String plan = deciding("{\"about\":\"n0>n1\",\"number\":0,\"isLost\":true}");

    assertThat(complaint(plan.replaceFirst("\"" + key + "\":", "\"" + key + "x\":")))
        .containsPattern("unknown key '" + key + "x'; known: .*\\b" + key + "\\b")
        .doesNotContain("must not be");
  }

  private static String complaint(String plan) {
    try {
      return String.join("\n", warnings(plan));
    } catch (PlanFormatException e) {
      return e.getMessage();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"arguments", "operations", "faults", "decisions"})
  void a_null_in_a_list_is_named(String list) {
    String plan =
        text().replaceFirst("\"" + list + "\": \\[", "$0null,").replace("null,]", "null]");
    assertThat(complaint(plan)).isEqualTo(list + "[0] must not be null");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          broadcast       | brodcast  | 7               | ask: unknown operation 'brodcast'; known: broadcast, read
          broadcast       | broadcast | null            | with is missing or null, but broadcast takes a value
          g-counter       | add       | "3"             | with is "3", but add takes a 64-bit integer
          lin-kv          | write     | [1]             | with is [1], but write takes [key, value]
          lin-kv          | read      | 1               | with is 1, but read takes [key, null]
          lin-kv          | cas       | [1,2]           | with is [1,2], but cas takes [key, [from, to]]
          kafka           | send      | {"key":"1"}     | with is {"key":"1"}, but send takes an object with a key and a msg
          kafka           | assign    | "x"             | with is "x", but assign takes an object with a list of keys
          txn-list-append | txn       | [["apend",1,2]] | with is [["apend",1,2]], but txn takes a list of ["r", key, null] and ["append", key, value]
          txn-rw-register | txn       | [["r",1]]       | with is [["r",1]], but txn takes a list
          """)
  void a_malformed_operation_is_kept_and_gets_a_warning(
      String workload, String function, String input, String message) {
    String plan = invoking(workload, function, input);

    assertThat(PlanFile.read(plan).operations().getFirst().invocation())
        .isEqualTo(new Invocation(function, Json.parse(input)));
    assertThat(warnings(plan)).singleElement().asString().startsWith("operations[0]." + message);
  }

  private static String invoking(String workload, String function, String input) {
    return text()
        .replace(
            "\"ask\":\"broadcast\",\"with\":7",
            "\"ask\":\"%s\",\"with\":%s".formatted(function, input))
        .replace("\"workload\":\"broadcast\"", "\"workload\":\"" + workload + "\"");
  }

  private static CheckedRun replay(String plan) {
    ProgramSource accepting =
        SmallNode.program(node -> {
          node.on("broadcast", request -> request.reply());
          node.on("add", request -> request.reply());
          node.on("cas", request -> request.reply());
          node.on("send", request -> request.reply("offset", 0));
          node.on("txn", request -> request.reply("txn", Json.parse("[[\"w\",1,null]]")));
        });
    return CheckedRun.recorded(
        RunSpec.of(
            PlanFile.read(plan.replace("\"hasFinalPhase\": true", "\"hasFinalPhase\": false")),
            accepting));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          broadcast | broadcast | null
          g-counter | add       | 2.0
          lin-kv    | cas       | [0,[1,2,3]]
          lin-kv    | swap      | [0,[1,2]]
          """)
  void a_malformed_operation_is_replayed_as_in_earlier_releases(
      String workload, String function, String input) {
    Operation replayed = replay(invoking(workload, function, input)).record().history().getFirst();

    assertThat(replayed.isOk()).isTrue();
    assertThat(replayed.input()).isEqualTo(Json.parse(input));
  }

  /** The client fails before its request, on the reply, or after the operation has completed. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          kafka           | sent | null
          lin-kv          | cas  | [0]
          txn-rw-register | txn  | [["w",1]]
          kafka           | send | {"msg":1}
          """)
  void an_operation_that_the_client_cannot_perform_stops_the_replay(
      String workload, String function, String input) {
    assertThatThrownBy(() -> replay(invoking(workload, function, input)))
        .isInstanceOf(PlanFormatException.class)
        .hasMessageContaining(
            "cannot perform the plan's operation '%s' with the input %s", function, input);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "nodes":[null]          | nodes[0]
          "unheard":{"n0":null}   | unheard.n0
          "unheard":{"n0":[null]} | unheard.n0[0]
          """)
  void a_null_in_a_fault_is_named(String field, String path) {
    String plan = text().replaceFirst("\"faults\": \\[", "$0{" + field + "},");
    assertThat(complaint(plan)).isEqualTo("faults[0]." + path + " must not be null");
  }

  @Test
  void a_boolean_in_place_of_a_time_gets_a_warning() {
    assertThat(warnings(deciding("{\"about\":\"n0>n1\",\"number\":0,\"travelMillis\":false}")))
        .containsExactly("decisions[0].travelMillis is false, but should be a number");
  }

  /** Leaves out the workloads that other tests have registered. */
  static Stream<String> builtInWorkloads() {
    return Workloads.names().stream()
        .filter(name -> WorkloadKind.named(name) != WorkloadKind.CUSTOM);
  }

  @ParameterizedTest
  @MethodSource("builtInWorkloads")
  void a_plan_that_the_bench_wrote_gets_no_warning(String workload) {
    TestOptions options =
        TestOptions.defaults(workload, 2)
            .with("--concurrency 4 --time-limit 1 --rate 100 --value-bytes 64");
    ProgramSource refusing =
        SmallNode.program(node ->
            Stream.of(
                    "echo generate broadcast add read write cas txn send poll list_committed_offsets"
                        .split(" "))
                .forEach(
                    type -> node.on(type, request -> request.reply("type", "error", "code", 11))));
    Plan plan =
        CheckedRun.recorded(new RunSpec(options, refusing, List.of()))
            .record()
            .plan()
            .orElseThrow();

    assertThat(plan.operations()).isNotEmpty();
    assertThat(warnings(PlanFile.write(plan))).isEmpty();
  }

  @Test
  void a_decision_about_a_negative_message_number_gets_a_warning() {
    assertThat(complaint(deciding("{\"about\":\"n0>n1\",\"number\":-1,\"isLost\":true}")))
        .startsWith("decisions[0].number is negative");
  }

  @Test
  void a_decision_without_a_value_gets_a_warning() {
    assertThat(warnings(deciding("{\"about\":\"n0>n1\",\"number\":0}")))
        .containsExactly("decisions[0] lacks a field such as isLost, so it has no effect");
  }
}
