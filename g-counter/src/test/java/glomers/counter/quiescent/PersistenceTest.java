package glomers.counter.quiescent;

import static glomers.core.testing.Errors.assertError;
import static glomers.counter.Counters.clusterOf;
import static glomers.counter.Counters.driverOf;
import static glomers.counter.Counters.readAll;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.junit.Seeds;
import glomers.bench.script.ScriptedCluster;
import glomers.core.crdt.GCounter;
import glomers.core.message.CounterVerbs.Add;
import glomers.core.message.CounterVerbs.AddOk;
import glomers.core.message.CounterVerbs.Read;
import glomers.core.message.CounterVerbs.ReadOk;
import glomers.core.message.ErrorCode;
import glomers.core.message.Message;
import glomers.core.testing.NodeDriver;
import glomers.core.testing.ReleasedJournals;
import glomers.counter.CounterProgram;
import glomers.counter.quiescent.CounterJournal.Added;
import glomers.counter.quiescent.QuiescentNode.Gossip;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Restarts a node from its journal. The node has no peer that could make up for a loss. */
final class PersistenceTest {

  private static final Duration LONG = Duration.ofSeconds(30);

  private final NodeDriver node =
      driverOf("quiescent", "n0", /* nodes= */ 2, "--data", "simulated");

  @Test
  void each_slot_keeps_its_name_and_sum_through_a_restart_a_compaction_and_a_second_restart() {
    GCounter expected = GCounter.ZERO;
    for (int incarnation = 0; incarnation < 2; incarnation++) {
      expected = expected.plus(node.context().incarnation(), 11);
      node.ask(new Add(5));
      node.ask(new Add(6));
      node.restart();
      assertThat(slots()).isEqualTo(expected);
    }

    compactAndRestart();
    assertThat(slots()).isEqualTo(expected);
  }

  @Test
  void a_retry_counts_once_after_a_restart_and_after_any_number_of_compactions() {
    Message<?> add = node.submit(new Add(5));
    node.restart();
    assertThat(node.retry(add)).isEqualTo(new AddOk());

    for (int compaction = 0; compaction < 2; compaction++) {
      compactAndRestart();
      assertError(node.retry(add), ErrorCode.TIMEOUT); // a snapshot stores no replies
      assertThat(node.ask(new Read())).isEqualTo(new ReadOk(5));
    }
  }

  @Test
  void a_snapshot_includes_the_add_that_causes_it_and_the_id_of_that_add() {
    List<Message<?>> adds = new ArrayList<>();
    node.compactDuring(() -> adds.add(node.submit(new Add(5))));
    node.restart();

    assertError(node.retry(adds.getFirst()), ErrorCode.TIMEOUT);
    assertThat(node.ask(new Read())).isEqualTo(new ReadOk(5));
  }

  @Test
  void an_add_after_a_snapshot_raises_the_slot_in_that_snapshot() {
    node.compactDuring(() -> node.ask(new Add(5)));
    node.ask(new Add(6));
    node.restart();

    assertThat(node.ask(new Read())).isEqualTo(new ReadOk(11));
  }

  @Test
  void a_refused_add_is_not_acknowledged_after_a_compaction() {
    Message<?> refused = node.submit(new Add(-1));
    compactAndRestart();

    assertError(node.retry(refused), ErrorCode.TIMEOUT);
  }

  @Test
  void with_a_disk_the_largest_sum_survives_a_full_restart_and_a_further_add_is_rejected() {
    ScriptedCluster stored = clusterOf("quiescent", /* nodes= */ 2, "--data", "simulated");
    long half = Long.MAX_VALUE / 2;
    // The second iteration imitates a new test, whose client reuses the name and msg_id.
    for (long delta : List.of(half, half + 1)) {
      var taken = stored.ask("c1", /* msgId= */ 1, "n0", new Add(delta), AddOk.class);
      stored.run(LONG);
      assertThat(taken.isOk()).isTrue();
      stored.names().forEach(stored::crash);
      stored.names().forEach(stored::restart);
      stored.run(LONG);
    }
    assertThat(readAll(stored)).containsOnly(Long.MAX_VALUE);
    var refused = stored.ask("c1", /* msgId= */ 2, "n1", new Add(1), AddOk.class);
    assertThat(refused.error().is(ErrorCode.PRECONDITION_FAILED)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"n1", "n2", "n5"}) // the last record of n2 is incomplete
  void a_journal_from_a_released_version_gives_the_same_replies(String node, @TempDir Path folder)
      throws IOException, InterruptedException {
    ReleasedJournals.assertAnswers(CounterProgram::main, node, folder);
  }

  @Tag("seeded")
  @ParameterizedTest
  @ValueSource(strings = {"n1", "n5"}) // in formats 1 and 3
  void a_journal_that_has_lost_its_end_is_refused(String node, @TempDir Path folder)
      throws IOException, InterruptedException {
    ReleasedJournals.assertRefusesLostEnd(CounterProgram::main, node, folder, Seeds.atMost(20));
  }

  /** Compacts without changing the counter. Only an add checks the journal's length. */
  private void compactAndRestart() {
    node.compactDuring(() -> node.ask(new Add(0)));
    node.restart();
    assertThat(node.replayed()).noneMatch(Added.class::isInstance);
  }

  /** Returns the slots as a peer would receive them. */
  private GCounter slots() {
    node.advance(Duration.ofSeconds(1));
    return ((Gossip) node.takeSent().getLast().body()).counter();
  }
}
