package glomers.bench.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.fixture.SmallNode;
import glomers.bench.network.MessageJournal;
import glomers.bench.network.TracedMessage;
import glomers.bench.node.ProgramSource;
import glomers.bench.options.TestOptions;
import glomers.bench.options.TestOptions.NemesisKind;
import glomers.bench.plan.PlanFile;
import glomers.bench.recording.RunRecord;
import glomers.bench.run.RunObserver;
import glomers.bench.run.RunSpec;
import glomers.bench.text.PlainText;
import glomers.bench.verdict.HarshCondition;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the contract of every kind of fault. A new kind is covered as soon as it is defined. */
final class FaultKindsTest {

  private static final ProgramSource CHATTY =
      SmallNode.program(node -> {
        node.on("echo", request -> request.reply("echo", request.get("echo")));
        node.every(100, () -> node.others.forEach(other -> node.send(other, "ping")));
      });

  private static RunSpec test(String options) {
    return new RunSpec(
        TestOptions.defaults("echo", 3)
            .with("--time-limit 20 --nemesis-interval 0.5 --max-down all --seed 1 " + options),
        CHATTY,
        List.of());
  }

  private static RunRecord run(RunSpec test) {
    return test.run(RunObserver.NONE, new MessageJournal());
  }

  @Tag("integration")
  @ParameterizedTest
  @EnumSource(NemesisKind.class)
  void each_fault_occurs_under_every_timing_and_replays_from_its_stored_plan(NemesisKind kind) {
    for (String timing : List.of("random", "adaptive", "restart")) {
      RunSpec test = test("--nemesis " + PlainText.label(kind) + " --nemesis-timing " + timing);
      RunRecord original = run(test);
      assertThat(original.faults())
          .as(timing)
          .anyMatch(event -> event.isStart() && event.kind().scheduled() == kind.scheduled());
      RunRecord replay = run(RunSpec.of(PlanFile.read(PlanFile.write(test.toPlan())), CHATTY));
      assertThat(replay.history()).as(timing).isEqualTo(original.history());
      assertThat(replay.network()).as(timing).isEqualTo(original.network());
    }
  }

  @Test
  void an_adaptive_partition_is_recorded_and_its_drops_are_not_counted_as_random_loss() {
    RunRecord run = run(test("--nemesis partition --nemesis-timing adaptive"));
    assertThat(run.faults())
        .extracting(FaultEvent::effect)
        .anyMatch(effect -> effect.startsWith("partition: "))
        .contains("partition healed");
    assertThat(run.messages())
        .extracting(TracedMessage::fate)
        .contains(TracedMessage.Fate.CUT)
        .doesNotContain(TracedMessage.Fate.LOST);
    assertThat(HarshCondition.in(run)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--nemesis partition,kill,pause --reorder 0.5 | ",
        "--duplicate 0.5 | duplicated messages",
        "--loss 0.5 | messages lost outside partitions",
        "--retry 0.5 | retried client requests",
        "--nemesis one-way | one-way partitions",
        "--nemesis clock | clock faults"
      })
  void a_run_names_the_conditions_that_maelstrom_never_produces(String options, String expected) {
    RunSpec test = test(options);
    List<HarshCondition> conditions = HarshCondition.in(run(test));
    assertThat(conditions)
        .extracting(HarshCondition::name)
        .isEqualTo(Stream.ofNullable(expected).toList());
    assertThat(HarshCondition.allowedBy(test.options())).isEqualTo(conditions);
  }
}
