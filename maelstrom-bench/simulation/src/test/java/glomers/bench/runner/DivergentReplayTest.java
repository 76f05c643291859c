package glomers.bench.runner;

import static glomers.bench.fixture.BuggyNodes.test;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.explain.Summary;
import glomers.bench.fixture.Runs;
import glomers.bench.run.RunSpec;
import glomers.bench.seed.CheckedRun;
import glomers.bench.verdict.Validity;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a failure is explained only by a replay that matches it. */
final class DivergentReplayTest {
  @ParameterizedTest
  @CsvSource({"false, INVALID, oops", "true, CRASHED, out of luck"})
  void a_failure_that_does_not_recur_is_shown_from_its_own_record(
      boolean crashes, Validity expected, String reason) {
    var isFirst = new AtomicBoolean(true);
    RunSpec test =
        test(
            "echo",
            1,
            "--rules maelstrom",
            node ->
                node.on(
                    "echo",
                    request -> {
                      boolean fails = isFirst.getAndSet(false);
                      if (fails && crashes) {
                        throw new AssertionError("out of luck");
                      }
                      request.reply("echo", fails ? "oops" : request.get("echo"));
                    }));
    CombinedResult.Failure failure =
        Runner.run(List.of(Series.of(test)), Runs.UNTIMED_CHECK, Runner.Listener.NONE)
            .failures()
            .getFirst();
    CheckedRun shown = failure.run().orElseThrow();
    assertThat(shown.verdict().validity()).isEqualTo(expected);
    assertThat(String.join("\n", Summary.findings(shown.verdict(), shown.record())))
        .containsSubsequence(reason, "not deterministic", "standard library");
    assertThat(failure.canShrink()).isFalse();
  }
}
