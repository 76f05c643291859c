package glomers.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import glomers.bench.launch.Tracing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what a check prints for Java nodes, with and without {@code maelstrom-core}. */
@Tag("integration")
final class JavaLearnerTest {
  private static final String ON_CORE =
      """
      import com.fasterxml.jackson.annotation.JsonTypeName; import glomers.core.message.PeerMessage;
      import glomers.core.message.UniqueIdsVerbs.*;
      %s
      void main(String[] options) { glomers.core.runtime.Nodes.run(options, Request.class, context -> request -> {
        %s
      }); }
      """;

  /** Answers init, and then waits forever. */
  private static final String WITHOUT_CORE =
      """
      void main() {
        String init = IO.readln();
        IO.println(init.replace("src", "to").replace("dest", "src").replace("\\"to\\"", "\\"dest\\"")
            .replaceFirst("\\"body.*\\"msg_id\\":(\\\\d+).*", "\\"body\\":{\\"type\\":\\"init_ok\\",\\"in_reply_to\\":$1}}"));
        new CompletableFuture<>().join();
      }
      """;

  @TempDir private Path folder;

  private String check(String source, String options) throws IOException {
    Path file = Files.writeString(folder.resolve("Ids.java"), source);
    BenchCli bench =
        BenchCli.run(
            "2 --no-store --no-shrink --no-quick --runs 1 --time-limit 1 --rate 20 " + options,
            file.toString());
    return bench.out() + bench.err();
  }

  /** Tests a JVM that hangs. On a busy machine, it can miss the timeout for its thread dump. */
  private static String outputWithThreadDump(String command, Path file) {
    return BenchCli.retryWhile(
            bench -> !bench.out().contains(" waiting"),
            () -> BenchCli.run(command, file.toString()))
        .out();
  }

  private String checkOnCore(String members, String handler) throws IOException {
    return check(ON_CORE.formatted(members, handler), "--node-count 2");
  }

  @Test
  void a_neighboring_class_is_compiled_quoted_and_compiled_again_after_an_edit()
      throws IOException {
    Files.writeString(folder.resolve("Request.java"), "void main() { unfinished");
    Path helper = Files.createDirectory(folder.resolve("util")).resolve("Names.java");
    String names =
        "package util; public class Names { public static String next() { return %s; } }";
    String handler = "context.reply(request, new GenerateOk(util.Names.next()));";

    Files.writeString(helper, names.formatted("\"\".substring(1)"));
    assertThat(checkOnCore("", handler))
        .contains("INVALID", "--> Names.java:1", "1 | package util;");

    Files.writeString(helper, names.formatted("java.util.UUID.randomUUID().toString()"));
    assertThat(checkOnCore("", handler)).contains("\nVALID");
  }

  @Test
  void an_exception_in_a_stage_is_shown_only_if_its_request_gets_no_reply() throws IOException {
    String handler =
        "CompletableFuture.completedFuture(\"\").thenApply(text -> text.substring(1))%s.thenAccept(id -> context.reply(request, new GenerateOk(id)));";

    assertThat(checkOnCore("", handler.formatted("")))
        .contains("INVALID", "StringIndexOutOfBoundsException", "Ids.java:5");
    assertThat(checkOnCore("", handler.formatted(".exceptionally(_ -> \"\" + UUID.randomUUID())")))
        .contains("\nVALID")
        .doesNotContain("Exception");
  }

  @Test
  void a_rejected_message_appears_in_the_trace_with_the_reason_and_its_line() throws IOException {
    assertThat(
            checkOnCore(
                "@JsonTypeName(\"ask\") record Ask(UUID id) implements PeerMessage {}",
                "context.send(context.self(), new Ask(UUID.randomUUID()));"))
        .containsPattern(
            "n\\d → n\\d +ask .* rejected: this node does not support the message type 'ask' +\\[Ids.java:5]");
  }

  @Test
  void a_message_that_no_node_could_read_fails_at_the_line_that_sends_it() throws IOException {
    assertThat(
            checkOnCore(
                "@JsonTypeName(\"ask\") record Ask(Map<Ask, Long> map) implements PeerMessage {}",
                "context.send(context.peers().getFirst(), new Ask(Map.of()));"))
        .contains("no node could read this Ask", "Ids.java:5");
  }

  @Test
  void a_node_with_a_harmless_thread_passes_on_the_next_runtime() throws IOException {
    String handler =
        "new Thread().start(); context.reply(request, new GenerateOk(\"\" + UUID.randomUUID()));";

    assertThat(check(ON_CORE.formatted("", handler), "--node-count 1"))
        .contains("Ids.java:5) needs another", "\nVALID");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void the_waiting_line_of_a_silent_jvm_is_named(boolean isTraced) throws IOException {
    assumeTrue(!isTraced || Tracing.isAvailable(), "tracing is not available");
    Path file = Files.writeString(folder.resolve("Ids.java"), WITHOUT_CORE);
    String test = "test -w echo --node-count 1 --time-limit 1 --no-store --no-shrink";

    assertThat(
            isTraced
                ? BenchCli.run(test + " --simulate --bin", file.toString()).out()
                : outputWithThreadDump(test + " --bin", file))
        .contains("waiting for a future at Ids.java:5");
  }

  @Test
  void a_main_method_that_lacks_its_argument_gets_a_hint() throws IOException {
    assertThat(check("void main(String[] words) { IO.println(words[0]); }", "--node-count 1"))
        .contains("add them after --");
  }

  @Test
  void a_search_on_a_mac_gives_advice_for_java_and_for_the_given_options() throws Exception {
    Files.writeString(folder.resolve("Ids.java"), WITHOUT_CORE);

    BenchCli bench =
        BenchCli.inOwnJvm(
            folder, Map.of("JAVA_TOOL_OPTIONS", "-Dos.name=Darwin"), "2 Ids.java --deep");

    assertThat(bench.err())
        .contains("maelstrom-core", "2 Ids.java --processes")
        .doesNotContain("Cargo", "--simulate");
  }

  @Test
  void an_idle_thread_is_not_blamed_for_handlers_that_hang_on_virtual_threads() throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("Stuck.java"),
            """
            void main() throws Exception {
              var outbox = new LinkedBlockingQueue<String>();
              Thread.startVirtualThread(() -> {
                String client = IO.readln().replaceAll(".*\\"(c\\\\d+)\\".*", "$1");
                outbox.add("{'src':'n0','dest':'" + client + "','body':{'type':'init_ok','in_reply_to':1}}");
                new CompletableFuture<String>().join();
              });
              while (true) IO.println(outbox.take().replace('\\'', '"'));
            }
            """);
    String test =
        "test -w echo --node-count 1 --concurrency 3 --rate 50 --time-limit 1 --no-store --no-shrink --bin";

    assertThat(outputWithThreadDump(test, file))
        .contains("virtual threads may have been waiting")
        .doesNotContain("on a queue");
  }
}
