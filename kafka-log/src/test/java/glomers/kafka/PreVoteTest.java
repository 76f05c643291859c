package glomers.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.core.log.Position;
import glomers.kafka.raft.RaftMessage.AppendEntries;
import glomers.kafka.raft.RaftMessage.ExpectDelay;
import glomers.kafka.raft.RaftMessage.PreVoteRequest;
import glomers.kafka.raft.RaftMessage.PreVoteResult;
import glomers.kafka.topics.Command.NoOp;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks when n0, a follower of n1 among five nodes, grants a pre-vote and starts an election. */
class PreVoteTest {

  private static final long MAX_TIMEOUT_MILLIS = 1_200;
  private static final Position EMPTY_LOG = new Position(0, 0);
  private static final Position EQUAL_LOG = new Position(2, 1);
  private static final Position LONGER_LOG = new Position(2, 2);

  private final ScriptedPeers peers = ScriptedPeers.ofFollower(5, new NoOp());

  @Test
  void a_follower_refuses_until_its_leader_has_been_silent_for_the_minimum_timeout() {
    peers.run(599);
    assertThat(grants(EQUAL_LOG, false)).isFalse();
    peers.run(1);
    assertThat(grants(EQUAL_LOG, false)).isTrue();
    assertThat(grants(EMPTY_LOG, false)).isFalse();
  }

  @Test
  void a_rival_with_an_equal_log_and_a_higher_name_must_ask_twice() {
    peers.run(MAX_TIMEOUT_MILLIS);
    assertThat(grants(EQUAL_LOG, false)).isFalse();
    assertThat(grants(EQUAL_LOG, true)).isTrue();
    assertThat(grants(LONGER_LOG, false)).isTrue();
  }

  @Test
  void each_timeout_discards_the_earlier_grants_and_refusals() {
    peers.run(MAX_TIMEOUT_MILLIS);
    grantFrom("n2", 3);
    peers.deliver("n4", new PreVoteResult(2, false, 3, "n4"));
    peers.run(MAX_TIMEOUT_MILLIS);
    assertThat(peers.take("n4", PreVoteRequest.class).getLast().wasRefused()).isFalse();
    grantFrom("n3", 3);
    assertThat(peers.state().role()).isEqualTo("follower");
    grantFrom("n2", 3);
    assertThat(peers.state().role()).isEqualTo("candidate");
  }

  @Test
  void grants_for_another_term_or_after_a_heartbeat_start_no_election() {
    peers.run(MAX_TIMEOUT_MILLIS);
    grantFrom("n2", 2);
    grantFrom("n3", 2);
    peers.deliver("n1", new AppendEntries(2, "n1", 1, 2, List.of(), 0));
    grantFrom("n2", 3);
    grantFrom("n3", 3);
    assertThat(peers.state().term()).isEqualTo(2);
  }

  @Test
  void a_node_learns_of_a_newer_term_from_a_result() {
    peers.run(MAX_TIMEOUT_MILLIS);
    peers.deliver("n2", new PreVoteResult(7, true, 3, "n2"));
    assertThat(peers.state().term()).isEqualTo(7);
  }

  @Test
  void a_deposed_leader_cannot_postpone_an_election() {
    peers.deliver("n2", new ExpectDelay(1, 10_000));
    peers.run(MAX_TIMEOUT_MILLIS);
    assertThat(peers.take("n3", PreVoteRequest.class)).isNotEmpty();
  }

  @Test
  void each_timeout_has_a_random_duration() {
    long firstMillis = peers.state().timeoutMillis();
    peers.run(MAX_TIMEOUT_MILLIS);
    assertThat(peers.state().timeoutMillis()).isBetween(600L, 1_200L).isNotEqualTo(firstMillis);
  }

  private boolean grants(Position lastEntry, boolean wasRefused) {
    peers.deliver("n2", new PreVoteRequest(3, lastEntry, EMPTY_LOG, wasRefused));
    return peers.take("n2", PreVoteResult.class).getFirst().voteGranted();
  }

  private void grantFrom(String peer, long term) {
    peers.deliver(peer, new PreVoteResult(2, true, term, peer));
  }
}
