package glomers.bench.runner;

import static glomers.bench.fixture.BuggyNodes.screen;
import static glomers.bench.fixture.BuggyNodes.test;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.fixture.BuggyNodes;
import glomers.bench.fixture.ImitatedProcesses;
import glomers.bench.fixture.Runs;
import glomers.bench.fixture.SmallNode;
import glomers.bench.node.ProgramSource;
import glomers.bench.run.RunSpec;
import glomers.bench.seed.CheckedRun;
import glomers.bench.shrink.Shrunk;
import glomers.bench.verdict.Validity;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/** Tests the explanation of a valid run that breaks a rule which Maelstrom does not check. */
final class StricterFailureTest {

  private static final RunSpec DIVERGING =
      test(
          "txn-rw-register",
          2,
          "--consistency-models read-uncommitted --rules maelstrom",
          BuggyNodes::keepsWritesToItself);

  private static CombinedResult check(RunSpec test) {
    return Runner.run(List.of(Series.of(test)), Runs.UNTIMED_CHECK, Runner.Listener.NONE);
  }

  @Test
  void the_run_is_shrunk_under_all_rules_and_the_verdict_stays_valid() {
    CombinedResult result = check(DIVERGING);

    Shrunk shrunk = result.stricterFailure().orElseThrow().shrink(_ -> {}).orElseThrow();

    assertThat(shrunk.plan().operations()).hasSize(1);
    assertThat(screen(shrunk.run())).contains("divergence (stricter than Maelstrom)");
    assertThat(result.validity()).isEqualTo(Validity.VALID);
    assertThat(result.failures()).isEmpty();
  }

  @Test
  void a_run_of_processes_is_explained_from_its_own_record() {
    CombinedResult result =
        check(DIVERGING.withProgram(new ImitatedProcesses(DIVERGING.program(), 0.1, false)));

    CheckedRun run = result.stricterFailure().orElseThrow().run().orElseThrow();

    assertThat(screen(run)).contains("divergence (stricter than Maelstrom)", "→ n1");
  }

  @ParameterizedTest
  @CsvSource({"0.1, true", "0.99, false"})
  void a_busy_machine_excuses_a_divergence_if_replies_were_slow(
      double busyPart, boolean isExplained) {
    ProgramSource slow =
        SmallNode.program(node -> {
          BuggyNodes.keepsWritesToItself(node);
          Consumer<SmallNode.Incoming> handler = node.handler("txn");
          node.on("txn", request -> node.after(600, () -> handler.accept(request)));
        });

    CombinedResult result =
        check(DIVERGING.withProgram(new ImitatedProcesses(slow, busyPart, false)));

    assertThat(result.validity()).isEqualTo(Validity.VALID);
    assertThat(result.stricterFailure().isPresent()).isEqualTo(isExplained);
  }

  @Test
  void a_run_that_would_end_earlier_under_all_rules_is_still_repeatable() {
    RunSpec storingNothing =
        test(
            "txn-rw-register",
            1,
            "--consistency-models read-uncommitted --rules maelstrom --recovery-deadline 10",
            node -> node.on("txn", request -> request.reply("txn", request.get("txn"))));

    CheckedRun run = check(storingNothing).stricterFailure().orElseThrow().run().orElseThrow();

    assertThat(screen(run)).contains("internal").doesNotContain("not deterministic");
  }

  @Test
  void a_run_that_only_waited_for_convergence_is_repeatable_and_is_shrunk() {
    Consumer<SmallNode> readsItsOwnNumber =
        node ->
            node.on(
                "txn",
                request -> {
                  for (JsonNode access : request.get("txn")) {
                    if (access.get(0).asString().equals("r")) {
                      ((ArrayNode) access).set(2, 1_000 + node.all.indexOf(node.name));
                    }
                  }
                  node.send(node.others.getFirst(), "copy");
                  request.reply("txn", request.get("txn"));
                });
    RunSpec test =
        test(
            "txn-rw-register",
            2,
            "--consistency-models read-uncommitted --rules maelstrom --recovery-deadline 30",
            readsItsOwnNumber);

    CombinedResult.Failure failure = check(test).stricterFailure().orElseThrow();

    assertThat(failure.run().orElseThrow().record().isRepeatable()).isTrue();
    assertThat(failure.shrink(_ -> {})).isPresent();
  }

  @Test
  void a_correct_program_has_no_such_run() {
    assertThat(
            check(test("broadcast", 2, "--rules maelstrom", BuggyNodes::neverResends))
                .stricterFailure())
        .isEmpty();
  }
}
