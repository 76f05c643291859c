package glomers.bench.explain;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.json.Json;
import glomers.bench.network.TracedMessage;
import glomers.bench.node.origin.Origin;
import glomers.bench.node.origin.Origin.Frame;
import glomers.bench.recording.Origins;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests which line of a stack stands for its message. */
final class SendSitesTest {

  @Test
  void a_reply_is_not_located_at_the_input_loop_if_another_stack_lost_that_loop_at_an_await() {
    Frame reply = new Frame("node.js", 20, "handle");
    Frame loop = new Frame("node.js", 22, "");
    Origin direct = Origin.handling(0).at(List.of(reply, loop));
    Map<Long, Origin> origins = Map.of(1L, direct, 2L, direct, 3L, direct.at(List.of(reply)));
    var sites =
        new SendSites(
            List.of(message(1, "init_ok"), message(2, "read_ok"), message(3, "broadcast_ok")),
            Origins.quoting(origins, Stream.of(), _ -> List.of()));

    assertThat(sites.of(direct)).contains(reply);
  }

  private static TracedMessage message(long id, String type) {
    String json = Json.object().set("body", Json.body(type)).toString();
    return new TracedMessage(id, "n0", "c0", id, TracedMessage.Fate.DELIVERED, id, false, json);
  }
}
