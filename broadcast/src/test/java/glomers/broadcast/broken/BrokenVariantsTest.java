package glomers.broadcast.broken;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.script.ScriptedCluster;
import glomers.broadcast.Broadcasts;
import glomers.core.message.BroadcastVerbs.Broadcast;
import glomers.core.message.BroadcastVerbs.BroadcastOk;
import glomers.core.message.BroadcastVerbs.Read;
import glomers.core.message.BroadcastVerbs.ReadOk;
import glomers.core.message.BroadcastVerbs.Request;
import glomers.core.node.NodeProgram;
import java.time.Duration;
import java.util.Collection;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.IntNode;

/** Each broken variant shows its intended bug, and the real program does not. */
final class BrokenVariantsTest {

  @Test
  void a_node_that_never_gossips_does_not_replicate_its_values() {
    assertThat(elsewhereAfterBroadcast(new NeverGossips(), /* values= */ 1)).isEmpty();
    assertThat(elsewhereAfterBroadcast(Broadcasts.hub(), /* values= */ 1)).hasSize(1);
  }

  @Test
  void a_node_that_forgets_loses_the_oldest_values() {
    assertThat(elsewhereAfterBroadcast(new Forgets(), /* values= */ 30))
        .hasSize(20)
        .doesNotContain(IntNode.valueOf(0));
    assertThat(elsewhereAfterBroadcast(Broadcasts.hub(), /* values= */ 30)).hasSize(30);
  }

  @Test
  void a_node_that_invents_replicates_a_value_that_no_client_broadcast() {
    assertThat(elsewhereAfterBroadcast(new Invents(), /* values= */ 1)).hasSize(2);
  }

  @Test
  void a_node_that_acknowledges_before_storing_misses_the_value_in_its_next_read() {
    assertThat(readRightAfterAcknowledgement(new AnswersBeforeItHasStored())).isEmpty();
    assertThat(readRightAfterAcknowledgement(Broadcasts.hub())).hasSize(1);
    assertThat(elsewhereAfterBroadcast(new AnswersBeforeItHasStored(), /* values= */ 1)).hasSize(1);
  }

  private static Collection<JsonNode> elsewhereAfterBroadcast(
      NodeProgram<Request, ?> program, int values) {
    ScriptedCluster cluster = ScriptedCluster.of(program, /* nodes= */ 3, /* seed= */ 1);
    IntStream.range(0, values).forEach(value -> broadcast(cluster, value));
    return finalRead(cluster);
  }

  private static Collection<JsonNode> readRightAfterAcknowledgement(
      NodeProgram<Request, ?> program) {
    ScriptedCluster cluster = ScriptedCluster.of(program, /* nodes= */ 3, /* seed= */ 1);
    broadcast(cluster, 0);
    return cluster.askNow("n1", new Read(), ReadOk.class).messages();
  }

  private static void broadcast(ScriptedCluster cluster, int value) {
    cluster.askNow("n1", new Broadcast(IntNode.valueOf(value)), BroadcastOk.class);
  }

  private static Collection<JsonNode> finalRead(ScriptedCluster cluster) {
    cluster.run(Duration.ofSeconds(10));
    return cluster.askNow("n2", new Read(), ReadOk.class).messages();
  }
}
