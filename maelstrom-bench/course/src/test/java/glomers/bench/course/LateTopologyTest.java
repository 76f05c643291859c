package glomers.bench.course;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.fixture.SmallNode;
import glomers.bench.network.MessageJournal;
import glomers.bench.options.Settings;
import glomers.bench.recording.RunRecord;
import glomers.bench.run.RunObserver;
import glomers.bench.run.RunSpec;
import glomers.bench.seed.CheckedRun;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests in which challenges gossip can reach a node before its topology. */
@Tag("integration")
final class LateTopologyTest {

  /** Gossips once it has a topology, and exits if it receives gossip before then. */
  private static void gossip(SmallNode node, int periodMillis, boolean waitsForTopology) {
    var hasTopology = new AtomicBoolean();
    Runnable round =
        () -> {
          if (hasTopology.get()) {
            node.send(node.all.get((node.all.indexOf(node.name) + 1) % node.all.size()), "gossip");
          }
        };
    if (!waitsForTopology) {
      node.every(periodMillis, round);
    }
    node.on(
        "topology",
        request -> {
          hasTopology.set(true);
          if (waitsForTopology) {
            node.every(periodMillis, round);
          }
          request.reply();
        });
    node.on(
        "gossip",
        _ -> {
          if (!hasTopology.get()) {
            node.exit("no topology");
          }
        });
    node.on("broadcast", request -> request.reply());
    node.on("read", request -> request.reply("messages", List.of()));
  }

  /** Returns the quick runs of a check in which a node crashes. */
  private static List<RunSpec> crashes(String id, int periodMillis, boolean waitsForTopology) {
    Challenge challenge =
        Course.ALL.stream().filter(one -> one.id().equals(id)).findFirst().orElseThrow();
    List<Settings> quick = challenge.quickRunsOfSimulation(Settings.NONE);
    var program = SmallNode.program(node -> gossip(node, periodMillis, waitsForTopology));
    return IntStream.range(0, quick.size())
        .mapToObj(
            seed -> new RunSpec(quick.get(seed).toOptions().withSeed(seed), program, List.of()))
        .filter(run -> run.run(RunObserver.NONE).failure().isPresent())
        .toList();
  }

  @ParameterizedTest
  @CsvSource({"3d, 20", "3d, 50", "3d, 100", "3e, 100"})
  void a_timer_that_runs_from_the_start_overtakes_the_topology_of_25_nodes(
      String id, int periodMillis) {
    assertThat(CheckedRun.recorded(crashes(id, periodMillis, false).getFirst()).verdict().reasons())
        .anyMatch(reason -> reason.endsWith("before it had received topology."));
  }

  @ParameterizedTest
  @CsvSource({"3b, 20, false", "3c, 20, false", "3d, 50, true", "3d, 100, true"})
  void a_program_that_maelstrom_does_not_crash_is_not_crashed(
      String id, int periodMillis, boolean waitsForTopology) {
    assertThat(crashes(id, periodMillis, waitsForTopology)).isEmpty();
  }

  @Test
  void a_plan_replays_the_late_topology() {
    RunSpec crash = crashes("3d", 100, false).getFirst();
    RunRecord first = crash.record(RunObserver.NONE, new MessageJournal());

    RunRecord replay =
        RunSpec.of(first.plan().orElseThrow(), crash.program())
            .run(RunObserver.NONE, new MessageJournal());

    assertThat(replay.messages()).isEqualTo(first.messages());
  }
}
