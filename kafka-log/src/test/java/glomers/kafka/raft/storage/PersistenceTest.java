package glomers.kafka.raft.storage;

import static glomers.kafka.testing.Peer.peer;
import static glomers.kafka.testing.RaftRoles.LINGER_MILLIS;
import static glomers.kafka.testing.RaftRoles.MAX_TIMEOUT_MILLIS;
import static glomers.kafka.testing.Requests.publish;
import static glomers.kafka.testing.Requests.sendOf;
import static glomers.kafka.testing.Setup.raft;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.junit.Seeds;
import glomers.core.log.RaftView.ShownEntry;
import glomers.core.message.HeapSize;
import glomers.core.message.KafkaVerbs.OffsetMessage;
import glomers.core.message.KafkaVerbs.Send;
import glomers.core.message.KafkaVerbs.SendOk;
import glomers.core.node.RequestId;
import glomers.core.testing.ReleasedJournals;
import glomers.kafka.KafkaProgram;
import glomers.kafka.raft.RaftMessage.AppendEntries;
import glomers.kafka.raft.RaftMessage.Forward;
import glomers.kafka.raft.RaftMessage.RequestVoteResult;
import glomers.kafka.testing.Peer;
import glomers.kafka.testing.Scenario;
import glomers.kafka.testing.ScriptedNode;
import glomers.kafka.topics.Command;
import glomers.kafka.topics.Command.AdmitVoter;
import glomers.kafka.topics.Command.NoOp;
import glomers.kafka.topics.Command.Publish;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.IntNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Every field of the journal survives a restart, a compaction and a second restart. The node
 * receives no entry after the first restart, so nothing but its disk can have restored the state.
 *
 * <p>n0 is one of five nodes, and follows n1 in term 7. Its entries are of earlier terms.
 */
class PersistenceTest {

  /** What happens to the node between its last write and the test's assertions. */
  enum History {
    RESTART(0),
    COMPACTION_BETWEEN_RESTARTS(1),
    /** The second checkpoint is taken from the state that the first one has restored. */
    TWO_COMPACTIONS_BETWEEN_RESTARTS(2);

    private final int compactions;

    History(int compactions) {
      this.compactions = compactions;
    }
  }

  private static final long COMPACTION_CHECK_MILLIS = Storage.COMPACTION_CHECK_INTERVAL.toMillis();
  private static final Publish UNCOMMITTED = publish(sendOf("uncommitted", 0));

  private final ScriptedNode n0 =
      raft().nodes(5).withDisks().options("--segment-entries", "2").startOnly("n0");
  private Peer leader = peer("n1").inTerm(5);

  @ParameterizedTest
  @EnumSource
  void the_term_and_the_vote_survive(History history) {
    store();
    n0.receive("n1", leader.requestVote());

    play(history);

    assertThat(n0.raftState().term()).isEqualTo(7);
    n0.receive("n2", peer("n2").inTerm(7).withLogTerms(7).requestVote());
    n0.receive("n1", leader.requestVote());
    assertThat(n0.takeSentTo("n2", RequestVoteResult.class))
        .containsExactly(peer("n0").inTerm(7).voteAgainst("n2"));
    assertThat(n0.takeSentTo("n1", RequestVoteResult.class))
        .containsExactly(peer("n0").inTerm(7).voteFor("n1"));
  }

  @ParameterizedTest
  @EnumSource
  void every_entry_keeps_its_index_its_term_and_its_command(History history) {
    store(
        publish(sendOf("k", 7)),
        commit(Map.of("k", 3L)),
        AdmitVoter.joining("a"),
        AdmitVoter.founding("b"));
    List<ShownEntry> before = n0.raftState().log();

    play(history);

    assertThat(n0.raftState().log()).isEqualTo(before);
    winElectionWith("n2");
    n0.receive("n2", peer("n2").inTerm(8).rejection());
    n0.runMillis(LINGER_MILLIS);
    assertThat(n0.takeSentTo("n2", AppendEntries.class).getLast().entries())
        .isEqualTo(leader.inTerm(8).appending(new NoOp()).log());
  }

  @ParameterizedTest
  @EnumSource
  void an_overwritten_entry_stays_deleted(History history) {
    n0.receive("n2", peer("n2").withLogTerms(2, 2, 2, 2, 2, 2).entriesFrom(1));
    store();

    play(history);

    assertThat(n0.raftState().log()).map(ShownEntry::term).containsExactly(5L, 5L, 6L, 6L);
  }

  @ParameterizedTest
  @EnumSource
  void committed_messages_keep_their_keys_and_offsets_and_the_others_stay_hidden(History history) {
    store(publish(sendOf("a", 7)), publish(sendOf("b", 8)), publish(sendOf("a", 9)));

    play(history);

    assertThat(n0.messages("a")).containsExactly(7, 9);
    assertThat(n0.poll("a")).map(OffsetMessage::offset).containsExactly(0L, 2L);
    assertThat(n0.messages("b")).containsExactly(8);
    assertThat(n0.messages("uncommitted")).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void the_offsets_of_consumers_survive(History history) {
    store(commit(Map.of("a", 3L, "b", 0L)), commit(Map.of("a", Long.MAX_VALUE)));

    play(history);

    assertThat(n0.committed("a", "b")).isEqualTo(Map.of("a", Long.MAX_VALUE, "b", 0L));
  }

  @Test
  void offsets_that_need_several_records_all_survive() {
    Map<String, Long> offsets = new HashMap<>();
    LongStream.range(0, 30).forEach(i -> offsets.put(i + "k".repeat(40_000), i));
    store(commit(offsets));

    play(History.COMPACTION_BETWEEN_RESTARTS);

    assertThat(n0.committed(offsets.keySet().toArray(String[]::new)).equals(offsets))
        .as("the offsets are equal; their keys are too long to print")
        .isTrue();
  }

  @ParameterizedTest
  @EnumSource
  void a_retry_gets_the_offset_of_the_original(History history) {
    n0.receive("n1", leader.heartbeat());
    n0.request(sendOf("k", 7));
    store(new NoOp(), n0.takeSentTo("n1", Forward.class).getFirst().command());

    play(history);

    assertThat(n0.requestAgain(sendOf("k", 7))).containsExactly(new SendOk(1));
  }

  @ParameterizedTest
  @EnumSource
  void the_duplicate_of_an_uncommitted_write_is_not_appended(History history) {
    store();

    play(history);

    winElectionWith("n2");
    assertThat(appends(new Forward(UNCOMMITTED, /* lastApplied= */ 0))).isFalse();
  }

  @Test
  void the_node_still_knows_which_requests_it_has_forgotten() {
    // A client with such a name displaces all recent requests.
    var id = new RequestId("c".repeat(4 << 20), /* msgId= */ 1, /* fingerprint= */ 0);
    Publish forgotten = publish(sendOf("k", 7));
    store(forgotten, new Publish(id, "k", IntNode.valueOf(8)));

    play(History.TWO_COMPACTIONS_BETWEEN_RESTARTS);

    winElectionWith("n2");
    assertThat(appends(new Forward(forgotten, /* lastApplied= */ 0))).isFalse();
    assertThat(appends(new Forward(publish(sendOf("k", 9)), /* lastApplied= */ 2))).isTrue();
  }

  @ParameterizedTest
  @EnumSource
  void a_peer_without_a_disk_stays_admitted(History history) {
    store(AdmitVoter.joining("n2@new"));

    play(history);

    winElectionWith("n2@new");
    assertThat(n0.raftState().role()).isEqualTo("leader");
  }

  @Test
  void a_checkpoint_takes_the_latest_term_and_later_records_follow_it() {
    store();
    n0.makeCompactionDue();
    n0.receive("n1", leader.committedUpTo(1).heartbeat());
    n0.runMillis(COMPACTION_CHECK_MILLIS);
    n0.receive("n1", leader.withLogTerms(5, 7).entriesFrom(2));

    n0.restart();

    assertThat(n0.raftState().term()).isEqualTo(7);
    assertThat(n0.raftState().commitIndex()).isEqualTo(1);
    assertThat(n0.raftState().log()).map(ShownEntry::term).containsExactly(5L, 7L);
  }

  @Test
  void a_repeated_vote_is_not_written_again() {
    n0.receive("n1", leader.requestVote());
    int bytes = n0.disk().journalBytes();

    n0.receive("n1", leader.requestVote());

    assertThat(n0.disk().journalBytes()).isEqualTo(bytes);
  }

  @Test
  void a_node_takes_a_checkpoint_before_the_journal_outgrows_the_memory_for_its_replay() {
    ScriptedNode alone = raft().withDisks().startOnly("n0");
    ArrayNode overHalfTheLimit = JsonNodeFactory.instance.arrayNode();
    LongStream.range(0, Storage.MAX_TAIL_HEAP_BYTES * 3 / 5 / HeapSize.CONTAINER_BYTES)
        .forEach(_ -> overHalfTheLimit.addArray());

    List<Integer> compactions = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      alone.request(new Send("k", overHalfTheLimit));
      alone.runMillis(COMPACTION_CHECK_MILLIS);
      compactions.add(alone.disk().compactions());
    }

    assertThat(compactions).as("only the second send exceeds the limit").containsExactly(0, 1, 1);
  }

  @Test
  void a_reused_message_id_with_a_new_value_does_not_replace_the_stored_message() {
    Scenario log = raft().nodes(1).withDisks().startWithoutWaiting();
    List<Long> offsets = new ArrayList<>();
    for (int message : new int[] {7, 8, 8}) {
      var send = log.cluster().ask("c1", /* msgId= */ 2, "n0", sendOf("k", message), SendOk.class);
      log.runMillis(1_000);
      offsets.add(send.reply().offset());
      log.cluster().crash("n0");
      log.cluster().restart("n0");
      log.runMillis(1_000);
    }
    assertThat(offsets.get(2)).as("asked again").isEqualTo(offsets.get(1));
    assertThat(log.poll("n0", "k")).map(OffsetMessage::offset).isEqualTo(offsets.subList(0, 2));
    assertThat(log.messages("n0", "k")).containsExactly(7, 8);
  }

  @Test
  void a_restarted_node_takes_no_checkpoint_until_it_has_applied_entries_again() {
    store(new NoOp());
    n0.restart();

    n0.makeCompactionDue();
    n0.runMillis(COMPACTION_CHECK_MILLIS);

    assertThat(n0.disk().compactions()).isZero();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"n1", "n2", "n3", "n5"}) // n2 ends in a torn record; n3 has tagged sources
  void a_journal_from_a_released_version_gives_the_same_replies(String node, @TempDir Path folder)
      throws IOException, InterruptedException {
    ReleasedJournals.assertAnswers(KafkaProgram::main, node, folder);
  }

  @Tag("seeded")
  @ParameterizedTest
  @ValueSource(strings = {"n1", "n5"}) // in formats 1 and 3
  void a_journal_that_has_lost_its_end_is_refused(String node, @TempDir Path folder)
      throws IOException, InterruptedException {
    ReleasedJournals.assertRefusesLostEnd(KafkaProgram::main, node, folder, Seeds.atMost(20));
  }

  @Test
  void a_released_snapshot_and_archive_open_before_and_after_their_conversion(@TempDir Path folder)
      throws IOException, InterruptedException {
    ReleasedJournals.assertAnswers(KafkaProgram::main, "n4", folder);
    assertThat(folder.resolve("n4.journal"))
        .content(StandardCharsets.UTF_8)
        .contains("\ncheckpoint ");
    ReleasedJournals.assertAnswersAgain(KafkaProgram::main, "n4", folder);
  }

  private static Command commit(Map<String, Long> offsets) {
    return new Command.CommitOffsets(
        new RequestId("c9", /* msgId= */ 2, offsets.hashCode()), offsets);
  }

  /**
   * Replicates the commands, followed by a no-op for each compaction and by a tail of two entries
   * that are never committed.
   */
  private void store(Command... commands) {
    leader =
        leader
            .appending(commands)
            .appending(new NoOp(), new NoOp())
            .inTerm(6)
            .appending(UNCOMMITTED, new NoOp())
            .inTerm(7)
            .committedUpTo(commands.length);
    n0.receive("n1", leader.entriesFrom(1));
  }

  private void play(History history) {
    n0.restart();
    assertThat(n0.raftState().term()).isEqualTo(leader.term());
    n0.receive("n1", leader.heartbeat()); // the journal does not store the commit index
    for (int i = 0; i < history.compactions; i++) {
      n0.makeCompactionDue();
      leader = leader.committedUpTo(leader.commitIndex() + 1);
      n0.receive("n1", leader.heartbeat());
      n0.runMillis(COMPACTION_CHECK_MILLIS);
      n0.restart();
    }
    assertThat(n0.disk().compactions()).isEqualTo(history.compactions);
    assertThat(n0.raftState().commitIndex()).isEqualTo(leader.commitIndex());
  }

  /** Lets n2 and n3 support n0 for term 8. */
  private void winElectionWith(String idOfN2) {
    n0.runMillis(MAX_TIMEOUT_MILLIS);
    n0.receive("n2", peer(idOfN2).inTerm(7).grantPreVote());
    n0.receive("n3", peer("n3").inTerm(7).grantPreVote());
    n0.receive("n2", peer(idOfN2).inTerm(8).voteFor("n0"));
    n0.receive("n3", peer("n3").inTerm(8).voteFor("n0"));
  }

  private boolean appends(Forward forward) {
    assertThat(n0.raftState().role()).isEqualTo("leader");
    int bytes = n0.disk().journalBytes();
    n0.receive("n2", forward);
    return n0.disk().journalBytes() > bytes;
  }
}
