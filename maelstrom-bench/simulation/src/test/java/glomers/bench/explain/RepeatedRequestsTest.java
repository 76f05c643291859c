package glomers.bench.explain;

import static glomers.bench.explain.RepeatedRequests.Kind.FORWARDED;
import static glomers.bench.explain.RepeatedRequests.Kind.RETRIED;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.fixture.BuggyNodes;
import glomers.bench.fixture.SmallNode;
import glomers.bench.json.Json;
import glomers.bench.network.TracedMessage;
import glomers.bench.recording.RunRecord;
import glomers.bench.seed.CheckedRun;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Tests that a trace distinguishes a client's retry from a node's forwarding. */
final class RepeatedRequestsTest {

  /** Returns the kinds of repetition in a run whose nodes never reply. */
  private static List<RepeatedRequests.Kind> kinds(String options, boolean forwards) {
    Consumer<SmallNode> rules =
        node ->
            node.on(
                "echo",
                request -> {
                  if (forwards && !node.name.equals("n2")) {
                    forward(node, request.src, "n2", request.body);
                  }
                });
    return kinds(options, rules);
  }

  private static List<RepeatedRequests.Kind> kinds(String options, Consumer<SmallNode> rules) {
    RunRecord record =
        CheckedRun.recorded(BuggyNodes.test("echo", 3, "--concurrency 1" + options, rules))
            .record();
    List<TracedMessage> messages =
        record.messages().stream().map(RepeatedRequestsTest::withoutSender).toList();
    var run =
        new RecordQueries(
            RunRecord.ofEvents(
                record.options(), record.history(), record.faults(), messages, record.failure()));
    return run.messages().flatMap(message -> run.repetitionOf(message).stream()).toList();
  }

  /** Returns a message as Maelstrom records it. */
  private static TracedMessage withoutSender(TracedMessage one) {
    return new TracedMessage(
        one.id(),
        one.src(),
        one.dest(),
        one.sentNanos(),
        one.fate(),
        one.endNanos(),
        one.isCopy(),
        one.json());
  }

  private static void forward(SmallNode node, String client, String dest, JsonNode body) {
    node.print(Json.object().put("src", client).put("dest", dest).set("body", body).toString());
  }

  @Test
  void a_request_that_a_node_forwards_unchanged_to_itself_is_no_retry() {
    Consumer<SmallNode> rules =
        node -> {
          Set<String> seen = new HashSet<>();
          node.on(
              "echo",
              request -> {
                if (seen.add(request.src + request.body)) {
                  forward(node, request.src, node.name, request.body);
                }
              });
        };

    assertThat(kinds("", rules)).containsOnly(FORWARDED);
  }

  @Test
  void a_request_that_a_node_forwards_under_the_name_of_its_client_is_no_retry() {
    assertThat(kinds("", true)).containsOnly(FORWARDED);
  }

  @ParameterizedTest
  @ValueSource(strings = {" --retry 1", " --patience 1", " --late-retries 1"})
  void a_request_that_its_client_sends_again_is_a_retry(String option) {
    assertThat(kinds(option, false)).containsOnly(RETRIED);
    assertThat(kinds(option, true)).containsOnlyOnce(RETRIED).contains(FORWARDED);
  }
}
