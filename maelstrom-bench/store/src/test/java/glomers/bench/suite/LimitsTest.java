package glomers.bench.suite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import glomers.bench.runner.Limits;
import glomers.bench.store.StoredRun;
import glomers.bench.verdict.Metric;
import glomers.bench.verdict.RunMetrics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LimitsTest {

  private static final Limits OF_3D =
      new Limits(OptionalDouble.of(30), OptionalDouble.of(400), OptionalDouble.of(600));

  @TempDir Path folder;

  private static RunMetrics metrics(double messages, double median, OptionalDouble max) {
    return new RunMetrics(
        true,
        OptionalDouble.of(messages),
        OptionalDouble.empty(),
        OptionalDouble.of(median),
        max,
        OptionalDouble.empty(),
        OptionalDouble.empty(),
        OptionalDouble.empty());
  }

  @Test
  void metrics_are_read_from_bench_results() throws IOException {
    Files.writeString(
        folder.resolve("results.json"),
        """
        {"valid":true,"net":{"servers":{"msgs-per-op":1.5,"bytes-per-op":340.5}},
         "performance":{"latency-millis":{"0.5":1.5,"1":7}},"availability":{"ok-fraction":0.5},
         "workload":{"stable-latencies":{"0":0,"0.5":204,"1":376}}}\
        """);

    assertThat(StoredRun.metrics(folder))
        .isEqualTo(
            new RunMetrics(
                true,
                OptionalDouble.of(1.5),
                OptionalDouble.of(340.5),
                OptionalDouble.of(204),
                OptionalDouble.of(376),
                OptionalDouble.of(1.5),
                OptionalDouble.of(7),
                OptionalDouble.of(0.5)));
  }

  @Test
  void metrics_are_read_from_maelstrom_results_with_unknown_tags() throws IOException {
    Files.writeString(
        folder.resolve("results.edn"),
        """
        {:perf {:valid? true},
         :net {:servers {:send-count 3, :msgs-per-op 2.297931}, :valid? true},
         :workload {:worst-stale ({:known #jepsen.history.Op{:index 22, :f :broadcast}}),
                    :stable-latencies {0 0, 0.5 327, 0.95 581, 1 867}},
         :valid? true}\
        """);

    assertThat(StoredRun.metrics(folder)).isEqualTo(metrics(2.297931, 327, OptionalDouble.of(867)));
  }

  @Test
  void a_metric_that_equals_its_limit_or_is_missing_violates_the_limit() {
    var lines = OF_3D.compare(metrics(29.9, 400, OptionalDouble.empty()));

    assertThat(lines).extracting(Metric.Row::isKept).containsExactly(true, false, false);
    assertThat(lines.getFirst())
        .hasToString("Messages per operation        29.90  below 30        kept");
  }

  @Test
  void a_limit_is_printed_without_rounding() {
    Limits fractional =
        new Limits(OptionalDouble.of(1.5), OptionalDouble.of(0.001), OptionalDouble.of(1_000));

    assertThat(fractional.compare(metrics(1.6, 1, OptionalDouble.of(999))))
        .extracting(Metric.Row::toString)
        .containsExactly(
            "Messages per operation         1.60  below 1.5       MISSED",
            "Stable latency, median         1 ms  below 0.001 ms  MISSED",
            "Stable latency, maximum      999 ms  below 1,000 ms  kept");
    assertThat(Limits.grouped(1_000)).isEqualTo("1,000");
    assertThat(Limits.grouped(1.5)).isEqualTo("1.5");
  }

  @Test
  void a_folder_without_results_is_rejected() {
    assertThatThrownBy(() -> StoredRun.metrics(folder))
        .hasMessageContaining("is not the folder of a finished run");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "{", "[1]", "\u0000", "{:valid? "})
  void corrupt_results_are_reported_with_the_file_name(String text) throws IOException {
    for (String name : List.of("results.edn", "results.json")) {
      Files.writeString(folder.resolve(name), text);

      assertThatThrownBy(() -> StoredRun.metrics(folder))
          .isInstanceOf(IOException.class)
          .hasMessageContaining(name + " is corrupt or incomplete. Run the test again");
    }
  }

  @Test
  void excessively_nested_results_are_reported_as_corrupt() throws IOException {
    Files.writeString(folder.resolve("results.edn"), "[".repeat(1_000_000));

    assertThatThrownBy(() -> StoredRun.metrics(folder)).hasMessageContaining("is corrupt");
  }

  @Test
  void availability_is_not_rounded_up_to_100_percent() {
    RunMetrics metrics =
        RunMetrics.of(true, Map.of("availability", Map.of("ok-fraction", 0.99997)));
    assertThat(Metric.OK.text(metrics)).isEqualTo("99.99 %");
  }
}
