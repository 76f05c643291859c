package glomers.core.runtime.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.annotation.JsonTypeName;
import glomers.core.message.Body;
import glomers.core.message.BroadcastVerbs;
import glomers.core.message.EchoVerbs;
import glomers.core.message.EchoVerbs.Echo;
import glomers.core.message.EchoVerbs.EchoOk;
import glomers.core.message.ErrorCode;
import glomers.core.message.ErrorReply;
import glomers.core.message.KafkaVerbs;
import glomers.core.message.KeyValueVerbs;
import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.message.TxnVerbs;
import glomers.core.message.WireSize;
import java.io.ByteArrayOutputStream;
import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.IntNode;
import tools.jackson.databind.node.StringNode;

class MessageCodecTest {

  private final MessageCodec echo = MessageCodec.of(EchoVerbs.Request.class, PeerMessage.class);
  private final MessageCodec kafka = MessageCodec.of(KafkaVerbs.Request.class);
  private final MessageCodec txn = MessageCodec.of(TxnVerbs.Request.class);

  private static Inbound decode(MessageCodec codec, String line) {
    // Use a non-zero offset, as for a line in the middle of an input chunk.
    byte[] bytes = ("#####" + line + "\n").getBytes(StandardCharsets.UTF_8);
    return codec.decode(bytes, 5, bytes.length - 6);
  }

  private static String encode(MessageCodec codec, Message<?> message) {
    var out = new ByteArrayOutputStream();
    codec.encode(message, out);
    return out.toString(StandardCharsets.UTF_8);
  }

  @Test
  void a_request_is_decoded_regardless_of_key_order_and_unknown_keys() {
    Inbound inbound =
        decode(
            echo,
            """
            {"id":7,"body":{"extra":[{"type":"x"}],"echo":"hé","msg_id":3,"type":"echo"},"dest":"n1","src":"c1"}\
            """);

    assertThat(inbound)
        .isEqualTo(
            new Inbound.Delivered(
                new Message<>(
                    "c1",
                    "n1",
                    new EchoVerbs.Echo(StringNode.valueOf("hé")),
                    OptionalLong.of(3),
                    OptionalLong.empty())));
  }

  @Test
  void a_reply_contains_only_its_type_its_in_reply_to_and_its_own_fields() {
    var reply =
        new Message<>(
            "n1",
            "c1",
            new EchoVerbs.EchoOk(IntNode.valueOf(5)),
            OptionalLong.empty(),
            OptionalLong.of(3));

    assertThat(encode(echo, reply))
        .isEqualTo(
            """
            {"src":"n1","dest":"c1","body":{"type":"echo_ok","in_reply_to":3,"echo":5}}\
            """);
  }

  @Test
  void a_plain_jackson_mapper_with_the_subtypes_registered_agrees_with_the_codec() {
    JsonMapper mapper = JsonMapper.builder().registerSubtypes(Echo.class, EchoOk.class).build();
    Body body = new Echo(StringNode.valueOf("hello"));
    String json = mapper.writeValueAsString(body);
    assertThat(json).isEqualTo("{\"type\":\"echo\",\"echo\":\"hello\"}");
    assertThat(mapper.readValue(json, Body.class)).isEqualTo(body);
    var out = new ByteArrayOutputStream();
    echo.encode(new Message<>("c1", "n1", body), out);
    assertThat(out.toString(StandardCharsets.UTF_8))
        .isEqualTo("{\"src\":\"c1\",\"dest\":\"n1\",\"body\":" + json + "}");
  }

  @Test
  void offsets_and_messages_are_pairs_on_the_wire() {
    var msgs = Map.of("k", List.of(new KafkaVerbs.OffsetMessage(2, IntNode.valueOf(9))));

    assertThat(encode(kafka, new Message<>("n1", "c1", new KafkaVerbs.PollOk(msgs))))
        .contains("\"msgs\":{\"k\":[[2,9]]}");
  }

  @Test
  void a_transaction_is_a_list_of_triples_on_the_wire() {
    Inbound inbound =
        decode(
            txn,
            """
            {"src":"c1","dest":"n1","body":{"type":"txn","msg_id":1,"txn":[["r",1,null],["w",2,3]]}}\
            """);

    assertThat(inbound).isInstanceOf(Inbound.Delivered.class);
    TxnVerbs.Txn body = (TxnVerbs.Txn) ((Inbound.Delivered) inbound).message().body();
    assertThat(encode(txn, new Message<>("n1", "c1", new TxnVerbs.TxnOk(body.txn()))))
        .contains("\"txn\":[[\"r\",1,null],[\"w\",2,3]]");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"src":"c1","dest":"n1","body":{"type":"echo","msg_id":3,"echo":"abc          | 12 | 3
          {"src":"c1","dest":"n1","body":{"type":"echo","msg_id":3}}                    | 12 | 3
          {"src":"c1","dest":"n1","body":{"msg_id":3}}                                  | 12 | 3
          {"src":"c1","dest":"n1","body":{"type":7,"msg_id":3}}                         | 12 | 3
          {"src":"c1","body":{"type":"echo","msg_id":3,"echo":1}}                       | 12 | 3
          {"src":"c1","dest":"n1","body":{"type":"echo","msg_id":3,"echo":1}} x         | 12 | 3
          {"src":"c1","dest":"n1","body":{"type":"sing","msg_id":3}}                    | 10 | 3
          {"src":"c1","dest":"n1","body":{"type":"sing","msg_id":1e9}}                  | 10 |
          {"src":"c1","dest":"n1","body":{"type":"sing","msg_id":99999999999999999999}} | 12 |
          {"src":5,"dest":"n1","body":[]}                                               | 12 |
          []                                                                            | 12 |
          nonsense                                                                      | 12 |
          """)
  void a_malformed_line_is_rejected_with_its_message_id_if_that_is_readable(
      String line, int code, Long msgId) {
    Inbound inbound = decode(echo, line);

    assertThat(inbound).isInstanceOf(Inbound.Rejected.class);
    Inbound.Rejected rejected = (Inbound.Rejected) inbound;
    assertThat(rejected.error().code()).isEqualTo(code);
    assertThat(rejected.msgId())
        .isEqualTo(msgId == null ? OptionalLong.empty() : OptionalLong.of(msgId));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {"type":"send","key":5,"msg":1}
          {"type":"send","key":null,"msg":1}
          {"type":"send","key":"a"}
          {"type":"poll","offsets":{"a":1.5}}
          {"type":"poll","offsets":{"a":"1"}}
          {"type":"poll","offsets":[1]}
          {"type":"poll","offsets":{"a":null}}
          {"type":"commit_offsets","offsets":{"a":5,"b":null}}
          {"type":"list_committed_offsets","keys":"a"}
          {"type":"list_committed_offsets","keys":[null]}
          """)
  void a_value_of_the_wrong_type_is_not_coerced(String body) {
    Inbound inbound = decode(kafka, "{\"src\":\"c1\",\"dest\":\"n1\",\"body\":" + body + "}");

    assertThat(inbound).isInstanceOf(Inbound.Rejected.class);
    assertThat(((Inbound.Rejected) inbound).error().text()).startsWith("malformed");
  }

  @ParameterizedTest
  @ValueSource(strings = {"k", "é", "😀"})
  void a_key_that_can_be_sent_can_be_polled(String character) {
    int most = 50_000 / character.getBytes(StandardCharsets.UTF_8).length;
    for (String key : List.of(character.repeat(most), character.repeat(most) + "k")) {
      String line = "{\"src\":\"c1\",\"dest\":\"n1\",\"body\":{\"type\":\"%s\",%s}}";
      Inbound send = decode(kafka, line.formatted("send", "\"key\":\"" + key + "\",\"msg\":1"));
      Inbound poll = decode(kafka, line.formatted("poll", "\"offsets\":{\"" + key + "\":0}"));
      assertThat(send).hasSameClassAs(poll);
      if (send instanceof Inbound.Rejected(_, _, _, _, ErrorReply error)) {
        assertThat(error.text()).isEqualTo("malformed send: the key is longer than 50000 bytes");
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[\"r\",1]",
        "[\"w\",1]",
        "[\"w\",1,2,3]",
        "[\"x\",1,2]",
        "[\"\",1,2]",
        "null",
        "[null,1,2]",
        "[0,1,2]",
        "[]",
        "\"w\"",
        "{\"f\":\"r\",\"key\":1,\"value\":null}"
      })
  void an_invalid_operation_makes_the_transaction_malformed(String operation) {
    Inbound inbound =
        decode(
            txn,
            """
            {"src":"c1","dest":"n1","body":{"type":"txn","msg_id":3,"txn":[["w",1,1],%s]}}\
            """
                .formatted(operation));

    assertThat(inbound).isInstanceOf(Inbound.Rejected.class);
    assertThat(((Inbound.Rejected) inbound).error().code()).isEqualTo(12);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "null",
        "1.0",
        "-0.0",
        "1.50",
        "0.1234567890123456789012",
        "6.5E+400",
        "-123456789012345678901234",
        "[true,{\"a\":[]}]",
        "\"\\u0000\""
      })
  void any_json_value_round_trips_unchanged(String value) {
    String line =
        """
        {"src":"c1","dest":"n1","body":{"type":"echo","echo":%s}}\
        """
            .formatted(value);

    var message = (Message<?>) ((Inbound.Delivered) decode(echo, line)).message();

    assertThat(encode(echo, message)).isEqualTo(line);
  }

  @ParameterizedTest
  @ValueSource(strings = {"1e0", "12.5e1", "0e0", "-0e5", "1e5", "-0", "1e-7", "{\"a\":1,\"a\":2}"})
  void a_value_stays_equal_when_it_is_forwarded_to_another_node(String value) {
    JsonNode here = echoed(value);
    assertThat(echoed(here.toString())).isEqualTo(here);
  }

  /**
   * Decodes a value with the codec, and checks that Jackson agrees. A duplicate key forces the
   * fallback to Jackson.
   */
  private JsonNode echoed(String value) {
    String line = "{\"src\":\"c1\",\"dest\":\"n1\",\"body\":{%s}}";
    String verb = "\"type\":\"echo\"";
    String regular = line.formatted(verb + ",\"echo\":" + value);
    String irregular = line.formatted("\"echo\":1," + verb + ",\"echo\":" + value);
    var byCodec = (Message<?>) ((Inbound.Delivered) decode(echo, regular)).message();
    var byJackson = (Message<?>) ((Inbound.Delivered) decode(echo, irregular)).message();
    assertThat(byCodec.body()).isEqualTo(byJackson.body());
    return ((Echo) byCodec.body()).echo();
  }

  @Test
  void a_long_number_that_a_client_may_send_can_also_be_read_by_a_peer() {
    var peers = MessageCodec.of(KafkaVerbs.Request.class, Told.class);
    String ones = "1".repeat(997);
    for (String number : List.of(ones + "e99", "-" + ones + "e9", ones + ".1", "0." + ones)) {
      String line =
          """
          {"src":"c1","dest":"n1","body":{"type":"send","key":"k","msg":%s}}\
          """
              .formatted(number);
      var message = (Message<?>) ((Inbound.Delivered) decode(peers, line)).message();
      JsonNode value = ((KafkaVerbs.Send) message.body()).msg();
      String toPeer = encode(peers, new Message<>("n1", "n2", new Told(value)));
      assertThat(decode(peers, toPeer)).as(toPeer).isInstanceOf(Inbound.Delivered.class);
      assertThat(decode(peers, line.replace(ones, ones + "1111")))
          .as("nor is more taken from a client")
          .isInstanceOf(Inbound.Rejected.class);
    }
  }

  @Tag("integration")
  @ParameterizedTest
  @ValueSource(strings = {"x", "\\u0001", "é"})
  void the_largest_request_is_accepted_and_one_more_byte_is_rejected_with_the_limit(
      String character) {
    String frame =
        "{\"src\":\"c1\",\"dest\":\"n1\",\"body\":{\"type\":\"echo\",\"msg_id\":3,\"echo\":\"%s\"}}";
    int tokens = 15;
    int left = WireSize.MAX_REQUEST_BYTES - frame.length() + 2 - tokens * WireSize.TOKEN_BYTES;
    int size = character.getBytes(StandardCharsets.UTF_8).length;
    String value = character.repeat(left / size) + "x".repeat(left % size);

    assertThat(decode(echo, frame.formatted(value))).isInstanceOf(Inbound.Delivered.class);
    assertThat(decode(echo, frame.formatted(value + "x")))
        .isEqualTo(
            new Inbound.Rejected(
                "c1",
                "n1",
                "echo",
                OptionalLong.of(3),
                new ErrorReply(
                    ErrorCode.MALFORMED_REQUEST,
                    "a request is limited to 9437184 bytes, but its size is 9437185, counting 20 for each JSON token")));
  }

  @Test
  void the_request_limit_includes_an_overhead_for_each_token() {
    String write = "[\"w\",1,2]";
    String line = "{\"src\":\"c1\",\"dest\":\"n1\",\"body\":{\"type\":\"txn\",\"txn\":[%s]}}";
    assertThat(decode(txn, line.formatted((write + ",").repeat(90_000) + write)))
        .isInstanceOfSatisfying(
            Inbound.Rejected.class,
            rejected -> assertThat(rejected.error().text()).contains("9437184"));
    assertThat(decode(txn, line.formatted((write + ",").repeat(80_000) + write)))
        .isInstanceOf(Inbound.Delivered.class);
  }

  /** A peer message that carries any value. */
  @JsonTypeName("told")
  record Told(JsonNode value) implements PeerMessage {}

  @JsonTypeName("inner")
  private record Inner(long value) implements PeerMessage {}

  @JsonTypeName("outer")
  private record Outer(Inner within) implements PeerMessage {}

  /** Decoded by Jackson, because a private record has no generated codec. */
  private static final String INNER =
      """
      {"src":"n1","dest":"n2","body":{"type":"inner","value":7}}\
      """;

  /** A simulation may reload a program's message classes whenever a node starts. */
  @Test
  void message_classes_loaded_for_one_node_can_be_garbage_collected() throws Exception {
    var messages = new WeakReference<Class<?>>(useMessageOfItsOwn());
    for (int i = 0; i < 20 && !messages.refersTo(null); i++) {
      System.gc();
    }
    assertThat(messages.refersTo(null)).isTrue();
  }

  private static Class<?> useMessageOfItsOwn() throws Exception {
    URL classes = Inner.class.getProtectionDomain().getCodeSource().getLocation();
    try (var loader =
        new URLClassLoader(new URL[] {classes}, MessageCodecTest.class.getClassLoader()) {
          @Override
          protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            return name.equals(Inner.class.getName())
                ? findClass(name)
                : super.loadClass(name, resolve);
          }
        }) {
      Class<? extends Body> own = loader.loadClass(Inner.class.getName()).asSubclass(Body.class);
      var codec = MessageCodec.of(own);
      var message = ((Inbound.Delivered) decode(codec, INNER)).message();
      assertThat(own.isInstance(message.body())).isTrue();
      assertThat(encode(codec, message)).contains("\"value\":7");
      return own;
    }
  }

  @Test
  void a_nested_body_has_no_type_or_message_id() {
    var message =
        new Message<>(
            "n1", "n2", new Outer(new Inner(7)), OptionalLong.of(3), OptionalLong.empty());
    assertThat(encode(echo, message))
        .isEqualTo(
            "{\"src\":\"n1\",\"dest\":\"n2\",\"body\":{\"type\":\"outer\",\"msg_id\":3,\"within\":{\"value\":7}}}");
  }

  private interface Unsealed extends glomers.core.message.Request {}

  private record Nameless() implements PeerMessage {}

  @ParameterizedTest
  @ValueSource(
      strings = {
        """
        "type":"echo","msg_id":3,"echo":[1]\
        """,
        """
        "msg_id":3,"type":"echo","echo":[1],"more":{"a":1}\
        """,
        """
        "type":"echo","echo":[1],"msg_id":3\
        """,
        """
        "echo":[1],"msg_id":3,"type":"echo\"\
        """,
        """
        "type":"echo","more":"\\"msg_id\\"","echo":[1],"msg_id":3\
        """
      })
  void the_position_of_the_type_and_message_id_does_not_affect_decoding(String body) {
    assertThat(decode(echo, "{\"src\":\"c1\",\"dest\":\"n1\",\"body\":{" + body + "}}"))
        .isEqualTo(
            new Inbound.Delivered(
                new Message<>(
                    "c1",
                    "n1",
                    new Echo(JsonMapper.shared().readTree("[1]")),
                    OptionalLong.of(3),
                    OptionalLong.empty())));
  }

  @Test
  void a_request_with_a_malformed_field_is_rejected_with_its_sender_and_message_id() {
    assertThat(
            decode(
                kafka,
                """
                {"src":"c1","dest":"n1","body":{"type":"send","msg_id":3,"key":7,"msg":1}}\
                """))
        .isInstanceOfSatisfying(
            Inbound.Rejected.class,
            rejected -> {
              assertThat(rejected.src()).isEqualTo("c1");
              assertThat(rejected.msgId()).hasValue(3);
              assertThat(rejected.error().text()).startsWith("malformed send: ");
            });
  }

  @Test
  void an_unsealed_family_or_a_record_without_a_type_name_is_rejected() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> MessageCodec.of(Unsealed.class))
        .withMessageEndingWith("Unsealed must be sealed");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> MessageCodec.of(Nameless.class))
        .withMessageEndingWith("Nameless needs a @JsonTypeName");
  }

  @Test
  void two_families_that_share_a_type_name_are_rejected() {
    assertThatIllegalArgumentException()
        .isThrownBy(
            () -> MessageCodec.of(KeyValueVerbs.Request.class, BroadcastVerbs.Request.class))
        .withMessage("`Read` and `Read` are both named \"read\"; rename your message type");
  }
}
