package glomers.bench.explain;

import static glomers.bench.fixture.BuggyNodes.test;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.fixture.BuggyNodes;
import glomers.bench.fixture.Runs;
import glomers.bench.fixture.Scenes;
import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.recording.RunRecord;
import glomers.bench.run.RunSpec;
import glomers.bench.seed.CheckedRun;
import glomers.bench.shrink.Shrunk;
import glomers.bench.verdict.Event;
import glomers.bench.verdict.Explanation;
import glomers.bench.verdict.Explanation.Topic;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Tests that a hint needs the messages that it speaks of. */
final class AdviceTest {

  @ParameterizedTest
  @CsvSource({
    "LOOP, n1, DELIVERED, true",
    "LOOP, lin-kv, DELIVERED, false",
    "REPETITION, n1, DELIVERED, true",
    "REPETITION, n1, CUT, false",
    "REPETITION, seq-kv, DELIVERED, false",
    "PROTOCOL, c1, DELIVERED, true",
    "PROTOCOL, n1, DELIVERED, false"
  })
  void a_hint_depends_on_the_receiver_and_the_fate_of_its_message(
      Topic topic, String dest, Fate fate, boolean hasHint) {
    RunRecord run =
        new Scenes().sent(1, 2, "n0", dest, fate, "{\"type\":\"cas\",\"msg_id\":1}").run();
    var explanation =
        new Explanation(topic, "", List.of(new Event.Sent(run.messages().getFirst(), "")));

    assertThat(
            Advice.of(new FailureQueries(new RecordQueries(run), List.of()), List.of(explanation))
                .isPresent())
        .isEqualTo(hasHint);
  }

  private static final String NO_REPLICATION = "Nodes share no memory";

  /** Returns a broadcast node that forwards its clients' values, except for the first ones. */
  private static RunSpec forwardingAfter(int skipped) {
    return test(
        "broadcast",
        2,
        "--rate 20",
        node -> {
          List<JsonNode> values = new ArrayList<>();
          node.on("read", read -> read.reply("messages", values));
          node.on("pass", pass -> values.add(pass.get("message")));
          node.on(
              "broadcast",
              request -> {
                values.add(request.get("message"));
                if (values.size() > skipped) {
                  node.send(node.others.getFirst(), "pass", "message", values.getLast());
                }
                request.reply();
              });
        });
  }

  @Test
  void a_program_that_never_sends_is_told_to_replicate() {
    Shrunk shrunk = Runs.shrink(forwardingAfter(Integer.MAX_VALUE)).orElseThrow();

    assertThat(BuggyNodes.screen(shrunk.run())).contains(NO_REPLICATION);
  }

  @Test
  void a_program_that_is_silent_only_in_its_shrunk_run_is_not_told_to_replicate() {
    RunSpec test = forwardingAfter(1);
    Shrunk shrunk = Runs.shrink(test).orElseThrow();
    CheckedRun replay = CheckedRun.recorded(RunSpec.of(shrunk.plan(), test.program()));

    assertThat(BuggyNodes.screen(shrunk.run()))
        .contains("sent nothing to another node or a service from then until the final reads")
        .doesNotContain("The nodes sent no messages", NO_REPLICATION);
    assertThat(shrunk.run().verdict().evidence().explanations())
        .noneMatch(one -> one.topic() == Topic.NO_REPLICATION);
    assertThat(BuggyNodes.screen(replay)).doesNotContain(NO_REPLICATION);
  }

  @Test
  void a_shrunk_run_names_only_the_required_model() {
    RunSpec test =
        test(
            "txn-rw-register",
            2,
            "--consistency-models read-committed",
            BuggyNodes::keepsWritesToItself);

    assertThat(BuggyNodes.screen(Runs.shrink(test).orElseThrow().run()).lines())
        .containsOnlyOnce(" model read-committed required (--consistency-models)");
    assertThat(BuggyNodes.screen(CheckedRun.recorded(test)))
        .contains("required (--consistency-models); ");
  }
}
