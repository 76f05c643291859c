package glomers.core.runtime.wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import glomers.core.message.Body;
import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.message.Reply;
import glomers.core.message.Request;
import glomers.core.testing.RandomValues;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.NullAndEmptySource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.IntNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A property test: the generated codecs, core's Databind path and a plain mapper agree on records
 * of many shapes.
 */
final class RecordShapesTest {
  private static final int SEEDS = 60;
  private static final JsonMapper PLAIN = new JsonMapper();
  private static final Databind DATABIND = new Databind();

  enum Color {
    RED,
    GREEN
  }

  enum Printed {
    UP,
    DOWN;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  enum Renamed {
    @JsonProperty("y")
    YES,
    NO
  }

  record Pair(String name, Long count) {}

  @JsonFormat(shape = JsonFormat.Shape.ARRAY)
  record Triple(String f, int key, Integer value) {}

  record Box<T>(T content) {}

  sealed interface Generated extends PeerMessage {}

  @JsonTypeName("scalars")
  record Scalars(int a, Long b, boolean c, Boolean d, String e) implements Generated {}

  @JsonTypeName("containers")
  record Containers(List<String> a, Map<String, List<Integer>> b, SortedMap<String, Pair> c)
      implements Generated {}

  @JsonTypeName("optionals")
  record Optionals(Optional<String> a, OptionalLong b, List<Optional<Pair>> c)
      implements Generated {}

  @JsonTypeName("enums")
  record Enums(Color a, Printed b, List<Printed> c) implements Generated {}

  @JsonTypeName("nested")
  record Nested(Pair a, Triple b, Box<Pair> c) implements Generated {}

  @JsonTypeName("keyed")
  record Keyed(
      @JsonProperty("some key") String a, @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean b)
      implements Generated {}

  sealed interface Reflective extends PeerMessage {}

  @JsonTypeName("sparse")
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Sparse(String a, List<Long> b, Pair c) implements Reflective {}

  @JsonTypeName("defaults")
  record Defaults(
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) int a,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> b)
      implements Reflective {}

  @JsonTypeName("ignoring")
  record Ignoring(String a, @JsonIgnore String b) implements Reflective {}

  @JsonTypeName("maps")
  record Maps(Map<Long, String> a, Map<Printed, Integer> b, Map<UUID, Renamed> c)
      implements Reflective {}

  @JsonTypeName("others")
  record Others(
      Set<Integer> a, double b, UUID c, @JsonFormat(shape = JsonFormat.Shape.STRING) long d)
      implements Reflective {}

  @JsonTypeName("quoted")
  record Quoted(@JsonProperty("\"") String a, @JsonProperty("") String b) implements Reflective {}

  @JsonTypeName("accessor")
  record Accessor(@JsonProperty("other") String a) implements Reflective {
    @Override
    public String a() {
      return a;
    }
  }

  @JsonTypeName("constructed")
  record Constructed(String a) implements Reflective {
    Constructed(@JsonProperty("other") String a) {
      this.a = a;
    }
  }

  interface Versioned {
    default int getVersion() {
      return 2;
    }
  }

  @JsonTypeName("inheriting")
  record Inheriting(String a) implements Reflective, Versioned {}

  @JsonSubTypes({
    @JsonSubTypes.Type(value = Unnamed.class, name = "listed"),
    @JsonSubTypes.Type(value = NamedTwice.class, name = "outer")
  })
  non-sealed interface Listed extends Reflective {}

  record Unnamed(String a) implements Listed {}

  @JsonTypeName("inner")
  record NamedTwice(String a) implements Listed {}

  static Stream<Class<? extends Body>> shapes() {
    return Stream.concat(
        MessageTypes.membersOf(Generated.class).stream(),
        MessageTypes.membersOf(Reflective.class).stream());
  }

  @ParameterizedTest
  @MethodSource("shapes")
  void all_three_write_the_same_json_and_read_the_same_record(Class<? extends Body> type) {
    assertThat(BodyCodecs.of(type).isPresent()).isEqualTo(Generated.class.isAssignableFrom(type));
    var codec = MessageCodec.of(Generated.class, Reflective.class);
    for (int seed = 0; seed < SEEDS; seed++) {
      Body sent = type.cast(RandomValues.withNulls(new SplittableRandom(seed)).of(type));
      byte[] plain = PLAIN.writeValueAsBytes(sent);
      Body expected = PLAIN.readValue(plain, type);
      byte[] line = encode(codec, sent);
      var reflective = new ByteArrayOutputStream();
      DATABIND.encode(sent, reflective);

      assertThat(decode(codec, encode(codec, prepare(codec, sent)))).isEqualTo(expected);
      assertThat(PLAIN.readTree(line).get("body")).isEqualTo(PLAIN.readTree(plain));
      // A journal leaves out the inherited getter "version", which its record would not read.
      assertThat(PLAIN.readTree(reflective.toByteArray()))
          .isEqualTo(((ObjectNode) PLAIN.readTree(plain)).without(List.of("type", "version")));
      assertThat(decode(codec, line)).isEqualTo(expected);
      assertThat(DATABIND.bind(plain, 0, plain.length, type, Validation.NONE)).isEqualTo(expected);
    }
  }

  @JsonTypeName("news")
  record News(Optional<JsonNode> value, List<Optional<JsonNode>> more, String note)
      implements PeerMessage {}

  /** A null note makes the generated codec leave the message to Databind. */
  @ParameterizedTest
  @NullAndEmptySource
  void an_empty_optional_json_value_arrives_empty(String note) {
    var news =
        new News(
            Optional.empty(), List.of(Optional.empty(), Optional.of(IntNode.valueOf(1))), note);
    var codec = MessageCodec.of(News.class);
    assertThat(decode(codec, encode(codec, news))).isEqualTo(news);
  }

  @Test
  void an_enum_that_an_earlier_release_stored_by_name_is_read() {
    byte[] stored = "{\"a\":\"RED\",\"b\":\"UP\",\"c\":[]}".getBytes(UTF_8);
    assertThat(new BodyFormat().bind(stored, 0, stored.length, Enums.class).b())
        .isEqualTo(Printed.UP);
  }

  @Test
  void a_record_is_also_read_under_the_name_that_its_family_gives_it() {
    byte[] line =
        "{\"src\":\"n0\",\"dest\":\"n1\",\"body\":{\"type\":\"outer\",\"a\":null}}".getBytes(UTF_8);
    assertThat(decode(MessageCodec.of(Listed.class), line)).isEqualTo(new NamedTwice(null));
  }

  @JsonTypeName("run")
  record Run(Triple operation, String note) implements Request {}

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          c1 | "operation":["r",1,null],"note":"" | true
          c1 | "operation":["r",1,2]              | false
          c1 | "operation":null,"note":""         | false
          n2 | "operation":null,"note":null       | true
          n2 | "operation":null                   | true
          """)
  void only_a_node_may_send_a_request_with_null_or_without_a_key(
      String src, String keys, boolean isDelivered) {
    byte[] line =
        "{\"src\":\"%s\",\"dest\":\"n1\",\"body\":{\"type\":\"run\",%s}}"
            .formatted(src, keys)
            .getBytes(UTF_8);
    assertThat(MessageCodec.of(Run.class).decode(line, 0, line.length))
        .isInstanceOf(isDelivered ? Inbound.Delivered.class : Inbound.Rejected.class);
  }

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
  sealed interface Vote extends Reply {}

  @JsonTypeName("granted")
  record Granted(String voter) implements Vote {}

  @Test
  void a_reply_is_read_whichever_key_its_family_uses_for_the_type() {
    byte[] body =
        PLAIN
            .readTree(encode(MessageCodec.of(), new Granted("n1")))
            .get("body")
            .toString()
            .getBytes(UTF_8);
    assertThat(new BodyFormat().bind(body, 0, body.length, Vote.class))
        .isEqualTo(new Granted("n1"));
  }

  static final class Hidden {
    long time;
  }

  @JsonTypeName("record_keys")
  record RecordKeys(Map<Pair, Long> map) implements PeerMessage {}

  @JsonTypeName("untyped")
  record Untyped(List<Versioned> list) implements PeerMessage {}

  @JsonTypeName("opaque")
  record Opaque(Hidden clock) implements PeerMessage {}

  @JsonTypeName("typed")
  record Typed(String type) implements PeerMessage {}

  static List<Body> unreadable() {
    return List.of(
        new RecordKeys(Map.of(new Pair("a", 1L), 1L)),
        new Untyped(List.of(new Inheriting("a"))),
        new Opaque(new Hidden()),
        new Typed("full"));
  }

  @ParameterizedTest
  @MethodSource("unreadable")
  void a_body_that_cannot_make_the_round_trip_is_refused(Body body) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> prepare(MessageCodec.of(), body))
        .withMessageStartingWith("no node could read this " + body.getClass().getSimpleName());
  }

  private static Body prepare(MessageCodec codec, Body body) {
    return codec.newPeerBodies(Assertions::fail).ofMessage(body);
  }

  private static byte[] encode(MessageCodec codec, Body body) {
    var line = new ByteArrayOutputStream();
    codec.encode(new Message<>("n0", "n1", body), line);
    return line.toByteArray();
  }

  private static Body decode(MessageCodec codec, byte[] line) {
    Inbound inbound = codec.decodeLines(line).getFirst();
    assertThat(inbound).isInstanceOf(Inbound.Delivered.class);
    return ((Inbound.Delivered) inbound).message().body();
  }
}
