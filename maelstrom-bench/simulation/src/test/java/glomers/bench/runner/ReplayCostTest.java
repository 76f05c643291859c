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
  void the_saved_plan_of_a_hang_runs_only_once() {
    RunSpec test = failingWith(Guest.Breakdown.ofHang("", ""));
    RunSpec saved = RunSpec.of(test.toPlan(), test.program());
    runs.set(0);

    CombinedResult result =
        Runner.run(List.of(Series.of(saved)), Runs.UNTIMED_CHECK, Runner.Listener.NONE);

    assertThat(result.failures().getFirst().run().orElseThrow().record().messages()).isNotEmpty();
    assertThat(runs).hasValue(1);
  }

  /** Shrinks a crash whose first replay takes 5 s, and whose later runs take no time. */
  private Shrunk shrinkAfterSlowReplay(int limitSeconds) {
    Policy policy = Policy.CHECK.timedBy(() -> TimeUnit.SECONDS.toNanos(runs.get() < 2 ? 0 : 5));
    return Runs.shrink(
            failingWith(new Guest.Breakdown("exited")),
            policy.shrinkingFor(OptionalInt.of(limitSeconds)))
        .orElseThrow();
  }

  @Test
  void a_replay_counts_toward_the_time_for_shrinking() {
    assertThat(shrinkAfterSlowReplay(20).seconds()).isEqualTo(5);
  }

  @Test
  void a_replay_that_exceeds_the_limit_leaves_time_for_a_tiny_run_and_its_origins() {
    Shrunk shrunk = shrinkAfterSlowReplay(1);

    assertThat(shrunk.isMinimal()).isTrue();
    assertThat(shrunk.run().record().origins().byMessage()).isNotEmpty();
  }
}
