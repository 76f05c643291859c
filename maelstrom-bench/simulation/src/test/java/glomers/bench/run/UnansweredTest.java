package glomers.bench.run;

import static glomers.bench.fixture.BuggyNodes.screen;
import static glomers.bench.fixture.BuggyNodes.test;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.fixture.BuggyNodes;
import glomers.bench.fixture.CorrectNodes;
import glomers.bench.fixture.Runs;
import glomers.bench.fixture.SmallNode;
import glomers.bench.fixture.TestResult;
import glomers.bench.recording.Unanswered;
import glomers.bench.runner.Limits;
import glomers.bench.runner.Policy;
import glomers.bench.runner.RunSummary;
import glomers.bench.runner.Runner;
import glomers.bench.runner.Series;
import glomers.bench.runner.Tally;
import glomers.bench.shrink.Shrunk;
import glomers.bench.verdict.RunDiagnostics;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Tests what a run says about the requests that still wait for a reply at its end. */
final class UnansweredTest {

  private static final String LOAD = "--time-limit 6 --rate 20 --recovery 10";
  private static final String PARTITIONS = LOAD + " --nemesis partition --nemesis-interval 1";

  /** The fewest seeds that distinguish one replay per check from one replay per seed. */
  private static final int SEEDS = 2;

  private static Map<String, String> warnings(
      String workload, String options, Consumer<SmallNode> node) {
    RunSummary summary = RunSummary.of(TestResult.of(test(workload, 3, options, node)).last());
    assertThat(summary.isValid()).as(summary.reason()).isTrue();
    return summary.details().orElseThrow().warnings();
  }

  /** Replies to a read only after a peer has replied, and waits for that without a timeout. */
  private static void asksBeforeReading(SmallNode node) {
    CorrectNodes.gossipsEverySecond(node);
    Consumer<SmallNode.Incoming> read = node.handler("read");
    node.on("read", request -> node.ask(node.others.getFirst(), _ -> read.accept(request), "ping"));
  }

  @Test
  void a_read_that_a_partition_leaves_waiting_for_ever_is_shown() {
    assertThat(warnings("broadcast", PARTITIONS, UnansweredTest::asksBeforeReading).get("no-reply"))
        .matches(".*c\\d sent read to n\\d at .* still had no reply at the end of the run");
    assertThat(warnings("broadcast", LOAD, UnansweredTest::asksBeforeReading)).isEmpty();
  }

  @Test
  void a_request_is_not_shown_if_the_nodes_had_too_little_time_to_recover() {
    assertThat(
            warnings("broadcast", PARTITIONS + " --recovery 2", UnansweredTest::asksBeforeReading))
        .isEmpty();
  }

  @Test
  void a_later_request_of_an_operation_is_named_by_its_own_type() {
    Consumer<SmallNode> log = BuggyNodes.log(List::of);
    int[] commits = {0};
    Consumer<SmallNode> ignoresOneCommit =
        log.andThen(node ->
            node.on(
                "commit_offsets",
                commit -> {
                  if (++commits[0] != 2) {
                    commit.reply();
                  }
                }));

    assertThat(
            Runs.summary(test("kafka", 1, LOAD + " --generator strict", ignoresOneCommit))
                .details()
                .orElseThrow()
                .warnings()
                .get("no-reply"))
        .contains("sent commit_offsets to n0", "in a run without faults");
  }

  @ParameterizedTest
  @ValueSource(strings = {"kill", "pause", "kill --patience 1", "pause --retry 0.3"})
  void a_request_that_a_crash_loses_or_a_pause_delays_is_not_shown(String fault) {
    Consumer<SmallNode> slow =
        node ->
            node.on("echo", echo -> node.after(300, () -> echo.reply("echo", echo.get("echo"))));
    String options =
        "--time-limit 60 --recovery-deadline 30 --late-retries 1 --recovery 10 --nemesis-interval 8 --nemesis "
            + fault;
    var record = test("echo", 3, options, slow).run(RunObserver.NONE);

    assertThat(record.isDisturbed()).isTrue();
    assertThat(record.hasHungRequest()).isFalse();
  }

  @Test
  void a_forwarded_request_that_the_crash_of_a_peer_loses_is_not_shown() {
    Consumer<SmallNode> forwarding =
        node -> {
          node.on("ping", ping -> node.after(300, ping::reply));
          node.on(
              "echo",
              echo ->
                  node.ask(
                      node.others.getFirst(), _ -> echo.reply("echo", echo.get("echo")), "ping"));
        };
    String options =
        "--time-limit 60 --recovery-deadline 30 --late-retries 1 --recovery 10 --nemesis-interval 8 --nemesis kill";
    var record = test("echo", 3, options, forwarding).run(RunObserver.NONE);

    assertThat(record.history()).anyMatch(operation -> !operation.isOk());
    assertThat(record.hasHungRequest()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"init", "topology"})
  void a_second_reply_in_the_setup_is_shown_although_it_follows_at_once(String type) {
    Consumer<SmallNode> repliesTwice =
        node -> {
          CorrectNodes.gossipsEverySecond(node);
          node.on(type, node.handler(type).andThen(request -> request.reply()));
        };

    assertThat(warnings("broadcast", LOAD, repliesTwice)).containsOnlyKeys("maelstrom-twice");
  }

  @Test
  void a_timeout_without_faults_is_shown_if_its_client_stays_for_the_late_reply() {
    Consumer<SmallNode> slowAtFirst =
        node -> {
          var count = new AtomicInteger();
          node.on(
              "generate",
              request -> {
                int number = count.incrementAndGet();
                node.after(
                    number == 1 ? 5_200 : 0, () -> request.reply("id", node.name + "-" + number));
              });
        };

    assertThat(warnings("unique-ids", "--time-limit 8 --rate 20", slowAtFirst).get("no-reply"))
        .contains("sent generate", "timed out", "in a run without faults");
  }

  /** Resends each value to each peer until the peer acknowledges it. */
  private static Consumer<SmallNode> retries(boolean acknowledges) {
    return node -> {
      Set<JsonNode> values = new LinkedHashSet<>();
      node.on("read", read -> read.reply("messages", values));
      node.on(
          "share",
          share -> {
            values.add(share.get("value"));
            if (acknowledges) {
              share.reply();
            }
          });
      node.on(
          "broadcast",
          request -> {
            JsonNode value = request.get("message");
            values.add(value);
            request.reply();
            Set<String> missing = new LinkedHashSet<>(node.others);
            node.every(
                1_000,
                () ->
                    missing.forEach(peer ->
                        node.ask(peer, _ -> missing.remove(peer), "share", "value", value)));
          });
    };
  }

  @Test
  void a_forgotten_acknowledgement_is_shown() {
    assertThat(warnings("broadcast", PARTITIONS, retries(false)).get("unanswered-call"))
        .containsPattern("n\\d was still resending \\d+ different share requests to n\\d")
        .doesNotContain("Ignore this");
    assertThat(
            RunDiagnostics.warningOf(new Unanswered.Call("share", "n0", "n1", 3, false)).sentence())
        .endsWith("Ignore this if they need no reply");
    assertThat(warnings("broadcast", PARTITIONS, retries(true))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {LOAD, PARTITIONS + " --latency 300", "--time-limit 1 --rate 6 --recovery 10"})
  void one_way_gossip_is_not_shown_even_if_it_is_numbered_and_unordered(String options) {
    Consumer<SmallNode> numbered =
        node -> {
          Set<JsonNode> values = new HashSet<>();
          var random = new Random(1);
          node.on("read", read -> read.reply("messages", values));
          node.on("gossip", gossip -> gossip.get("values").forEach(values::add));
          node.on(
              "broadcast",
              request -> {
                values.add(request.get("message"));
                request.reply();
              });
          node.every(
              200,
              () -> {
                List<JsonNode> shuffled = new ArrayList<>(values);
                Collections.shuffle(shuffled, random);
                node.others.forEach(peer -> node.ask(peer, _ -> {}, "gossip", "values", shuffled));
              });
        };

    // Runs of processes are never replayed, so the recorded run alone must rule the warning out.
    RunSummary summary = Runs.summary(test("broadcast", 3, options, numbered));
    assertThat(summary.isValid()).as(summary.reason()).isTrue();
    assertThat(summary.details().orElseThrow().warnings()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void numbered_gossip_in_many_pieces_is_not_shown(boolean crashesOnReplies) {
    Consumer<JsonNode> onReply =
        _ -> {
          if (crashesOnReplies) {
            throw new IllegalStateException("unknown message type");
          }
        };
    Consumer<SmallNode> gossipsEachValue =
        node -> {
          Set<JsonNode> values = new LinkedHashSet<>();
          node.on("read", read -> read.reply("messages", values));
          node.on("gossip", gossip -> values.add(gossip.get("value")));
          node.on(
              "broadcast",
              request -> {
                values.add(request.get("message"));
                request.reply();
              });
          node.every(
              1_000,
              () -> {
                for (JsonNode value : values) {
                  node.others.forEach(peer -> node.ask(peer, onReply, "gossip", "value", value));
                }
              });
        };

    assertThat(warnings("broadcast", PARTITIONS, gossipsEachValue)).isEmpty();
    assertThat(checkSeeds(gossipsEachValue)).isEqualTo(new Check(List.of(), SEEDS + 1));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--recovery 10",
        "--recovery-deadline 10",
        "--recovery 10 --nemesis partition --nemesis-interval 0.2"
      })
  void a_deadlock_is_shrunk_to_a_deadlock_and_named_first(String options) {
    Consumer<SmallNode> gossiping = CorrectNodes::gossipsEverySecond;
    Shrunk shrunk =
        Runs.shrink(
                test(
                    "broadcast",
                    3,
                    "--rules maelstrom --rate 20 " + options,
                    gossiping.andThen(BuggyNodes.deadlocksAfter("broadcast"))))
            .orElseThrow();

    assertThat(shrunk.plan().hasFinalPhase()).isTrue();
    assertThat(screen(shrunk.run()).lines().findFirst().orElseThrow())
        .containsPattern("fell silent|no matching reply");
    assertThat(screen(shrunk.run())).doesNotContain("the same run passes", "no node has it");
    assertThat(Runs.summary(RunSpec.of(shrunk.plan(), SmallNode.program(gossiping))).isValid())
        .isTrue();
  }

  @Test
  void a_check_replays_only_the_hang_that_it_shows() {
    Check check =
        checkSeeds(node -> {
          CorrectNodes.gossipsEverySecond(node);
          Consumer<SmallNode.Incoming> read = node.handler("read");
          node.on("read", _ -> node.on("read", read));
        });

    assertThat(check.warnings).singleElement().asString().contains("no-reply", SEEDS + " seeds");
    assertThat(check.simulations).isEqualTo(SEEDS + 1);
  }

  private record Check(List<String> warnings, int simulations) {}

  private static Check checkSeeds(Consumer<SmallNode> node) {
    var starts = new AtomicInteger();
    RunSpec test = test("broadcast", 3, LOAD, node.andThen(_ -> starts.incrementAndGet()));
    Series seeds = Series.ofSeeds("seeds", test, SEEDS, Limits.NONE);
    Tally tally = Runner.run(List.of(seeds), Policy.CHECK, Runner.Listener.NONE).tally();
    return new Check(tally.warnings(), starts.get() / 3);
  }
}
