package glomers.bench.search;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.fixture.BroadcastFixtures;
import glomers.bench.fixture.CounterFixtures;
import glomers.bench.fixture.Fixtures;
import glomers.bench.fixture.RegisterFixtures;
import glomers.bench.network.Latency;
import glomers.bench.network.LinkFaults;
import glomers.bench.node.ProgramSource;
import glomers.bench.options.TestOptions;
import glomers.bench.options.TestOptions.Adversity;
import glomers.bench.options.TestOptions.Load;
import glomers.bench.options.TestOptions.NemesisKind;
import glomers.bench.run.DecisionName;
import glomers.bench.run.Plan;
import glomers.bench.run.PlannedOperation;
import glomers.bench.run.RunObserver;
import glomers.bench.run.SeedTest;
import glomers.core.node.NodeProgram;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

final class ShrinkerTest {

  /** As long as it takes: a busy machine must not end it early. */
  private static final int MAX_SECONDS = Integer.MAX_VALUE;

  private static SeedTest test(String workload, NodeProgram<?, ?> program, NemesisKind... nemeses) {
    TestOptions options =
        TestOptions.defaults(workload, 4)
            .withLoad(new Load(8, 10, 20, 10))
            .withAdversity(
                new Adversity(
                    new Latency(20, Latency.Distribution.EXPONENTIAL),
                    new LinkFaults(0.1, 0.1, 0.1),
                    Set.of(nemeses),
                    2,
                    OptionalInt.empty()));
    return new SeedTest(options, ProgramSource.of(program), List.of());
  }

  private static SeedTest firstFailure(SeedTest test) {
    return LongStream.rangeClosed(1, 20)
        .mapToObj(test::withSeed)
        .filter(failed -> Shrinker.decisive(SeedRun.of(failed, Repetition.NEVER)).isPresent())
        .findFirst()
        .orElseThrow();
  }

  private static Shrunk shrunk(SeedTest test) {
    return Shrinker.shrink(firstFailure(test), MAX_SECONDS, tried -> {}).orElseThrow();
  }

  static List<Arguments> broken() {
    return List.of(
        Arguments.of(test("broadcast", BroadcastFixtures.GOSSIPS_WITHOUT_RETRY), 1, 2),
        Arguments.of(test("broadcast", BroadcastFixtures.NEVER_GOSSIPS), 1, 2),
        Arguments.of(test("broadcast", BroadcastFixtures.INVENTS), 2, 1),
        Arguments.of(test("g-counter", CounterFixtures.GOSSIPS_SUMS), 3, 2),
        Arguments.of(test("txn-rw-register", RegisterFixtures.LOCAL), 3, 2),
        Arguments.of(
            test("unique-ids", Fixtures.idsThatRepeatAfterRestart(), NemesisKind.KILL), 3, 3));
  }

  @Tag("thorough")
  @Test
  void a_storm_of_messages_is_broken_off_and_made_no_smaller() {
    SeedTest storm = test("broadcast", BroadcastFixtures.PASSES_ON_FOR_EVER);
    SeedRun run = SeedRun.of(storm, Repetition.NEVER, RunObserver.NONE);
    assertThat(run.judgement().reasons().getFirst()).contains("Message storm", "in the cycle");
    assertThat(run.record().failure().orElseThrow().sentence())
        .startsWith("the simulation was aborted");
    assertThat(Shrinker.shrink(storm, MAX_SECONDS, tried -> {})).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("broken")
  void a_failure_becomes_a_handful_of_operations_and_shows_the_same_anomaly(
      SeedTest test, int operations, int nodes) {
    Shrunk shrunk = shrunk(test);
    assertThat(shrunk.isMinimal()).isTrue();
    assertThat(Shrinker.first(shrunk.run(), shrunk.anomaly().kind())).contains(shrunk.anomaly());
    assertThat(shrunk.plan().operations()).hasSizeLessThanOrEqualTo(operations);
    assertThat(shrunk.plan().options().nodes()).hasSizeLessThanOrEqualTo(nodes);
    assertThat(shrunk.trace().hasLines()).isTrue();
  }

  @Tag("thorough")
  @ParameterizedTest
  @MethodSource("broken")
  void nothing_more_can_be_taken_away_from_it(SeedTest test, int operations, int nodes) {
    Shrunk shrunk = shrunk(test);
    Plan plan = shrunk.plan();
    for (Plan smaller : smallerByOne(plan)) {
      SeedRun run = SeedRun.of(SeedTest.of(smaller, test.program()), Repetition.NEVER);
      assertThat(Shrinker.first(run, shrunk.anomaly().kind()))
          .as("%s of %s", smaller, plan)
          .isEmpty();
    }
  }

  @Tag("thorough")
  @Test
  void who_has_no_time_for_a_long_run_is_not_kept_waiting() {
    SeedTest test = test("unique-ids", Fixtures.idsThatRepeatAfterRestart(), NemesisKind.KILL);
    SeedTest longTest =
        new SeedTest(
            test.options().withLoad(new Load(8, 1_000, 20, 10)), test.program(), List.of());
    SeedTest failure = firstFailure(longTest);
    List<Plan> tried = new CopyOnWriteArrayList<>();
    assertThat(Shrinker.shrink(failure, 0, tried::add)).isEmpty();
    assertThat(tried).as("not even the whole run is repeated").isEmpty();
  }

  private static List<Plan> smallerByOne(Plan plan) {
    List<Plan> smaller = new ArrayList<>();
    for (String node : plan.options().nodes()) {
      List<String> rest = new ArrayList<>(plan.options().nodes());
      rest.remove(node);
      if (!rest.isEmpty()) {
        smaller.add(plan.withNodes(rest));
      }
    }
    plan.clients()
        .keySet()
        .forEach(client -> smaller.add(plan.withClients(other -> !other.equals(client))));
    for (PlannedOperation operation : plan.operations()) {
      List<PlannedOperation> rest = new ArrayList<>(plan.operations());
      rest.remove(operation);
      smaller.add(plan.withOperations(rest));
    }
    plan.faults()
        .forEach(fault ->
            smaller.add(
                plan.withFaults(
                    plan.faults().stream().filter(other -> !other.equals(fault)).toList())));
    for (DecisionName decision : plan.decisions().keySet()) {
      smaller.add(plan.without(List.of(decision)));
    }
    return smaller;
  }

  @Test
  void the_same_failure_becomes_the_same_run_each_time() {
    SeedTest test = test("broadcast", BroadcastFixtures.GOSSIPS_WITHOUT_RETRY);
    assertThat(shrunk(test).plan()).isEqualTo(shrunk(test).plan());
  }

  @Test
  void many_losses_become_one_cut() {
    SeedTest test = test("broadcast", BroadcastFixtures.GIVES_UP);
    TestOptions options = test.options();
    Adversity adversity =
        new Adversity(Latency.NONE, new LinkFaults(0.4, 0, 0), Set.of(), 10, OptionalInt.empty());
    Shrunk shrunk =
        shrunk(new SeedTest(options.withAdversity(adversity), test.program(), List.of()));
    assertThat(shrunk.takenAway().getFirst()).isEqualTo("2 nodes, 2 operations, 1 fault");
    assertThat(shrunk.text()).contains("  Without this fault, the same run passes.");
  }

  @Test
  void a_valid_run_has_nothing_to_make_smaller() {
    SeedTest valid = test("broadcast", BroadcastFixtures.GOOD).withSeed(1);
    assertThat(Shrinker.shrink(valid, MAX_SECONDS, tried -> {})).isEqualTo(Optional.empty());
  }
}
