package glomers.bench.runner;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.verdict.RunMetrics;
import glomers.bench.verdict.Validity;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how the verdicts and limits of several runs become one verdict. */
final class TallyTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # For a scenario, for a search, and each run's verdict or its reason for having none
          VALID   | VALID   | VALID
          INVALID | INVALID | VALID INVALID
          CRASHED | CRASHED | VALID CRASHED
          INVALID | INVALID | CRASHED INVALID UNKNOWN
          UNKNOWN | UNKNOWN | UNKNOWN
          UNKNOWN | VALID   | UNKNOWN UNKNOWN VALID
          UNKNOWN | UNKNOWN | VALID out-of-time
          UNKNOWN | VALID   | VALID VALID out-of-time
          UNKNOWN | VALID   | VALID VALID out-of-memory
          UNKNOWN | UNKNOWN | VALID VALID storm UNKNOWN
          UNKNOWN | UNKNOWN | VALID VALID busy-machine
          """)
  void the_worst_run_decides_but_a_search_tolerates_its_own_limits(
      Validity ofScenario, Validity ofSearch, String runs) {
    assertThat(verdict(runs, false)).isEqualTo(ofScenario);
    assertThat(verdict(runs, true)).isEqualTo(ofSearch);
  }

  @Test
  void a_search_that_follows_a_scenario_still_tolerates_its_own_limits() {
    var valid =
        new RunSummary(1, Validity.VALID, true, Set.of(), "", RunMetrics.NONE, Optional.empty());
    RunSummary outOfTime = RunSummary.unfinished(2, RunSummary.OUT_OF_TIME, "");
    var tally = new Tally();

    tally.add(valid, Validity.VALID, /* isExploratory= */ false);
    tally.add(valid, Validity.VALID, /* isExploratory= */ true);
    tally.add(outOfTime, Validity.UNKNOWN, /* isExploratory= */ true);

    assertThat(tally.validity()).isEqualTo(Validity.VALID);
  }

  private static Validity verdict(String runs, boolean isSearch) {
    var tally = new Tally();
    for (String run : runs.split(" ")) {
      RunSummary summary =
          run.matches("[A-Z]+")
              ? new RunSummary(
                  1, Validity.valueOf(run), true, Set.of(), "", RunMetrics.NONE, Optional.empty())
              : RunSummary.unfinished(1, run, "");
      tally.add(summary, summary.validity(), isSearch);
    }
    List<String> labels = List.of(runs.split(" "));
    assertThat(tally.seeds()).isEqualTo(labels.size());
    assertThat(tally.valid()).isEqualTo(Collections.frequency(labels, "VALID"));
    assertThat(tally.aborted()).isEqualTo(runs.contains("CRASHED") ? 1 : 0);
    return tally.validity();
  }

  @ParameterizedTest
  @CsvSource({
    "29.9, 399, 599, VALID",
    "30, 399, 599, INVALID",
    "29.9, 400, 599, INVALID",
    "29.9, 399, 600, INVALID"
  })
  void each_metric_of_a_valid_run_must_be_below_its_limit(
      double messages, int median, int max, Validity expected) {
    var limits = new Limits(OptionalDouble.of(30), OptionalDouble.of(400), OptionalDouble.of(600));
    RunMetrics metrics =
        RunMetrics.of(
            true,
            Map.of(
                "net",
                Map.of("servers", Map.of("msgs-per-op", messages)),
                "workload",
                Map.of(
                    "stable-latencies",
                    Map.of("0.5", median, "0.95", 500, "0.99", 550, "1", max))));

    assertThat(Ruling.validityUnderLimits(Validity.VALID, metrics, limits)).isEqualTo(expected);
    assertThat(Ruling.validityUnderLimits(Validity.UNKNOWN, metrics, limits))
        .isEqualTo(Validity.UNKNOWN);
    assertThat(limits.areKept(RunMetrics.NONE)).isFalse();
    assertThat(Limits.NONE.areKept(metrics)).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"VALID, 0", "INVALID, 1", "UNKNOWN, 2", "CRASHED, 255"})
  void a_verdict_has_the_exit_status_that_jepsen_gives_it(Validity verdict, int status) {
    assertThat(verdict.exitStatus()).isEqualTo(status);
  }

  /** The command {@code merge} combines the verdicts that it reads from files. */
  @ParameterizedTest
  @CsvSource({"VALID, valid", "INVALID, invalid", "UNKNOWN, unknown", "CRASHED, crashed"})
  void each_verdict_has_its_own_name_in_files(Validity verdict, String label) {
    assertThat(verdict.label()).isEqualTo(label);
  }

  @Test
  void limits_survive_a_command_line() {
    Limits limits =
        Limits.parse(
            Map.of(
                "--messages-per-operation", "30", "--median-millis", "400", "--max-millis", "600"));

    assertThat(limits.ofMessages().words()).containsExactly("--messages-per-operation", "30");
    assertThat(limits.ofLatency().words())
        .containsExactly("--median-millis", "400", "--max-millis", "600");
  }
}
