package glomers.core.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonTypeName;
import glomers.core.message.PeerMessage;
import glomers.core.message.Reply;
import glomers.core.message.Request;
import glomers.core.node.Journal;
import glomers.core.node.NodeProgram;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how a process connects its node's journal to the disk and to the output. */
final class DurableOutputTest {
  @JsonTypeName("add")
  record Add(int value) implements Request, PeerMessage {}

  @JsonTypeName("add_ok")
  record AddOk() implements Reply {}

  @TempDir private Path folder;
  private final List<Add> replayed = new ArrayList<>();

  /** Runs node n0 with one request, and returns its output. */
  private String run(String members) {
    NodeProgram<Add, PeerMessage> program =
        NodeProgram.of(
            Add.class,
            context -> {
              Journal<Add> journal = context.journal(Add.class, replayed::add);
              return request -> {
                journal.append(request.body());
                context.reply(request, new AddOk());
              };
            });
    String input =
        """
        {'src':'c0','dest':'n0','body':{'type':'init','msg_id':1,'node_id':'n0','node_ids':[%s]}}
        {'src':'c1','dest':'n0','body':{'type':'add','msg_id':1,'value':7}}
        """
            .formatted(members);
    var output = new ByteArrayOutputStream();
    new StdioRuntime(
            program,
            List.of("--data", folder.toString()),
            new ByteArrayInputStream(input.replace('\'', '"').getBytes(UTF_8)),
            output,
            new PrintStream(OutputStream.nullOutputStream(), true, UTF_8))
        .run();
    return output.toString(UTF_8);
  }

  @Test
  void a_journaled_write_is_acknowledged_and_survives_a_restart() {
    assertThat(run("'n0'")).contains("add_ok");

    run("'n0'");

    assertThat(replayed).containsExactly(new Add(7));
  }

  @Test
  void a_node_refuses_the_data_of_a_cluster_with_other_members() {
    run("'n0'");

    assertThatThrownBy(() -> run("'n0','n1'")).hasMessageContaining("n1");
  }
}
