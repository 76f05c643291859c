package glomers.bench.play;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.engine.SchedulerVersion;
import glomers.bench.json.Json;
import glomers.bench.node.Guest;
import glomers.bench.node.ProgramSource;
import glomers.bench.options.TestOptions;
import glomers.bench.plan.Plan;
import glomers.bench.plan.PlanFile;
import glomers.bench.play.Choice.Act;
import glomers.bench.run.RunSpec;
import glomers.bench.seed.CheckedRun;
import glomers.bench.seed.Repetition;
import glomers.bench.verdict.Metric;
import glomers.bench.verdict.Validity;
import glomers.broadcast.BroadcastProgram;
import glomers.broadcast.broken.NeverResends;
import glomers.core.log.RaftView;
import glomers.core.runtime.Nodes;
import glomers.core.runtime.Nodes.Main;
import glomers.counter.CounterProgram;
import glomers.echo.EchoProgram;
import glomers.kafka.KafkaProgram;
import glomers.txn.TxnProgram;
import glomers.uniqueids.UniqueIdsProgram;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Tests the playground's actions on a cluster, and the resulting verdicts. */
final class GameTest {

  private final List<Choice> choices = new ArrayList<>();

  private static final Map<String, Main<RuntimeException>> PROGRAMS =
      Map.of(
          "echo", EchoProgram::main,
          "unique-ids", UniqueIdsProgram::main,
          "broadcast", GameTest::broadcast,
          "g-counter", CounterProgram::main,
          "kafka", KafkaProgram::main,
          "txn-rw-register", TxnProgram::main);

  /**
   * Runs a step of broadcast. A fixture replaces {@code flood}, which the reader may have fixed.
   */
  static void broadcast(String[] arguments) {
    if (List.of(arguments).contains("flood")) {
      NeverResends.main(arguments);
    } else {
      BroadcastProgram.main(arguments);
    }
  }

  static Game game(String workload, String... arguments) {
    return new Game(
        ProgramSource.of(Nodes.programOf(PROGRAMS.get(workload), arguments)),
        TestOptions.defaults(workload, 3),
        List.of(arguments));
  }

  @Test
  void a_game_runs_with_the_scheduler_version_of_its_runtime() {
    ProgramSource echo = game("echo").program;
    var marking =
        new ProgramSource() {
          @Override
          public Function<Guest.World, Guest> starter(List<String> arguments) {
            return echo.starter(arguments);
          }

          @Override
          public OptionalLong schedulerVersion() {
            return OptionalLong.of(SchedulerVersion.NON_BLOCKING_STDIN);
          }
        };
    var game = new Game(marking, TestOptions.defaults("echo", 3), List.of());

    ask(game, "n0");

    assertThat(game.after(choices).plan().toDecisions().schedulerVersion())
        .isEqualTo(SchedulerVersion.NON_BLOCKING_STDIN);
  }

  /** Sends the first request that the page offers, which is a write. */
  private void ask(Game game, String node) {
    var request = new Requests(game.after(choices).plan()).next().getFirst();
    choices.add(Choice.ask(node, request));
  }

  /** Applies an action to the oldest in-flight message on a link. */
  private GameState act(Game game, Act act, String link) {
    var name =
        game.after(choices).flying().stream()
            .map(GameState.Sent::name)
            .filter(one -> one.subject().equals(link))
            .findFirst()
            .orElseThrow();
    choices.add(Choice.about(act, name));
    return game.after(choices);
  }

  @Test
  void a_lost_message_breaks_the_flood_step_but_not_the_retry_step() {
    Game flood = game("broadcast", "--step", "flood");
    ask(flood, "n0");
    assertThat(flood.after(choices).isBroken()).isFalse();
    var reads = ObservedState.of(flood, flood.after(choices)).reads();
    assertThat(reads.get("n0").path("output")).hasToString("[1]");
    assertThat(reads.get("n1").path("output")).hasToString("[]");

    GameState lost = act(flood, Act.LOSE, "n0>n1");
    assertThat(lost.isBroken()).isTrue();
    assertThat(flood.isPromiseBroken(choices, lost)).isTrue();
    assertThat(flood.explained(lost.run(), false).verdict().reasons().getFirst())
        .endsWith("n0 sent nothing more to n1. If that message arrives, the same run passes.");

    assertThat(game("broadcast", "--step", "retry").after(choices).isBroken()).isFalse();
  }

  @Test
  void raft_nodes_expose_their_roles_timers_and_logs() {
    Game raft = game("kafka", "--step", "raft");
    choices.addAll(Collections.nCopies(4, Choice.of(Act.ALL, "")));
    ask(raft, "n0");
    Map<String, RaftView.State> states = ObservedState.of(raft, raft.after(choices)).raft();

    assertThat(states.values())
        .map(RaftView.State::role)
        .containsExactly("leader", "follower", "follower");
    RaftView.State leader = states.get("n0");
    assertThat(leader.log().getLast())
        .isEqualTo(new RaftView.ShownEntry(leader.commitIndex() + 1, leader.term(), "1"));
    RaftView.State follower = states.get("n1");
    assertThat(follower.remainingMillis()).isPositive().isLessThan(follower.timeoutMillis());
  }

  @Test
  void a_choice_transfers_to_another_step_by_matching_its_message_value() {
    Game flood = game("broadcast", "--step", "flood");
    ask(flood, "n0");
    act(flood, Act.LOSE, "n0>n1");

    Game hub = game("broadcast", "--step", "hub");
    List<Choice> again = Walk.again(choices, flood, hub);
    Choice last = again.getLast();
    assertThat(last.act()).isEqualTo(Act.LOSE);
    assertThat(hub.after(again.subList(0, again.size() - 1)).flying())
        .filteredOn(sent -> Optional.of(sent.name()).equals(last.message()))
        .extracting(sent -> sent.type() + " " + sent.values())
        .containsExactly("push [1]");
    assertThat(hub.after(again).isBroken()).isFalse();
  }

  @Test
  void a_choice_about_a_message_that_another_step_never_sends_is_left_out() {
    Game retry = game("broadcast", "--step", "retry");
    ask(retry, "n0");
    act(retry, Act.ARRIVE, "n0>n1");
    act(retry, Act.LOSE, "n1>n0"); // the acknowledgement

    assertThat(Walk.again(choices, retry, game("broadcast", "--step", "flood")))
        .extracting(Choice::act)
        .containsExactly(Act.ASK, Act.ARRIVE);
  }

  @Tag("integration")
  @Test
  void a_step_report_lists_the_tolerated_faults_and_the_metrics() {
    StepReport flood = StepReport.of(game("broadcast", "--step", "flood"));
    StepReport retry = StepReport.of(game("broadcast", "--step", "retry"));
    assertThat(flood.survives())
        .containsEntry(Act.ALL, true)
        .containsEntry(Act.LOSE, false)
        .doesNotContainKey(Act.KILL);
    assertThat(retry.survives()).containsEntry(Act.LOSE, true).doesNotContainKey(Act.KILL);
    assertThat(flood.figures())
        .extracting(Metric.Row::name)
        .contains("Messages per operation", "Stable latency, median");
    assertThat(StepReport.of(game("broadcast", "--step", "list")).figures())
        .filteredOn(row -> row.name().equals("Stable latency, median"))
        .extracting(Metric.Row::value)
        .containsExactly("never");
  }

  @Test
  void a_failure_under_an_untolerated_fault_does_not_violate_a_guarantee() {
    Game star = game("broadcast", "--step", "star");
    ask(star, "n0");
    choices.add(Choice.of(Act.KILL, "n0"));

    GameState killed = star.after(choices);
    assertThat(killed.isBroken()).isTrue();
    assertThat(star.isPromiseBroken(choices, killed)).isFalse();
  }

  @Test
  void the_user_can_order_racing_requests_to_a_service() {
    Game counter = game("g-counter", "--step", "seq-kv");
    ask(counter, "n0");
    ask(counter, "n1");
    assertThat(counter.after(choices).flying())
        .extracting(sent -> sent.name().subject())
        .containsExactlyInAnyOrder("n0>seq-kv", "n1>seq-kv");
    assertThat(act(counter, Act.ARRIVE, "n1>seq-kv").flying())
        .extracting(sent -> sent.name().subject())
        .containsExactlyInAnyOrder("n0>seq-kv", "seq-kv>n1");
  }

  @Test
  void several_nodes_can_be_down_and_a_played_run_replays_from_its_plan_file() {
    Game flood = game("broadcast", "--step", "flood");
    choices.add(Choice.of(Act.KILL, "n1"));
    choices.add(Choice.of(Act.KILL, "n2"));
    ask(flood, "n0");
    choices.add(Choice.of(Act.KILL, "n1"));
    choices.add(Choice.of(Act.CUT, "n0"));
    choices.add(Choice.of(Act.WAIT, ""));
    GameState end = flood.after(choices);
    assertThat(end.down()).containsExactly("n2");
    assertThat(end.isBroken()).isTrue();

    Plan plan = PlanFile.read(PlanFile.write(end.plan()));
    CheckedRun run = CheckedRun.of(RunSpec.of(plan, flood.program), Repetition.OF_FAILURES);
    assertThat(run.verdict().validity()).isEqualTo(Validity.INVALID);
    assertThat(run.record().history()).isEqualTo(end.run().record().history());
  }

  @Test
  void a_search_finds_a_failure_and_reports_its_run_count() {
    Game sum = game("g-counter", "--step", "sum");
    Search found = Search.from(sum, List.of(), 1_000, new Random(1));
    assertThat(sum.after(found.choices()).isBroken()).isTrue();
    assertThat(found.runs()).isLessThan(1_000);
  }

  @Tag("integration")
  @ParameterizedTest
  @ValueSource(
      strings = {"echo", "unique-ids", "broadcast", "g-counter", "kafka", "txn-rw-register"})
  void the_final_step_survives_every_fault_that_it_claims_to_tolerate(String workload) {
    List<String> steps = Nodes.programOf(PROGRAMS.get(workload)).steps();
    Game game = steps.isEmpty() ? game(workload) : game(workload, "--step", steps.getLast());
    Search search = Search.from(game, List.of(), 60, new Random(1));
    assertThat(search.choices()).isEmpty();
    assertThat(search.runs()).isEqualTo(60);
  }

  @Test
  void a_plan_without_a_step_opens_with_the_default_step() {
    Game hub = game("broadcast");
    ask(hub, "n0");
    PlayApp app = PlayPageTest.app(Optional.of(hub.after(choices).plan()));
    var opened = new PlayApp.Request("", "", 0, false, List.of(), "", "", 0, Optional.empty());
    assertThat(Json.parse(app.answer(Json.bytes(opened))).path("step").asString()).isEqualTo("hub");
  }

  @Test
  void a_recorded_run_is_replayed_as_it_was_and_the_player_can_leave_it() {
    Game flood = game("broadcast", "--step", "flood");
    ask(flood, "n0");
    Plan plan = act(flood, Act.LOSE, "n0>n1").plan();
    String recording = Recording.encode(plan, "");
    assertThat(Recording.decode(recording).toPlan(plan.arguments())).isEqualTo(plan);

    PlayApp app = PlayPageTest.app(Optional.empty());
    Function<List<Choice>, JsonNode> view =
        made ->
            Json.parse(
                app.answer(
                    Json.bytes(
                        new PlayApp.Request(
                            "broadcast",
                            "flood",
                            0,
                            false,
                            made,
                            "flood",
                            "",
                            0,
                            Optional.of(recording)))));
    JsonNode start = view.apply(List.of(Replay.STEP));
    assertThat(start.at("/verdict/kind").asString()).isEqualTo("replaying");
    assertThat(start.at("/replay/captions").toString()).contains("n0 → n1: forward 1 (lost)");
    JsonNode diagram = start.at("/replay/diagram");
    assertThat(diagram.path("causes").valueStream())
        .map(index -> diagram.path("lines").path(index.asInt()).path("fate").asString())
        .contains("lost");
    assertThat(start.at("/sight/reads")).as("reads that the run did not make").isEmpty();

    JsonNode end =
        view.apply(Collections.nCopies(start.at("/replay/captions").size(), Replay.STEP));
    assertThat(end.at("/verdict/cause").asString()).contains("the network lost it");
    assertThat(end.at("/verdict/kinds/0").asString()).isEqualTo("loss");

    JsonNode left = view.apply(List.of(Replay.STEP, Choice.of(Act.KILL, "n2")));
    assertThat(left.has("replay")).isFalse();
    assertThat(left.path("choices").findValuesAsString("act")).startsWith("ASK").endsWith("KILL");
  }

  @Test
  void a_plan_converts_to_choices_that_reproduce_its_failure() {
    Game flood = game("broadcast", "--step", "flood");
    ask(flood, "n0");
    act(flood, Act.ARRIVE, "n0>n2");
    Plan plan = act(flood, Act.LOSE, "n0>n1").plan();

    List<Choice> walk = Walk.through(plan, flood, Long.MAX_VALUE);
    assertThat(walk).extracting(Choice::act).containsExactly(Act.ASK, Act.LOSE);
    assertThat(flood.after(walk).isBroken()).isTrue();
  }
}
