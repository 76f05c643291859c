package glomers.bench.suite;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.runner.Limits;
import glomers.bench.verdict.RunMetrics;
import glomers.bench.verdict.Validity;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;

final class SuiteTableTest {

  private static final Limits NONE =
      new Limits(OptionalDouble.empty(), OptionalDouble.empty(), OptionalDouble.empty());
  private static final Limits OF_3D =
      new Limits(OptionalDouble.of(30), OptionalDouble.of(400), OptionalDouble.of(600));

  private static RunMetrics metrics(boolean isValid, double messages, int stableMax) {
    return RunMetrics.of(
        isValid,
        Map.of(
            "net",
                Map.of("servers", Map.of("msgs-per-op", messages, "bytes-per-op", 1000 * messages)),
            "workload", Map.of("stable-latencies", Map.of("0.5", 204, "1", stableMax)),
            "performance", Map.of("latency-millis", Map.of("0.5", 1.25, "1", 101.4)),
            "availability", Map.of("ok-fraction", 0.9995)));
  }

  @Test
  void the_table_shows_metrics_next_to_their_limits_in_aligned_markdown() {
    var rows =
        List.of(
            SuiteTable.Row.ofRun("mnb", Validity.VALID, metrics(true, 1.5, 376), NONE, 12.34),
            SuiteTable.Row.ofRun("eb-one", Validity.VALID, metrics(true, 1.5, 376), OF_3D, 34),
            SuiteTable.Row.ofRun("eb-two", Validity.VALID, metrics(true, 30, 612), OF_3D, 34),
            SuiteTable.Row.ofRun("goc", Validity.CRASHED, RunMetrics.NONE, NONE, 0.4));

    assertThat(SuiteTable.lines(rows, false))
        .containsExactlyElementsOf(
"""
| scenario | verdict |   messages/op | bytes/op |          stable latency, ms |    latency, ms | availability |   time |
|----------|---------|--------------:|---------:|----------------------------:|---------------:|-------------:|-------:|
| mnb      | VALID   |          1.50 |    1,500 |                204, max 376 | 1.3, max 101.4 |      99.95 % | 12.3 s |
| eb-one   | VALID   |     1.50 < 30 |    1,500 |    204 < 400, max 376 < 600 | 1.3, max 101.4 |      99.95 % | 34.0 s |
| eb-two   | INVALID | 30.00 OVER 30 |   30,000 | 204 < 400, max 612 OVER 600 | 1.3, max 101.4 |      99.95 % | 34.0 s |
| goc      | ABORTED |             - |        - |                           - |              - |            - |  0.4 s |
"""
                .lines()
                .toList());
  }

  @Test
  void a_limit_with_a_fraction_is_not_rounded() {
    Limits fractional =
        new Limits(OptionalDouble.of(1.5), OptionalDouble.empty(), OptionalDouble.empty());
    var row = SuiteTable.Row.ofRun("x", Validity.VALID, metrics(true, 1.6, 1), fractional, 1);

    assertThat(SuiteTable.lines(List.of(row), false).getLast()).contains("| 1.60 OVER 1.5 |");
  }

  @Test
  void colours_do_not_change_the_layout_of_the_table() {
    var rows = List.of(SuiteTable.Row.ofRun("a", Validity.INVALID, metrics(true, 1, 1), NONE, 1));
    List<String> painted = SuiteTable.lines(rows, true);

    assertThat(painted.getLast()).contains("\u001b[1;31mINVALID\u001b[0m");
    assertThat(painted.stream().map(line -> line.replaceAll("\u001b\\[[0-9;]*m", "")))
        .isEqualTo(SuiteTable.lines(rows, false));
  }

  @Test
  void a_row_for_several_seeds_shows_medians_and_the_worst_maximum() {
    SuiteTable.Row row =
        SuiteTable.Row.ofSeeds(
            "eb-one",
            Validity.VALID,
            List.of(metrics(true, 1, 300), metrics(true, 3, 500), metrics(true, 2, 400)),
            OF_3D,
            1);

    assertThat(row.verdict()).isEqualTo("3 of 3 valid");
    assertThat(row.validity()).isEqualTo(Validity.VALID);
    assertThat(row.metrics().messagesPerOperation()).hasValue(2);
    assertThat(row.metrics().maxMillis()).hasValue(500);
  }

  @Test
  void a_row_is_valid_only_if_every_seed_is_valid_and_within_the_limits() {
    SuiteTable.Row over =
        SuiteTable.Row.ofSeeds(
            "x", Validity.INVALID, List.of(metrics(true, 1, 300), metrics(true, 1, 601)), OF_3D, 1);
    assertThat(over.verdict()).isEqualTo("1 of 2 valid, 1 OVER LIMIT");
    assertThat(over.validity()).isEqualTo(Validity.INVALID);

    SuiteTable.Row invalid =
        SuiteTable.Row.ofSeeds(
            "x", Validity.INVALID, List.of(metrics(true, 1, 300), metrics(false, 1, 300)), NONE, 1);
    assertThat(invalid.verdict()).isEqualTo("1 of 2 valid");
    assertThat(invalid.validity()).isEqualTo(Validity.INVALID);
  }
}
