package glomers.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.kafka.raft.RaftMessage.AppendEntries;
import glomers.kafka.raft.RaftMessage.AppendEntriesResult;
import glomers.kafka.raft.RaftMessage.ExpectDelay;
import glomers.kafka.raft.RaftMessage.PreVoteRequest;
import glomers.kafka.topics.Command.NoOp;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks when the leader n0 sends entries to n1, and how a follower replies. */
class ReplicationTest {

  private static final int MEGABYTE = 1_000_000;

  private final ScriptedPeers peers = ScriptedPeers.ofLeader(3);

  @Test
  void a_follower_that_is_down_receives_a_batch_once_and_again_when_it_replies() {
    peers.write(1);
    peers.write(1);
    peers.run(500);
    assertThat(batches()).containsExactly("2..2");
    reply(true, 1);
    assertThat(batches()).containsExactly("2..3");
  }

  @Test
  void a_large_batch_is_not_sent_again_while_it_may_be_in_transit() {
    peers.write(MEGABYTE);
    peers.run(400);
    reply(true, 1);
    assertThat(batches()).containsExactly("2..2");
  }

  @Test
  void a_rejection_is_repaired_at_once_and_its_duplicates_cause_no_further_copies() {
    peers.write(MEGABYTE);
    peers.deliver("n1", new AppendEntriesResult(2, false, 0, 0, "n1"));
    reply(false, 0);
    reply(false, 0);
    assertThat(batches()).containsExactly("2..2", "1..2");
  }

  @Test
  void a_delayed_success_does_not_cause_stored_entries_to_be_sent_again() {
    peers.write(1);
    reply(true, 2);
    reply(true, 1);
    assertThat(batches()).containsExactly("2..2");
  }

  @Test
  void a_result_for_a_longer_log_of_an_earlier_incarnation_is_ignored() {
    reply(true, 9);
    peers.write(1);
    assertThat(batches()).containsExactly("2..2");
    assertThat(peers.state().commitIndex()).isEqualTo(1);
  }

  @Test
  void a_result_of_an_earlier_term_commits_nothing() {
    peers.write(1);
    peers.deliver("n1", new AppendEntriesResult(1, true, 2, 0, "n1"));
    assertThat(peers.state().commitIndex()).isEqualTo(1);
  }

  @Test
  void a_follower_reports_its_committed_entries_so_that_the_leader_skips_them() {
    ScriptedPeers follower = ScriptedPeers.ofFollower(3, new NoOp(), new NoOp());
    follower.deliver("n2", new AppendEntries(3, "n2", 9, 2, List.of(), 0));
    follower.deliver("n2", new AppendEntries(3, "n2", 0, 0, List.of(), 0));
    assertThat(follower.take("n2", AppendEntriesResult.class))
        .map(AppendEntriesResult::matchIndex)
        .containsExactly(2L, 2L);
  }

  @Tag("integration")
  @Test
  void a_huge_batch_suspends_the_election_timers_of_the_leader_and_its_followers() {
    peers.write(8 * MEGABYTE);
    reply(true, 1); // restarts the leader's timer, which must stay suspended
    peers.run(2_000);
    assertThat(peers.state().role()).isEqualTo("leader");

    ScriptedPeers follower = ScriptedPeers.ofFollower(3);
    follower.deliver("n1", peers.take("n2", ExpectDelay.class).getFirst());
    follower.run(2_000);
    assertThat(follower.take("n2", PreVoteRequest.class)).isEmpty();
  }

  /** Delivers a result from n1, and waits until the linger is over. */
  private void reply(boolean success, long matchIndex) {
    peers.deliver("n1", new AppendEntriesResult(2, success, matchIndex, matchIndex, "n1"));
    peers.run(10);
  }

  private List<String> batches() {
    return peers.take("n1", AppendEntries.class).stream()
        .filter(request -> !request.entries().isEmpty())
        .map(request -> (request.prevLogIndex() + 1) + ".." + request.lastIndex())
        .toList();
  }
}
