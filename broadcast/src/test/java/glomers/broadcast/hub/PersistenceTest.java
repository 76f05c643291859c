package glomers.broadcast.hub;

import static glomers.broadcast.Broadcasts.clusterOf;
import static glomers.broadcast.Broadcasts.driverOf;
import static glomers.broadcast.Broadcasts.valuesAt;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.junit.Seeds;
import glomers.bench.script.ScriptedCluster;
import glomers.broadcast.BroadcastProgram;
import glomers.broadcast.Origin;
import glomers.broadcast.hub.HubMessage.Pull;
import glomers.broadcast.hub.HubMessage.Push;
import glomers.broadcast.hub.HubMessage.Values;
import glomers.broadcast.hub.ValueJournal.Batch;
import glomers.core.gossip.VersionVector;
import glomers.core.message.BroadcastVerbs.Broadcast;
import glomers.core.message.BroadcastVerbs.BroadcastOk;
import glomers.core.message.BroadcastVerbs.Read;
import glomers.core.message.BroadcastVerbs.ReadOk;
import glomers.core.message.WireSize;
import glomers.core.testing.NodeDriver;
import glomers.core.testing.ReleasedJournals;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/** Restarts a node from its journal. The node has no peer that could make up for a loss. */
final class PersistenceTest {

  private final NodeDriver node = driverOf("hub", "n1", /* nodes= */ 11, "--data", "simulated");
  private final Origin first = Origin.of(node);

  @Test
  void each_value_keeps_its_log_and_index_through_a_restart_a_compaction_and_a_second_restart() {
    broadcast(first.value(1));
    broadcast(first.value(2));
    node.restart();
    assertThat(logs()).isEqualTo(new Values(first.upTo(2), first.values(1, 2)));

    Origin second = Origin.of(node);
    node.compactDuring(() -> broadcast(second.value(1)));
    Values beforeRestart = logs();
    node.restart();
    assertThat(node.replayed()).singleElement().isInstanceOf(Batch.class);
    assertThat(logs()).isEqualTo(beforeRestart);
    assertThat(valuesAt(node))
        .containsExactlyInAnyOrder(first.value(1), first.value(2), second.value(1));
  }

  @Test
  void a_value_after_a_snapshot_extends_its_log() {
    node.compactDuring(() -> broadcast(first.value(1)));
    broadcast(first.value(2));
    node.restart();

    assertThat(logs()).isEqualTo(new Values(first.upTo(2), first.values(1, 2)));
  }

  @Test
  void a_snapshot_omits_the_values_that_are_in_the_journals_of_other_nodes() {
    Origin other = Origin.of("n10@a");
    node.receive("n0", new Push(other.upTo(1), other.values(1)));
    node.compactDuring(() -> broadcast(first.value(1)));
    node.restart();

    assertThat(valuesAt(node)).containsExactly(first.value(1));
  }

  @Test
  void a_snapshot_that_exceeds_one_message_is_stored_in_several_records() {
    broadcast(StringNode.valueOf("x".repeat((int) WireSize.MAX_MESSAGE_BYTES)));
    node.compactDuring(() -> broadcast(first.value(2)));
    node.restart();

    assertThat(node.replayed().size()).isEqualTo(2);
    assertThat(logs().known()).isEqualTo(first.upTo(2));
  }

  @ParameterizedTest
  @ValueSource(strings = {"n1", "n2", "n5"}) // the last record of n2 is incomplete
  void a_journal_from_a_released_version_gives_the_same_replies(String node, @TempDir Path folder)
      throws IOException, InterruptedException {
    ReleasedJournals.assertAnswers(BroadcastProgram::main, node, folder);
  }

  @Tag("seeded")
  @ParameterizedTest
  @ValueSource(strings = {"n1", "n5"}) // in formats 1 and 3
  void a_journal_that_has_lost_its_end_is_refused(String node, @TempDir Path folder)
      throws IOException, InterruptedException {
    ReleasedJournals.assertRefusesLostEnd(BroadcastProgram::main, node, folder, Seeds.atMost(20));
  }

  @Tag("integration")
  @Test
  void the_largest_value_reaches_all_nodes_and_survives_a_crash_of_all_nodes() {
    ScriptedCluster cluster = clusterOf("hub", /* nodes= */ 2, "--data", "simulated");
    String value = "x".repeat(WireSize.MAX_REQUEST_BYTES);
    var refused =
        cluster.ask("n1", new Broadcast(StringNode.valueOf(value)), BroadcastOk.class).error();
    assertThat(refused.text()).startsWith("a request is limited to 9437184 bytes");
    var largest = StringNode.valueOf(value.substring(500)); // leaves room for the envelope
    cluster.ask("n1", new Broadcast(largest), BroadcastOk.class);
    cluster.run(Duration.ofSeconds(5));
    cluster.names().forEach(cluster::crash);
    cluster.names().forEach(cluster::restart);
    cluster.run(Duration.ofSeconds(5));
    for (String node : cluster.names()) {
      ReadOk read = cluster.askNow(node, new Read(), ReadOk.class);
      assertThat(read.messages().contains(largest)).as(node).isTrue();
    }
  }

  private void broadcast(JsonNode value) {
    assertThat(node.ask(new Broadcast(value))).isEqualTo(new BroadcastOk());
  }

  /** Returns the node's logs as a peer without any values would receive them. */
  private Values logs() {
    return node.receiveCall("n0", new Pull(new VersionVector()), Values.class);
  }
}
