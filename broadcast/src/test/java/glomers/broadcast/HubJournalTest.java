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
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs nodes on a real data folder, whose membership the runtime checks for every step. */
class HubJournalTest {

  private static final String BROADCAST = "'type':'broadcast','message':7";
  private static final String READ = "'type':'read'";

  @TempDir Path folder;

  /** Runs a node that receives the given bodies from itself, and returns its output. */
  private String run(String node, String members, String... bodies) {
    String init = "'type':'init','node_id':'%s','node_ids':[%s]".formatted(node, members);
    String input =
        Stream.concat(Stream.of(init), Stream.of(bodies))
            .map(body ->
                "{'src':'%1$s','dest':'%1$s','body':{%2$s,'msg_id':1}}".formatted(node, body))
            .collect(Collectors.joining("\n"))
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

    assertThat(run("n0", "'n0','n1'", READ))
        .contains("assuming that the journal belongs to the cluster [n0, n1]", "\"messages\":[7]");
    assertThatThrownBy(() -> run("n0", "'n0'", READ)).hasMessageContaining("[n0, n1]");
  }

  @Test
  void compaction_batches_the_values_of_the_own_clients_and_omits_all_others() throws IOException {
    String push = "'type':'push','known':{},'segments':[{'log':'n1@a','start':0,'entries':[8]}]";
    String large = "'type':'broadcast','message':'" + "x".repeat(1_100_000) + "'";
    run("n0", "'n0','n1'", BROADCAST, push, large);

    String journal = Files.readString(folder.resolve("n0.journal")).replace("x", "");
    assertThat(journal).containsOnlyOnce("batch {").doesNotContain("stored {", "n1@a");
  }
}
