package glomers.counter;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.core.runtime.Nodes;
import glomers.core.runtime.StdioRuntime;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class OlderReleaseTest {

  @Test
  void only_an_unreadable_message_from_a_peer_is_blamed_on_another_release() {
    String input =
        """
        {"src":"c0","dest":"n0","body":{"type":"init","node_id":"n0","node_ids":["n0","n1"]}}
        {"src":"n1","dest":"n0","body":{"type":"gossip","slots":{"n1@a":5},"knownBy":["n1"]}}
        {"src":"c1","dest":"n0","body":{"type":"add","msg_id":1}}
        """;
    var log = new ByteArrayOutputStream();
    new StdioRuntime(
            Nodes.programOf(CounterProgram::main),
            List.of(),
            new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
            OutputStream.nullOutputStream(),
            new PrintStream(log, true, StandardCharsets.UTF_8))
        .run();

    assertThat(log.toString(StandardCharsets.UTF_8).lines())
        .filteredOn(line -> line.contains("rejected") || line.contains("release"))
        .satisfiesExactly(
            peer -> assertThat(peer).startsWith("@rejected gossip from n1: malformed gossip"),
            hint -> assertThat(hint).contains("n1 runs the same release"),
            client -> assertThat(client).contains("malformed add").doesNotContain("release"));
  }
}
