package glomers.bench.runner;

import static glomers.bench.fixture.BuggyNodes.test;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.fixture.BuggyNodes;
import glomers.bench.node.ProgramSource;
import glomers.bench.run.SeedTest;
import glomers.bench.verdict.Validity;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests when a simulation is ended for exceeding its limit on messages. */
final class MessageAllowanceTest {

  /** Sends 4 messages for each broadcast, and so about 2 per operation. */
  private static final SeedTest FLOOD =
      test("broadcast", 5, "--rate 200", BuggyNodes::neverResends);

  private static Result check(double limit, int patienceSeconds) {
    var fallback =
        new Policy.Fallback() {
          @Override
          public ProgramSource processes(String reason) {
            throw new AssertionError(reason);
          }

          @Override
          public int maxSecondsOverLimit() {
            return patienceSeconds;
          }
        };
    Limits limits = Limits.parse(Map.of("--messages-per-operation", String.valueOf(limit)));
    return Runner.run(
        List.of(Series.ofSeeds("", FLOOD, 1, limits)),
        Policy.CHECK.fallingBackTo(fallback),
        Runner.Listener.NONE);
  }

  @Test
  void a_slow_run_that_cannot_meet_its_limit_fails_and_names_its_messages() {
    Result result = check(0.5, 0);

    assertThat(result.validity()).isEqualTo(Validity.INVALID);
    assertThat(result.failures().getFirst().outcome().reason())
        .containsPattern("sent each other (\\d+) messages \\(\\1 gossip\\)")
        .contains("limit of 0.5 per operation");
  }

  @Test
  void a_run_that_can_still_meet_its_limit_is_never_ended() {
    assertThat(check(2.3, 0).validity()).isEqualTo(Validity.VALID);
  }

  @Test
  void a_fast_run_finishes_although_it_exceeds_its_limit() {
    Result result = check(0.5, 3_600);

    assertThat(result.validity()).isEqualTo(Validity.INVALID);
    assertThat(result.failures()).isEmpty();
  }
}
