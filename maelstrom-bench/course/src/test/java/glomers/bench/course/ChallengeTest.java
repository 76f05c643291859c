package glomers.bench.course;

import static glomers.bench.options.Setting.LATENCY;
import static glomers.bench.options.Setting.NEMESIS;
import static glomers.bench.options.Setting.NODE_COUNT;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.engine.Clock;
import glomers.bench.fixture.Runs;
import glomers.bench.fixture.SmallNode;
import glomers.bench.history.Operation;
import glomers.bench.network.Latency;
import glomers.bench.node.ProgramSource;
import glomers.bench.options.Setting;
import glomers.bench.options.Settings;
import glomers.bench.options.TestOptions;
import glomers.bench.run.RunObserver;
import glomers.bench.run.RunSpec;
import glomers.bench.runner.RunSummary;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Tests which runs check a challenge. */
final class ChallengeTest {

  private static Challenge challenge(String id) {
    return Course.select(id).getFirst();
  }

  @Test
  void every_challenge_of_the_course_can_be_selected() {
    assertThat(Course.select("all")).hasSize(14);
    assertThat(Course.select("5")).map(Challenge::id).containsExactly("5a", "5b", "5c");
    assertThat(challenge("6b").scenarios()).containsOnlyKeys("6b", "6b-partition");
  }

  @ParameterizedTest
  @CsvSource({
    "3c, ''",
    "3d, --messages-per-operation 30 --median-millis 400 --max-millis 600",
    "3e, --messages-per-operation 20 --median-millis 1000 --max-millis 2000"
  })
  void a_challenge_has_the_limits_of_the_course(String id, String limits) {
    assertThat(String.join(" ", challenge(id).limits().words())).isEqualTo(limits);
  }

  @Test
  void a_scenario_whose_partitions_may_be_harmless_runs_several_times() {
    assertThat(challenge("3c").runs()).isEqualTo(3);
    assertThat(challenge("3c").editorRuns()).isEqualTo(20);
  }

  @Test
  void the_second_scenario_of_a_challenge_is_its_hardest() {
    Challenge challenge = challenge("6b");

    assertThat(challenge.hardest()).isEqualTo(challenge.scenarios().get("6b-partition"));
    assertThat(challenge.toleratesPartitions()).isTrue();
  }

  @Test
  void quick_runs_keep_the_cluster_size_and_use_partitions_only_if_the_challenge_does() {
    for (Challenge challenge : Course.ALL) {
      List<Settings> runs = challenge.quickRuns(Settings.NONE);
      assertThat(runs)
          .allMatch(run -> run.number(NODE_COUNT) == challenge.hardest().number(NODE_COUNT));
      assertThat(runs.stream().anyMatch(run -> !run.get(NEMESIS).orElse(Set.of()).isEmpty()))
          .isEqualTo(challenge.hardest().has(NEMESIS) || challenge.id().matches("3[de]"));
    }
  }

  @Test
  void the_first_quick_run_has_at_most_10_ms_of_latency() {
    assertThat(firstLatency("3d", Settings.NONE)).isEqualTo(10);
    assertThat(firstLatency("3b", Settings.parse("--latency 100"))).isEqualTo(10);
    assertThat(firstLatency("3d", Settings.parse("--latency 2"))).isEqualTo(2);
  }

  private static double firstLatency(String id, Settings given) {
    return challenge(id).quickRuns(given).getFirst().number(LATENCY);
  }

  @Tag("integration")
  @Test
  void a_quick_run_of_a_log_has_keys_and_offsets_with_two_digits() {
    ProgramSource log =
        SmallNode.program(node -> {
          Map<JsonNode, Integer> lengths = new HashMap<>();
          node.on(
              "send",
              send -> send.reply("offset", lengths.merge(send.get("key"), 1, Integer::sum) - 1));
          node.on("poll", poll -> poll.reply("msgs", Map.of()));
          node.on("list_committed_offsets", list -> list.reply("offsets", Map.of()));
        });
    TestOptions options = challenge("5a").quickRuns(Settings.NONE).getLast().toOptions();

    List<Operation> history = new RunSpec(options, log, List.of()).run(RunObserver.NONE).history();

    assertThat(
            history.stream()
                .filter(one -> one.function().equals("send"))
                .map(
                    send -> send.input().get("key").asString() + "/" + send.output().get("offset")))
        .contains("1/11", "11/1", "2/11", "12/1");
  }

  @Test
  void a_simulation_also_aims_at_stale_reads_and_at_the_backlog_of_a_long_partition() {
    assertThat(challenge("4").quickRunsOfSimulation(Settings.NONE))
        .filteredOn(run -> run.toOptions().load().rate() == 5)
        .hasSize(10);

    assertThat(challenge("3d").quickRunsOfSimulation(Settings.NONE))
        .filteredOn(run -> run.toOptions().adversity().nemesisIntervalSeconds() > 100)
        .hasSize(2);

    TestOptions backlog =
        challenge("6c").quickRunsOfSimulation(Settings.NONE).getLast().toOptions();
    assertThat(backlog.load().rate()).isEqualTo(1_000);
    assertThat(backlog.adversity().nemesisIntervalSeconds())
        .isGreaterThan(backlog.load().timeLimitSeconds());
    assertThat(challenge("6a").quickRunsOfSimulation(Settings.NONE))
        .hasSameSizeAs(challenge("6a").quickRuns(Settings.NONE));
  }

  @Test
  void a_counters_last_quick_run_has_the_scenarios_load_and_a_slower_service() {
    TestOptions slow = challenge("4").quickRunsOfSimulation(Settings.NONE).getLast().toOptions();

    assertThat(slow.load().rate()).isEqualTo(100);
    assertThat(slow.load().timeLimitSeconds()).isEqualTo(20);
    assertThat(slow.adversity().latency().meanMillis()).isEqualTo(5);
  }

  @Test
  void a_simulation_of_several_nodes_has_a_second_quick_run_whose_seed_preempts_threads() {
    assertThat(challenge("3b").quickRunsOfSimulation(Settings.NONE)).hasSize(2);
    assertThat(challenge("3a").quickRunsOfSimulation(Settings.NONE)).hasSize(1);
  }

  @Test
  void a_simulation_of_a_log_gives_each_message_its_own_latency_in_some_runs() {
    assertThat(challenge("5b").quickRunsOfSimulation(Settings.NONE))
        .map(run -> run.toOptions().adversity().latency().distribution())
        .contains(Latency.Distribution.EXPONENTIAL);
  }

  @ParameterizedTest
  @ValueSource(strings = {"2", "3c", "4", "6b", "6c"})
  void a_quick_run_has_partitions_only_if_it_times_them_itself(String id) {
    double interval = challenge(id).hardest().toOptions().adversity().nemesisIntervalSeconds();

    assertThat(challenge(id).quickRunsOfSimulation(Settings.NONE))
        .map(run -> run.toOptions().adversity())
        .filteredOn(faults -> faults.nemesisIntervalSeconds() == interval)
        .isNotEmpty()
        .allMatch(faults -> faults.nemeses().isEmpty());
  }

  @Test
  void a_quick_run_keeps_the_faults_that_the_user_has_chosen() {
    Settings first = challenge("3c").quickRuns(Settings.parse("--nemesis pause")).getFirst();

    assertThat(first.get(NEMESIS)).contains(Set.of(TestOptions.NemesisKind.PAUSE));
  }

  /** Returns registers that replicate a transaction in one message, or each write on its own. */
  private static ProgramSource registers(boolean isWriteByWrite) {
    return SmallNode.program(node -> {
      Map<JsonNode, JsonNode> values = new HashMap<>();
      node.on(
          "apply",
          message ->
              message.get("writes").forEach(write -> values.put(write.get(1), write.get(2))));
      node.on(
          "txn",
          request -> {
            List<List<JsonNode>> results = new ArrayList<>();
            List<JsonNode> writes = new ArrayList<>();
            for (JsonNode step : request.get("txn")) {
              if (step.get(0).asString().equals("w")) {
                values.put(step.get(1), step.get(2));
                writes.add(step);
              }
              results.add(
                  List.of(step.get(0), step.get(1), values.getOrDefault(step.get(1), step.get(2))));
            }
            for (var batch :
                isWriteByWrite ? writes.stream().map(List::of).toList() : List.of(writes)) {
              node.others.forEach(peer -> node.send(peer, "apply", "writes", batch));
            }
            request.reply("txn", results);
          });
    });
  }

  @Tag("integration")
  @ParameterizedTest
  @CsvSource({"6c, true, G1b", "6c, false, ''", "6b, true, ''"})
  void a_quick_run_of_read_committed_finds_a_node_that_replicates_write_by_write(
      String id, boolean isWriteByWrite, String expected) {
    List<String> findings =
        challenge(id).quickRunsOfSimulation(Settings.parse("--rules maelstrom")).stream()
            .map(run ->
                new RunSpec(run.toOptions().withSeed(1), registers(isWriteByWrite), List.of()))
            .map(Runs::summary)
            .filter(summary -> !summary.isValid())
            .flatMap(summary -> summary.findings().stream())
            .toList();

    assertThat(findings.stream().findFirst().orElse("")).isEqualTo(expected);
  }

  @Test
  void quick_runs_stay_short_but_wait_as_long_as_the_scenario_lasts() {
    TestOptions options =
        challenge("3b")
            .quickRuns(Settings.parse("--time-limit 60 --node-count 7"))
            .getFirst()
            .toOptions();

    assertThat(options.nodes()).hasSize(7);
    assertThat(options.load().timeLimitSeconds()).isEqualTo(1);
    assertThat(options.load().recoveryDeadlineSeconds()).hasValue(70);
  }

  @Test
  void processes_get_more_quick_runs_with_no_other_faults_and_a_shorter_deadline() {
    for (Challenge challenge : Course.ALL) {
      assertThat(challenge.quickRunsOfProcesses(Settings.NONE))
          .map(Settings::toOptions)
          .allMatch(run -> run.nodes().size() == challenge.hardest().number(NODE_COUNT))
          .allMatch(run -> challenge.toleratesPartitions() || run.adversity().nemeses().isEmpty())
          .allMatch(run -> run.load().recoveryDeadlineSeconds().orElseThrow() == 20);
    }
    assertThat(challenge("3c").quickRunsOfProcesses(Settings.NONE))
        .map(Settings::toOptions)
        .filteredOn(run -> run.adversity().nemesisIntervalSeconds() > 100)
        .hasSize(6);
    assertThat(challenge("4").quickRunsOfProcesses(Settings.parse("--recovery-deadline 3")))
        .hasSize(24)
        .allMatch(run -> run.toOptions().load().recoveryDeadlineSeconds().orElseThrow() == 3);
  }

  @Test
  void a_search_uses_the_faults_and_consistency_model_of_the_challenge() {
    assertThat(challenge("6c").searchSettings().texts())
        .containsEntry("--consistency-models", "read-committed")
        .containsEntry("--nemesis", "partition")
        .doesNotContainKeys("--rate", "--availability");
    assertThat(challenge("3d").searchSettings().texts()).containsEntry("--nemesis", "partition");
    assertThat(challenge("5b").searchSettings().texts())
        .containsEntry("--nemesis", "")
        .containsEntry("--loss", "0");
  }

  @Test
  void the_microsecond_clock_applies_only_to_runs_with_one_client_for_each_node() {
    Challenge ids = challenge("2");
    Settings crowded = Settings.NONE.with(Setting.CONCURRENCY, Setting.Count.perNode(8));

    assertThat(ids.quickRunsOfSimulation(ids.withClock(Settings.NONE, Clock.VIRTUAL)))
        .isNotEmpty()
        .allMatch(run -> run.number(Setting.CLOCK_TICK) == 1_000)
        .allMatch(run -> run.toOptions().load().concurrency() == run.number(NODE_COUNT));
    assertThat(ids.withClock(crowded, Clock.VIRTUAL).has(Setting.CLOCK_TICK)).isFalse();
    Settings usual = Settings.NONE.with(Setting.CONCURRENCY, Setting.Count.perNode(1));
    assertThat(ids.withClock(usual, Clock.VIRTUAL).has(Setting.CLOCK_TICK)).isTrue();
  }

  /** Returns a log that n0 keeps for all nodes, and that forgets every commit. */
  private static ProgramSource centralLog(int messagesPerPoll) {
    return SmallNode.program(node -> {
      Map<String, List<List<Object>>> logs = new HashMap<>();
      node.on(
          "send",
          send -> {
            var log = logs.computeIfAbsent(send.get("key").asString(), _ -> new ArrayList<>());
            log.add(List.of(log.size(), send.get("msg")));
            send.reply("offset", log.size() - 1);
          });
      node.on(
          "poll",
          poll -> {
            Map<String, Object> messages = new TreeMap<>();
            poll.get("offsets")
                .forEachEntry((key, first) ->
                    messages.put(
                        key,
                        logs.getOrDefault(key, List.of()).stream()
                            .skip(first.asInt())
                            .limit(messagesPerPoll)
                            .toList()));
            poll.reply("msgs", messages);
          });
      node.on("list_committed_offsets", list -> list.reply("offsets", Map.of()));
      forwardToFirstNode(node, "send", "offset");
      forwardToFirstNode(node, "poll", "msgs");
    });
  }

  private static void forwardToFirstNode(SmallNode node, String type, String field) {
    Consumer<SmallNode.Incoming> local = node.handler(type);
    node.on(
        type,
        request -> {
          if (node.name.equals("n0")) {
            local.accept(request);
          } else {
            node.ask(
                "n0", reply -> request.reply(field, reply.get(field)), request.body.deepCopy());
          }
        });
  }

  @Tag("integration")
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9})
  void a_quick_run_finds_two_nodes_that_forget_every_commit(int seed) {
    Settings run = challenge("5b").quickRunsOfSimulation(Settings.NONE).getLast();
    var test = new RunSpec(run.toOptions().withSeed(seed), centralLog(100), List.of());

    assertThat(Runs.summary(test).findings()).containsExactly("lost-commit");
  }

  @Tag("integration")
  @Test
  void a_log_that_returns_one_message_per_poll_passes_every_quick_run() {
    assertThat(challenge("5b").quickRunsOfSimulation(Settings.parse("--rules maelstrom")))
        .map(
            run -> Runs.summary(new RunSpec(run.toOptions().withSeed(1), centralLog(1), List.of())))
        .allMatch(RunSummary::isValid);
  }

  @Test
  void no_quick_run_has_longer_logs_than_the_scenario() {
    int limit = challenge("5b").hardest().toOptions().data().maxWritesPerKey();

    assertThat(challenge("5b").quickRunsOfSimulation(Settings.NONE))
        .allMatch(run -> run.toOptions().data().maxWritesPerKey() <= limit);
  }
}
