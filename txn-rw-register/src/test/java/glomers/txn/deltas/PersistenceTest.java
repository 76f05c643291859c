package glomers.txn.deltas;

import static glomers.core.testing.Errors.assertError;
import static glomers.txn.Txns.clusterOf;
import static glomers.txn.Txns.driverOf;
import static glomers.txn.Txns.r;
import static glomers.txn.Txns.readTexts;
import static glomers.txn.Txns.txn;
import static glomers.txn.Txns.valuesAt;
import static glomers.txn.Txns.w;
import static glomers.txn.deltas.Deltas.deltaOf;
import static glomers.txn.deltas.Deltas.stateOf;
import static glomers.txn.deltas.Deltas.vectorOf;
import static glomers.txn.deltas.Deltas.version;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.junit.Seeds;
import glomers.bench.script.ScriptedCluster;
import glomers.core.message.ErrorCode;
import glomers.core.message.Message;
import glomers.core.message.TxnVerbs.Txn;
import glomers.core.message.TxnVerbs.TxnOk;
import glomers.core.message.WireSize;
import glomers.core.node.Journal;
import glomers.core.testing.NodeDriver;
import glomers.core.testing.ReleasedJournals;
import glomers.txn.TxnProgram;
import glomers.txn.deltas.RegisterJournal.Commit;
import glomers.txn.deltas.RegisterJournal.Entry;
import glomers.txn.deltas.RegisterJournal.Merge;
import glomers.txn.deltas.RegisterJournal.Stage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Restarts a node from its journal. The node has no peer that could make up for a loss. */
final class PersistenceTest {

  private static final Version REMOTE = version("n1@a", w("remote", "1"), /* time= */ 900);

  /** Appears only in the version vector, because {@link #REMOTE} has superseded it. */
  private static final Version OVERWRITTEN = version("n1@old", w("remote", "0"), /* time= */ 800);

  /** The size of a request that writes an empty string. */
  private static final int REQUEST_BYTES =
      "{'src':'c1','dest':'n0','body':{'type':'txn','msg_id':7,'txn':[['w','x','']]}}".length()
          + 21 * WireSize.TOKEN_BYTES;

  private final NodeDriver node = driverOf("deltas", "n0", /* nodes= */ 2, "--data", "simulated");

  @Test
  void the_versions_and_the_vector_survive_a_restart_a_compaction_and_a_second_restart() {
    String self = node.context().incarnation();
    Version x = version(self, w("x", "2"), /* time= */ 901);
    Version y = version(self, w("y", "3"), /* time= */ 901);
    Delta expected = new Delta(List.of(x, y, REMOTE), vectorOf(x, REMOTE, OVERWRITTEN));
    node.receiveReply("n1", new Delta(List.of(REMOTE), vectorOf(REMOTE, OVERWRITTEN)));
    node.ask(txn(w("x", "2"), w("y", "3")));

    node.restart();
    assertThat(stateOf(node)).isEqualTo(expected);

    compactAndRestart();
    assertThat(stateOf(node)).isEqualTo(expected);
  }

  @ParameterizedTest(name = "{0} compactions")
  @ValueSource(ints = {0, 1})
  void the_clock_survives_although_the_wall_clock_jumps_back(int compactions) {
    node.setWallClockMillis(5_000);
    node.ask(txn(w("x", "1")));
    node.setWallClockMillis(0);
    node.restart();
    IntStream.range(0, compactions).forEach(_ -> compactAndRestart());
    node.ask(txn(w("x", "2")));

    assertThat(((Delta) stateOf(node)).versions()).map(Version::time).containsExactly(5_001L);
  }

  @ParameterizedTest(name = "{0} compactions")
  @ValueSource(ints = {0, 1, 2})
  void a_retry_after_a_restart_does_not_overwrite_a_newer_value(int compactions) {
    Message<?> first = node.submit(txn(w("x", "1")));
    node.ask(txn(w("x", "2")));
    node.restart();
    IntStream.range(0, compactions).forEach(_ -> compactAndRestart());

    assertError(node.retry(first), ErrorCode.TIMEOUT); // the journal stores no replies
    assertThat(valuesAt(node, "x")).containsExactly("2");
  }

  @Test
  void a_snapshot_includes_the_transaction_that_causes_it_and_the_id_of_that_transaction() {
    List<Message<?>> requests = new ArrayList<>();
    node.compactDuring(() -> requests.add(node.submit(txn(w("x", "1")))));
    node.restart();

    assertError(node.retry(requests.getFirst()), ErrorCode.TIMEOUT);
    assertThat(valuesAt(node, "x")).containsExactly("1");
  }

  @Test
  void a_node_without_clients_compacts_after_a_merge() {
    node.compactDuring(() -> node.receiveReply("n1", deltaOf(REMOTE)));
    node.restart();

    assertThat(stateOf(node)).isEqualTo(deltaOf(REMOTE));
  }

  @Test
  void a_large_delta_and_a_large_snapshot_are_restored_from_several_records() {
    String padding = text('v', (int) WireSize.MAX_MESSAGE_BYTES);
    node.receiveReply(
        "n1",
        deltaOf(
            REMOTE,
            version("n1@a", w("padding", padding), /* time= */ 901),
            version("n1@a", w("last", "2"), /* time= */ 902)));
    assertThat(valuesAt(node, "remote", "last")).containsExactly("1", "2");
    node.restart();
    compactAndRestart();

    assertThat(node.replayed().stream().filter(Stage.class::isInstance).count()).isEqualTo(3);
    assertThat(valuesAt(node, "remote", "last")).containsExactly("1", "2");
  }

  @Test
  void the_pages_of_a_delta_that_a_crash_interrupted_have_no_effect() {
    Stage interrupted = new Stage(List.of(version("n1@b", w("x", "1"), /* time= */ 1)));
    Journal<Entry> journal = node.context().journal(Entry.class, _ -> {});
    journal.replace(
        List.of(
            interrupted,
            new Stage(List.of(REMOTE)),
            new Merge(/* chunks= */ 1, vectorOf(REMOTE)),
            interrupted));
    node.restart();

    assertThat(stateOf(node)).isEqualTo(deltaOf(REMOTE));
  }

  @ParameterizedTest
  @ValueSource(strings = {"n1", "n2", "n5"}) // the last record of n2 is incomplete
  void a_journal_from_a_released_version_gives_the_same_replies(String node, @TempDir Path folder)
      throws IOException, InterruptedException {
    ReleasedJournals.assertAnswers(TxnProgram::main, node, folder);
  }

  @Tag("seeded")
  @ParameterizedTest
  @ValueSource(strings = {"n1", "n5"}) // in formats 1 and 3
  void a_journal_that_has_lost_its_end_is_refused(String node, @TempDir Path folder)
      throws IOException, InterruptedException {
    ReleasedJournals.assertRefusesLostEnd(TxnProgram::main, node, folder, Seeds.atMost(20));
  }

  @Tag("integration")
  @Test
  void the_largest_transaction_survives_a_full_restart_and_a_larger_one_is_rejected() {
    ScriptedCluster cluster = clusterOf("deltas", /* nodes= */ 2, "--data", "simulated");
    cluster.run(Duration.ofSeconds(2));
    int chars = WireSize.MAX_REQUEST_BYTES - REQUEST_BYTES;
    var refused =
        cluster.ask(
            "c1",
            /* msgId= */ 7,
            "n0",
            new Txn(List.of(w("x", text('b', chars + 1)))),
            TxnOk.class);
    assertThat(refused.error().text()).contains("9437184 bytes", "9437185");
    assertThat(readTexts(cluster, "n0", "x")).containsExactly("null");

    String largest = text('a', chars);
    var taken =
        cluster.ask("c1", /* msgId= */ 8, "n0", new Txn(List.of(w("x", largest))), TxnOk.class);
    cluster.run(Duration.ofSeconds(1));
    assertThat(taken.isOk()).isTrue();
    assertThat(readTexts(cluster, "n1", "x").equals(List.of(largest))).isTrue();

    cluster.names().forEach(cluster::crash);
    cluster.names().forEach(cluster::restart);
    cluster.run(Duration.ofSeconds(1));
    for (String node : cluster.names()) {
      assertThat(readTexts(cluster, node, "x").equals(List.of(largest))).as(node).isTrue();
    }
    // Imitate a new test on the same folder, whose client reuses the name and msg_id.
    var next = cluster.ask("c1", /* msgId= */ 8, "n0", new Txn(List.of(r("y"))), TxnOk.class);
    cluster.run(Duration.ofSeconds(1)); // the reply waits for the compaction of the journal
    assertThat(next.reply().txn()).containsExactly(r("y", "null"));
  }

  private static String text(char character, int length) {
    return '"' + String.valueOf(character).repeat(length) + '"';
  }

  /** Compacts without a write. A read-only transaction also checks the journal's length. */
  private void compactAndRestart() {
    node.compactDuring(() -> node.ask(txn(r("x"))));
    node.restart();
    assertThat(node.replayed()).noneMatch(Commit.class::isInstance);
  }
}
