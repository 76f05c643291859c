package glomers.core.runtime.startup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonTypeName;
import glomers.core.message.BroadcastVerbs;
import glomers.core.message.CounterVerbs;
import glomers.core.message.PeerMessage;
import glomers.core.message.Reply;
import glomers.core.node.Context;
import glomers.core.node.NodeProgram;
import glomers.core.runtime.wire.Inbound;
import glomers.core.runtime.wire.MessageCodec;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class WarmUpTest {

  @Test
  void a_message_of_another_step_with_the_same_type_name_is_skipped() throws IOException {
    String own = "{\"src\":\"c1\",\"dest\":\"n0\",\"body\":{\"type\":\"add\",\"delta\":1}}\n";
    String foreign = own.replace("delta", "element");
    var script = new ByteArrayInputStream((own + foreign + own).getBytes(UTF_8));

    assertThat(WarmUp.readableLines(script, MessageCodec.of(CounterVerbs.Request.class)))
        .asString(UTF_8)
        .isEqualTo(own + own);
  }

  @Test
  void the_stand_in_warms_up_without_creating_a_node_or_a_message_of_the_program()
      throws IOException {
    List<Context> nodes = new ArrayList<>();
    NodeProgram<?, ?> program =
        NodeProgram.of(
            BroadcastVerbs.Request.class,
            Protocol.Gossip.class,
            context -> {
              nodes.add(context);
              return null;
            });

    WarmUp warmUp = WarmUp.withStandIn(program, MessageCodec.forProgram(program));
    warmUp.loadCode();
    warmUp.compileCode(() -> true);

    assertThat(nodes).isEmpty();
    assertThat(Protocol.CREATED).isEmpty();
  }

  @Test
  void the_replies_beside_a_programs_messages_are_prepared_too() {
    NodeProgram<?, ?> program =
        NodeProgram.of(BroadcastVerbs.Request.class, Protocol.Gossip.class, _ -> null);

    assertThat(WarmUp.messageTypesOf(program))
        .contains(Protocol.Gossip.class, Protocol.GossipOk.class, BroadcastVerbs.ReadOk.class)
        .doesNotHaveDuplicates();
  }

  @Test
  void the_stand_in_accepts_every_line_of_its_script() throws IOException {
    try (InputStream script = StandIn.class.getResourceAsStream(StandIn.SCRIPT)) {
      assertThat(MessageCodec.forProgram(StandIn.program()).decodeLines(script.readAllBytes()))
          .isNotEmpty()
          .hasOnlyElementsOfType(Inbound.Delivered.class);
    }
  }

  /** Has private records, which get no generated codecs. */
  private static final class Protocol {
    static final List<Integer> CREATED = new ArrayList<>();

    // The stand-in has a message of the same name.
    @JsonTypeName("batch")
    private record Gossip(int value) implements PeerMessage {
      Gossip {
        CREATED.add(value);
      }
    }

    @JsonTypeName("batch_ok")
    private record GossipOk() implements Reply {}
  }
}
