package glomers.bench.suite;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.history.Operation;
import glomers.bench.json.Json;
import glomers.bench.network.TracedMessage;
import glomers.bench.recording.Origins;
import glomers.bench.runner.Limits;
import glomers.bench.store.RunFolder;
import glomers.bench.store.StoredRun;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

class OverloadTest {

  private static final Limits OF_3D =
      new Limits(OptionalDouble.of(30), OptionalDouble.of(400), OptionalDouble.of(600));

  private static StoredRun run(
      int stableMillis, int requestMillis, int delayMillis, boolean isSimulated) {
    var latencies = Map.of("stable-latencies", Map.of("0.5", 150, "1", stableMillis));
    var results =
        (ObjectNode)
            Json.value(Map.of("valid", true, "simulated", isSimulated, "workload", latencies));
    var none = NullNode.getInstance();
    long requestNanos = MILLISECONDS.toNanos(requestMillis);
    var read =
        new Operation(
            0, 0, "n0", "read", none, 0, Operation.Outcome.OK, requestNanos, none, "", false);
    long delayNanos = MILLISECONDS.toNanos(delayMillis);
    var gossip =
        new TracedMessage(0, "n0", "n1", 0, TracedMessage.Fate.DELIVERED, delayNanos, false, "");
    return new StoredRun(
        new RunFolder(Path.of("run")),
        results,
        List.of(read),
        List.of(),
        List.of(gossip),
        List.of(),
        Origins.NONE);
  }

  @Test
  void a_stall_that_accounts_for_a_missed_limit_is_reported() {
    assertThat(Overload.remark(run(942, 790, 100, false), OF_3D).orElseThrow())
        .contains("took up to 790 ms", "overloaded");
  }

  @ParameterizedTest(name = "{4}")
  @CsvSource({
    "599, 790, 100, false, the limit was kept",
    "9000, 790, 100, false, the stall is too short to account for the latency",
    "610, 210, 100, false, the request waited for a round trip",
    "942, 1010, 1000, false, the request waited behind a message on a slow network",
    "942, 790, 100, true, a simulation does not depend on the machine"
  })
  void other_runs_get_no_remark(
      int stableMillis, int requestMillis, int delayMillis, boolean isSimulated, String reason) {
    StoredRun run = run(stableMillis, requestMillis, delayMillis, isSimulated);

    assertThat(Overload.remark(run, OF_3D)).as(reason).isEmpty();
  }
}
