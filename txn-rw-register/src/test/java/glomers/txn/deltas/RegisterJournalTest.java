package glomers.txn.deltas;

import static glomers.txn.Txns.json;
import static glomers.txn.Txns.read;
import static glomers.txn.Txns.start;
import static glomers.txn.Txns.w;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.script.ScriptedCluster;
import glomers.core.gossip.VersionVector;
import glomers.core.message.PeerMessage;
import glomers.core.message.TxnVerbs.Request;
import glomers.core.node.Context;
import glomers.core.node.Journal;
import glomers.core.node.NodeProgram;
import glomers.core.testing.ForwardingContext;
import glomers.txn.deltas.RegisterJournal.Merge;
import glomers.txn.deltas.RegisterJournal.Stage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RegisterJournalTest {

  /** Records that a node replays before those on its disk. */
  private final List<PeerMessage> planted = new ArrayList<>();

  private final List<PeerMessage> replayed = new ArrayList<>();

  private final ScriptedCluster cluster =
      ScriptedCluster.of(
          NodeProgram.of(
              Request.class,
              DeltaMessage.class,
              (context, options) -> new DeltaTxnNode(new ObservedContext(context), options)),
          2,
          1,
          "--data",
          "simulated");

  @ParameterizedTest
  @ValueSource(strings = {"n0", "n1"})
  void snapshots_keep_the_journal_short_at_the_writer_and_at_its_peer(String node) {
    for (int i = 0; i < 15; i++) {
      start(cluster, "n0", w("x", "'" + "v".repeat(100_000) + "'"));
      cluster.run(Duration.ofMillis(200));
    }
    restart(node);
    assertThat(replayed.size()).isBetween(1, 14);
  }

  @Test
  void a_large_delta_is_stored_in_several_records() {
    String value = "'" + "v".repeat(600_000) + "'";
    start(cluster, "n0", w("x", value), w("y", value));
    cluster.run(Duration.ofSeconds(1));
    restart("n1");
    assertThat(replayed.stream().filter(Stage.class::isInstance).count()).isEqualTo(2);
  }

  @Test
  void a_delta_that_a_crash_interrupted_has_no_effect() {
    planted.add(new Stage(List.of(new Version(json("'x'"), json("1"), 1, "interrupted"))));
    planted.add(new Stage(List.of(new Version(json("'y'"), json("2"), 1, "complete"))));
    planted.add(new Merge(1, new VersionVector(Map.of("complete", 1L))));
    restart("n0");
    assertThat(read(cluster, "n0", "x", "y")).containsExactly(json("null"), json("2"));
  }

  private void restart(String node) {
    cluster.crash(node);
    cluster.restart(node);
  }

  private final class ObservedContext extends ForwardingContext {
    ObservedContext(Context real) {
      super(real);
    }

    @Override
    public <R extends PeerMessage> Journal<R> journal(Class<R> type, Consumer<R> stored) {
      planted.stream().map(type::cast).forEach(stored);
      return super.journal(type, stored.andThen(replayed::add));
    }
  }
}
