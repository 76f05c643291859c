package glomers.bench.run;

import static glomers.bench.fixture.BuggyNodes.screen;
import static glomers.bench.fixture.BuggyNodes.test;
import static glomers.bench.text.PlainText.format;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.fixture.BuggyNodes;
import glomers.bench.fixture.Runs;
import glomers.bench.fixture.SmallNode;
import glomers.bench.history.Operation;
import glomers.bench.plan.Plan;
import glomers.bench.plan.PlanFile;
import glomers.bench.seed.CheckedRun;
import glomers.bench.shrink.Shrunk;
import glomers.bench.verdict.Validity;
import glomers.bench.workload.Workloads;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Tests that whatever clients send during a recovery is an operation of the run. */
final class RecoveryPhaseTest {

  private static final String DEADLINE = "--recovery-deadline 6";

  private static final RunSpec LOSSY =
      test("broadcast", 2, DEADLINE + " --loss 0.9", BuggyNodes::neverResends);

  private static List<Long> values(Stream<Operation> operations) {
    return operations
        .filter(one -> one.function().equals("broadcast"))
        .map(one -> one.input().asLong())
        .toList();
  }

  @Test
  void probes_continue_the_values_of_the_workload_and_change_no_metric() {
    CheckedRun probed =
        CheckedRun.recorded(test("broadcast", 2, DEADLINE, BuggyNodes::neverResends));
    CheckedRun plain =
        CheckedRun.recorded(test("broadcast", 2, "--latency 0", BuggyNodes::neverResends));

    List<Long> ordinary = values(plain.record().history().stream());
    assertThat(values(probed.record().history().stream().filter(Operation::isRecovery)))
        .containsExactly(ordinary.getLast() + 1, ordinary.getLast() + 2);
    assertThat(probed.verdict().validity()).isEqualTo(Validity.VALID);
    assertThat(probed.verdict().results().get("stats"))
        .isEqualTo(plain.verdict().results().get("stats"));
    assertThat(probed.verdict().results().get("net").get("servers"))
        .isEqualTo(plain.verdict().results().get("net").get("servers"));
  }

  @Test
  void repeated_reads_and_probes_are_recorded_and_labelled() {
    CheckedRun run = CheckedRun.recorded(LOSSY);

    List<Operation> history = run.record().history();
    long reads = history.stream().filter(one -> one.function().equals("read")).count();
    long recovery =
        history.stream().filter(one -> one.function().equals("read") && one.isRecovery()).count();
    assertThat(recovery).isGreaterThan(2);
    assertThat(String.join("\n", run.verdict().evidence().lines()))
        .contains(format(" %d sent (%d of them to probe recovery)", reads, recovery));
  }

  @Test
  void shrinking_removes_the_probes_and_the_plan_file_keeps_them_removed() {
    Shrunk shrunk = Runs.shrink(LOSSY).orElseThrow();

    Plan stored = PlanFile.read(PlanFile.write(shrunk.plan()));
    assertThat(values(RunSpec.of(stored, LOSSY.program()).run(RunObserver.NONE).history().stream()))
        .hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"n0, 1", "n1, 1", "n2, 1", "n0, 2"})
  void a_node_that_receives_nothing_breaks_the_rules_of_maelstrom_in_any_position(
      String forgotten, int copiesInRead) {
    RunSpec test =
        test(
            "broadcast",
            3,
            DEADLINE + " --rules maelstrom",
            node -> {
              Set<JsonNode> values = new LinkedHashSet<>();
              node.on(
                  "read",
                  read ->
                      read.reply(
                          "messages",
                          Collections.nCopies(copiesInRead, values).stream()
                              .flatMap(Set::stream)
                              .toList()));
              node.on(
                  "broadcast",
                  request -> {
                    JsonNode value = request.get("message");
                    if (values.add(value)) {
                      node.others.stream()
                          .filter(peer -> !peer.equals(forgotten))
                          .forEach(peer -> node.send(peer, "broadcast", "message", value));
                    }
                    request.reply();
                  });
            });

    assertThat(Runs.summary(test).reason()).contains("is lost: ", forgotten + " still lacks it");
  }

  @Test
  void a_crash_in_a_probe_shows_that_probe() {
    RunSpec test =
        test(
            "broadcast",
            1,
            DEADLINE + " --rate 0",
            node -> {
              node.on("read", read -> read.reply("messages", List.of()));
              node.on("broadcast", _ -> node.exit("no space"));
            });

    assertThat(screen(CheckedRun.recorded(test)))
        .contains("recovery: broadcast 0, outcome unknown");
  }

  private static String screenOfRefusing(String type) {
    RunSpec test = test("kafka", 1, DEADLINE, BuggyNodes.logThatRefuses(type));
    return screen(Runs.shrink(test).orElseThrow().run());
  }

  @Test
  void a_probe_that_fails_is_kept_and_names_the_request_that_the_node_received() {
    assertThat(screenOfRefusing("list_committed_offsets"))
        .contains("recovery: list_committed_offsets [")
        .doesNotContain("assign");
  }

  @Test
  void a_poll_that_fails_in_its_commit_names_that_request() {
    assertThat(screenOfRefusing("commit_offsets"))
        .contains(
            "commit_offsets requests got an error",
            "from offset 0, its commit_offsets request failed");
  }

  @Test
  void a_registered_workload_repeats_the_final_reads_of_replicas_that_lag() {
    Workloads.register(
        "renamed-set", options -> Workloads.create(options.with("-w g-set")), "add", "read");
    Consumer<SmallNode> slow =
        node -> {
          Set<JsonNode> values = new LinkedHashSet<>();
          node.on(
              "add",
              add -> {
                values.add(add.get("element"));
                add.reply();
              });
          node.on("read", read -> read.reply("value", values));
          node.on("state", state -> state.get("values").forEach(values::add));
          node.every(
              20_000,
              () -> node.others.forEach(peer -> node.send(peer, "state", "values", values)));
        };

    assertThat(Runs.summary(test("renamed-set", 2, "--recovery-deadline 60", slow)).validity())
        .isEqualTo(Validity.VALID);
    assertThat(Runs.summary(test("renamed-set", 2, DEADLINE, slow)).findings()).contains("lost");
  }
}
