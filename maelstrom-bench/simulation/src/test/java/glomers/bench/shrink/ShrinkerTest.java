package glomers.bench.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.checker.Anomaly;
import glomers.bench.fixture.BroadcastFixtures;
import glomers.bench.fixture.BuggyNodes;
import glomers.bench.fixture.CounterFixtures;
import glomers.bench.fixture.Explanations;
import glomers.bench.fixture.Fixtures;
import glomers.bench.fixture.ImitatedProcesses;
import glomers.bench.fixture.RegisterFixtures;
import glomers.bench.fixture.Runs;
import glomers.bench.fixture.SetFixtures;
import glomers.bench.fixture.SmallNode;
import glomers.bench.json.Json;
import glomers.bench.network.Latency;
import glomers.bench.network.LinkFaults;
import glomers.bench.node.Guest;
import glomers.bench.node.ProgramSource;
import glomers.bench.options.TestOptions;
import glomers.bench.options.TestOptions.Adversity;
import glomers.bench.options.TestOptions.NemesisKind;
import glomers.bench.plan.DecisionName;
import glomers.bench.plan.Plan;
import glomers.bench.plan.PlannedOperation;
import glomers.bench.run.RunSpec;
import glomers.bench.runner.Policy;
import glomers.bench.seed.CheckedRun;
import glomers.bench.seed.Repetition;
import glomers.bench.verdict.Validity;
import glomers.core.node.NodeProgram;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

final class ShrinkerTest {

  private static RunSpec test(String workload, NodeProgram<?, ?> program, NemesisKind... nemeses) {
    TestOptions options =
        TestOptions.defaults(workload, 4)
            .with("--concurrency 8 --time-limit 10 --rate 20")
            .withAdversity(
                new Adversity(
                    new Latency(20, Latency.Distribution.EXPONENTIAL),
                    new LinkFaults(0.1, 0.1, 0.1),
                    Set.of(nemeses),
                    2,
                    OptionalInt.empty()));
    return new RunSpec(options, ProgramSource.of(program), List.of());
  }

  private static RunSpec firstFailure(RunSpec test) {
    return LongStream.rangeClosed(1, 20)
        .mapToObj(test::withSeed)
        .filter(failed -> CheckedRun.of(failed, Repetition.NEVER).verdict().validity().isFailure())
        .findFirst()
        .orElseThrow();
  }

  private static Shrunk shrunk(RunSpec test) {
    return Runs.shrink(firstFailure(test)).orElseThrow();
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

  /**
   * Forwards new values to the half of its peers that follow it, which is nobody among two nodes.
   */
  private static ProgramSource ring(boolean resends) {
    return SmallNode.program(node -> {
      Set<JsonNode> values = new LinkedHashSet<>();
      Runnable forward =
          () -> {
            for (int step = 1; step <= node.others.size() / 2; step++) {
              node.send(
                  node.all.get((node.all.indexOf(node.name) + step) % node.all.size()),
                  "gossip",
                  "values",
                  values);
            }
          };
      node.on("read", read -> read.reply("messages", values));
      node.on(
          "broadcast",
          request -> {
            values.add(request.get("message"));
            forward.run();
            request.reply();
          });
      node.on(
          "gossip",
          gossip -> {
            if (values.addAll(gossip.get("values").valueStream().toList())) {
              forward.run();
            }
          });
      if (resends) {
        node.every(500, forward);
      }
    });
  }

  @Tag("integration")
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_program_that_relies_on_its_node_count_passes_the_shrunk_plan_once_it_is_fixed(
      boolean asProcesses) {
    TestOptions options =
        TestOptions.defaults("broadcast", 5)
            .with(
                "--time-limit 1 --rate 6 --recovery 2 --nemesis partition --nemesis-interval 100");
    ProgramSource buggy = asProcesses ? new ImitatedProcesses(ring(false), 0, false) : ring(false);

    Plan plan = shrunk(new RunSpec(options, buggy, List.of())).plan();

    assertThat(plan.options().nodes()).hasSize(3);
    assertThat(Runs.summary(RunSpec.of(plan, ring(true))).isValid()).isTrue();
  }

  @Test
  void a_smaller_cluster_that_the_simulator_refuses_does_not_end_shrinking() {
    ProgramSource needsThreeNodes =
        SmallNode.program(node -> {
          BuggyNodes.neverResends(node);
          node.on("broadcast", _ -> node.exit("not implemented"));
          node.on(
              "topology",
              request -> {
                if (node.all.size() < 3) {
                  throw new Guest.Unsupported("it computes for too long");
                }
                request.reply();
              });
        });

    Plan plan =
        shrunk(new RunSpec(TestOptions.defaults("broadcast", 3), needsThreeNodes, List.of()))
            .plan();

    assertThat(plan.options().nodes()).hasSize(3);
    assertThat(plan.operations()).hasSize(1);
  }

  @Tag("integration")
  @ParameterizedTest
  @MethodSource("broken")
  void a_failure_shrinks_to_a_few_operations_with_the_same_anomaly(
      RunSpec test, int operations, int nodes) {
    Shrunk shrunk = shrunk(test);
    assertThat(shrunk.isMinimal()).isTrue();
    assertThat(shrunk.run().verdict().anomalies()).contains(shrunk.anomaly());
    assertThat(shrunk.plan().operations()).hasSizeLessThanOrEqualTo(operations);
    assertThat(shrunk.plan().options().nodes()).hasSizeLessThanOrEqualTo(nodes);
    assertThat(shrunk.run().trace().hasLines()).isTrue();
    Explanations.assertTraced(shrunk.run());
    Explanations.assertDisturbancesTraced(shrunk.run());
    Explanations.assertCausesConfirmed(shrunk.run(), test.program());
  }

  @Tag("integration")
  @ParameterizedTest
  @MethodSource("broken")
  void no_single_element_can_be_removed_from_a_shrunk_plan(
      RunSpec test, int operations, int nodes) {
    Shrunk shrunk = shrunk(test);
    Symptom symptom = Symptom.of(CheckedRun.recorded(firstFailure(test))).orElseThrow();
    Plan plan = shrunk.plan();
    for (Plan smaller : smallerByOne(plan)) {
      CheckedRun run = CheckedRun.recorded(RunSpec.of(smaller, test.program()));
      assertThat(symptom.in(run)).as("%s of %s", smaller, plan).isEmpty();
    }
  }

  @Test
  void a_run_is_reported_as_not_shrunk_if_time_runs_out_before_the_first_attempt() {
    RunSpec failure = firstFailure(test("broadcast", BroadcastFixtures.GOSSIPS_WITHOUT_RETRY));
    Shrunk unfinished =
        Runs.shrink(failure, Runs.UNTIMED_CHECK.shrinkingFor(OptionalInt.of(0))).orElseThrow();
    assertThat(unfinished.attempts()).isZero();
    assertThat(unfinished.text().getFirst())
        .startsWith("Not shrunk: 4 nodes")
        .doesNotContain("delay");

    var partial =
        new Shrunk(
            unfinished.plan(),
            unfinished.run(),
            unfinished.anomaly(),
            1,
            1,
            Shrunk.Extent.PARTIAL,
            Optional.empty());
    assertThat(partial.headline())
        .startsWith("Partly shrunk failing run: 4 nodes")
        .doesNotContain("delay");
  }

  @Tag("integration")
  @Test
  void an_early_anomaly_is_shrunk_with_less_work_than_one_whole_run() {
    AtomicInteger requests = new AtomicInteger();
    ProgramSource inventsOnce =
        SmallNode.program(node -> {
          List<JsonNode> values = new ArrayList<>();
          AtomicInteger reads = new AtomicInteger();
          node.on(
              "broadcast",
              request -> {
                requests.incrementAndGet();
                values.add(request.get("message"));
                request.reply();
              });
          node.on(
              "read",
              request -> {
                requests.incrementAndGet();
                List<JsonNode> invented =
                    reads.incrementAndGet() == 3 ? List.of(Json.number(-1)) : List.of();
                request.reply(
                    "messages", Stream.concat(values.stream(), invented.stream()).toList());
              });
        });
    TestOptions options = TestOptions.defaults("broadcast", 1).with("--time-limit 10 --rate 100");
    CheckedRun failed = CheckedRun.recorded(new RunSpec(options, inventsOnce, List.of()));
    int ofWholeRun = requests.getAndSet(0);
    Shrunk shrunk =
        Shrinker.shrink(
                inventsOnce, failed, Runs.STOPPED_CLOCK, 0, Policy.DEFAULT_SHRINK_SECONDS, _ -> {})
            .orElseThrow();
    assertThat(shrunk.plan().operations()).hasSize(3);
    assertThat(requests.get()).isLessThan(ofWholeRun);
  }

  /** Returns a counter stored in lin-kv. In the buggy version, n2 does not retry a failed cas. */
  private static ProgramSource counter(boolean isFixed) {
    return SmallNode.program(node -> {
      node.on(
          "init",
          request -> {
            if (node.name.equals("n0")) {
              node.ask("lin-kv", _ -> request.reply(), "write", "key", "sum", "value", 0);
            } else {
              request.reply();
            }
          });
      node.on("add", request -> add(node, request, isFixed || !node.name.equals("n2")));
      node.on(
          "read",
          request ->
              node.ask(
                  "lin-kv",
                  reply -> request.reply("value", reply.path("value").asInt(0)),
                  "read",
                  "key",
                  "sum"));
    });
  }

  private static void add(SmallNode node, SmallNode.Incoming request, boolean retries) {
    Consumer<JsonNode> onSwap =
        reply -> {
          if (retries && reply.path("code").asInt(0) == 22) {
            add(node, request, true);
          } else {
            request.reply();
          }
        };
    node.ask(
        "lin-kv",
        reply -> {
          int old = reply.path("value").asInt(0);
          node.ask(
              "lin-kv",
              onSwap,
              "cas",
              "key",
              "sum",
              "from",
              old,
              "to",
              old + request.get("delta").asInt());
        },
        "read",
        "key",
        "sum");
  }

  @Tag("integration")
  @Test
  void a_shrunk_cluster_has_consecutive_node_names_and_passes_with_the_fixed_program() {
    TestOptions options =
        TestOptions.defaults("g-counter", 4).with("--time-limit 2 --rate 50 --latency 20");
    Plan plan = shrunk(new RunSpec(options, counter(false), List.of())).plan();
    assertThat(plan.options().nodes()).containsExactly("n0", "n1", "n2");
    assertThat(CheckedRun.recorded(RunSpec.of(plan, counter(true))).verdict().validity())
        .isEqualTo(Validity.VALID);
  }

  static List<Arguments> plantedBugs() {
    List<Arguments> bugs = new ArrayList<>();
    for (BroadcastFixtures bug :
        List.of(
            BroadcastFixtures.NEVER_GOSSIPS,
            BroadcastFixtures.GOSSIPS_WITHOUT_RETRY,
            BroadcastFixtures.GIVES_UP,
            BroadcastFixtures.SPARES_THE_FIRST_NODE,
            BroadcastFixtures.FORGETS,
            BroadcastFixtures.INVENTS)) {
      bugs.add(Arguments.of(test("broadcast", bug, NemesisKind.PARTITION), BroadcastFixtures.GOOD));
    }
    bugs.add(Arguments.of(test("g-counter", CounterFixtures.GOSSIPS_SUMS), CounterFixtures.GOOD));
    bugs.add(
        Arguments.of(
            test("g-counter", CounterFixtures.COUNTS_A_RETRIED_ADD_TWICE), CounterFixtures.GOOD));
    bugs.add(
        Arguments.of(
            test("g-set", SetFixtures.TELLS_ONCE, NemesisKind.PARTITION), SetFixtures.GOOD));
    bugs.add(Arguments.of(test("g-set", SetFixtures.TAKES_OVER), SetFixtures.GOOD));
    bugs.add(
        Arguments.of(test("unique-ids", Fixtures.idsByPerNodeCounter()), Fixtures.goodUniqueIds()));
    bugs.add(
        Arguments.of(
            test("unique-ids", Fixtures.idsThatRepeatAfterRestart(), NemesisKind.KILL),
            Fixtures.goodUniqueIds()));
    return bugs;
  }

  @Tag("integration")
  @ParameterizedTest
  @MethodSource("plantedBugs")
  void the_fixed_program_passes_the_shrunk_plan(RunSpec test, NodeProgram<?, ?> repaired) {
    CheckedRun replay =
        CheckedRun.recorded(RunSpec.of(shrunk(test).plan(), ProgramSource.of(repaired)));
    assertThat(replay.verdict().validity().isFailure())
        .as("%s", replay.verdict().reasons())
        .isFalse();
  }

  @Tag("integration")
  @Test
  void shrinking_does_not_turn_an_overcount_into_an_undercount() {
    // Each node counts only its own additions, and quadruples every addition after the fifth.
    ProgramSource program =
        SmallNode.program(node -> {
          int[] sumAndAdditions = new int[2];
          node.on(
              "add",
              request -> {
                sumAndAdditions[0] +=
                    request.get("delta").asInt() * (++sumAndAdditions[1] > 5 ? 4 : 1);
                request.reply();
              });
          node.on("read", request -> request.reply("value", sumAndAdditions[0]));
        });
    TestOptions options = TestOptions.defaults("pn-counter", 2).with("--time-limit 5 --rate 20");
    for (long seed = 1; seed <= 4; seed++) {
      var test = new RunSpec(options.withSeed(seed), program, List.of());
      Shrunk shrunk = Runs.shrink(test).orElseThrow();
      CheckedRun whole = CheckedRun.recorded(test);
      assertThat(direction(shrunk.anomaly(), shrunk.run()))
          .isEqualTo(direction(whole.verdict().anomalies().getFirst(), whole));
    }
  }

  private static int direction(Anomaly wrongSum, CheckedRun run) {
    int sum =
        run.record().history().stream()
            .filter(one -> one.function().equals("add"))
            .mapToInt(one -> one.input().asInt())
            .sum();
    return Integer.signum(wrongSum.operations().getLast().output().asInt() - sum);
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
  void shrinking_is_deterministic() {
    RunSpec test = test("broadcast", BroadcastFixtures.GOSSIPS_WITHOUT_RETRY);
    assertThat(shrunk(test).plan()).isEqualTo(shrunk(test).plan());
  }

  @Test
  void many_message_losses_shrink_to_one_partition() {
    RunSpec test = test("broadcast", BroadcastFixtures.GIVES_UP);
    TestOptions options = test.options();
    Adversity adversity =
        new Adversity(Latency.NONE, new LinkFaults(0.4, 0, 0), Set.of(), 10, OptionalInt.empty());
    Shrunk shrunk =
        shrunk(new RunSpec(options.withAdversity(adversity), test.program(), List.of()));
    assertThat(shrunk.takenAway().getFirst()).isEqualTo("2 nodes, 2 operations, 1 fault");
    assertThat(shrunk.text().get(1)).endsWith("Without this fault, the same run passes.");
  }

  @Test
  void a_valid_run_is_not_shrunk() {
    RunSpec valid = test("broadcast", BroadcastFixtures.GOOD).withSeed(1);
    assertThat(Runs.shrink(valid)).isEqualTo(Optional.empty());
  }

  @Test
  void refusals_are_shrunk_only_if_the_run_can_be_given_a_recovery_deadline() {
    ProgramSource refuser =
        SmallNode.program(node ->
            List.of("read", "write", "cas")
                .forEach(type ->
                    node.on(
                        type,
                        request ->
                            node.send(
                                request.src,
                                SmallNode.body("error", "code", 11)
                                    .set("in_reply_to", request.get("msg_id"))))));
    var test =
        new RunSpec(
            TestOptions.defaults("lin-kv", 1).with("--concurrency 2n --time-limit 5"),
            refuser,
            List.of());
    assertThat(CheckedRun.recorded(test).verdict().anomalyCounts()).containsKey("never-ok");
    assertThat(shrunk(test).plan().options().load().recoveryDeadlineSeconds()).hasValue(15);
    var processes = new ImitatedProcesses(refuser, 0, false);
    assertThat(Runs.shrink(new RunSpec(test.options(), processes, List.of()))).isEmpty();
  }

  @Test
  void shrinking_an_availability_test_under_loss_adds_no_partition() {
    Plan plan =
        shrunk(
                new RunSpec(
                    TestOptions.defaults("broadcast", 3)
                        .with("--time-limit 5 --loss 0.4 --availability total"),
                    ProgramSource.of(BroadcastFixtures.GOSSIPS_WITHOUT_RETRY),
                    List.of()))
            .plan();
    assertThat(plan.faults()).isEmpty();
  }

  @Test
  void a_run_that_maelstrom_cannot_check_is_not_called_failing() {
    Consumer<SmallNode> inventsElements =
        node ->
            node.on(
                "txn",
                request -> {
                  JsonNode steps = request.get("txn").deepCopy();
                  steps
                      .valueStream()
                      .filter(step -> step.get(0).asString().equals("r"))
                      .forEach(read -> ((ArrayNode) read).set(2, Json.array().add(-1)));
                  request.reply("txn", steps);
                });
    String options = "--rules maelstrom --consistency-models read-uncommitted";
    Shrunk shrunk =
        Runs.shrink(BuggyNodes.test("txn-list-append", 1, options, inventsElements)).orElseThrow();

    assertThat(shrunk.run().verdict().validity()).isEqualTo(Validity.UNKNOWN);
    assertThat(shrunk.headline()).startsWith("Smallest run without a verdict: 1 node");
  }
}
