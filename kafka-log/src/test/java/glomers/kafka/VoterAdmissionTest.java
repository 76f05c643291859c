package glomers.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.core.log.Position;
import glomers.kafka.raft.RaftMessage.AppendEntries;
import glomers.kafka.raft.RaftMessage.AppendEntriesResult;
import glomers.kafka.raft.RaftMessage.PreVoteRequest;
import glomers.kafka.raft.RaftMessage.PreVoteResult;
import glomers.kafka.raft.RaftMessage.RequestVoteResult;
import glomers.kafka.topics.Command.AdmitVoter;
import glomers.kafka.topics.Command.NoOp;
import glomers.kafka.topics.Entry;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks when n0 counts n2, which has restarted without a disk. */
class VoterAdmissionTest {

  private static final String RESTARTED = "n2@new";

  /** After n1 cast its delayed vote, it may have won a later term with the old n2. */
  @Test
  void a_vote_that_happens_to_be_unanimous_does_not_admit_a_restarted_node() {
    ScriptedPeers peers = new ScriptedPeers(3);
    peers.deliver("n2", new RequestVoteResult(2, true, "n0", RESTARTED));
    peers.deliver("n1", new RequestVoteResult(2, true, "n0", "n1"));
    peers.deliver("n2", new AppendEntriesResult(2, true, 1, 0, RESTARTED));
    assertThat(peers.state().role()).isEqualTo("leader");
    assertThat(peers.state().commitIndex()).isZero();
  }

  @Test
  void a_vote_for_an_earlier_incarnation_of_the_candidate_does_not_count() {
    ScriptedPeers peers = new ScriptedPeers(3);
    peers.deliver("n1", new RequestVoteResult(2, true, "n0@old", "n1"));
    assertThat(peers.state().role()).isEqualTo("candidate");
  }

  @Test
  void a_voter_gets_one_admission_however_often_it_replies() {
    ScriptedPeers peers = ScriptedPeers.ofLeader(3);
    peers.deliver("n2", new AppendEntriesResult(2, false, 0, 0, RESTARTED));
    peers.deliver("n2", new AppendEntriesResult(2, false, 0, 0, RESTARTED));
    assertThat(peers.state().log()).as("a no-op and an admission").hasSize(2);
  }

  @Test
  void an_admission_that_was_overwritten_is_proposed_again() {
    ScriptedPeers peers = ScriptedPeers.ofFollower(5, AdmitVoter.joining(RESTARTED));
    peers.deliver("n3", new AppendEntries(3, "n3", 0, 0, List.of(new Entry(3, new NoOp())), 0));
    vote(peers, 4, "n2");
    peers.deliver("n2", new AppendEntriesResult(4, false, 0, 0, RESTARTED));
    assertThat(peers.state().log()).as("two no-ops and an admission").hasSize(3);
  }

  @Test
  void the_node_with_the_longest_log_learns_of_a_committed_admission_from_a_rival() {
    ScriptedPeers peers = ScriptedPeers.ofFollower(5, AdmitVoter.joining(RESTARTED), new NoOp());
    Position otherEntry = new Position(1, 1);
    peers.deliver("n2", new PreVoteRequest(3, otherEntry, otherEntry, false));
    vote(peers, 3, RESTARTED);
    assertThat(peers.state().role()).isEqualTo("follower");

    Position admission = new Position(2, 1);
    peers.deliver("n2", new PreVoteRequest(3, admission, admission, false));
    vote(peers, 3, RESTARTED);
    assertThat(peers.state().role()).isEqualTo("leader");
  }

  @Test
  void a_restarted_node_that_wins_an_election_admits_itself() {
    ScriptedPeers peers = new ScriptedPeers(3, "n0@new");
    peers.deliver("n1", new RequestVoteResult(2, true, "n0@new", "n1"));
    peers.deliver("n2", new RequestVoteResult(2, true, "n0@new", "n2"));

    assertThat(peers.take("n1", AppendEntries.class).getFirst().entries())
        .contains(new Entry(2, AdmitVoter.joining("n0@new")));
  }

  @Test
  void a_node_that_learns_of_a_commit_from_a_rival_rejects_the_leaders_of_earlier_terms() {
    ScriptedPeers peers = ScriptedPeers.ofFollower(7, new NoOp());
    Position committedInTerm4 = new Position(2, 1);
    peers.deliver("n2", new PreVoteRequest(5, committedInTerm4, committedInTerm4, false));
    peers.deliver("n3", new AppendEntries(3, "n3", 0, 0, List.of(new Entry(3, new NoOp())), 0));

    assertThat(peers.take("n3", AppendEntriesResult.class))
        .containsExactly(new AppendEntriesResult(4, false, 1, 1, "n0"));
  }

  /** Waits for n0's election timeout, and then lets n2 and n3 support it. */
  private static void vote(ScriptedPeers peers, long term, String idOfN2) {
    peers.run(1_200);
    peers.deliver("n2", new PreVoteResult(term - 1, true, term, idOfN2));
    peers.deliver("n3", new PreVoteResult(term - 1, true, term, "n3"));
    if (peers.state().term() == term) {
      peers.deliver("n2", new RequestVoteResult(term, true, "n0", idOfN2));
      peers.deliver("n3", new RequestVoteResult(term, true, "n0", "n3"));
    }
  }
}
