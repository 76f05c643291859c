package glomers.core.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import glomers.core.message.EchoVerbs;
import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.message.Request;
import glomers.core.node.Context;
import glomers.core.node.Node;
import glomers.core.node.NodeProgram;
import glomers.core.node.Options;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what a node does with a peer's message that lacks a key. */
final class MissingKeysTest {

  sealed interface Gossip extends PeerMessage {}

  record Entry(@JsonProperty("k") String key) {}

  @JsonTypeName("append")
  record Append(long term, List<Entry> entries) implements Gossip {}

  @JsonTypeName("hops")
  record Hops(Integer hops) implements Gossip {
    Hops {
      hops = hops == null ? 0 : hops;
    }
  }

  @JsonTypeName("sparse")
  @JsonInclude(JsonInclude.Include.NON_DEFAULT)
  record Sparse(int skip, String note) implements Gossip {}

  @JsonTypeName("local")
  @JsonIgnoreProperties("isSent")
  record Local(@JsonIgnore int attempts, boolean isSent) implements Gossip {}

  @JsonTypeName("queue")
  static final class Queue implements Gossip {
    public List<Integer> values;

    public int getNext() {
      return values.removeFirst();
    }
  }

  private final List<Gossip> received = new ArrayList<>();
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private final ByteArrayOutputStream log = new ByteArrayOutputStream();

  /** Runs a node that gets a peer's message with the given keys, and then an echo request. */
  private void run(boolean isStrict, String keys, Consumer<Gossip> handler) {
    NodeProgram<EchoVerbs.Request, Gossip> program =
        NodeProgram.of(
            EchoVerbs.Request.class,
            Gossip.class,
            (Context context, Options _) ->
                new Node<>() {
                  @Override
                  public void onRequest(Message<EchoVerbs.Request> request) {
                    var echo = (EchoVerbs.Echo) request.body();
                    context.reply(request, new EchoVerbs.EchoOk(echo.echo()));
                  }

                  @Override
                  public void onPeerMessage(Message<Gossip> message) {
                    handler.accept(message.body());
                  }
                });
    String input =
        """
        {'src':'c0','dest':'n0','body':{'type':'init','msg_id':1,'node_id':'n0','node_ids':['n0','n1']}}
        {'src':'n1','dest':'n0','body':{'msg_id':2,%s}}
        {'src':'c1','dest':'n0','body':{'type':'echo','msg_id':3,'echo':7}}
        """
            .formatted(keys);
    new StdioRuntime(
            isStrict ? program.withStrictMessages() : program,
            List.of(),
            new ByteArrayInputStream(input.replace('\'', '"').getBytes(UTF_8)),
            output,
            new PrintStream(log, true, UTF_8))
        .run();
  }

  private static void fail(Gossip message) {
    throw new IllegalStateException("cannot handle it");
  }

  @Test
  void a_missing_key_arrives_as_null_or_zero() {
    run(false, "'type':'append','entries':[{}]", received::add);

    assertThat(received).containsExactly(new Append(0, List.of(new Entry(null))));
    assertThat(log.toString(UTF_8)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_key_may_be_absent_if_a_constructor_or_an_annotation_allows_it(boolean isStrict) {
    run(isStrict, "'type':'hops'", received::add);
    run(isStrict, "'type':'sparse'", received::add);
    run(isStrict, "'type':'local'", received::add);

    assertThat(received).containsExactly(new Hops(0), new Sparse(0, null), new Local(0, false));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void receiving_a_message_calls_none_of_its_getters(boolean isStrict) {
    run(isStrict, "'type':'queue','values':[1,2]", received::add);

    assertThat(((Queue) received.getFirst()).values).containsExactly(1, 2);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          append | 'term':1                           | entries
          append | 'entries':[]                       | term
          append | 'term':1,'entries':[{'k':null},{}] | k
          hops   | 'other':1                          | hops
          queue  | 'other':1                          | values
          """)
  void a_handler_that_fails_on_an_incomplete_message_rejects_it_and_the_node_keeps_running(
      String type, String keys, String missing) {
    run(false, "'type':'" + type + "'," + keys, MissingKeysTest::fail);

    assertThat(log.toString(UTF_8))
        .startsWith("@rejected " + type + " from n1: '" + missing + "' is missing")
        .contains("cannot handle it")
        .doesNotContain("failed on");
    assertThat(output.toString(UTF_8)).contains("\"in_reply_to\":2,\"code\":13", "echo_ok");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'type':'append','term':1,'entries':[]",
        "'type':'append','term':1,'entries':null",
        "'type':'sparse'",
        "'type':'queue','values':[]"
      })
  void a_handler_that_fails_on_a_complete_message_ends_the_node(String keys) {
    assertThatThrownBy(() -> run(false, keys, MissingKeysTest::fail))
        .isInstanceOf(NodeFailure.class);
  }

  @JsonTypeName("count")
  static final class Count implements Request {
    public List<Integer> values;
  }

  @Test
  void a_handler_that_fails_on_an_incomplete_request_of_a_node_replies_with_an_error() {
    var program = NodeProgram.of(Count.class, _ -> request -> request.body().values.clear());
    String input =
        """
        {"src":"c0","dest":"n0","body":{"type":"init","msg_id":1,"node_id":"n0","node_ids":["n0","n1"]}}
        {"src":"n1","dest":"n0","body":{"type":"count","msg_id":2}}
        """;
    var in = new ByteArrayInputStream(input.getBytes(UTF_8));

    new StdioRuntime(program, List.of(), in, output, new PrintStream(log, true, UTF_8)).run();

    assertThat(output.toString(UTF_8)).contains("\"code\":13", "'values' is missing");
  }

  @Test
  void an_incomplete_message_that_waited_for_init_is_still_recognized_as_incomplete() {
    var program = NodeProgram.of(Count.class, _ -> request -> request.body().values.clear());
    String input =
        """
        {"src":"n1","dest":"n0","body":{"type":"count","msg_id":2}}
        {"src":"c0","dest":"n0","body":{"type":"init","msg_id":1,"node_id":"n0","node_ids":["n0","n1"]}}
        """;
    var in = new ByteArrayInputStream(input.getBytes(UTF_8));

    new StdioRuntime(program, List.of(), in, output, new PrintStream(log, true, UTF_8)).run();

    assertThat(output.toString(UTF_8)).contains("'values' is missing");
  }
}
