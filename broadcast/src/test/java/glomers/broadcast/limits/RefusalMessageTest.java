package glomers.broadcast.limits;

import static glomers.broadcast.Broadcasts.driverOf;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import glomers.broadcast.Broadcasts;
import glomers.core.message.BroadcastVerbs.Broadcast;
import glomers.core.message.BroadcastVerbs.Request;
import glomers.core.message.Message;
import glomers.core.node.Context;
import glomers.core.node.Options;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.StringNode;

/** A refusal names the limit that was reached, and advises only what would help. */
final class RefusalMessageTest {

  @ParameterizedTest(name = "{0} nodes, {1} MiB, values of {2} and {3} characters")
  @CsvSource({
    "1, 1, 300000, 300000, its memory limit of 1 MiB; raise --max-memory-mib",
    "100, 1, 20000, 1, its share of the memory limit of 1 MiB; raise --max-memory-mib",
    "1, 400, 8200000, 8200000, its limit of 15.5 MiB of JSON",
    "100, 96, 400000, 1, its share of the limit of 15.5 MiB of JSON",
    "100, 96, 1, 400000, its share of the limit of 15.5 MiB of JSON"
  })
  void the_second_value_is_refused_for_the_limit_that_both_values_exceed(
      int nodes, String mib, int firstLength, int secondLength, String limit) {
    // Calling the node directly saves encoding the large values.
    Context context = driverOf("list", "n0", nodes).context();
    var node = Broadcasts.hub().create(context, Options.parse(List.of("--max-memory-mib", mib)));
    node.onRequest(request("a".repeat(firstLength)));

    assertThatThrownBy(() -> node.onRequest(request("b".repeat(secondLength))))
        .hasMessageStartingWith("the node has reached " + limit);
  }

  private static Message<Request> request(String value) {
    return new Message<>("c1", "n0", new Broadcast(StringNode.valueOf(value)));
  }
}
