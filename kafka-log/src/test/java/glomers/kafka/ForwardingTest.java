package glomers.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.core.node.RequestId;
import glomers.kafka.raft.RaftMessage.AppendEntries;
import glomers.kafka.raft.RaftMessage.AppendEntriesResult;
import glomers.kafka.raft.RaftMessage.Forward;
import glomers.kafka.topics.Command.Publish;
import glomers.kafka.topics.Entry;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.IntNode;

/** Checks when a follower forwards a write, and when the leader accepts it. */
class ForwardingTest {

  private final ScriptedPeers peers = ScriptedPeers.ofFollower(5);

  @Test
  void a_large_write_is_not_forwarded_again_while_it_may_be_in_transit() {
    peers.write(1_000_000);
    peers.retry(1_000_000);
    peers.run(550);
    assertThat(peers.take("n1", Forward.class)).hasSize(1);
  }

  @Test
  void a_write_is_not_forwarded_again_once_it_is_in_the_log() {
    peers.write(1);
    Entry entry = new Entry(2, peers.take("n1", Forward.class).getFirst().command());
    peers.deliver("n1", new AppendEntries(2, "n1", 0, 0, List.of(entry), 0));
    peers.run(550);
    assertThat(peers.take("n1", Forward.class)).isEmpty();
  }

  @Test
  void a_lagging_follower_cannot_duplicate_a_write_that_the_leader_no_longer_remembers() {
    ScriptedPeers leader = ScriptedPeers.ofLeader(3);
    String client = "c".repeat(100_000); // fills the memory for recent requests quickly
    for (int msgId = 0; msgId < 100; msgId++) {
      leader.deliver("n2", forward(client, msgId));
    }
    leader.deliver("n1", new AppendEntriesResult(2, true, 101, 101, "n1"));
    leader.deliver("n2", forward(client, 0));
    assertThat(leader.state().log().getLast().index()).isEqualTo(101);
  }

  private static Forward forward(String client, long msgId) {
    return new Forward(new Publish(new RequestId(client, msgId, 0), "k", IntNode.valueOf(7)), 1);
  }
}
