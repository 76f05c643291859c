package glomers.txn.deltas;

import static glomers.txn.Txns.json;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.script.ScriptedCluster;
import glomers.core.gossip.VersionVector;
import glomers.core.message.Body;
import glomers.core.message.ErrorReply;
import glomers.core.message.TxnVerbs.Request;
import glomers.core.node.NodeProgram;
import glomers.txn.deltas.DeltaMessage.Fetch;
import glomers.txn.deltas.DeltaMessage.Offer;
import glomers.txn.deltas.DeltaMessage.Page;
import glomers.txn.deltas.DeltaMessage.Pull;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the lifetime of a snapshot. The cluster only supplies a context and its clock. */
final class DeltaServerTest {

  private final Registers registers = new Registers();
  private ScriptedCluster cluster;
  private DeltaServer server;
  private Offer offer;

  @BeforeEach
  void pullLargeDelta() {
    var program =
        NodeProgram.of(
            Request.class,
            DeltaMessage.class,
            (context, options) -> {
              server = new DeltaServer(context, registers, 1);
              return new DeltaTxnNode(context, options);
            });
    cluster = ScriptedCluster.of(program, 1, 1);
    write("1");
    offer = (Offer) server.onPull("n1", new Pull(new VersionVector()));
  }

  @Test
  void a_retried_pull_gets_the_same_offer_despite_later_writes() {
    write("2");
    assertThat(server.onPull("n1", new Pull(new VersionVector()))).isEqualTo(offer);
    assertThat(((Page) fetch()).versions()).extracting(Version::value).containsExactly(json("1"));
  }

  @Test
  void a_fetch_for_a_replaced_offer_gets_no_page_of_the_new_offer() {
    write("2");
    server.onPull("n1", new Pull(offer.known()));
    assertThat(fetch()).isInstanceOf(ErrorReply.class);
  }

  @Test
  void a_snapshot_is_released_once_the_peer_has_caught_up() {
    server.onPull("n1", new Pull(offer.known()));
    assertThat(fetch()).isInstanceOf(ErrorReply.class);
  }

  @Test
  void a_snapshot_that_is_never_fetched_expires() {
    cluster.run(Duration.ofSeconds(61));
    assertThat(fetch()).isInstanceOf(ErrorReply.class);
  }

  @Test
  void a_snapshot_lasts_as_long_as_the_peer_keeps_fetching() {
    for (int i = 0; i < 3; i++) {
      cluster.run(Duration.ofSeconds(50));
      assertThat(fetch()).isInstanceOf(Page.class);
    }
  }

  private void write(String value) {
    registers.commit("n0", 0, Map.of(json("'x'"), json(value)));
  }

  private Body fetch() {
    return server.onFetch("n1", new Fetch(offer.id(), 0));
  }
}
