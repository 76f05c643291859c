package glomers.bench.shrink;

import static glomers.bench.fixture.BuggyNodes.test;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.fixture.BuggyNodes;
import glomers.bench.fixture.Runs;
import glomers.bench.fixture.SmallNode;
import glomers.bench.plan.Plan;
import glomers.bench.plan.PlannedOperation;
import glomers.bench.run.RunSpec;
import glomers.bench.verdict.Validity;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the verdict of a changed program on the shrunk plan of a crash. */
final class FixedProgramTest {

  private static Plan shrunkCrashOn(String type) {
    RunSpec crashing =
        test(
            "broadcast",
            1,
            "--rate 8 --recovery-deadline 6",
            node -> {
              BuggyNodes.neverResends(node);
              node.on(type, _ -> node.exit("not implemented"));
            });
    return Runs.shrink(crashing, Integer.MAX_VALUE).orElseThrow().plan();
  }

  private static Validity validity(Plan plan, Consumer<SmallNode> node) {
    return Runs.summary(RunSpec.of(plan, SmallNode.program(node))).validity();
  }

  @ParameterizedTest
  @ValueSource(strings = {"broadcast", "read"})
  void a_plan_without_a_read_after_a_write_passes_only_if_its_operations_succeed(String type) {
    Plan plan = shrunkCrashOn(type);

    assertThat(plan.operations()).hasSizeLessThan(2);
    assertThat(validity(plan, BuggyNodes::neverResends)).isEqualTo(Validity.VALID);
    assertThat(validity(plan, node -> node.on(type, _ -> {}))).isNotEqualTo(Validity.VALID);
  }

  @Test
  void a_counter_passes_a_plan_without_final_reads() {
    Consumer<SmallNode> acknowledging = node -> node.on("add", add -> add.reply());
    Plan plan = test("g-counter", 1, "--rate 8", acknowledging).toPlan();
    List<PlannedOperation> additions =
        plan.operations().stream()
            .filter(one -> one.invocation().function().equals("add"))
            .toList();

    assertThat(validity(plan.withOperations(additions).withoutFinalPhase(), acknowledging))
        .isEqualTo(Validity.VALID);
  }

  @Test
  void a_whole_run_without_a_write_has_no_verdict() {
    RunSpec idle = test("broadcast", 1, "--rate 0", BuggyNodes::neverResends);

    assertThat(validity(idle.toPlan(), BuggyNodes::neverResends)).isEqualTo(Validity.UNKNOWN);
  }
}
