package glomers.bench.run;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.fixture.Fixtures;
import glomers.bench.fixture.RunAssertions;
import glomers.bench.network.Latency;
import glomers.bench.network.LinkFaults;
import glomers.bench.options.TestOptions;
import glomers.bench.options.TestOptions.NemesisKind;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Simulates the same bugs that the process tests use, and expects the same verdicts. */
final class FixturesTest {

  private static final TestOptions ECHO =
      TestOptions.defaults("echo", 2).with("--concurrency 2 --time-limit 5 --rate 20");
  private static final TestOptions IDS =
      TestOptions.defaults("unique-ids", 3).with("--concurrency 3 --time-limit 20 --rate 100");

  @Test
  void a_correct_echo_is_valid_and_a_wrong_reply_is_invalid() {
    RunAssertions.of(ECHO, Fixtures.goodEcho()).assertValid();
    RunAssertions wrong = RunAssertions.of(ECHO, Fixtures.wrongEcho()).assertInvalid();
    assertThat(wrong.reasons().getFirst()).contains("wrong-echo", "echoed", "instead of");
    RunAssertions malformed =
        RunAssertions.of(ECHO, Fixtures.echoThatRepliesWithWrongType()).assertInvalid();
    assertThat(malformed.reasons())
        .anyMatch(reason -> reason.contains("its type is 'generate_ok', not 'echo_ok'"));
  }

  @Test
  void a_counter_per_node_generates_duplicate_identifiers() {
    RunAssertions run = RunAssertions.of(IDS, Fixtures.idsByPerNodeCounter()).assertInvalid();
    assertThat(run.reasons().getFirst()).contains(" returned \"0\" at ");
  }

  @Test
  void identifiers_that_repeat_after_a_restart_are_found_only_with_kills() {
    RunAssertions.of(IDS, Fixtures.idsThatRepeatAfterRestart()).assertValid();
    TestOptions killing =
        IDS.withAdversity(
            new TestOptions.Adversity(
                Latency.NONE, LinkFaults.NONE, Set.of(NemesisKind.KILL), 2, OptionalInt.empty()));
    RunAssertions.of(killing, Fixtures.goodUniqueIds()).assertValid();
    RunAssertions run =
        RunAssertions.of(killing, Fixtures.idsThatRepeatAfterRestart()).assertInvalid();
    assertThat(run.reasons().getFirst()).contains("duplicate-id", " returned it again at ");
  }

  @Test
  void an_availability_violation_names_the_first_failure() {
    TestOptions killing =
        IDS.withAdversity(
            new TestOptions.Adversity(
                Latency.NONE, LinkFaults.NONE, Set.of(NemesisKind.KILL), 2, OptionalInt.empty()));
    TestOptions total = killing.withTotalAvailability();
    RunAssertions run = RunAssertions.of(total, Fixtures.goodUniqueIds()).assertInvalid();
    assertThat(run.reasons().getFirst())
        .containsPattern(
            "unavailable: \\d+ of \\d+ operations did not succeed; first failure: no answer within 5 s");
  }
}
