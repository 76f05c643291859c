package glomers.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.project.StartScript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the executable that {@code make 3d FILE=… MAELSTROM=…} gives to Maelstrom. */
@Tag("integration")
final class WarmPracticeFileTest {

  /** Keeps its values in a static field, and records in a file whatever of its code has run. */
  private static final String SOURCE =
      """
      import com.fasterxml.jackson.annotation.JsonTypeName;
      import glomers.core.message.BroadcastVerbs.*;
      import glomers.core.message.Message;
      import glomers.core.message.PeerMessage;
      import glomers.core.message.Reply;
      import glomers.core.node.*;
      import glomers.core.runtime.Nodes;
      import tools.jackson.databind.JsonNode;

      @JsonTypeName("batch")
      record Batch(List<JsonNode> values) implements PeerMessage {
        Batch { trace("batch"); }
      }

      @JsonTypeName("batch_ok")
      record BatchOk() implements Reply {}

      static final List<JsonNode> VALUES = new ArrayList<>();

      record MyNode(Context context) implements Node<Request, Batch> {
        MyNode { trace("node"); }

        public void onRequest(Message<Request> request) {
          if (request.body() instanceof Broadcast(JsonNode value)) { VALUES.add(value); }
          trace("request");
          context.reply(request, new ReadOk(VALUES));
        }

        public void onPeerMessage(Message<Batch> message) {
          VALUES.addAll(message.body().values());
          context.reply(message, new BatchOk());
        }
      }

      static void trace(String event) {
        try (var out = new FileWriter("TRACE", true)) {
          out.write(event + "\\n");
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      }

      void main(String[] options) {
        trace("main");
        Nodes.run(options, NodeProgram.of(Request.class, Batch.class, MyNode::new));
      }
      """;

  @TempDir private static Path folder;

  private static Path trace;
  private static Path executable;
  private static boolean hasBuildLeftTrace;

  @BeforeAll
  static void build() throws IOException {
    trace = folder.resolve("trace");
    executable = folder.resolve("your node");
    Path source =
        Files.writeString(folder.resolve("Mine.java"), SOURCE.replace("TRACE", trace.toString()));
    StartScript.main(new String[] {"3d", source.toString(), executable.toString()});
    hasBuildLeftTrace = Files.exists(trace);
  }

  @Test
  void training_the_cache_runs_none_of_the_readers_code() {
    assertThat(folder.resolve("your node.aot")).isNotEmptyFile();
    assertThat(hasBuildLeftTrace).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"-Xmx1g", "-XX:AOTMode=off"})
  void a_jvm_option_that_prevents_the_cache_is_named(String option) throws Exception {
    var builder =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-cp",
            System.getProperty("java.class.path"),
            StartScript.class.getName(),
            "3d",
            folder.resolve("Mine.java").toString(),
            folder.resolve("cold node").toString());
    builder.environment().put("GLOMERS_JVM_OPTIONS", option);
    Process build = builder.redirectErrorStream(true).start();

    assertThat(build.inputReader().readAllAsString())
        .contains("The nodes will start slowly", "GLOMERS_JVM_OPTIONS=" + option)
        .doesNotContain("failed");
    assertThat(build.waitFor()).isZero();
  }

  @Test
  void the_warm_up_leaves_no_trace_in_a_static_field_or_a_file() throws Exception {
    Files.deleteIfExists(trace);

    assertThat(run("", "c1", "\"type\":\"read\"")).contains("\"messages\":[]");
    assertThat(Files.readAllLines(trace)).containsExactly("main", "node", "request");
  }

  @Test
  void core_and_jackson_are_loaded_from_the_cache() throws Exception {
    assertThat(run("-Xlog:class+load=info:stderr"))
        .contains("glomers.core.runtime.NodeHost source: shared objects file")
        .contains("tools.jackson.databind.ObjectMapper source: shared objects file");
  }

  @Test
  void the_first_peer_message_loads_hardly_any_of_jackson() throws Exception {
    List<String> afterInit = jacksonClassesAfter();
    List<String> afterBatch = jacksonClassesAfter("n0", "\"type\":\"batch\",\"values\":[1]");

    assertThat(afterInit).hasSizeGreaterThan(300);
    assertThat(afterBatch).hasSizeLessThan(afterInit.size() + 10);
  }

  private static List<String> jacksonClassesAfter(String... request) throws Exception {
    return run("-Xlog:class+init=info:stderr", request)
        .lines()
        .filter(line -> line.contains("Initializing 'tools/jackson/"))
        .toList();
  }

  /**
   * Runs the node in a cluster of 25, and returns its output and its log.
   *
   * @param request nothing, or the sender and the fields of a request that follows {@code init}
   */
  private static String run(String jvmOptions, String... request) throws Exception {
    String members =
        IntStream.range(0, 25).mapToObj(i -> "\"n" + i + "\"").collect(Collectors.joining(","));
    var builder = new ProcessBuilder(executable.toString()).redirectErrorStream(true);
    builder.environment().put("GLOMERS_JVM_OPTIONS", jvmOptions);
    Process node = builder.start();
    List<String> lines = new ArrayList<>();
    try (var output = node.inputReader()) {
      try (var input = node.outputWriter()) {
        input.write(
            line("c0", "\"type\":\"init\",\"node_id\":\"n1\",\"node_ids\":[" + members + "]"));
        input.flush();
        // A request that arrived together with init would be handled before the warm-up.
        do {
          lines.add(output.readLine());
          assertThat(lines).as("the output before init_ok").doesNotContainNull();
        } while (!lines.getLast().contains("\"init_ok\""));
        if (request.length > 0) {
          input.write(line(request[0], request[1]));
        }
      }
      lines.addAll(output.readAllLines());
    }
    String text = String.join("\n", lines);
    assertThat(node.waitFor()).as(text).isZero();
    assertThat(text).doesNotContain("the warm-up failed");
    return text;
  }

  private static String line(String sender, String fields) {
    return "{\"src\":\"%s\",\"dest\":\"n1\",\"body\":{%s,\"msg_id\":1}}\n"
        .formatted(sender, fields);
  }
}
