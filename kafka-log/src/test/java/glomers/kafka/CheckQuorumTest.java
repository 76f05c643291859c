package glomers.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.kafka.raft.RaftMessage.AppendEntriesResult;
import glomers.kafka.raft.RaftMessage.PreVoteResult;
import glomers.kafka.raft.RaftMessage.RequestVoteResult;
import org.junit.jupiter.api.Test;

/** Checks which replies keep n0, the leader of term 2, from stepping down. */
class CheckQuorumTest {

  private final ScriptedPeers peers = ScriptedPeers.ofLeader(3);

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

  @Test
  void a_new_leader_has_a_full_timeout_to_receive_replies() {
    reelectInTerm4();
    assertThat(peers.state().remainingMillis()).isEqualTo(peers.state().timeoutMillis());
  }

  private void reelectInTerm4() {
    replyInTerm(3); // deposes n0
    peers.run(2_000);
    peers.deliver("n1", new PreVoteResult(3, true, 4, "n1"));
    peers.run(50);
    peers.deliver("n1", new RequestVoteResult(4, true, "n0", "n1"));
    assertThat(peers.state().role()).isEqualTo("leader");
  }

  private void replyInTerm(long term) {
    peers.deliver("n1", new AppendEntriesResult(term, true, 1, 1, "n1"));
  }

  private boolean nextCheckRestartsTheTimer() {
    peers.run(100);
    return peers.state().timeoutMillis() - peers.state().remainingMillis() < 100;
  }
}
