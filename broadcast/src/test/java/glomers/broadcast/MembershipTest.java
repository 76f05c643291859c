package glomers.broadcast;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import glomers.core.runtime.StdioRuntime;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reuses a real data folder, which the runtime guards in the same way for every step. */
class MembershipTest {

  private static final String BROADCAST = "'type':'broadcast','message':7";
  private static final String READ = "'type':'read'";

  @TempDir Path folder;

  private String run(String node, String members, String request) {
    String input =
        """
        {'src':'c0','dest':'%1$s','body':{'type':'init','msg_id':1,'node_id':'%1$s','node_ids':[%2$s]}}
        {'src':'c0','dest':'%1$s','body':{%3$s,'msg_id':2}}
        """
            .formatted(node, members, request)
            .replace('\'', '"');
    var in = new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8));
    var out = new ByteArrayOutputStream();
    List<String> arguments = List.of("--data", folder.toString());
    new StdioRuntime(new HubProgram(), arguments, in, out, new PrintStream(out)).run();
    return out.toString(StandardCharsets.UTF_8);
  }

  @Test
  void every_node_of_a_larger_cluster_refuses_the_folder_and_no_data_is_lost() {
    run("n0", "'n0'", BROADCAST);

    for (String node : List.of("n0", "n1", "n2")) {
      assertThatThrownBy(() -> run(node, "'n0','n1','n2'", READ))
          .hasMessageContaining("belongs to the cluster [n0], but init lists [n0, n1, n2]");
    }
    assertThat(run("n0", "'n0'", READ)).contains("\"messages\":[7]");
  }

  @Test
  void the_order_of_the_members_does_not_matter() {
    run("n0", "'n0','n1'", BROADCAST);

    assertThat(run("n0", "'n1','n0'", READ)).contains("\"messages\":[7]");
  }

  @Test
  void a_folder_without_data_accepts_another_membership() {
    run("n0", "'n0'", READ);

    assertThat(run("n0", "'n0','n1'", BROADCAST)).contains("broadcast_ok");
  }

  @Test
  void a_folder_of_an_earlier_release_adopts_the_first_membership() throws IOException {
    run("n0", "'n0','n1'", BROADCAST);
    Files.delete(folder.resolve("n0.members"));

    assertThat(run("n0", "'n0','n1'", READ)).contains("\"messages\":[7]");
    assertThatThrownBy(() -> run("n0", "'n0'", READ)).hasMessageContaining("[n0, n1]");
  }
}
