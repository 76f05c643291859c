package glomers.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.core.message.KafkaVerbs.Request;
import glomers.core.message.Message;
import glomers.core.node.Context;
import glomers.core.node.NodeProgram;
import glomers.core.node.Options;
import glomers.kafka.raft.RaftMessage;
import glomers.kafka.raft.RaftMessage.AppendEntriesResult;
import glomers.kafka.raft.RaftMessage.PreVoteResult;
import glomers.kafka.raft.RaftMessage.RequestVoteResult;
import glomers.kafka.raft.server.InstrumentedRaftNode;
import glomers.kafka.raft.server.RaftServer;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Isolates n0, the leader of term 2, and plays the part of n1. */
class CheckQuorumTest {

  /** The first leader's no-op, and three admissions. */
  private static final long LAST_INDEX = 4;

  private final Map<String, InstrumentedRaftNode> nodes = new HashMap<>();
  private final Map<String, String> voterIds = new HashMap<>();
  private Scenario log;

  @BeforeEach
  void isolateTheLeader() {
    log = Scenario.of(NodeProgram.of(Request.class, RaftMessage.class, this::createNode), 3);
    log.connectOnly();
    log.run(150);
  }

  private InstrumentedRaftNode createNode(Context context, Options options) {
    voterIds.put(context.self(), context.incarnation());
    nodes.put(context.self(), RaftServer.create(context, options));
    return nodes.get(context.self());
  }

  @Test
  void a_reply_of_the_current_term_counts() {
    reelectInTerm4();
    replyInTerm(4);
    assertThat(nextCheckRestartsTheTimer()).isTrue();
  }

  @Test
  void a_reply_that_arrived_in_an_earlier_term_does_not_count() {
    replyInTerm(2);
    reelectInTerm4();
    assertThat(nextCheckRestartsTheTimer()).isFalse();
  }

  @Test
  void a_delayed_reply_from_an_earlier_term_does_not_count() {
    reelectInTerm4();
    replyInTerm(2);
    assertThat(nextCheckRestartsTheTimer()).isFalse();
  }

  private void reelectInTerm4() {
    replyInTerm(3); // deposes n0
    log.run(2_000);
    deliver(new PreVoteResult(3, true, 4, voterIds.get("n1")));
    deliver(new RequestVoteResult(4, true, voterIds.get("n0"), voterIds.get("n1")));
    assertThat(nodes.get("n0").raftState().role()).isEqualTo("leader");
  }

  private void replyInTerm(long term) {
    deliver(new AppendEntriesResult(term, true, LAST_INDEX, LAST_INDEX, voterIds.get("n1")));
  }

  private void deliver(RaftMessage body) {
    var message = new Message<>("n1", "n0", body, OptionalLong.empty(), OptionalLong.empty());
    nodes.get("n0").onPeerMessage(message);
  }

  private boolean nextCheckRestartsTheTimer() {
    log.run(100);
    var state = nodes.get("n0").raftState();
    return state.timeoutMillis() - state.remainingMillis() < 100;
  }
}
