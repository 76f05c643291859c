package glomers.bench.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests that no view gets a value for a metric that a run did not measure. */
final class RunMetricsTest {
  private final RecordBuilder run = new RecordBuilder();

  @Test
  void a_run_without_operations_has_no_availability() {
    assertThat(metrics().okFraction()).isEmpty();

    run.events.succeeded(0, 0, "n0", "generate", "null", "1");
    assertThat(metrics().okFraction()).hasValue(1);
  }

  @Test
  void only_a_run_with_recorded_traffic_has_message_metrics() {
    assertThat(withMessagesSent(0).messagesPerOperation()).isEmpty();
    assertThat(withMessagesSent(0).bytesPerOperation()).isEmpty();
    assertThat(withMessagesSent(2).messagesPerOperation()).hasValue(0);
  }

  private RunMetrics metrics() {
    return RunChecker.check(run.build("unique-ids", "--rules maelstrom")).metrics();
  }

  private static RunMetrics withMessagesSent(int count) {
    var servers = Map.of("msgs-per-op", 0, "bytes-per-op", 0);
    return RunMetrics.of(
        true, Map.of("net", Map.of("all", Map.of("send-count", count), "servers", servers)));
  }
}
