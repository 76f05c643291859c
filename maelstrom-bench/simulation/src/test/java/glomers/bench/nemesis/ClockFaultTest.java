package glomers.bench.nemesis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import glomers.bench.checker.Anomaly;
import glomers.bench.engine.Clock;
import glomers.bench.fixture.SmallNode;
import glomers.bench.network.Partition;
import glomers.bench.node.ClockError;
import glomers.bench.node.ProgramSource;
import glomers.bench.node.log.LogLine;
import glomers.bench.options.TestOptions;
import glomers.bench.options.TestOptions.NemesisKind;
import glomers.bench.plan.Plan;
import glomers.bench.plan.PlanFile;
import glomers.bench.run.RunObserver;
import glomers.bench.run.RunSpec;
import glomers.bench.verdict.RunChecker;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class ClockFaultTest {

  private static final long SECOND = 1_000_000_000L;

  /** Logs its wall clock, in seconds since its start, whenever a timer of one second expires. */
  private static final ProgramSource TICKER =
      SmallNode.program(node -> {
        long startMillis = node.millis();
        node.every(1_000, () -> node.log("" + Math.round((node.millis() - startMillis) / 1e3)));
      });

  private static Plan plan(ClockError error) {
    TestOptions options = TestOptions.defaults("unique-ids", 1).with("--nemesis clock");
    var fault =
        new FaultSpan(
            NemesisKind.CLOCK,
            2 * SECOND + SECOND / 10,
            4 * SECOND + SECOND / 10,
            List.of("n0"),
            Partition.NONE,
            "",
            Map.of("clockOffsetMillis", (double) error.offsetMillis(), "clockRate", error.rate()));
    return new Plan(
        Clock.VIRTUAL,
        options,
        List.of(),
        Map.of(),
        List.of(),
        List.of(fault),
        new TreeMap<>(),
        5 * SECOND + SECOND / 2,
        false);
  }

  private static List<String> ticks(Plan plan) {
    return RunSpec.of(plan, TICKER).run(RunObserver.NONE).logs().lines().stream()
        .map(LogLine::text)
        .toList();
  }

  @Test
  void a_clock_jump_shifts_the_wall_clock_but_does_not_affect_timers() {
    assertThat(ticks(plan(new ClockError(-60_000, 1))))
        .containsExactly("1", "2", "-57", "-56", "5");
  }

  @Test
  void a_fast_clock_fires_timers_early_and_is_set_back_when_it_is_corrected() {
    assertThat(ticks(plan(new ClockError(0, 2))))
        .containsExactly("1", "2", "3", "4", "5", "6", "5");
  }

  @Test
  void a_slow_clock_fires_timers_late() {
    assertThat(ticks(plan(new ClockError(0, 0.5)))).containsExactly("1", "2", "3", "5");
  }

  @Test
  void a_plan_file_stores_the_clock_error_and_rejects_a_rate_of_zero() {
    Plan plan = plan(new ClockError(-1_500, 0.25));
    String text = PlanFile.write(plan);
    assertThat(PlanFile.read(text).faults()).isEqualTo(plan.faults());
    assertThatThrownBy(() -> PlanFile.read(text.replace("0.25", "0")))
        .hasMessageContaining("faults[0]: clockRate must be");
  }

  @Test
  void identifiers_from_the_wall_clock_collide_only_under_clock_faults() {
    // Replies are delayed by 2 ms, so a client's requests never share a millisecond.
    ProgramSource spaced =
        SmallNode.program(node ->
            node.on(
                "generate", request -> node.after(2, () -> request.reply("id", node.millis()))));
    TestOptions options = TestOptions.defaults("unique-ids", 1).with("--rate 200 --time-limit 10");
    assertThat(anomalies(options, spaced)).isEmpty();
    assertThat(anomalies(options.with("--nemesis clock --nemesis-interval 0.5"), spaced))
        .isNotEmpty();
  }

  private static List<Anomaly> anomalies(TestOptions options, ProgramSource program) {
    return RunChecker.check(new RunSpec(options, program, List.of()).run(RunObserver.NONE))
        .anomalies();
  }
}
