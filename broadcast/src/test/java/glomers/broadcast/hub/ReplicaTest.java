package glomers.broadcast.hub;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.script.ScriptedCluster;
import glomers.core.gossip.VersionVector;
import glomers.core.message.BroadcastVerbs.Request;
import glomers.core.message.PeerMessage;
import glomers.core.message.WireSize;
import glomers.core.node.Context;
import glomers.core.node.Node;
import glomers.core.node.NodeProgram;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.StringNode;

class ReplicaTest {

  private Replica replica;

  private Node<Request, PeerMessage> createNode(Context context) {
    replica = new Replica(context, WireSize.MAX_MESSAGE_BYTES);
    return _ -> {};
  }

  @Test
  void repeated_pulls_measure_a_large_value_only_once() {
    ScriptedCluster.of(NodeProgram.of(Request.class, this::createNode), 1, 1);
    var measurements = new AtomicInteger();
    replica.add(
        new StringNode("x".repeat(100_000)) {
          @Override
          public String stringValue() {
            measurements.incrementAndGet();
            return super.stringValue();
          }
        });

    for (int pull = 0; pull < 3; pull++) {
      assertThat(replica.missingIfSmall(new VersionVector())).isEmpty();
    }
    assertThat(measurements).hasValue(1);
  }
}
