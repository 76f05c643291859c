package glomers.core.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonTypeName;
import glomers.core.message.EchoVerbs.Echo;
import glomers.core.message.EchoVerbs.EchoOk;
import glomers.core.message.EchoVerbs.Request;
import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.node.Context;
import glomers.core.node.Node;
import glomers.core.node.NodeProgram;
import glomers.core.node.Options;
import glomers.core.node.RetryPolicy;
import glomers.core.runtime.wire.HostileLines;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.PrintStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.NullNode;

class StdioRuntimeTest {

  private static final String INIT =
      "{\"src\":\"c0\",\"dest\":\"n0\",\"body\":{\"type\":\"init\",\"msg_id\":0,\"node_id\":\"n0\",\"node_ids\":[\"n0\"]}}\n";

  private static String echo(int msgId) {
    return String.format(
        Locale.ROOT,
        "{\"src\":\"c1\",\"dest\":\"n0\",\"body\":{\"type\":\"echo\",\"msg_id\":%d,\"echo\":%d}}\n",
        msgId,
        msgId);
  }

  private static String reply(int msgId) {
    return String.format(
        Locale.ROOT,
        "{\"src\":\"n0\",\"dest\":\"c1\",\"body\":{\"type\":\"echo_ok\",\"in_reply_to\":%d,\"echo\":%d}}",
        msgId,
        msgId);
  }

  private static void run(InputStream in, OutputStream out) {
    var err = new PrintStream(OutputStream.nullOutputStream());
    new StdioRuntime(new EchoProgram(), List.of(), in, out, err).run();
  }

  private static List<String> run(byte[] input) {
    var out = new ByteArrayOutputStream();
    run(new ByteArrayInputStream(input), out);
    return out.toString(StandardCharsets.UTF_8).lines().toList();
  }

  @Test
  void all_requests_are_answered_in_order_up_to_the_end_of_the_input() {
    StringBuilder input = new StringBuilder(INIT);
    int count = 20_000;
    for (int i = 1; i <= count; i++) {
      input.append(echo(i));
    }
    input.setLength(input.length() - 1); // the last line has no newline

    List<String> output = run(input.toString().getBytes(StandardCharsets.UTF_8));

    assertThat(output).hasSize(count + 1);
    for (int i = 1; i <= count; i++) {
      assertThat(output.get(i)).isEqualTo(reply(i));
    }
  }

  @Test
  void a_reply_that_follows_a_chain_of_timers_is_sent_before_the_node_exits() {
    var program =
        NodeProgram.of(
            Request.class,
            context ->
                request -> {
                  EchoOk ok = new EchoOk(((Echo) request.body()).echo());
                  afterTimers(context, 200, () -> context.reply(request, ok));
                  context.after(Duration.ofDays(1), () -> {});
                });
    var in = new ByteArrayInputStream((INIT + echo(1)).getBytes(StandardCharsets.UTF_8));
    var out = new ByteArrayOutputStream();

    new StdioRuntime(program, List.of(), in, out, new PrintStream(OutputStream.nullOutputStream()))
        .run();

    assertThat(out.toString(StandardCharsets.UTF_8).lines().skip(1)).containsExactly(reply(1));
  }

  @JsonTypeName("batch")
  record Batch(List<String> values) implements PeerMessage {}

  @Test
  void a_message_that_waits_for_the_cluster_to_start_carries_what_it_held_when_it_was_sent() {
    var program =
        NodeProgram.of(
            Request.class,
            context -> {
              List<String> queue = new ArrayList<>(List.of("a"));
              RetryPolicy once = RetryPolicy.once(Duration.ofDays(1));
              context.send("n0", new Batch(queue));
              context.call("lin-kv", new Batch(queue), EchoOk.class, once, _ -> {});
              queue.clear();
              return request -> context.reply(request, new EchoOk(NullNode.getInstance()));
            });
    var in = new ByteArrayInputStream((INIT + echo(1)).getBytes(StandardCharsets.UTF_8));
    var out = new ByteArrayOutputStream();

    new StdioRuntime(program, List.of(), in, out, new PrintStream(OutputStream.nullOutputStream()))
        .run();

    assertThat(out.toString(StandardCharsets.UTF_8).lines())
        .filteredOn(line -> line.contains("batch"))
        .hasSize(2)
        .allMatch(line -> line.contains("\"values\":[\"a\"]"));
  }

  private static void afterTimers(Context context, int count, Runnable action) {
    context.after(
        Duration.ofNanos(1), count == 1 ? action : () -> afterTimers(context, count - 1, action));
  }

  @Test
  @Tag("integration")
  void timers_keep_firing_after_the_input_has_ended_until_every_request_has_its_reply() {
    var program =
        NodeProgram.of(
            Request.class,
            context ->
                request -> {
                  EchoOk ok = new EchoOk(((Echo) request.body()).echo());
                  context.after(Duration.ofMillis(20), () -> context.reply(request, ok));
                  context.after(Duration.ofDays(1), () -> context.reply(request, ok));
                });
    var in = new ByteArrayInputStream((INIT + echo(1) + echo(2)).getBytes(StandardCharsets.UTF_8));
    var out = new ByteArrayOutputStream();

    new StdioRuntime(program, List.of(), in, out, new PrintStream(OutputStream.nullOutputStream()))
        .run();

    assertThat(out.toString(StandardCharsets.UTF_8).lines().skip(1))
        .containsExactly(reply(1), reply(2));
  }

  @Test
  void a_reply_is_flushed_immediately_when_no_input_is_pending() throws Exception {
    var toNode = new PipedOutputStream();
    var fromNode = new PipedInputStream();
    var in = new PipedInputStream(toNode);
    var out = new PipedOutputStream(fromNode);
    Thread node = Thread.ofVirtual().start(() -> run(in, out));
    Scanner lines = new Scanner(fromNode, StandardCharsets.UTF_8);
    toNode.write(INIT.getBytes(StandardCharsets.UTF_8));
    toNode.flush();
    assertThat(lines.nextLine()).contains("init_ok");
    for (int i = 1; i <= 100; i++) {
      toNode.write(echo(i).getBytes(StandardCharsets.UTF_8));
      toNode.flush();
      assertThat(lines.nextLine()).isEqualTo(reply(i));
    }
    toNode.close();
    node.join();
  }

  @Tag("integration")
  @Test
  void every_valid_line_among_malformed_lines_is_answered() {
    Random random = new Random(1);
    var input = new ByteArrayOutputStream();
    input.writeBytes(INIT.getBytes(StandardCharsets.UTF_8));
    int good = 0;
    for (int i = 0; i < 5_000; i++) {
      if (i % 10 == 0) {
        input.writeBytes(echo(++good).getBytes(StandardCharsets.UTF_8));
      } else {
        input.writeBytes(HostileLines.next(random));
        input.write('\n');
      }
    }

    List<String> output = run(input.toByteArray());

    for (int i = 1; i <= good; i++) {
      assertThat(output).contains(reply(i));
    }
  }

  @Test
  void an_error_in_the_reader_thread_stops_the_node_after_its_last_reply() {
    var broken =
        new InputStream() {
          @Override
          public int read() {
            throw new OutOfMemoryError("Java heap space");
          }
        };
    var lines = new ByteArrayInputStream((INIT + echo(1)).getBytes(StandardCharsets.UTF_8));
    var out = new ByteArrayOutputStream();
    assertThatThrownBy(() -> run(new SequenceInputStream(lines, broken), out))
        .isInstanceOf(OutOfMemoryError.class);
    assertThat(out.toString(StandardCharsets.UTF_8)).contains(reply(1));
  }

  @Test
  void a_request_that_is_nested_too_deeply_for_the_peers_is_refused() {
    assertThat(run((INIT + nested(390) + nested(401)).getBytes(StandardCharsets.UTF_8)))
        .hasSize(3)
        .satisfies(lines -> {
          assertThat(lines.get(1)).contains("\"echo_ok\"");
          assertThat(lines.get(2)).contains("\"code\":12", "400");
        });
  }

  private static String nested(int depth) {
    return "{\"src\":\"c1\",\"dest\":\"n0\",\"body\":{\"type\":\"echo\",\"msg_id\":1,\"echo\":%s%s}}\n"
        .formatted("[".repeat(depth), "]".repeat(depth));
  }

  @Test
  void a_request_whose_type_is_an_object_gets_an_error_reply() {
    String line = echo(7).replace("\"echo\",", "{\"a\":1},");
    assertThat(run((INIT + line).getBytes(StandardCharsets.UTF_8)))
        .last()
        .asString()
        .contains("\"in_reply_to\":7", "\"code\":12");
  }

  @Test
  void an_init_without_the_node_in_its_members_is_rejected_and_a_valid_init_still_works() {
    for (String names : List.of("[]", "[null]", "[\"n1\"]", "[\"n0\",null]")) {
      String bad = INIT.replaceAll("\"node_ids\":\\[[^]]*]", "\"node_ids\":" + names);
      assertThat(run((bad + INIT + echo(7)).getBytes(StandardCharsets.UTF_8)))
          .as(names)
          .hasSize(3)
          .satisfies(lines -> {
            assertThat(lines.get(0)).contains("\"code\":12", "node_ids");
            assertThat(lines.get(2)).isEqualTo(reply(7));
          });
    }
  }

  @Test
  void an_overlong_line_is_rejected_and_the_next_line_is_read() {
    var input = new ByteArrayOutputStream();
    input.writeBytes(INIT.getBytes(StandardCharsets.UTF_8));
    input.writeBytes(echo(1).replaceFirst("1}}\n", "\"").getBytes(StandardCharsets.UTF_8));
    byte[] chunk = "x".repeat(1 << 20).getBytes(StandardCharsets.UTF_8);
    for (int i = 0; i < 40; i++) {
      input.writeBytes(chunk);
    }
    input.write('\n');
    input.writeBytes(echo(2).getBytes(StandardCharsets.UTF_8));

    assertThat(run(input.toByteArray()))
        .hasSize(3)
        .endsWith(reply(2))
        .element(1)
        .asString()
        .contains("\"in_reply_to\":1", "a request is limited to 9437184 bytes", "16777216");
  }

  private static Process start(Class<?> program, String... arguments) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), program.getName()));
    command.addAll(List.of(arguments));
    return new ProcessBuilder(command).start();
  }

  @Tag("integration")
  @ParameterizedTest
  @ValueSource(strings = {"the loop", "another thread"})
  void a_node_that_calls_exit_terminates_with_its_own_status(String who) throws Exception {
    Process process = start(ExitingProgram.class, "--who", who);
    try (OutputStream in = process.getOutputStream()) {
      in.write((INIT + echo(1)).getBytes(StandardCharsets.UTF_8));
      in.flush(); // STDIN stays open
      process.waitFor();
    }
    assertThat(process.exitValue()).isEqualTo(7);
  }

  /** Exits on the first request. */
  static final class ExitingProgram extends EchoProgram {
    public static void main(String[] arguments) {
      Nodes.run(arguments, new ExitingProgram());
    }

    @Override
    public Node<Request, PeerMessage> create(Context context, Options options) {
      boolean isLoop = options.text("--who", "").equals("the loop");
      return request -> {
        if (isLoop) {
          System.exit(7);
        }
        Thread.ofPlatform().start(() -> System.exit(7));
      };
    }
  }

  @Tag("integration")
  @Test
  void a_process_that_receives_sigterm_exits_with_status_0() throws Exception {
    Process process = start(EchoProgram.class);
    try (OutputStream in = process.getOutputStream()) {
      in.write((INIT + echo(1)).getBytes(StandardCharsets.UTF_8));
      in.flush(); // STDIN stays open
      var lines = new Scanner(process.getInputStream(), StandardCharsets.UTF_8);
      assertThat(lines.nextLine()).contains("init_ok");
      assertThat(lines.nextLine()).isEqualTo(reply(1));
      process.toHandle().destroy();
      process.waitFor();
    }
    assertThat(process.exitValue()).isZero();
  }

  @Tag("integration")
  @Test
  void a_process_whose_timer_throws_exits_with_status_3_and_logs_the_cause() throws Exception {
    Process process = start(FailingProgram.class);
    try (OutputStream in = process.getOutputStream()) {
      in.write((INIT + echo(1)).getBytes(StandardCharsets.UTF_8));
      in.flush(); // STDIN stays open
      process.waitFor();
    }
    assertThat(process.exitValue()).isEqualTo(3);
    assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
        .as("what it said before")
        .contains(reply(1));
    assertThat(new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8))
        .contains("the node is exiting because it failed on a timer", "cannot count any further");
  }

  /** Replies normally, but throws from a timer shortly after it starts. */
  static final class FailingProgram extends EchoProgram {
    public static void main(String[] arguments) {
      Nodes.run(arguments, new FailingProgram());
    }

    @Override
    public Node<Request, PeerMessage> create(Context context, Options options) {
      context.after(
          Duration.ofMillis(300),
          () -> {
            throw new IllegalStateException("cannot count any further");
          });
      return super.create(context, options);
    }
  }

  static class EchoProgram implements NodeProgram<Request, PeerMessage> {
    public static void main(String[] arguments) {
      Nodes.run(arguments, new EchoProgram());
    }

    @Override
    public Class<Request> requestType() {
      return Request.class;
    }

    @Override
    public Class<PeerMessage> peerMessageType() {
      return PeerMessage.class;
    }

    @Override
    public Node<Request, PeerMessage> create(Context context, Options options) {
      return (Message<Request> request) -> {
        switch (request.body()) {
          case Echo echo -> context.reply(request, new EchoOk(echo.echo()));
        }
      };
    }
  }

  private static List<String> logOf(NodeProgram<?, ?> program, String input) {
    var in = new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8));
    var err = new ByteArrayOutputStream();
    new StdioRuntime(program, List.of(), in, OutputStream.nullOutputStream(), new PrintStream(err))
        .run();
    return err.toString(StandardCharsets.UTF_8).lines().toList();
  }

  @Test
  void a_request_before_init_logs_an_init_that_lets_the_node_reply() {
    List<String> log = logOf(new EchoProgram(), echo(1));

    assertThat(log).singleElement().asString().startsWith("Echo from c1 gets no reply until");
    String suggested = log.getFirst().substring(log.getFirst().indexOf('{'));
    assertThat(run((echo(1) + suggested).getBytes(StandardCharsets.UTF_8))).contains(reply(1));
  }

  @Test
  void a_request_without_msg_id_is_logged_unless_a_node_sent_it() {
    String request = echo(1).replace("\"msg_id\":1,", "");

    assertThat(logOf(new EchoProgram(), INIT + request))
        .singleElement()
        .asString()
        .startsWith("Echo from c1 gets no reply, because its msg_id is missing");
    assertThat(logOf(new EchoProgram(), INIT + echo(1) + request.replace("c1", "n0"))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"\"2\"", "3.0", "null", "[4]"})
  void the_log_says_that_a_msg_id_must_be_an_integer(String msgId) {
    String request = echo(1).replace("\"msg_id\":1", "\"msg_id\":" + msgId);

    assertThat(logOf(new EchoProgram(), INIT + request))
        .singleElement()
        .asString()
        .contains("not an integer");
  }

  @Test
  void a_request_that_is_unanswered_at_the_end_of_the_input_is_logged() {
    var silent = NodeProgram.of(Request.class, context -> request -> {});

    assertThat(logOf(silent, INIT + echo(1) + echo(2)))
        .singleElement()
        .asString()
        .startsWith("the input ended before every request had its reply");
  }

  @Test
  void a_reply_from_a_client_is_logged_but_a_late_reply_from_a_service_is_not() {
    String stray = echo(1).replace("msg_id", "in_reply_to");

    assertThat(logOf(new EchoProgram(), INIT + stray + stray.replace("c1", "lin-kv")))
        .containsExactly(
            "a message from c1 gets no reply, because in_reply_to marks it as a reply");
  }

  @Test
  void a_response_before_init_is_ignored() {
    String stray = echo(1).replace("msg_id", "in_reply_to");

    assertThat(run((stray + INIT + echo(2)).getBytes(StandardCharsets.UTF_8)))
        .hasSize(2)
        .endsWith(reply(2));
  }

  @Test
  void a_node_that_gets_no_input_after_init_still_sends_its_messages() throws Exception {
    var clockNanos = new AtomicLong();
    // One step must not reach the gate's limit, so that the loop has to wake up for the gate.
    long stepNanos = Duration.ofSeconds(3).toNanos();
    var program =
        NodeProgram.of(
            Request.class,
            context -> {
              context.send("lin-kv", new EchoOk(NullNode.getInstance()));
              return _ -> {};
            });
    var toNode = new PipedOutputStream();
    var fromNode = new PipedInputStream();
    var runtime =
        new StdioRuntime(
            program,
            List.of(),
            new PipedInputStream(toNode),
            new PipedOutputStream(fromNode),
            new PrintStream(OutputStream.nullOutputStream()),
            () -> clockNanos.addAndGet(stepNanos));
    Thread node = Thread.ofVirtual().start(runtime::run);
    try (toNode) {
      toNode.write(INIT.getBytes(StandardCharsets.UTF_8));
      toNode.flush();
      Scanner lines = new Scanner(fromNode, StandardCharsets.UTF_8);

      assertThat(lines.nextLine()).contains("init_ok");
      assertThat(lines.nextLine()).contains("lin-kv");
    }
    node.join();
  }

  @Test
  void a_node_may_use_its_context_on_one_thread_only() {
    var program =
        NodeProgram.of(
            Request.class,
            context ->
                request -> {
                  Runnable reply = () -> context.reply(request, new EchoOk(NullNode.getInstance()));
                  CompletableFuture.runAsync(reply, Thread.ofPlatform()::start).join();
                });

    assertThat(logOf(program, INIT + echo(1)))
        .anyMatch(line -> line.contains("context.reply was called from another thread"));
  }

  @Test
  void a_node_gets_the_real_wall_clock() {
    var seenMillis = new AtomicLong();
    long startMillis = System.currentTimeMillis();

    logOf(
        NodeProgram.of(
            Request.class,
            context ->
                request -> {
                  seenMillis.set(context.wallClockMillis());
                  context.reply(request, new EchoOk(NullNode.getInstance()));
                }),
        INIT + echo(1));

    assertThat(seenMillis).hasValueBetween(startMillis, System.currentTimeMillis());
  }
}
