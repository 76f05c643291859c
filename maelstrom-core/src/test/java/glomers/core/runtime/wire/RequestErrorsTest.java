package glomers.core.runtime.wire;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonTypeName;
import glomers.core.message.Body;
import glomers.core.message.ErrorCode;
import glomers.core.message.ErrorReply;
import glomers.core.message.Request;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Checks the whole text of each error, so that none can contain a name from Java or Jackson. */
final class RequestErrorsTest {

  private static final JsonMapper JSON = JsonMapper.shared();

  /** A valid value for every field. Each request ignores the fields of the others. */
  private static final JsonNode VALID_FIELDS =
      JSON.readTree(
          """
          {"node_id":"n0", "node_ids":["n0"], "echo":1, "topology":{}, "message":1, "delta":1,
           "element":1, "key":"k", "msg":1, "offsets":{}, "keys":[], "txn":[], "value":1,
           "from":1, "to":2}
          """);

  private static final JsonNode ONE_OF_EACH_TYPE = JSON.readTree("[1, 1.5, \"1\", true, [], {}]");

  @ParameterizedTest
  @CsvSource({
    "Echo,      init,                   node_id,  a string",
    "Echo,      init,                   node_ids, an array",
    "Broadcast, topology,               topology, an object",
    "Counter,   add,                    delta,    a 64-bit integer",
    "Kafka,     send,                   key,      a string",
    "Kafka,     poll,                   offsets,  an object",
    "Kafka,     commit_offsets,         offsets,  an object",
    "Kafka,     list_committed_offsets, keys,     an array",
    "Txn,       txn,                    txn,      an array",
    "ListTxn,   txn,                    txn,      an array",
  })
  void a_missing_null_or_mistyped_field_is_named_with_its_type(
      String workload, String type, String field, String expected) throws ClassNotFoundException {
    MessageCodec codec = codecOf(workload);
    String subject = "malformed " + type + ": '" + field + "' ";

    assertThat(errorOf(codec, valid(type))).isEmpty();
    for (JsonNode body : List.of(valid(type).without(field), valid(type).putNull(field))) {
      assertThat(errorOf(codec, body))
          .hasValue(subject + "is missing or null; expected " + expected);
    }
    for (JsonNode value : ONE_OF_EACH_TYPE) {
      if (value.asToken() != VALID_FIELDS.get(field).asToken()) {
        assertThat(errorOf(codec, valid(type).set(field, value)))
            .hasValue(subject + "must be " + expected);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "Echo,      echo,      echo",
    "Broadcast, broadcast, message",
    "Set,       add,       element",
    "Kafka,     send,      msg",
    "KeyValue,  read,      key",
    "KeyValue,  write,     key",
    "KeyValue,  write,     value",
    "KeyValue,  cas,       key",
    "KeyValue,  cas,       from",
    "KeyValue,  cas,       to",
  })
  void a_field_for_any_value_is_rejected_only_if_it_is_missing(
      String workload, String type, String field) throws ClassNotFoundException {
    MessageCodec codec = codecOf(workload);

    assertThat(errorOf(codec, valid(type).without(field)))
        .hasValue("malformed " + type + ": '" + field + "' is missing; expected any JSON value");
    assertThat(errorOf(codec, valid(type).putNull(field))).isEmpty();
    for (JsonNode value : ONE_OF_EACH_TYPE) {
      assertThat(errorOf(codec, valid(type).set(field, value))).isEmpty();
    }
  }

  @Test
  void an_optional_field_may_be_missing_but_not_null_or_mistyped() throws ClassNotFoundException {
    MessageCodec codec = codecOf("KeyValue");

    assertThat(errorOf(codec, valid("cas"))).isEmpty();
    assertThat(errorOf(codec, valid("cas").putNull("create_if_not_exists")))
        .hasValue(
            "malformed cas: 'create_if_not_exists' is missing or null; expected true or false");
    assertThat(errorOf(codec, valid("cas").put("create_if_not_exists", "yes")))
        .hasValue("malformed cas: 'create_if_not_exists' must be true or false");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          Kafka     | poll     | "offsets":{"k":null}         | 'offsets.k' must be a 64-bit integer
          Kafka     | poll     | "offsets":{"k":"1"}          | 'offsets.k' must be a 64-bit integer
          Kafka     | list_committed_offsets | "keys":["k",null] | 'keys[1]' must be a string
          Broadcast | topology | "topology":{"n0":["n1",2]}   | 'topology.n0[1]' must be a string
          Counter   | add      | "delta":99999999999999999999 | 'delta' must be a 64-bit integer
          Echo      | echo     | "echo":1e99999999999         | 'echo' contains a number that is out of range, or invalid UTF-8
          Txn       | txn      | "txn":[5]                    | 'txn[0]' must be an array
          Txn       | txn      | "txn":[["r",1]]              | 'txn[0]' is invalid: an operation must have the form ["r", key, null] or ["w", key, value]
          """)
  void a_wrong_value_inside_a_field_is_named_by_its_path(
      String workload, String type, String field, String expected) throws ClassNotFoundException {
    assertThat(errorOf(codecOf(workload), "{\"type\":\"" + type + "\"," + field + "}"))
        .hasValue("malformed " + type + ": " + expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {"echo":NaN}                    | not a JSON message: invalid syntax near column \\d+
          {"echo":/* one */1}             | not a JSON message: invalid syntax near column \\d+
          {"echo":[1}                     | not a JSON message: invalid syntax near column \\d+
          {"echo":1                       | not a JSON message: the line ends before its JSON is complete
          {"msg_id":99999999999999999999} | 'msg_id' and 'in_reply_to' must be 64-bit integers
          """)
  void an_unreadable_line_is_explained_without_the_settings_of_the_parser(
      String body, String pattern) throws ClassNotFoundException {
    assertThat(errorOf(codecOf("Echo"), body).orElseThrow()).matches(pattern);
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '`',
      value = {"450, malformed echo: 'echo'", "600, the message"})
  void a_value_that_is_nested_too_deeply_gets_the_limits(int depth, String subject)
      throws ClassNotFoundException {
    String body = "{\"type\":\"echo\",\"echo\":" + "[".repeat(depth) + "]".repeat(depth) + "}";

    assertThat(errorOf(codecOf("Echo"), body))
        .hasValue(
            subject
                + " exceeds a limit of 400 levels of nesting, 1000 digits in a number or 50000 bytes in a key");
  }

  @Test
  void a_number_that_fails_before_its_field_is_bound_is_explained_too()
      throws ClassNotFoundException {
    MessageCodec codec = codecOf("Echo");
    String start = "{\"type\":\"echo\",\"echo\":";
    String padding = " ".repeat(JsonMessageCodec.SHORT_LINE_BYTES); // a long line is measured first

    assertThat(errorOf(codec, start + "9".repeat(1_001) + "}"))
        .hasValue("malformed echo: the request exceeds " + JsonLimits.REQUESTS.describe());
    assertThat(errorOf(codec, start + "1e99999999999" + padding + "}"))
        .hasValue(
            "malformed echo: the request contains a number that is out of range, or invalid UTF-8");
  }

  enum Color {
    RED,
    BLUE
  }

  record Point(double x) {}

  @JsonTypeName("paint")
  record Paint(Optional<Point> at, Color color) implements Request {}

  @Test
  void a_request_that_a_program_defines_is_explained_in_the_same_way() {
    MessageCodec codec = MessageCodec.of(Paint.class);

    assertThat(errorOf(codec, valid("paint")))
        .hasValue(
            "malformed paint: 'color' is missing or null; expected one of [\"RED\",\"BLUE\"]");
    assertThat(errorOf(codec, "{\"type\":\"paint\",\"color\":\"RED\",\"at\":{\"x\":[]}}"))
        .hasValue("malformed paint: 'at.x' must be a number");
  }

  private static MessageCodec codecOf(String workload) throws ClassNotFoundException {
    String family = "glomers.core.message." + workload + "Verbs$Request";
    return MessageCodec.of(Class.forName(family).asSubclass(Body.class));
  }

  private static ObjectNode valid(String type) {
    return ((ObjectNode) VALID_FIELDS.deepCopy()).put("type", type);
  }

  /** Returns the text of error 12, or nothing if the request is accepted. */
  private static Optional<String> errorOf(MessageCodec codec, Object body) {
    String line = "{\"src\":\"c1\",\"dest\":\"n0\",\"body\":" + body + "}\n";
    Inbound decoded = codec.decodeLines(line.getBytes(StandardCharsets.UTF_8)).getFirst();
    if (decoded instanceof Inbound.Delivered) {
      return Optional.empty();
    }
    ErrorReply error = ((Inbound.Rejected) decoded).error();
    assertThat(error.code()).isEqualTo(ErrorCode.MALFORMED_REQUEST.code());
    return Optional.of(error.text());
  }
}
