package glomers.bench.explain;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.client.Invocation;
import glomers.bench.engine.Decisions.Kind;
import glomers.bench.fixture.Explanations;
import glomers.bench.fixture.Runs;
import glomers.bench.fixture.SmallNode;
import glomers.bench.fixture.SmallNode.Incoming;
import glomers.bench.history.Operation;
import glomers.bench.json.Json;
import glomers.bench.node.ProgramSource;
import glomers.bench.options.TestOptions;
import glomers.bench.plan.DecisionName;
import glomers.bench.plan.Plan;
import glomers.bench.plan.PlannedOperation;
import glomers.bench.recording.RunRecord;
import glomers.bench.run.RunSpec;
import glomers.bench.seed.CheckedRun;
import glomers.bench.text.Seconds;
import glomers.bench.verdict.Event;
import glomers.bench.verdict.Explanation;
import glomers.bench.verdict.RunChecker;
import glomers.bench.verdict.RunVerdict;
import glomers.bench.verdict.Validity;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Tests that a cause is named only if an experiment confirms it, and that the trace shows it. */
final class CausesTest {

  private static RunSpec test(
      String workload, int nodes, String options, Consumer<SmallNode> node) {
    return new RunSpec(
        TestOptions.defaults(workload, nodes).withSeed(1).with("--recovery 1 " + options),
        SmallNode.program(node),
        List.of());
  }

  private static String screen(CheckedRun run) {
    Explanations.assertTraced(run);
    return String.join("\n", Summary.findings(run.verdict(), run.record())).replaceAll(" +", " ");
  }

  private static String shrunkScreen(RunSpec test) {
    CheckedRun run = Runs.shrink(test).orElseThrow().run();
    Explanations.assertDisturbancesTraced(run);
    Explanations.assertCausesConfirmed(run, test.program());
    return screen(run);
  }

  private static void read(SmallNode node, String service, String key, LongConsumer then) {
    node.ask(service, reply -> then.accept(reply.path("value").asLong(0)), "read", "key", key);
  }

  private static void write(SmallNode node, String service, String key, long value, Runnable then) {
    node.ask(service, _ -> then.run(), "write", "key", key, "value", value);
  }

  /** Adds with a cas, and retries until it succeeds. */
  private static void add(SmallNode node, String service, Incoming add) {
    read(
        node,
        service,
        "sum",
        sum ->
            node.ask(
                service,
                reply -> {
                  if (reply.has("code")) {
                    add(node, service, add);
                  } else {
                    add.reply();
                  }
                },
                SmallNode.body(
                        "cas", "key", "sum", "from", sum, "to", sum + add.get("delta").asLong())
                    .put("create_if_not_exists", true)));
  }

  private static void readsFrom(SmallNode node, String service) {
    node.on("read", read -> read(node, service, "sum", sum -> read.reply("value", sum)));
  }

  private static final Consumer<SmallNode> WITHOUT_CAS =
      node -> {
        readsFrom(node, "lin-kv");
        node.on(
            "add",
            add ->
                read(
                    node,
                    "lin-kv",
                    "sum",
                    sum ->
                        write(node, "lin-kv", "sum", sum + add.get("delta").asLong(), add::reply)));
      };

  @Test
  void a_race_is_confirmed_by_running_its_operations_in_both_orders() {
    assertThat(
            shrunkScreen(
                test("g-counter", 2, "--time-limit 1 --rate 30 --latency 10", WITHOUT_CAS)))
        .contains("If they start 1 s apart, in either order, the same run passes.")
        .contains("n0 → lin-kv read sum", "n1 → lin-kv read sum")
        .contains("n0 → lin-kv write key=sum", "n1 → lin-kv write key=sum");
  }

  @Test
  void without_experiments_an_overwrite_is_a_fact_whose_events_open_the_timeline() {
    CheckedRun run =
        CheckedRun.recorded(
            test("g-counter", 3, "--time-limit 1 --rate 30 --latency 10", WITHOUT_CAS));
    Event first = run.verdict().evidence().events().getFirst();
    assertThat(screen(run))
        .containsPattern(
            "^ - n. wrote \\d+ to key \"sum\" in lin-kv at " + Seconds.of(first.timeNanos()))
        .doesNotContain("passes");
  }

  @Tag("integration")
  @Test
  void a_stale_read_is_confirmed_and_an_initial_write_of_zero_is_not_named() {
    Consumer<SmallNode> trustsSeqKv =
        node -> {
          node.on(
              "init",
              init ->
                  read(node, "seq-kv", "sum", _ -> write(node, "seq-kv", "sum", 0, init::reply)));
          node.on("add", add -> add(node, "seq-kv", add));
          readsFrom(node, "seq-kv");
        };
    RunSpec test = test("g-counter", 3, "--time-limit 1 --rate 100", trustsSeqKv);
    assertThat(screen(CheckedRun.recorded(test))).doesNotContain("wrote 0");
    assertThat(shrunkScreen(test))
        .contains("If the service always uses its latest state, the same run passes.")
        .contains("stale, allowed to see an older state")
        .doesNotContain("wrote 0");
  }

  @Test
  void a_delay_is_confirmed_and_shown_with_its_length() {
    Consumer<SmallNode> swallowsTimeouts =
        node -> {
          readsFrom(node, "lin-kv");
          node.on(
              "add",
              add -> {
                var isDone = new AtomicBoolean();
                read(
                    node,
                    "lin-kv",
                    "sum",
                    sum -> {
                      if (!isDone.getAndSet(true)) {
                        write(node, "lin-kv", "sum", sum + add.get("delta").asLong(), add::reply);
                      }
                    });
                node.after(
                    100,
                    () -> {
                      if (!isDone.getAndSet(true)) {
                        add.reply();
                      }
                    });
              });
        };

    Plan calm =
        test("g-counter", 1, "--time-limit 1 --rate 5 --service-delay 1", swallowsTimeouts)
            .toPlan();
    Plan add =
        calm.withOperations(
            List.of(new PlannedOperation(0, 0, new Invocation("add", Json.number(1)))));

    Plan delayed =
        add.deciding(all -> all.put(new DecisionName(Kind.HOLD, "n0>lin-kv", 0, 0), 300_000_000L));
    assertThat(shrunkScreen(RunSpec.of(delayed, SmallNode.program(swallowsTimeouts))))
        .contains("and it was delayed by 300.00 ms. Without the delay, the same run passes.")
        .containsPattern("n0 → lin-kv read sum .*delayed by 300.00 ms");
  }

  @Test
  void a_dropped_message_is_not_named_if_the_run_also_fails_without_it() {
    Consumer<SmallNode> storesNothing =
        node -> {
          node.on(
              "broadcast",
              broadcast -> {
                node.others.forEach(
                    other -> node.send(other, "gossip", "value", broadcast.get("message")));
                broadcast.reply();
              });
          node.on("read", read -> read.reply("messages", List.of()));
        };
    CheckedRun run =
        CheckedRun.recorded(test("broadcast", 2, "--time-limit 1 --loss 0.9", storesNothing));
    RunVerdict tested =
        Explainer.tested(
            RunChecker.check(run.record()),
            run.record(),
            run.record(),
            plan ->
                new Trial(
                    Runs.summary(RunSpec.of(plan, SmallNode.program(storesNothing))).validity()),
            false);
    assertThat(run.record().isDisturbed()).isTrue();
    assertThat(tested.causes()).isEmpty();
  }

  /** Returns a broadcast node that calls {@code spread} with a task that sends all its values. */
  private static Consumer<SmallNode> gossips(BiConsumer<SmallNode, Runnable> spread) {
    return node -> {
      Set<JsonNode> values = new LinkedHashSet<>();
      node.on("gossip", gossip -> gossip.get("values").forEach(values::add));
      node.on("read", read -> read.reply("messages", values));
      node.on(
          "broadcast",
          broadcast -> {
            values.add(broadcast.get("message"));
            spread.accept(
                node,
                () -> node.others.forEach(other -> node.send(other, "gossip", "values", values)));
            broadcast.reply();
          });
    };
  }

  @Test
  @Tag("integration")
  void a_node_that_resends_until_the_run_is_aborted_is_not_called_silent() {
    Consumer<SmallNode> floodsAfterLoss =
        gossips((node, send) -> {
          var isReachable = new AtomicBoolean();
          node.ask(node.others.getFirst(), _ -> isReachable.set(true), "read");
          node.after(
              100,
              () -> {
                for (int i = 0; i < (isReachable.get() ? 1 : 20_000); i++) {
                  send.run();
                }
              });
        });
    assertThat(
            shrunkScreen(
                test(
                    "broadcast",
                    2,
                    "--time-limit 1 --rate 10 --nemesis partition --nemesis-interval 1000",
                    floodsAfterLoss)))
        .contains("Message storm", "partition dropped")
        .doesNotContain("sent nothing more");
  }

  @Test
  @Tag("integration")
  void the_silence_after_several_dropped_messages_names_the_last_of_them() {
    Consumer<SmallNode> triesTwice =
        gossips((node, send) -> {
          send.run();
          node.after(300, send);
        });
    assertThat(shrunkScreen(test("broadcast", 2, "--time-limit 1 --loss 0.9", triesTwice)))
        .containsPattern("the first at 0 s. After the one at 0.3 s, n. sent nothing more to n.");
  }

  @Test
  @Tag("integration")
  void an_early_start_is_not_named_if_later_final_reads_alone_make_the_run_pass() {
    Consumer<SmallNode> waitsForItsTimer =
        gossips((node, send) -> node.after((int) Math.max(0, 3500 - node.millis() % 10_000), send));
    assertThat(shrunkScreen(test("broadcast", 2, "--time-limit 1", waitsForItsTimer)))
        .contains("still lacks")
        .doesNotContain("passes");
  }

  @Test
  void ids_that_repeat_within_a_second_are_explained_by_their_distance() {
    Consumer<SmallNode> usesSeconds =
        node ->
            node.on(
                "generate",
                generate ->
                    node.after(200, () -> generate.reply("id", node.name + node.millis() / 1000)));
    assertThat(shrunkScreen(test("unique-ids", 1, "--time-limit 2 --rate 100", usesSeconds)))
        .contains("Two generate operations at n0 started within 201 ms", "If they start 1 s apart");
  }

  /** Explains a run of two concurrent requests, with the first seed for which the run fails. */
  private static List<String> causesOfTwoIds(int nodes, Consumer<SmallNode> node) {
    ProgramSource program = SmallNode.program(node);
    var generate = new Invocation("generate", Json.nothing());
    Plan plan =
        test("unique-ids", nodes, "--time-limit 1 --concurrency 2", node)
            .toPlan()
            .withOperations(
                List.of(
                    new PlannedOperation(0, 0, generate), new PlannedOperation(0, 1, generate)));
    Function<Plan, CheckedRun> run = one -> CheckedRun.recorded(RunSpec.of(one, program));
    CheckedRun failed =
        LongStream.range(0, 1_000)
            .mapToObj(seed -> run.apply(plan.withOptions(plan.options().withSeed(seed))))
            .filter(one -> one.verdict().validity().isFailure())
            .findFirst()
            .orElseThrow();
    Function<Plan, Trial> experiment =
        run.andThen(one -> Trial.of(one.verdict().validity(), one.record()));
    return Explainer.tested(failed.verdict(), failed.record(), failed.record(), experiment, false)
        .causes();
  }

  @ParameterizedTest
  @ValueSource(ints = {4, 12, 100})
  void random_ids_that_collide_by_chance_are_not_blamed_on_timing(int ids) {
    Consumer<SmallNode> drawsIds =
        node -> {
          // As in Go, the runtime draws from the same generator as the program.
          node.every(100, () -> node.random().nextLong());
          node.on("generate", generate -> generate.reply("id", node.random().nextInt(ids)));
        };
    assertThat(causesOfTwoIds(2, drawsIds)).noneMatch(sentence -> sentence.contains("passes"));
  }

  @Test
  void a_race_that_needs_a_rare_random_choice_is_named_if_the_control_does_not_depend_on_it() {
    // A preempted handler reads the shared counter long before it stores the next value.
    Consumer<SmallNode> seldomPreempted =
        node -> {
          long[] next = {0};
          node.on(
              "generate",
              generate -> {
                long id = next[0];
                Runnable finish =
                    () -> {
                      next[0] = id + 1;
                      generate.reply("id", id);
                    };
                if (node.random().nextInt(20) == 0) {
                  node.after(100, finish);
                } else {
                  finish.run();
                }
              });
        };
    assertThat(causesOfTwoIds(1, seldomPreempted)).anyMatch(one -> one.contains("start 1 s apart"));
  }

  @Test
  void a_race_is_named_if_it_fails_with_any_random_numbers() {
    Consumer<SmallNode> usesSeconds =
        node ->
            node.on(
                "generate",
                generate -> {
                  node.send(node.others.getFirst(), "nonce", "value", node.random().nextLong());
                  generate.reply("id", node.millis() / 1000);
                });
    assertThat(causesOfTwoIds(2, usesSeconds)).anyMatch(one -> one.contains("start 1 s apart"));
  }

  @Test
  void a_wrong_reply_is_not_hidden_by_a_later_crash() {
    Consumer<SmallNode> wrongThenDead =
        node -> {
          var count = new AtomicInteger();
          node.on(
              "echo",
              echo -> {
                if (count.incrementAndGet() == 4) {
                  node.exit("out of buffers");
                }
                echo.reply("echo", count.get() == 2 ? "stale buffer" : echo.get("echo"));
              });
        };
    RunSpec test = test("echo", 1, "--time-limit 5", wrongThenDead);
    assertThat(List.of(screen(CheckedRun.recorded(test)), shrunkScreen(test)))
        .allSatisfy(screen ->
            assertThat(screen).containsSubsequence("wrong-echo", "stale buffer", "out of buffers"));
  }

  @Test
  void a_write_that_was_in_progress_at_a_crash_is_not_mistaken_for_an_invented_value() {
    Consumer<SmallNode> neverAcknowledges =
        node -> {
          List<JsonNode> values = new ArrayList<>();
          node.on("broadcast", broadcast -> values.add(broadcast.get("message")));
          node.on("read", read -> read.reply("messages", values));
          node.after(1000, () -> node.exit("out of buffers"));
        };
    CheckedRun run =
        CheckedRun.recorded(
            test("broadcast", 1, "--time-limit 5 --rate 50 --concurrency 20", neverAcknowledges));
    assertThat(run.record().history()).anyMatch(one -> one.output().size() > 0);
    assertThat(screen(run)).doesNotContain("invented");

    // Earlier releases left the open operations out of the history.
    RunRecord record = run.record();
    List<Operation> completed = record.history().stream().filter(Operation::isOk).toList();
    CheckedRun released =
        CheckedRun.check(
            record.withEvents(
                completed, record.faults(), record.messages(), List.of(), record.plan()),
            _ -> {});
    assertThat(released.verdict().anomalyCounts()).containsKey("invented");
    assertThat(screen(released)).doesNotContain("invented");
  }

  @Test
  void a_finding_that_does_not_count_leaves_the_reason_for_a_crash_on_the_screen() {
    Consumer<SmallNode> inventsAndDies =
        node -> {
          node.on("read", read -> read.reply("messages", List.of(-1)));
          node.on("backlog", _ -> node.exit("token too long"));
          node.after(1000, () -> node.send(node.name, "backlog", "text", "x".repeat(70_000)));
        };
    String options = "--time-limit 2 --rate 10 --rules ";
    assertThat(
            screen(
                CheckedRun.recorded(test("broadcast", 1, options + "maelstrom", inventsAndDies))))
        .contains("a message of 70,0")
        .doesNotContain("invented");
    assertThat(screen(CheckedRun.recorded(test("broadcast", 1, options + "all", inventsAndDies))))
        .containsSubsequence("invented", "a message of 70,0");
  }

  @Test
  void a_message_that_is_too_long_is_shown_with_its_growth() {
    Consumer<SmallNode> resendsItsBacklog =
        node -> {
          StringBuilder backlog = new StringBuilder();
          node.every(
              100,
              () ->
                  node.send(node.name, "backlog", "text", backlog.repeat("x", 24_000).toString()));
          node.on(
              "backlog",
              message -> {
                if (message.get("text").asString().length() > 65_536) {
                  node.exit("token too long");
                }
              });
        };
    assertThat(screen(CheckedRun.recorded(test("broadcast", 1, "--rate 0", resendsItsBacklog))))
        .containsPattern(
            "The backlog messages kept growing.* 24,0\\d\\d at .* 48,0\\d\\d at .* 72,0\\d\\d at ");
  }

  @Test
  void an_operation_that_races_with_the_start_of_a_node_is_named_as_the_cause() {
    Consumer<SmallNode> resetsItself =
        node -> {
          long[] sum = {0};
          node.after(500, () -> sum[0] = 0);
          node.on(
              "add",
              add -> {
                sum[0] += add.get("delta").asLong();
                add.reply();
              });
          node.on("read", read -> read.reply("value", sum[0]));
        };
    assertThat(shrunkScreen(test("g-counter", 1, "--time-limit 1 --rate 20", resetsItself)))
        .contains(
            "The first operation started at 0 s. If the clients start 5 s later, the same run passes.");
  }

  @Test
  void a_node_that_gossips_only_after_a_message_is_reported_as_silent_and_not_as_starting() {
    Consumer<SmallNode> hasNoTimer =
        node -> {
          Map<String, Long> sums = new TreeMap<>();
          long dueMillis = node.millis() + 2_000;
          Runnable gossip =
              () -> {
                if (node.millis() >= dueMillis) {
                  node.send(node.others.getFirst(), "sum", "own", sums.getOrDefault(node.name, 0L));
                }
              };
          node.on("sum", sum -> sums.merge(sum.src, sum.get("own").asLong(), Math::max));
          node.on(
              "add",
              add -> {
                sums.merge(node.name, add.get("delta").asLong(), Long::sum);
                add.reply();
                gossip.run();
              });
          node.on(
              "read",
              read -> {
                read.reply("value", sums.values().stream().mapToLong(sum -> sum).sum());
                gossip.run();
              });
        };
    assertThat(shrunkScreen(test("g-counter", 2, "--rate 20 --time-limit 1", hasNoTimer)))
        .containsPattern(
            "n\\d received the add at 0 s, and sent nothing to another node or a service from then")
        .doesNotContain("If the clients start");
  }

  @Test
  void a_shrunk_run_calls_no_node_of_the_original_cluster_missing() {
    Consumer<SmallNode> hasFixedPeers =
        node ->
            node.on(
                "add", add -> List.of("n1", "n2", "n3").forEach(peer -> node.send(peer, "also")));
    assertThat(shrunkScreen(test("g-counter", 3, "--rate 20", hasFixedPeers)))
        .contains("sent a message to 'n3', but there is no such node");
  }

  @Test
  void an_unanswered_setup_request_is_shown_with_its_msg_id() {
    CheckedRun run =
        CheckedRun.recorded(
            test("broadcast", 1, "--time-limit 1", node -> node.on("topology", _ -> {})));
    assertThat(screen(run)).contains("n0 received topology with msg_id 1");
  }

  @Test
  void the_history_names_the_node_that_was_asked_although_another_one_replied() {
    Consumer<SmallNode> forwards =
        node -> {
          node.on(
              "echo",
              echo ->
                  node.send(
                      node.others.getFirst(), "answer", "client", echo.src, "request", echo.body));
          node.on(
              "answer",
              answer ->
                  node.send(
                      answer.get("client").stringValue(),
                      "echo_ok",
                      "echo",
                      answer.get("request").path("echo"),
                      "in_reply_to",
                      answer.get("request").path("msg_id")));
        };
    assertThat(CheckedRun.recorded(test("echo", 2, "--time-limit 1", forwards)).record().history())
        .isNotEmpty()
        .allMatch(one -> one.isOk() && one.node().equals("n" + one.process()));
  }

  @Test
  void a_control_does_not_pass_by_ending_just_before_the_crash() {
    CheckedRun run =
        CheckedRun.recorded(
            test("echo", 1, "--time-limit 1", node -> node.after(500, () -> node.exit("tick"))));
    Plan cutShort = run.record().plan().orElseThrow().withOperations(List.of()).withoutFinalPhase();
    RunRecord record =
        run.record().withPlan(cutShort.withOptions(cutShort.options().with("--clock-tick 1000")));
    List<Plan> controls = new ArrayList<>();

    RunVerdict tested =
        Explainer.tested(
            RunChecker.check(record),
            record,
            record,
            control -> {
              controls.add(control);
              return new Trial(
                  control.endNanos() > cutShort.endNanos() ? Validity.CRASHED : Validity.VALID);
            },
            false);

    assertThat(controls).isNotEmpty();
    assertThat(tested.causes()).noneMatch(sentence -> sentence.contains("passes"));
  }

  @Test
  void ids_that_collide_far_apart_are_not_blamed_on_the_resolution_of_the_clock() {
    RunRecord record =
        CheckedRun.recorded(
                test(
                    "unique-ids",
                    1,
                    "--time-limit 1 --rate 5 --clock-tick 1000",
                    node -> node.on("generate", request -> request.reply("id", 4))))
            .record();

    RunVerdict tested =
        Explainer.tested(
            RunChecker.check(record), record, record, _ -> Trial.of(Validity.VALID, record), false);

    assertThat(tested.evidence().explanations())
        .map(Explanation::topic)
        .containsExactly(Explanation.Topic.OTHER);
    assertThat(tested.causes().getFirst()).contains("depends on the exact time");
  }
}
