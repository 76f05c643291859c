package glomers.broadcast;

import static glomers.broadcast.Broadcasts.driverOf;
import static glomers.broadcast.Broadcasts.valuesAt;
import static glomers.core.testing.NodeDriver.to;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.broadcast.BatchNode.Batch;
import glomers.broadcast.BatchNode.BatchOk;
import glomers.core.message.BroadcastVerbs.Broadcast;
import glomers.core.message.BroadcastVerbs.Topology;
import glomers.core.message.WireSize;
import glomers.core.node.Promises;
import glomers.core.testing.NodeDriver;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.IntNode;
import tools.jackson.databind.node.StringNode;

final class BatchRulesTest {

  private static final Duration ROUND = Duration.ofMillis(100);
  private static final Duration ROUND_TRIP_OF_3D = Duration.ofMillis(200);

  private final NodeDriver hub = driverOf("batch", "n0", /* nodes= */ 3);
  private final NodeDriver leaf = driverOf("batch", "n1", /* nodes= */ 3);

  @Test
  void a_leaf_sends_the_new_values_of_a_round_in_one_batch_and_only_to_the_hub() {
    leaf.ask(new Topology(Map.of("n1", List.of("n2"))));
    broadcast(leaf, 1, 1, 2);
    assertThat(leaf.takeSent()).isEmpty();

    leaf.advance(ROUND);
    assertThat(leaf.takeSent()).containsExactly(to("n0", batchOf(1, 2)));
  }

  @Test
  void the_hub_sends_the_same_batch_to_every_leaf() {
    hub.receiveCall("n1", batchOf(1), BatchOk.class);
    broadcast(hub, 2);
    hub.advance(ROUND);

    assertThat(hub.takeSent()).containsExactly(to("n1", batchOf(1, 2)), to("n2", batchOf(1, 2)));
  }

  @Test
  void a_leaf_stores_the_values_from_the_hub_and_relays_none() {
    leaf.receiveCall("n0", batchOf(1, 2), BatchOk.class);
    leaf.advance(Duration.ofMinutes(1));

    assertThat(valuesAt(leaf)).isEqualTo(batchOf(1, 2).values());
    assertThat(leaf.takeSent()).isEmpty();
  }

  @Test
  void a_leaf_does_not_send_its_own_value_again_when_the_hub_returns_it() {
    broadcast(leaf, 1);
    leaf.advance(ROUND);
    leaf.receiveReply("n0", new BatchOk());
    leaf.takeSent();

    leaf.receiveCall("n0", batchOf(1), BatchOk.class);
    leaf.advance(Duration.ofMinutes(1));

    assertThat(valuesAt(leaf)).isEqualTo(batchOf(1).values());
    assertThat(leaf.takeSent()).isEmpty();
  }

  @Test
  void a_duplicate_is_acknowledged_but_not_relayed() {
    hub.receiveCall("n1", batchOf(1), BatchOk.class);
    hub.advance(ROUND);
    hub.takeSent();

    assertThat(hub.receiveCall("n1", batchOf(1), BatchOk.class)).isEqualTo(new BatchOk());
    hub.advance(ROUND);
    assertThat(hub.takeSent()).isEmpty();
  }

  @Test
  void the_next_round_sends_only_newer_values_and_does_not_wait_for_an_acknowledgement() {
    for (int value = 1; value <= 2; value++) {
      broadcast(leaf, value);
      leaf.advance(ROUND);
      assertThat(leaf.takeSent()).containsExactly(to("n0", batchOf(value)));
    }
  }

  @Test
  void a_batch_is_not_resent_while_its_acknowledgement_is_on_the_way() {
    for (int value = 1; value <= 20; value++) { // each wait is random
      broadcast(leaf, value);
      leaf.advance(ROUND.plus(ROUND_TRIP_OF_3D));
      assertThat(leaf.takeSent()).containsExactly(to("n0", batchOf(value)));
      leaf.receiveReply("n0", new BatchOk());
    }
  }

  @Test
  void a_batch_is_resent_until_it_is_acknowledged_however_long_that_takes() {
    broadcast(leaf, 1);
    leaf.advance(Duration.ofMinutes(10));
    leaf.takeSent();
    leaf.advance(Promises.DEFAULTS.recovery());
    assertThat(leaf.takeSent()).containsOnly(to("n0", batchOf(1)));

    leaf.receiveReply("n0", new BatchOk());
    leaf.advance(Duration.ofMinutes(1));
    assertThat(leaf.takeSent()).isEmpty();
  }

  @Test
  void a_queue_that_is_too_large_for_one_message_is_sent_in_several_in_the_same_round() {
    String half = "x".repeat((int) WireSize.MAX_MESSAGE_BYTES / 2);
    JsonNode first = StringNode.valueOf("a" + half);
    JsonNode second = StringNode.valueOf("b" + half);
    leaf.ask(new Broadcast(first));
    leaf.ask(new Broadcast(second));
    leaf.advance(ROUND);

    assertThat(leaf.takeSent())
        .containsExactly(to("n0", new Batch(List.of(first))), to("n0", new Batch(List.of(second))));
  }

  @Test
  void the_calls_of_a_large_hub_keep_only_one_copy_of_a_batch() {
    NodeDriver largeHub = driverOf("batch", "n0", /* nodes= */ 200);
    List<String> leaves = largeHub.context().peers();
    List<JsonNode> values =
        leaves.stream().<JsonNode>map(name -> StringNode.valueOf(name.repeat(100))).toList();
    for (int i = 0; i < leaves.size(); i++) {
      largeHub.receiveCall(leaves.get(i), new Batch(List.of(values.get(i))), BatchOk.class);
    }
    largeHub.advance(ROUND);

    assertThat(largeHub.takeSent()).map(NodeDriver.Sent::dest).isEqualTo(leaves);
    assertThat(largeHub.context().backlogBytes())
        .isLessThan(2 * largeHub.context().heapBytes(new Batch(values)));
  }

  private static void broadcast(NodeDriver node, int... values) {
    IntStream.of(values).forEach(value -> node.ask(new Broadcast(IntNode.valueOf(value))));
  }

  private static Batch batchOf(int... values) {
    return new Batch(IntStream.of(values).<JsonNode>mapToObj(IntNode::valueOf).toList());
  }
}
