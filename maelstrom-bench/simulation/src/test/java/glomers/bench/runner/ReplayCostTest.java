package glomers.bench.runner;

import static glomers.bench.fixture.BuggyNodes.test;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.fixture.BuggyNodes;
import glomers.bench.fixture.Runs;
import glomers.bench.node.Guest;
import glomers.bench.run.RunSpec;
import glomers.bench.shrink.Shrunk;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Tests that the explanation of a failure repeats no more runs than its time allows. */
final class ReplayCostTest {
  private final AtomicInteger runs = new AtomicInteger();

  private RunSpec failingWith(Guest.Breakdown end) {
    return test(
        "echo",
        1,
        "--rate 20",
        node -> {
          runs.incrementAndGet();
          node.on(
              "echo",
              _ -> {
                throw end;
              });
        });
  }

  @Test
  void a_hang_is_explained_from_its_only_run() {
    RunSpec test = failingWith(Guest.Breakdown.ofHang(" in node.py:7", ""));
    CombinedResult.Failure failure =
        Runner.run(List.of(Series.of(test)), Runs.UNTIMED_CHECK, Runner.Listener.NONE)
            .failures()
            .getFirst();

    assertThat(BuggyNodes.screen(failure.run().orElseThrow()))
        .contains("n0 hung in node.py:7", "→ n0 echo");
    assertThat(failure.shrink(_ -> {})).isEmpty();
    assertThat(runs).hasValue(1);
  }

  @Test
  void a_crash_is_shrunk() {
    assertThat(Runs.shrink(failingWith(new Guest.Breakdown("exited"))).orElseThrow().isMinimal())
        .isTrue();
  }

  @Test
  void no_run_follows_a_replay_that_has_used_up_the_time_for_shrinking() {
    Policy fiveSecondsPerRun =
        Policy.CHECK.timedBy(() -> TimeUnit.SECONDS.toNanos(5L * runs.get()));

    Shrunk shrunk =
        Runs.shrink(
                failingWith(new Guest.Breakdown("exited")),
                fiveSecondsPerRun.shrinkingFor(OptionalInt.of(1)))
            .orElseThrow();

    assertThat(shrunk.extent()).isEqualTo(Shrunk.Extent.NONE);
    assertThat(runs).hasValue(2);
  }
}
