package glomers.broadcast.hub;

import static glomers.broadcast.Broadcasts.driverOf;
import static glomers.broadcast.Broadcasts.valuesAt;
import static glomers.broadcast.hub.Heartbeats.HUB_TIMEOUT;
import static glomers.core.testing.NodeDriver.to;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.broadcast.Origin;
import glomers.broadcast.hub.HubMessage.DirectPush;
import glomers.broadcast.hub.HubMessage.Pull;
import glomers.broadcast.hub.HubMessage.Push;
import glomers.broadcast.hub.HubMessage.Values;
import glomers.core.gossip.VersionVector;
import glomers.core.message.BroadcastVerbs.Broadcast;
import glomers.core.testing.NodeDriver;
import glomers.core.testing.NodeDriver.Sent;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/**
 * The three rules of {@link HubNode}, message by message. Each test drives either the hub n0 or the
 * leaf n1, and plays the other nodes. {@link DownloaderTest} covers large backlogs.
 */
final class HubRulesTest {

  private static final Duration ROUND = Duration.ofMillis(250);
  private static final Duration HEARTBEAT = Duration.ofMillis(Heartbeats.INTERVAL_MILLIS);
  private static final Duration BYPASS_PAUSE =
      Duration.ofMillis(Heartbeats.MAX_BYPASS_PAUSE_MILLIS);
  private static final Duration INSTANT = Duration.ofMillis(1);

  private static final VersionVector NOTHING = new VersionVector();
  private static final Values EMPTY_REPLY = new Values(NOTHING, List.of());

  private final NodeDriver hub =
      driverOf("hub", "n0", /* nodes= */ 3, "--round-millis", "" + ROUND.toMillis());
  private final NodeDriver leaf =
      driverOf("hub", "n1", /* nodes= */ 3, "--round-millis", "" + ROUND.toMillis());

  // The values that each node receives from its own clients.
  private final Origin n0 = Origin.of(hub);
  private final Origin n1 = Origin.of(leaf);
  private final Origin n2 = Origin.of("n2@a");

  @BeforeEach
  void skipTheFirstHeartbeat() {
    leaf.takeSent();
  }

  // Rule 1: push.

  @Test
  void a_leaf_pushes_each_new_value_to_the_hub_at_once() {
    leaf.ask(new Broadcast(n1.value(1)));
    leaf.ask(new Broadcast(n1.value(2)));

    assertThat(leaf.takeSent())
        .containsExactly(
            to("n0", new Push(n1.upTo(1), n1.values(1))),
            to("n0", new Push(n1.upTo(2), n1.values(2))));
  }

  @Test
  void the_first_value_opens_a_round_that_ends_with_one_batch_for_each_leaf() {
    hub.receive("n1", new Push(n1.upTo(1), n1.values(1)));
    hub.advance(ROUND.minus(INSTANT));
    hub.receive("n1", new Push(n1.upTo(2), n1.values(2)));
    assertThat(hub.takeSent()).isEmpty();

    hub.advance(INSTANT);
    assertThat(hub.takeSent()).isEqualTo(toLeaves(new Push(n1.upTo(2), n1.values(1, 2))));

    hub.advance(Duration.ofMinutes(1));
    assertThat(hub.takeSent()).as("a push is never resent").isEmpty();
  }

  @Test
  void a_round_omits_the_values_of_earlier_rounds() {
    hub.ask(new Broadcast(n0.value(1)));
    hub.advance(ROUND);
    hub.takeSent();

    hub.ask(new Broadcast(n0.value(2)));
    hub.advance(ROUND);
    assertThat(hub.takeSent()).isEqualTo(toLeaves(new Push(n0.upTo(2), n0.values(2))));
  }

  @Test
  void a_duplicate_from_a_peer_or_a_client_opens_no_round() {
    Push push = new Push(n1.upTo(1), n1.values(1));
    hub.receive("n1", push);
    hub.advance(ROUND);
    hub.takeSent();

    hub.receive("n1", push);
    hub.ask(new Broadcast(n1.value(1)));
    hub.advance(ROUND);
    assertThat(hub.takeSent()).isEmpty();
  }

  @Test
  void a_leaf_stores_a_push_from_the_hub_without_acknowledging_or_relaying_it() {
    leaf.receive("n0", new Push(n2.upTo(1), n2.values(1)));
    leaf.advance(ROUND);

    assertThat(valuesAt(leaf)).containsExactly(n2.value(1));
    assertThat(leaf.takeSent()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"n0, n1", "n1, n0"})
  void in_direct_mode_a_node_pushes_to_all_nodes_at_once(String self, String peer) {
    NodeDriver node = inDirectMode(self);
    Origin own = Origin.of(node);
    node.ask(new Broadcast(own.value(1)));

    DirectPush push = new DirectPush(own.upTo(1), own.values(1));
    assertThat(node.takeSent()).containsExactly(to(peer, push), to("n2", push));
  }

  @ParameterizedTest
  @ValueSource(strings = {"n0", "n1"})
  void neither_the_hub_nor_a_leaf_relays_a_direct_push(String self) {
    NodeDriver node = inDirectMode(self);
    node.receive("n2", new DirectPush(n2.upTo(1), n2.values(1)));
    node.advance(ROUND);

    assertThat(valuesAt(node)).containsExactly(n2.value(1));
    assertThat(node.takeSent()).isEmpty();
  }

  @Test
  void in_direct_mode_the_hub_relays_a_repaired_value_at_once() {
    NodeDriver node = inDirectMode("n0");
    Push push = new Push(n2.upTo(1), n2.values(1));
    node.receive("n1", push);
    node.advance(INSTANT);

    assertThat(node.takeSent()).isEqualTo(toLeaves(push));
  }

  @Test
  void an_option_sets_the_length_of_a_round() {
    NodeDriver tuned = driverOf("hub", "n0", /* nodes= */ 3, "--round-millis", "900");
    Push push = new Push(n1.upTo(1), n1.values(1));
    tuned.receive("n1", push);
    tuned.advance(Duration.ofMillis(900).minus(INSTANT));
    assertThat(tuned.takeSent()).isEmpty();

    tuned.advance(INSTANT);
    assertThat(tuned.takeSent()).isEqualTo(toLeaves(push));
  }

  // Rule 2: pull.

  @Test
  void a_push_after_a_lost_one_makes_its_receiver_pull_both_values() {
    leaf.receive("n0", new Push(n2.upTo(2), n2.values(2)));
    assertThat(leaf.takeSent()).containsExactly(to("n0", new Pull(NOTHING)));

    leaf.receiveReply("n0", new Values(n2.upTo(2), n2.values(1, 2)));
    assertThat(valuesAt(leaf)).containsExactly(n2.value(1), n2.value(2));
    assertThat(leaf.takeSent()).isEmpty();
  }

  @Test
  void a_direct_push_after_a_lost_one_makes_its_receiver_pull_and_relay_both_values() {
    NodeDriver node = inDirectMode("n1");
    node.receive("n2", new DirectPush(n2.upTo(2), n2.values(2)));
    assertThat(node.takeSent()).containsExactly(to("n2", new Pull(NOTHING)));

    node.receiveReply("n2", new Values(n2.upTo(2), n2.values(1, 2)));
    node.advance(ROUND);
    assertThat(node.takeSent()).containsExactly(to("n0", new Push(n2.upTo(2), n2.values(1, 2))));
  }

  @Test
  void a_node_that_is_both_ahead_and_behind_pulls() {
    hub.ask(new Broadcast(n0.value(1)));
    hub.receive("n1", new Push(n1.upTo(2), n1.values(2)));

    assertThat(hub.takeSent()).containsExactly(to("n1", new Pull(n0.upTo(1))));
  }

  @Test
  void a_burst_of_pushes_causes_one_pull_per_sender_and_a_later_push_retries_it() {
    Push afterGap = new Push(n1.upTo(2), n1.values(2));
    List.of("n1", "n1", "n2").forEach(sender -> hub.receive(sender, afterGap));
    hub.advance(ROUND);
    assertThat(hub.takeSent()).isEqualTo(toLeaves(new Pull(NOTHING)));

    hub.receive("n1", afterGap);
    assertThat(hub.takeSent()).containsExactly(to("n1", new Pull(NOTHING)));
  }

  @Test
  void a_pull_gets_the_values_that_its_vector_lacks_even_if_they_came_from_its_sender() {
    hub.receive("n1", new Push(n1.upTo(3), n1.values(1, 2, 3)));

    assertThat(hub.receiveCall("n1", new Pull(n1.upTo(1)), Values.class))
        .isEqualTo(new Values(n1.upTo(3), n1.values(2, 3)));
  }

  @Test
  void the_hub_relays_the_values_that_it_has_pulled() {
    hub.receive("n1", new Push(n1.upTo(2), n1.values(2)));
    hub.receiveReply("n1", new Values(n1.upTo(2), n1.values(1, 2)));
    hub.advance(ROUND);

    assertThat(hub.takeSent(Push.class)).isEqualTo(toLeaves(new Push(n1.upTo(2), n1.values(1, 2))));
  }

  @Test
  void a_restarted_node_starts_a_new_log_so_that_it_can_still_pull_its_old_values() {
    leaf.ask(new Broadcast(n1.value(1)));
    leaf.restart();
    JsonNode newer = Origin.of(leaf).value(1);
    leaf.ask(new Broadcast(newer));
    leaf.receiveReply("n0", new Values(n1.upTo(1), n1.values(1)));

    assertThat(valuesAt(leaf)).containsExactly(newer, n1.value(1));
  }

  // Rule 3: heartbeat.

  @Test
  void a_leaf_pulls_from_the_hub_when_it_starts_and_then_once_per_heartbeat() {
    leaf.restart();
    assertThat(leaf.takeSent()).containsExactly(to("n0", new Pull(NOTHING)));

    for (int beat = 1; beat <= 3; beat++) {
      leaf.receiveReply("n0", new Values(n0.upTo(beat), n0.values(beat)));
      leaf.advance(HEARTBEAT);
      assertThat(leaf.takeSent()).containsExactly(to("n0", new Pull(n0.upTo(beat))));
    }
  }

  @Test
  void a_leaf_pushes_back_the_values_that_the_hub_has_lost() {
    leaf.receive("n0", new Push(n2.upTo(2), n2.values(1, 2)));
    leaf.receiveReply("n0", new Values(n2.upTo(1), List.of()));

    assertThat(leaf.takeSent()).containsExactly(to("n0", new Push(n2.upTo(2), n2.values(2))));
  }

  @Test
  void a_leaf_pulls_from_each_node_in_turn_once_the_replies_of_the_hub_stop() {
    leaf.receiveReply("n0", EMPTY_REPLY);
    leaf.advance(HUB_TIMEOUT.minus(INSTANT));
    assertThat(leaf.takeSent()).map(Sent::dest).containsExactly("n0");

    leaf.advance(BYPASS_PAUSE.multipliedBy(4));
    assertThat(leaf.takeSent()).map(Sent::dest).containsExactly("n0", "n2", "n0", "n2");
  }

  @Test
  void a_push_does_not_prove_that_the_hub_receives_messages() {
    leaf.advance(HEARTBEAT);
    leaf.receive("n0", new Push(n0.upTo(1), n0.values(1)));
    leaf.advance(HEARTBEAT);

    assertThat(leaf.takeSent(Pull.class)).map(Sent::dest).contains("n2");
  }

  @Test
  void a_bypassing_leaf_pushes_back_the_values_that_another_leaf_lacks() {
    leaf.ask(new Broadcast(n1.value(1)));
    bypassTheHub();
    leaf.receiveReply("n2", EMPTY_REPLY);

    assertThat(leaf.takeSent()).containsExactly(to("n2", new Push(n1.upTo(1), n1.values(1))));
  }

  @Test
  void a_reply_from_another_leaf_does_not_end_the_bypass() {
    bypassTheHub();
    leaf.receiveReply("n2", new Values(n2.upTo(1), n2.values(1)));
    leaf.advance(BYPASS_PAUSE.multipliedBy(2));

    assertThat(leaf.takeSent()).contains(to("n2", new Pull(n2.upTo(1))));
  }

  @Test
  void a_reply_from_the_hub_ends_the_bypass() {
    leaf.ask(new Broadcast(n1.value(1)));
    bypassTheHub();
    leaf.receiveReply("n0", new Values(n1.upTo(1), List.of()));
    leaf.receiveReply("n2", EMPTY_REPLY);
    leaf.advance(HEARTBEAT);

    assertThat(leaf.takeSent()).containsExactly(to("n0", new Pull(n1.upTo(1))));
  }

  @Test
  void a_leaf_relays_the_values_of_another_leaf_to_the_hub() {
    Push push = new Push(n2.upTo(1), n2.values(1));
    leaf.receive("n2", push);
    leaf.advance(ROUND);

    assertThat(leaf.takeSent()).containsExactly(to("n0", push));
  }

  private static NodeDriver inDirectMode(String self) {
    NodeDriver node = driverOf("hub", self, /* nodes= */ 3, "--round-millis", "0");
    node.takeSent(); // a leaf's first heartbeat
    return node;
  }

  /** Lets the hub stay silent until the leaf has pulled from n2. */
  private void bypassTheHub() {
    leaf.advance(HUB_TIMEOUT.plus(BYPASS_PAUSE));
    leaf.takeSent();
  }

  private static List<Sent> toLeaves(HubMessage message) {
    return List.of(to("n1", message), to("n2", message));
  }
}
