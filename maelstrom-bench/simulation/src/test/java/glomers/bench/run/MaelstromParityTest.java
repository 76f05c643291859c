package glomers.bench.run;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.explain.Summary;
import glomers.bench.fixture.BuggyNodes;
import glomers.bench.fixture.Fixtures;
import glomers.bench.fixture.RunAssertions;
import glomers.bench.fixture.Runs;
import glomers.bench.fixture.SmallNode;
import glomers.bench.history.Operation;
import glomers.bench.options.TestOptions;
import glomers.bench.plan.Plan;
import glomers.bench.seed.CheckedRun;
import glomers.bench.verdict.Diagnostic;
import glomers.bench.verdict.RunVerdict;
import glomers.core.message.EchoVerbs;
import glomers.core.message.EchoVerbs.Echo;
import glomers.core.message.EchoVerbs.EchoOk;
import glomers.core.message.Message;
import glomers.core.message.TxnVerbs;
import glomers.core.message.TxnVerbs.TxnOk;
import glomers.core.message.UniqueIdsVerbs;
import glomers.core.message.UniqueIdsVerbs.GenerateOk;
import glomers.core.node.Context;
import glomers.core.node.KeyValueStore;
import glomers.core.node.NodeProgram;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the warnings about behaviour that fails on the real Maelstrom, and that the bench counts
 * messages as Maelstrom does.
 */
final class MaelstromParityTest {

  private static final Duration TOO_LONG = Duration.ofSeconds(6);

  private static TestOptions options(String workload) {
    return TestOptions.defaults(workload, 1).with("--concurrency 1 --time-limit 20 --rate 5");
  }

  /** Counts a request, and returns whether it is the third. */
  private static boolean isThird(int[] count) {
    return ++count[0] == 3;
  }

  @Test
  void a_late_reply_to_a_closed_client_is_reported_because_it_blocks_maelstrom() {
    NodeProgram<?, ?> late =
        Fixtures.answering(
            EchoVerbs.Request.class,
            created -> {
              int[] count = new int[1];
              return (context, request) -> {
                EchoOk answer = new EchoOk(((Echo) request.body()).echo());
                context.after(
                    isThird(count) ? TOO_LONG : Duration.ZERO,
                    () -> context.reply(request, answer));
              };
            });
    assertThat(RunAssertions.of(options("echo"), late).reasons())
        .anyMatch(reason ->
            reason.startsWith(
                "n0 answered c0 after its timeout. Maelstrom would then stop reading the output of n0."));
  }

  @ParameterizedTest
  @CsvSource({
    "clock, 4900, false",
    "pause, 4900, false",
    "partition, 5100, true",
    "clock --nemesis-interval 100000, 5100, true"
  })
  void a_late_reply_counts_against_a_program_unless_a_fault_can_delay_its_timers(
      String nemesis, int delayMillis, boolean mayFail) {
    NodeProgram<?, ?> slow =
        Fixtures.answering(
            EchoVerbs.Request.class,
            _ ->
                (context, request) -> {
                  EchoOk reply = new EchoOk(((Echo) request.body()).echo());
                  context.after(
                      Duration.ofMillis(delayMillis), () -> context.reply(request, reply));
                });

    RunAssertions run =
        RunAssertions.of(
            options("echo").with("--time-limit 200 --nemesis " + nemesis).withSeed(1), slow);

    assertThat(run.reasons()).anyMatch(reason -> reason.contains("after its timeout"));
    assertThat(Diagnostic.mayFailOnMaelstrom(run.verdict().warningsAndRisks().keySet()))
        .isEqualTo(mayFail);
  }

  @ParameterizedTest
  @CsvSource({
    "1000, constant,    4500, true",
    "1000, exponential, 4500, true",
    "1000, exponential, 3900, false",
    "3000, exponential,    0, false",
    "9000, constant,       0, false"
  })
  void a_node_must_allow_for_the_mean_latency_but_not_for_a_longer_wait_of_a_request(
      int latencyMillis, String distribution, int delayMillis, boolean mayFail) {
    NodeProgram<?, ?> slow =
        Fixtures.answering(
            EchoVerbs.Request.class,
            _ ->
                (context, request) -> {
                  EchoOk reply = new EchoOk(((Echo) request.body()).echo());
                  context.after(
                      Duration.ofMillis(delayMillis),
                      () -> {
                        // The next request waits behind this message, which the node ignores.
                        context.reply(
                            new Message<>(
                                "n0", "n0", reply, OptionalLong.of(1), OptionalLong.empty()),
                            reply);
                        context.reply(request, reply);
                      });
                });
    String flags =
        "--time-limit 200 --latency " + latencyMillis + " --latency-dist " + distribution;

    RunAssertions run = RunAssertions.of(options("echo").with(flags).withSeed(1), slow);

    assertThat(run.reasons())
        .anyMatch(reason ->
            reason.contains(mayFail ? "after its timeout" : "waited behind a slow message"));
    assertThat(run.verdict().warningsAndRisks().keySet())
        .isEqualTo(mayFail ? Set.of("maelstrom-late") : Set.of());
  }

  @Test
  void a_late_reply_is_only_a_timeout_in_workloads_where_maelstrom_reuses_its_clients() {
    NodeProgram<?, ?> late =
        Fixtures.answering(
            UniqueIdsVerbs.Request.class,
            created -> {
              int[] count = new int[1];
              return (context, request) ->
                  context.after(
                      isThird(count) ? TOO_LONG : Duration.ZERO,
                      () -> context.reply(request, new GenerateOk("" + count[0]++)));
            });
    assertThat(RunAssertions.of(options("unique-ids"), late).assertValid().reasons())
        .singleElement()
        .asString()
        .startsWith("no-reply (warning)");
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 25, 50})
  void a_loop_that_sleeps_keeps_its_pace_in_a_large_cluster(int nodes) {
    List<Long> roundMillis = new ArrayList<>();
    Consumer<SmallNode> sleeper =
        node -> {
          node.on("echo", echo -> echo.reply("echo", echo.get("echo")));
          node.every(
              50,
              () -> {
                if (node.name.equals("n0")) {
                  roundMillis.add(node.millis());
                }
              });
        };

    BuggyNodes.test("echo", nodes, "--time-limit 10", sleeper).run(RunObserver.NONE);

    double meanMillis =
        (roundMillis.getLast() - roundMillis.getFirst()) / (roundMillis.size() - 1.0);
    assertThat(meanMillis).isBetween(50.0, 52.5);
  }

  @ParameterizedTest
  @CsvSource({"lin-kv, write", "seq-kv, read", "lww-kv, write", "lin-tso, ts"})
  void a_service_replies_with_a_null_id_to_a_request_without_one(String service, String type) {
    Consumer<SmallNode> asker =
        node ->
            node.on(
                "echo",
                echo -> {
                  node.send(service, type, "key", "k", "value", 1);
                  echo.reply("echo", echo.get("echo"));
                });

    assertThat(CheckedRun.recorded(BuggyNodes.test("echo", 1, "", asker)).record().messages())
        .filteredOn(message -> message.sender().equals(service))
        .isNotEmpty()
        .allMatch(reply -> reply.json().contains("\"in_reply_to\":null"));
  }

  @Test
  void a_final_client_polls_on_from_its_offsets_after_a_definite_error() {
    Consumer<SmallNode> log = BuggyNodes.log(List::of).andThen(BuggyNodes.refusesEvery(1, "poll"));

    List<Operation> history =
        BuggyNodes.test("kafka", 1, "--concurrency 1", log).run(RunObserver.NONE).history();

    assertThat(history.stream().filter(Operation::isFinal).map(Operation::name))
        .startsWith("crash", "seek", "poll", "poll")
        .containsOnlyOnce("seek");
  }

  private static Consumer<SmallNode> refusesSomeCommits() {
    return BuggyNodes.log(List::of).andThen(BuggyNodes.refusesEvery(3, "commit_offsets"));
  }

  @ParameterizedTest
  @CsvSource({"--rules maelstrom, true", "--value-bytes 100, false", "--nemesis disk, false"})
  void a_client_skips_the_messages_of_a_refused_commit_unless_the_run_can_fill_a_node(
      String flags, boolean skips) {
    RunSpec test =
        BuggyNodes.test(
            "kafka",
            1,
            "--rate 100 --generator strict --key-count 1 " + flags,
            refusesSomeCommits());

    assertThat(CheckedRun.recorded(test).verdict().anomalyCounts().containsKey("poll-skip"))
        .isEqualTo(skips);
  }

  @Test
  void the_report_of_a_skip_names_the_refused_commit() {
    RunSpec test =
        BuggyNodes.test(
            "kafka", 1, "--rate 100 --generator strict --key-count 1", refusesSomeCommits());

    assertThat(BuggyNodes.screen(Runs.shrink(test).orElseThrow().run()))
        .containsPattern("sent “commit_offsets.* which replied “error 20")
        .contains("So the poll before that commit failed, although it had returned message");
  }

  @ParameterizedTest
  @CsvSource({"0, false", "1000000, false", "1800000000, true", "9000000000000000000, true"})
  void a_log_with_huge_offsets_is_valid_but_may_fail_on_maelstrom(long base, boolean mayFail) {
    Consumer<SmallNode> log =
        node -> {
          long[] next = {base};
          node.on("send", send -> send.reply("offset", next[0]++));
          node.on("poll", poll -> poll.reply("msgs", Map.of()));
          node.on("list_committed_offsets", list -> list.reply("offsets", Map.of()));
        };
    RunSpec test = BuggyNodes.test("kafka", 1, "", log);
    Plan sends = CheckedRun.recorded(test).record().plan().orElseThrow().withoutFinalPhase();

    RunVerdict verdict = CheckedRun.recorded(RunSpec.of(sends, test.program())).verdict();

    assertThat(Summary.verdictLine("log", verdict, false))
        .isEqualTo("VALID  log" + (mayFail ? Diagnostic.MAELSTROM_MAY_FAIL : ""));
  }

  @Test
  void ids_that_are_objects_are_valid_but_may_fail_on_maelstrom() {
    Consumer<SmallNode> generator =
        node -> {
          long[] next = {0};
          node.on("generate", request -> request.reply("id", Map.of(node.name, next[0]++)));
        };

    RunVerdict verdict =
        CheckedRun.recorded(BuggyNodes.test("unique-ids", 2, "", generator)).verdict();

    assertThat(Summary.verdictLine("IDs", verdict, false))
        .isEqualTo("VALID  IDs" + Diagnostic.MAELSTROM_MAY_FAIL);
  }

  private static void beat(Context context, KeyValueStore<Long> store) {
    store.read("beat", outcome -> {});
    context.after(Duration.ofMillis(100), () -> beat(context, store));
  }

  @Test
  void messages_are_counted_only_during_the_phases_that_maelstrom_also_has() {
    NodeProgram<?, ?> beating =
        Fixtures.answering(
            TxnVerbs.Request.class,
            created -> {
              beat(created, new KeyValueStore<>(created, KeyValueStore.LINEARIZABLE, Long.class));
              return (context, request) ->
                  context.reply(request, new TxnOk(((TxnVerbs.Txn) request.body()).txn()));
            });
    Map<String, Object> net =
        RunAssertions.of(options("txn-rw-register"), beating).verdict().results().get("net");
    // Each heartbeat is two messages. They are counted during the 20 s of load, but not during the
    // 10 s before the final reads.
    assertThat((Long) ((Map<?, ?>) net.get("servers")).get("msg-count")).isBetween(390L, 410L);
  }
}
