package glomers.bench.run;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.checker.RuleSet;
import glomers.bench.fixture.BroadcastFixtures;
import glomers.bench.fixture.RunAssertions;
import glomers.bench.history.Operation;
import glomers.bench.junit.Seeds;
import glomers.bench.network.Latency;
import glomers.bench.network.LinkFaults;
import glomers.bench.network.MessageJournal;
import glomers.bench.network.TracedMessage;
import glomers.bench.node.ProgramSource;
import glomers.bench.options.TestOptions;
import glomers.bench.options.TestOptions.NemesisKind;
import glomers.bench.recording.RunRecord;
import glomers.bench.verdict.Validity;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class BroadcastFixturesTest {

  private static final TestOptions CALM =
      TestOptions.defaults("broadcast", 5)
          .with("--concurrency 5 --time-limit 20 --rate 10")
          .withAdversity(
              new TestOptions.Adversity(
                  new Latency(10, Latency.Distribution.CONSTANT),
                  LinkFaults.NONE,
                  Set.of(),
                  10,
                  OptionalInt.empty()));
  private static final TestOptions SHORT = CALM.with("--time-limit 5 --recovery 3");

  private static final TestOptions PARTITIONED =
      CALM.withAdversity(
          new TestOptions.Adversity(
              CALM.adversity().latency(),
              LinkFaults.NONE,
              Set.of(NemesisKind.PARTITION),
              5,
              OptionalInt.empty()));

  @Tag("integration")
  @Test
  void a_correct_broadcast_is_valid_under_partitions_loss_and_duplication() {
    TestOptions options =
        CALM.withAdversity(
            new TestOptions.Adversity(
                new Latency(50, Latency.Distribution.EXPONENTIAL),
                new LinkFaults(0.2, 0.2, 0.2),
                Set.of(NemesisKind.PARTITION, NemesisKind.PAUSE),
                3,
                OptionalInt.empty()));
    for (long seed = 0; seed < Seeds.atMost(10); seed++) {
      RunAssertions run =
          RunAssertions.of(options.withSeed(seed).withMaxStale(3), BroadcastFixtures.GOOD)
              .assertValid();
      assertThat((int) run.verdict().results().get("stale").get("checked-read-count")).isPositive();
    }
  }

  @Tag("integration")
  @Test
  void nodes_that_gossip_only_when_idle_violate_the_staleness_bound() {
    TestOptions busy = CALM.with("--concurrency 5 --time-limit 20 --rate 200 --recovery 10");
    RunAssertions.of(busy, BroadcastFixtures.TELLS_ONLY_WHEN_IDLE).assertValid();
    RunAssertions run =
        RunAssertions.of(busy.withMaxStale(3), BroadcastFixtures.TELLS_ONLY_WHEN_IDLE)
            .assertInvalid();
    assertThat(run.types()).containsExactly("stale-read");
  }

  @Tag("integration")
  @Test
  void a_restarted_node_that_never_catches_up_serves_stale_reads() {
    TestOptions killed =
        CALM.withAdversity(
            new TestOptions.Adversity(
                CALM.adversity().latency(),
                LinkFaults.NONE,
                Set.of(NemesisKind.KILL),
                5,
                OptionalInt.of(1)));
    RunAssertions.of(killed.withMaxStale(3), BroadcastFixtures.GOOD).assertValid();
    RunAssertions run =
        RunAssertions.of(killed.withMaxStale(3), BroadcastFixtures.GOSSIPS_WITHOUT_RETRY);
    assertThat(run.types()).contains("stale-read");
  }

  @Test
  void values_do_not_reach_other_nodes_without_gossip() {
    RunAssertions run = RunAssertions.of(CALM, BroadcastFixtures.NEVER_GOSSIPS).assertInvalid();
    assertThat(run.types()).contains("incomplete-node");
    assertThat(run.reasons()).anyMatch(reason -> reason.contains("still lacks"));
  }

  @Tag("integration")
  @Test
  void values_that_only_the_first_node_lacks_are_lost_under_maelstrom_rules() {
    RunAssertions run =
        RunAssertions.of(
            CALM.withSeed(1).withRules(RuleSet.MAELSTROM), BroadcastFixtures.SPARES_THE_FIRST_NODE);

    assertThat(run.verdict().validity()).isEqualTo(Validity.INVALID);
    assertThat(run.reasons().getFirst()).contains("is lost: ", "n0 still lacks it");
  }

  @Tag("integration")
  @Test
  void link_faults_stop_when_the_recovery_phase_begins() {
    TestOptions lossy =
        CALM.withAdversity(
            new TestOptions.Adversity(
                CALM.adversity().latency(),
                new LinkFaults(0.5, 0.5, 0.5, 0.5),
                Set.of(),
                5,
                OptionalInt.empty()));
    var journal = new MessageJournal();
    RunRecord result =
        new RunSpec(lossy, ProgramSource.of(BroadcastFixtures.GOOD), List.of())
            .run(RunObserver.NONE, journal);
    long healedNanos =
        result.history().stream()
            .filter(operation -> !operation.isFinal())
            .mapToLong(Operation::completedNanos)
            .reduce(lossy.load().timeLimitSeconds() * 1_000_000_000L, Math::max);
    assertThat(journal.messages(result.timing().beganNanos()))
        .filteredOn(message -> message.sentNanos() > healedNanos)
        .hasSizeGreaterThan(20)
        .noneMatch(message -> message.fate() == TracedMessage.Fate.LOST || message.isCopy());
  }

  @Test
  void gossip_without_retry_is_valid_without_faults_and_incomplete_after_a_partition() {
    RunAssertions.of(CALM, BroadcastFixtures.GOSSIPS_WITHOUT_RETRY).assertValid();
    RunAssertions run =
        RunAssertions.of(PARTITIONED, BroadcastFixtures.GOSSIPS_WITHOUT_RETRY).assertInvalid();
    assertThat(run.types()).contains("incomplete-node").doesNotContain("invented");
  }

  @Test
  void a_forgotten_value_is_reported_as_lost() {
    RunAssertions run = RunAssertions.of(SHORT, BroadcastFixtures.FORGETS);
    assertThat(run.types()).contains("lost");
    assertThat(run.reasons()).anyMatch(reason -> reason.startsWith("lost: value 0 is lost: "));
  }

  @Test
  void an_invented_value_is_reported() {
    RunAssertions run = RunAssertions.of(SHORT, BroadcastFixtures.INVENTS);
    assertThat(run.types()).containsExactly("invented");
    assertThat(run.reasons().getFirst())
        .contains("invented by n", "although no client had broadcast");
  }

  @Tag("integration")
  @Test
  void a_read_of_the_same_node_detects_a_value_that_was_acknowledged_but_not_stored() {
    RunAssertions run = RunAssertions.of(CALM, BroadcastFixtures.ANSWERS_BEFORE_IT_HAS_STORED);
    assertThat(run.types()).containsExactly("acknowledged-not-stored");
  }
}
