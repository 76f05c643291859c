package glomers.bench.store;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.fixture.BuggyNodes;
import glomers.bench.fixture.CorrectNodes;
import glomers.bench.fixture.SmallNode;
import glomers.bench.flag.Flags;
import glomers.bench.json.Json;
import glomers.bench.junit.Seeds;
import glomers.bench.node.ProgramSource;
import glomers.bench.options.TestOptions;
import glomers.bench.options.TestOptions.NemesisKind;
import glomers.bench.plan.Plan;
import glomers.bench.plan.PlanFile;
import glomers.bench.recording.Unanswered;
import glomers.bench.run.RunObserver;
import glomers.bench.run.RunSpec;
import glomers.bench.runner.RunSummary;
import glomers.bench.seed.CheckedRun;
import glomers.bench.seed.Repetition;
import glomers.bench.text.PlainText;
import glomers.bench.verdict.RunChecker;
import glomers.bench.verdict.RunVerdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A property test: a stored record has the same verdict as the live run. */
final class StoredRecordsTest {

  /**
   * The bugs that the generated programs can have. Each names the finding that at least one run
   * must report.
   */
  private enum Bug {
    NONE("valid"),
    NEVER_GOSSIPS("stale-read"),
    INVENTS_A_VALUE("invented"),
    NULL_LIST("null-for-list"),
    ERROR_13("exception"),
    LOGS_AN_EXCEPTION("exception"),
    MALFORMED_REPLY("malformed-reply"),
    REFUSES("never-ok"),
    STALLS("stalled"),
    TWO_LEADERS("invariant"),
    EXITS("crashed"),
    PRINTS_GARBAGE("misbehaved"),
    REPLIES_TWICE_TO_INIT("risky-on-maelstrom"),
    NOT_REPEATABLE("not-repeatable");

    final String finding;

    Bug(String finding) {
      this.finding = finding;
    }
  }

  private static final List<String> LINK_FAULTS =
      List.of("--loss 0.2", "--duplicate 0.3", "--reorder 0.3", "--retry 0.3", "--patience 0.01");
  private static final List<String> CHECKS =
      List.of(
          "--rules maelstrom",
          "--exceptions warn",
          "--availability total",
          "--durability survivors");

  @TempDir Path folder;

  private static ProgramSource broadcast(Bug bug) {
    AtomicInteger sharedBetweenRuns = new AtomicInteger();
    return SmallNode.program(node -> {
      Set<JsonNode> values = new LinkedHashSet<>();
      node.on(
          "init",
          request -> {
            request.reply();
            if (bug == Bug.REPLIES_TWICE_TO_INIT) {
              node.after(10, request::reply);
            }
          });
      node.on("gossip", message -> message.get("values").forEach(values::add));
      node.every(
          300,
          () ->
              node.others.stream()
                  .filter(_ -> bug != Bug.NEVER_GOSSIPS)
                  .forEach(other ->
                      node.send(
                          other,
                          "gossip",
                          "values",
                          values,
                          "nonce",
                          bug == Bug.NOT_REPEATABLE ? sharedBetweenRuns.incrementAndGet() : 0)));
      node.on(
          "read",
          request ->
              request.reply(
                  "messages",
                  bug == Bug.NULL_LIST && values.isEmpty()
                      ? null
                      : bug == Bug.MALFORMED_REPLY ? "text" : values));
      node.on(
          "broadcast",
          request -> {
            boolean isOdd = request.get("message").asInt() % 2 == 1;
            if (!misbehaves(bug, node, request, isOdd)) {
              values.add(bug == Bug.INVENTS_A_VALUE ? Json.number(-1) : request.get("message"));
              request.reply();
            }
          });
    });
  }

  /**
   * Applies a bug's effect when a broadcast request arrives, and returns whether the bug has
   * consumed the request.
   */
  private static boolean misbehaves(
      Bug bug, SmallNode node, SmallNode.Incoming request, boolean isOdd) {
    if (bug == Bug.REFUSES
        || bug == Bug.ERROR_13 && isOdd
        || bug == Bug.STALLS && request.get("message").asInt() > 0) {
      int code = bug == Bug.ERROR_13 ? 13 : 11;
      node.send(
          request.src,
          SmallNode.body("error", "code", code, "text", "no")
              .set("in_reply_to", request.get("msg_id")));
      return true;
    }
    switch (bug) {
      case LOGS_AN_EXCEPTION ->
          List.of("TypeError: boom", "    at handle (node.js:7:1)").forEach(node::log);
      case TWO_LEADERS -> node.log("@invariant leader = " + node.name);
      case EXITS -> node.exit("boom");
      case PRINTS_GARBAGE -> node.print("hello");
      default -> {}
    }
    return bug == Bug.LOGS_AN_EXCEPTION && isOdd;
  }

  /**
   * Generates test options. The first run for each bug injects no faults, because a fault could
   * hide the expected finding.
   */
  private static TestOptions options(int round, RandomGenerator random) {
    List<String> words =
        new ArrayList<>(List.of("--time-limit 3 --rate 10 --recovery 1 --nemesis-interval 0.4"));
    boolean isAdaptive = round > 0 && random.nextBoolean();
    words.add(isAdaptive ? "--nemesis-timing adaptive" : "--max-stale 1 --max-stall 1");
    if (round > 0) {
      List<NemesisKind> kinds =
          Stream.of(NemesisKind.values()).filter(_ -> random.nextInt(3) == 0).toList();
      words.add(kinds.isEmpty() ? "" : "--nemesis " + Flags.text(kinds));
      Stream.concat(LINK_FAULTS.stream(), CHECKS.stream())
          .filter(_ -> random.nextInt(4) == 0)
          .forEach(words::add);
    }
    return TestOptions.defaults("broadcast", 3)
        .with(String.join(" ", words))
        .withSeed(random.nextInt(1_000_000));
  }

  @Tag("integration")
  @Test
  void a_stored_run_has_the_record_and_the_verdict_of_the_live_run() throws IOException {
    RandomGenerator random = new SplittableRandom(1);
    Set<NemesisKind> faults = new TreeSet<>();
    for (Bug bug : Bug.values()) {
      Set<String> findings = new TreeSet<>();
      for (int round = 0; round < 2 + Seeds.times(30); round++) {
        TestOptions options = options(round, random);
        CheckedRun live =
            CheckedRun.of(
                new RunSpec(options, broadcast(bug), List.of()),
                Repetition.ALWAYS,
                CheckedRun.Detail.FULL,
                RunObserver.NONE);
        new RunReport("title", "command", true, live).write(RunFolder.at(folder));
        StoredRun files = StoredRun.read(folder);
        CheckedRun stored = CheckedRun.check(files.record(files.options().orElseThrow()), _ -> {});

        assertThat(stored.record()).as("%s with %s", bug, options).isEqualTo(live.record());
        assertThat(stored.verdict()).as("%s with %s", bug, options).isEqualTo(live.verdict());
        assertThat(RunSummary.of(stored)).isEqualTo(RunSummary.of(live));
        findings.addAll(findings(live));
        live.record().faults().forEach(event -> faults.add(event.kind()));
      }
      assertThat(findings).as(bug.name()).contains(bug.finding);
    }
    assertThat(faults).containsExactly(NemesisKind.values());
  }

  private static List<String> findings(CheckedRun run) {
    return Stream.of(
            Stream.of(run.verdict().validity().label()),
            RunSummary.of(run).findings().stream(),
            run.verdict().warnings().keySet().stream(),
            run.verdict().diagnostics().stream()
                .map(diagnostic -> PlainText.label(diagnostic.kind())))
        .flatMap(some -> some)
        .toList();
  }

  /** Stores a run as a release did that recorded neither its length nor its unanswered requests. */
  private RunVerdict verdictOfEarlierRelease(CheckedRun live) throws IOException {
    new RunReport("title", "command", true, live).write(RunFolder.at(folder));
    StoredRun files = StoredRun.read(folder);
    files.results().withObjectProperty(StoredRecords.KEY).remove(List.of("length", "unanswered"));
    return RunChecker.check(files.record(files.options().orElseThrow()));
  }

  @Test
  void an_earlier_run_without_a_final_phase_loses_no_value() throws IOException {
    RunSpec test = BuggyNodes.test("broadcast", 3, "", CorrectNodes::gossipsEverySecond);
    Plan plan = CheckedRun.recorded(test).record().plan().orElseThrow().withoutFinalPhase();
    CheckedRun live = CheckedRun.recorded(RunSpec.of(plan, test.program()));

    assertThat(verdictOfEarlierRelease(live).anomalyCounts()).as("no plan").containsKey("lost");
    Files.writeString(folder.resolve(RunFolder.PLAN), PlanFile.write(plan));
    assertThat(verdictOfEarlierRelease(live).anomalies()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"--rate 10, true", "--patience 1, false"})
  void a_timeout_of_an_earlier_run_is_a_hang_only_without_faults(String options, boolean isHang)
      throws IOException {
    Consumer<SmallNode> ignoresOne =
        node -> {
          CorrectNodes.gossipsEverySecond(node);
          Consumer<SmallNode.Incoming> broadcast = node.handler("broadcast");
          node.on(
              "broadcast",
              request -> {
                if (request.get("message").asInt() != 1) {
                  broadcast.accept(request);
                }
              });
        };
    CheckedRun live = CheckedRun.recorded(BuggyNodes.test("broadcast", 3, options, ignoresOne));

    assertThat(verdictOfEarlierRelease(live).warnings().containsKey("no-reply")).isEqualTo(isHang);
  }

  @Test
  void a_storm_of_an_earlier_release_is_recognized_by_its_sentence() throws IOException {
    CheckedRun run =
        CheckedRun.recorded(
            BuggyNodes.test("echo", 1, "--rate 5", node -> node.on("echo", _ -> node.print("hi"))));
    new RunReport("title", "command", true, run).write(RunFolder.at(folder));
    StoredRun stored = StoredRun.read(folder);
    assertThat(stored.record(run.options()).isRunaway()).isFalse();

    stored
        .results()
        .withObjectProperty(StoredRecords.KEY)
        .withObjectProperty("failure")
        .put("sentence", "the simulation was aborted at 2 s, after 900,000 messages");

    assertThat(stored.record(run.options()).isRunaway()).isTrue();
  }

  @Test
  void an_unanswered_call_of_an_earlier_release_is_not_confirmed() throws IOException {
    CheckedRun run =
        CheckedRun.recorded(
            BuggyNodes.test("echo", 1, "--rate 5", node -> node.on("echo", _ -> {})));
    new RunReport("title", "command", true, run).write(RunFolder.at(folder));
    StoredRun stored = StoredRun.read(folder);
    ObjectNode unanswered =
        stored.results().withObjectProperty(StoredRecords.KEY).withObjectProperty("unanswered");
    unanswered
        .putObject("call")
        .put("type", "gossip")
        .put("src", "n0")
        .put("dest", "n1")
        .put("count", 2);

    assertThat(stored.record(run.options()).finalState().unanswered().call())
        .contains(new Unanswered.Call("gossip", "n0", "n1", 2, false));
  }
}
