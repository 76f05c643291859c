package glomers.bench.runner;

import static glomers.bench.fixture.BuggyNodes.test;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.fixture.BuggyNodes;
import glomers.bench.fixture.ImitatedProcesses;
import glomers.bench.fixture.SmallNode;
import glomers.bench.node.ProgramSource;
import glomers.bench.run.RunSpec;
import glomers.bench.verdict.Validity;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests when a simulation is ended early, and what its verdict is then. */
final class SimulationBudgetTest {

  /** Sends 4 messages for each broadcast, and so about 2 per operation. */
  private static final RunSpec FLOOD = test("broadcast", 5, "--rate 200", BuggyNodes::neverResends);

  /** Enough work for the whole run, but not three times as much. */
  private static final long TIGHT = 6L * 200 * FLOOD.options().load().timeLimitSeconds();

  private static final ProgramSource CORRECT_PROCESSES =
      new ImitatedProcesses(FLOOD.program(), 0, false);

  private static CombinedResult check(double limit, long work) {
    Limits limits = Limits.parse(Map.of("--messages-per-operation", String.valueOf(limit)));
    return Runner.run(
        List.of(Series.ofSeeds("", FLOOD, 1, limits)),
        ToProcesses.after(work, CORRECT_PROCESSES),
        Runner.Listener.NONE);
  }

  @Test
  void a_long_run_that_cannot_meet_its_limit_fails_and_names_its_messages() {
    CombinedResult result = check(0.5, TIGHT);

    assertThat(result.validity()).isEqualTo(Validity.INVALID);
    assertThat(result.failures().getFirst().summary().reason())
        .containsPattern("sent each other (\\d+) messages \\(\\1 gossip\\)")
        .contains("limit of 0.5 per operation");
  }

  @Test
  void a_run_that_can_still_meet_its_limit_is_never_ended() {
    CombinedResult result = check(2.3, TIGHT);
    assertThat(result.validity()).isEqualTo(Validity.VALID);
    assertThat(result.repeatedAttempts()).isEmpty();
  }

  @Test
  void a_short_run_finishes_although_it_exceeds_its_limit() {
    CombinedResult result = check(0.5, 4 * TIGHT);

    assertThat(result.validity()).isEqualTo(Validity.INVALID);
    assertThat(result.failures()).isEmpty();
  }

  @Test
  void a_seed_always_ends_at_the_same_event() {
    assertThat(check(0.5, TIGHT).failures().getFirst().summary())
        .isEqualTo(check(0.5, TIGHT).failures().getFirst().summary());
    assertThat(check(9, 100).repeatedAttempts())
        .singleElement()
        .usingRecursiveComparison()
        .ignoringFields("scheduled", "seconds")
        .isEqualTo(check(9, 100).repeatedAttempts().getFirst());
  }

  @Test
  void a_wrong_reply_within_the_budget_counts_although_the_processes_pass() {
    RunSpec inventing =
        FLOOD.withProgram(
            SmallNode.program(
                node -> node.on("read", request -> request.reply("messages", List.of(-1)))));
    CombinedResult result =
        Runner.run(
            List.of(Series.of(inventing)),
            ToProcesses.after(12, CORRECT_PROCESSES),
            Runner.Listener.NONE);
    assertThat(result.validity()).isEqualTo(Validity.INVALID);
    assertThat(result.failures().getFirst().summary().reason()).contains("-1", "--simulate");
  }

  @Test
  void the_time_guard_withholds_the_verdict_even_if_it_stops_only_a_quick_run() {
    RunSpec endless =
        test(
            "broadcast",
            1,
            "--recovery 1000000",
            node -> {
              BuggyNodes.neverResends(node);
              node.every(1, () -> {});
            });
    CombinedResult result =
        Runner.run(
            List.of(new Series("quick runs", 1, _ -> endless, Limits.NONE, true), Series.of(FLOOD)),
            Policy.CHECK.fallingBackTo(new ToProcesses(CORRECT_PROCESSES, Long.MAX_VALUE, 0)),
            Runner.Listener.NONE);
    assertThat(result.validity()).isEqualTo(Validity.UNKNOWN);
    assertThat(result.repeatedAttempts()).isEmpty();
    assertThat(result.failures().getFirst().summary().reason())
        .contains("processor time", "--processes");
  }
}
