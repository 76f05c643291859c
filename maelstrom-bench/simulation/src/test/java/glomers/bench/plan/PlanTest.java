package glomers.bench.plan;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.client.Invocation;
import glomers.bench.engine.Clock;
import glomers.bench.engine.Decisions;
import glomers.bench.fixture.BroadcastFixtures;
import glomers.bench.fixture.CounterFixtures;
import glomers.bench.fixture.Fixtures;
import glomers.bench.fixture.KafkaFixtures;
import glomers.bench.fixture.RegisterFixtures;
import glomers.bench.history.Operation;
import glomers.bench.json.Json;
import glomers.bench.junit.Seeds;
import glomers.bench.nemesis.FaultSpan;
import glomers.bench.network.Latency;
import glomers.bench.network.LinkFaults;
import glomers.bench.network.Network;
import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.node.ProgramSource;
import glomers.bench.options.TestOptions;
import glomers.bench.options.TestOptions.Adversity;
import glomers.bench.options.TestOptions.NemesisKind;
import glomers.bench.recording.RunRecord;
import glomers.bench.run.RunObserver;
import glomers.bench.run.RunSpec;
import glomers.core.node.NodeProgram;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

final class PlanTest {

  private static TestOptions stormy(String workload, int nodes, long seed) {
    return TestOptions.defaults(workload, nodes)
        .with(
            "--concurrency "
                + (nodes + 2)
                + " --time-limit 15 --rate 20 --recovery 3 --idle 2 --patience 0.5")
        .withAdversity(
            new Adversity(
                new Latency(30, Latency.Distribution.EXPONENTIAL),
                new LinkFaults(0.1, 0.1, 0.1, 0.1),
                Set.of(NemesisKind.values()),
                2,
                OptionalInt.empty()))
        .withSeed(seed);
  }

  static List<Arguments> programs() {
    return List.of(
        Arguments.of("echo", Fixtures.goodEcho()),
        Arguments.of("unique-ids", Fixtures.goodUniqueIds()),
        Arguments.of("broadcast", BroadcastFixtures.values()[0]),
        Arguments.of("g-counter", CounterFixtures.values()[0]),
        Arguments.of("kafka", KafkaFixtures.values()[0]),
        Arguments.of("txn-rw-register", RegisterFixtures.values()[0]));
  }

  private static RunRecord drawn(TestOptions options, NodeProgram<?, ?> program) {
    return new RunSpec(options, ProgramSource.of(program), List.of()).run(RunObserver.NONE);
  }

  private static RunRecord replayed(Plan plan, NodeProgram<?, ?> program) {
    return RunSpec.of(plan, ProgramSource.of(program)).run(RunObserver.NONE);
  }

  /** Returns the {@code init} and {@code topology} requests that the nodes receive. */
  private static List<String> setupRequests(Plan plan) {
    List<String> requests = new ArrayList<>();
    Network.Observer observer =
        (packet, fate, nowNanos) -> {
          String json = new String(packet.json(), StandardCharsets.UTF_8);
          if (fate == Fate.PENDING
              && (json.contains("\"init\"") || json.contains("\"topology\""))) {
            assertThat(packet.src()).matches("c\\d+");
            requests.add(json);
          }
        };
    RunSpec.of(plan, ProgramSource.of(BroadcastFixtures.values()[0])).run(observer::saw);
    return requests;
  }

  @Tag("integration")
  @Test
  void a_restarted_node_gets_only_init_but_older_plans_repeat_the_full_setup() {
    TestOptions options =
        TestOptions.defaults("broadcast", 3)
            .withAdversity(Adversity.NONE.withNemeses(Set.of(NemesisKind.KILL)));
    Plan plan =
        new RunSpec(options, ProgramSource.of(BroadcastFixtures.values()[0]), List.of()).toPlan();
    Plan old =
        plan.without(
            plan.decisions().keySet().stream()
                .filter(name -> name.kind() == Decisions.Kind.SETUP)
                .toList());
    List<String> requests = setupRequests(plan);
    assertThat(requests).hasSizeGreaterThan(6);
    assertThat(requests).filteredOn(json -> json.contains("\"topology\"")).hasSize(3);
    assertThat(setupRequests(old))
        .hasSizeGreaterThan(requests.size())
        .filteredOn(json -> json.contains("\"topology\""))
        .hasSizeGreaterThan(3);
  }

  /** After a timeout, a client continues under a new process number. */
  @ParameterizedTest
  @ValueSource(ints = {1, 3, 4, 1_000_000_000, Integer.MAX_VALUE})
  void a_plan_may_use_any_client_numbers(int number) {
    TestOptions options =
        TestOptions.defaults("broadcast", 3)
            .withAdversity(Adversity.NONE.withNemeses(Set.of(NemesisKind.KILL)));
    Plan plan =
        new Plan(
            Clock.VIRTUAL,
            options,
            List.of(),
            Map.of(0, "n0", number, "n1"),
            List.of(
                new PlannedOperation(2_000_000, 0, new Invocation("broadcast", Json.number(1))),
                new PlannedOperation(3_000_000, number, new Invocation("read", Json.nothing()))),
            List.of(new FaultSpan(NemesisKind.KILL, 1_000_000, 7_000_000_000L, List.of("n0"))),
            new TreeMap<>(),
            4_000_000,
            true);
    List<Operation> history = replayed(plan, BroadcastFixtures.values()[0]).history();
    assertThat(history.getFirst().isOk()).isFalse();
    assertThat(history).extracting(Operation::node).contains("n0", "n1", "n2");
    assertThat(history.stream().map(each -> each.process() + " " + each.node()).distinct())
        .hasSize((int) history.stream().map(Operation::process).distinct().count());
  }

  @Tag("integration")
  @ParameterizedTest
  @MethodSource("programs")
  void a_plan_read_from_its_file_reproduces_the_run_of_its_seed(
      String workload, NodeProgram<?, ?> program) {
    for (int nodes : new int[] {1, 2, 5}) {
      for (long seed = 1; seed <= Seeds.atMost(3); seed++) {
        TestOptions options = stormy(workload, nodes, seed);
        Plan plan = new RunSpec(options, ProgramSource.of(program), List.of()).toPlan();
        Plan read = PlanFile.read(PlanFile.write(plan));
        assertThat(read).isEqualTo(plan);
        RunRecord first = drawn(options, program);
        RunRecord again = replayed(read, program);
        assertThat(again.history()).isEqualTo(first.history());
        assertThat(again.faults()).isEqualTo(first.faults());
        assertThat(again.network().all()).isEqualTo(first.network().all());
        assertThat(again.timing().elapsedNanos()).isEqualTo(first.timing().elapsedNanos());
      }
    }
  }
}
