package glomers.broadcast;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.node.ProgramSource;
import glomers.bench.options.Settings;
import glomers.bench.options.TestOptions.NemesisTiming;
import glomers.bench.run.RunObserver;
import glomers.bench.runner.RunSummary;
import glomers.bench.seed.CheckedRun;
import glomers.bench.seed.Repetition;
import glomers.bench.swarm.Configuration;
import glomers.bench.swarm.Probe;
import glomers.bench.swarm.SearchSpace;
import glomers.broadcast.messages.Gossip;
import glomers.core.message.BroadcastVerbs.Request;
import glomers.core.node.Context;
import glomers.core.node.NodeProgram;
import glomers.core.runtime.Nodes;
import glomers.core.testing.ForwardingContext;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that {@code gossip} needs its start markers, and that the search shows this. */
@Tag("integration")
class GossipRestartTest {

  /** Gives every incarnation the same marker, so that an old vector looks current. */
  private static GossipNode withSharedMarker(Context context) {
    return new GossipNode(
        new ForwardingContext(context) {
          private int calls;

          @Override
          public String incarnation() {
            return calls++ == 0 ? "any node" : super.incarnation(); // the constructor calls first
          }
        });
  }

  private static boolean fails(Configuration sampled, ProgramSource program) {
    CheckedRun run =
        CheckedRun.of(
            sampled.toSpec(program), Repetition.NEVER, CheckedRun.Detail.BRIEF, RunObserver.NONE);
    return !RunSummary.of(run).findings().isEmpty();
  }

  @Test
  void a_delayed_vector_leaves_a_restarted_node_empty_unless_each_start_has_its_own_marker() {
    var correct = ProgramSource.of(Nodes.programOf(BroadcastProgram::main, "--step", "gossip"));
    var broken =
        ProgramSource.of(
            NodeProgram.of(Request.class, Gossip.class, GossipRestartTest::withSharedMarker));
    var space = new SearchSpace(correct, Settings.parse("-w broadcast"), List.of());
    Probe probe = space.probe();

    List<Configuration> failures =
        LongStream.range(0, 1_000)
            .mapToObj(seed -> space.sampleDeep(seed, probe))
            .filter(sampled ->
                sampled.toSpec(broken).options().adversity().timing() == NemesisTiming.RESTART)
            .filter(sampled -> fails(sampled, broken))
            .limit(2)
            .toList();

    assertThat(failures).hasSize(2).noneMatch(sampled -> fails(sampled, correct));
  }
}
