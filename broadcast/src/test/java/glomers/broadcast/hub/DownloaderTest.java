package glomers.broadcast.hub;

import static glomers.broadcast.Broadcasts.driverOf;
import static glomers.broadcast.Broadcasts.valuesAt;
import static glomers.core.testing.NodeDriver.to;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.broadcast.Origin;
import glomers.broadcast.hub.HubMessage.Download;
import glomers.broadcast.hub.HubMessage.Pull;
import glomers.broadcast.hub.HubMessage.Push;
import glomers.broadcast.hub.HubMessage.Values;
import glomers.core.gossip.VersionVector;
import glomers.core.message.BroadcastVerbs.Broadcast;
import glomers.core.testing.NodeDriver;
import glomers.core.testing.NodeDriver.Sent;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The rules for large backlogs. Each value here fills one chunk. */
final class DownloaderTest {

  private static final int CHUNK_BYTES = 100;
  private static final Duration CHUNK_TIMEOUT = Duration.ofMillis(1_600);
  private static final VersionVector NOTHING = new VersionVector();
  private static final Origin BACKLOG = new Origin("n1@a", CHUNK_BYTES);
  private static final VersionVector ALL = BACKLOG.upTo(3);

  private final NodeDriver hub =
      driverOf("hub", "n0", /* nodes= */ 4, "--max-message-bytes", "" + CHUNK_BYTES);

  @Test
  void a_leaf_pushes_a_large_value_at_once_but_leaves_it_out_of_heartbeats() {
    NodeDriver leaf = driverOf("hub", "n1", /* nodes= */ 2);
    Origin own = new Origin(leaf.context().incarnation(), /* valueBytes= */ 64 << 10);
    leaf.ask(new Broadcast(own.value(1)));
    leaf.receiveReply("n0", new Values(NOTHING, List.of()));

    assertThat(leaf.takeSent(Push.class))
        .map(Sent::body)
        .containsExactly(new Push(own.upTo(1), own.values(1)), new Push(own.upTo(1), List.of()));
  }

  @Test
  void rounds_and_pulls_carry_only_the_vector_and_a_download_carries_one_chunk() {
    hub.receive("n1", new Push(ALL, BACKLOG.values(1, 2, 3)));
    hub.advance(Duration.ofSeconds(1));

    assertThat(hub.takeSent()).map(Sent::body).containsOnly(new Push(ALL, List.of()));
    assertThat(hub.receiveCall("n2", new Pull(NOTHING), Values.class))
        .isEqualTo(new Values(ALL, List.of()));
    assertThat(hub.receiveCall("n2", new Download(BACKLOG.upTo(1)), Values.class))
        .isEqualTo(chunk(2));
  }

  @Test
  void the_sources_take_turns_with_one_chunk_in_flight_until_the_node_has_caught_up() {
    offerBacklog("n1");
    offerBacklog("n2");
    assertThat(downloads()).containsExactly(to("n1", new Download(NOTHING)));

    hub.receiveReply("n1", chunk(1));
    assertThat(downloads()).containsExactly(to("n2", new Download(BACKLOG.upTo(1))));

    hub.receiveReply("n2", chunk(2));
    assertThat(downloads()).containsExactly(to("n1", new Download(BACKLOG.upTo(2))));

    hub.receiveReply("n1", chunk(3));
    assertThat(downloads()).isEmpty();
    assertThat(valuesAt(hub)).hasSize(3);
  }

  @Test
  void after_a_timeout_the_download_continues_at_the_next_peer_that_replies() {
    offerBacklog("n1");
    offerBacklog("n2");
    hub.advance(CHUNK_TIMEOUT);
    offerBacklog("n3");

    assertThat(downloads()).map(Sent::dest).containsExactly("n1", "n3");
  }

  @Test
  void each_chunk_has_its_own_timeout() {
    offerBacklog("n1");
    hub.advance(CHUNK_TIMEOUT.dividedBy(2));
    hub.receiveReply("n1", chunk(1));
    hub.advance(CHUNK_TIMEOUT.dividedBy(2));
    offerBacklog("n2");

    assertThat(downloads()).map(Sent::dest).containsExactly("n1", "n1");
  }

  @Test
  void a_late_chunk_is_stored_but_starts_no_second_download() {
    offerBacklog("n1");
    hub.advance(CHUNK_TIMEOUT.multipliedBy(2));
    offerBacklog("n2");
    hub.receiveReply("n1", chunk(1));

    assertThat(valuesAt(hub)).containsExactly(BACKLOG.value(1));
    assertThat(downloads()).map(Sent::dest).containsExactly("n1", "n2");
  }

  @Test
  void the_hub_announces_a_downloaded_chunk_in_its_next_round() {
    offerBacklog("n1");
    hub.receiveReply("n1", chunk(1));
    hub.advance(Duration.ofSeconds(1));

    assertThat(hub.takeSent()).contains(to("n2", new Push(BACKLOG.upTo(1), List.of())));
  }

  /** Makes the hub pull from a peer, whose reply leaves out the values. */
  private void offerBacklog(String peer) {
    hub.receive(peer, new Push(ALL, List.of()));
    hub.receiveReply(peer, new Values(ALL, List.of()));
  }

  private static Values chunk(int number) {
    return new Values(ALL, BACKLOG.values(number));
  }

  private List<Sent> downloads() {
    return hub.takeSent(Download.class);
  }
}
