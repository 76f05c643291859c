package glomers.core.runtime.wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonTypeName;
import glomers.core.message.Body;
import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import java.io.ByteArrayOutputStream;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.NullAndEmptySource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a message arrives with the value that was sent, and what a strict node rejects. */
final class PeerBodiesTest {
  private final List<String> warnings = new ArrayList<>();

  private <B extends Body> B roundTrip(B body, Class<B> type) {
    var codec = MessageCodec.of(type);
    Body prepared = codec.newPeerBodies(warnings::add).ofMessage(body);
    var line = new ByteArrayOutputStream();
    codec.encode(new Message<>("n0", "n1", prepared), line);
    var delivered = (Inbound.Delivered) codec.decodeLines(line.toByteArray()).getFirst();
    return type.cast(delivered.message().body());
  }

  enum Kind {
    PUSH_ALL,
    PUSH,
    PUSH_ONE;

    @Override
    public String toString() {
      return "PUSH";
    }
  }

  @JsonTypeName("kinds")
  record GeneratedKinds(List<Kind> kinds, String note) implements PeerMessage {}

  @JsonTypeName("kinds")
  record ReflectiveKinds(EnumSet<Kind> kinds, Map<Kind, Kind> next) implements PeerMessage {}

  /** A null note makes Databind read what the generated codec has written. */
  @ParameterizedTest
  @NullAndEmptySource
  void constants_with_equal_labels_arrive_as_themselves(String note) {
    var generated = new GeneratedKinds(List.of(Kind.values()), note);
    var reflective =
        new ReflectiveKinds(EnumSet.allOf(Kind.class), Map.of(Kind.PUSH, Kind.PUSH_ONE));

    assertThat(roundTrip(generated, GeneratedKinds.class)).isEqualTo(generated);
    assertThat(roundTrip(reflective, ReflectiveKinds.class)).isEqualTo(reflective);
  }

  interface Draining {
    List<Integer> queue();

    default int getNext() {
      return queue().removeFirst();
    }
  }

  static final class Marker {}

  @JsonTypeName("batch")
  record Batch(List<Integer> queue, Iterable<Integer> once, Marker marker)
      implements PeerMessage, Draining {}

  @Test
  void sending_reads_each_component_once_and_calls_no_inherited_getter() {
    var sent = new Batch(new ArrayList<>(List.of(1)), Stream.of(2, 3)::iterator, new Marker());

    Batch received = roundTrip(sent, Batch.class);

    assertThat(received.queue()).containsExactly(1).isEqualTo(sent.queue());
    assertThat(received.once()).containsExactly(2, 3);
    assertThat(received.marker()).isNotNull();
    assertThat(warnings).isEmpty();
  }

  static final class Clock {
    public long round;
    final Map<String, Long> times = new HashMap<>();
    long last = -1;
    final BitSet bits = new BitSet();
    transient int cachedHash;
  }

  @JsonTypeName("state")
  record State(List<Clock> clocks, BitSet seen) implements PeerMessage {}

  @Test
  void a_class_that_loses_data_is_named_with_the_remedy() {
    var clock = new Clock();
    clock.round = 1;
    clock.cachedHash = 1;
    var state = new State(List.of(clock, new Clock()), new BitSet());
    roundTrip(state, State.class);
    assertThat(warnings).isEmpty();

    clock.times.put("n0", 1L);
    clock.last = 5;
    clock.bits.set(1);
    state.seen().set(3);
    roundTrip(state, State.class);

    assertThat(warnings)
        .satisfiesExactly(
            first ->
                assertThat(first)
                    .contains("Clock would arrive without 'times', 'last', 'bits',", "a record"),
            second -> assertThat(second).contains("BitSet would arrive empty", "a list"));
  }

  static final class Ids {
    private int next;

    public int getNext() {
      return next++;
    }
  }

  @JsonTypeName("box")
  static final class Box implements PeerMessage {
    public int value;
    private final Ids ids = new Ids();
  }

  @Test
  void looking_for_lost_data_calls_no_getter_of_a_hidden_field() {
    var box = new Box();

    roundTrip(box, Box.class);

    assertThat(box.ids.getNext()).isZero();
    assertThat(warnings).isEmpty();
  }

  @JsonTypeName("mixed")
  static final class Mixed implements PeerMessage {
    public int value = 3;
    public OffsetDateTime zoned = OffsetDateTime.parse("2020-01-01T00:00+02:00");
    Instant time = Instant.EPOCH;
    Optional<String> leader = Optional.empty();
    final AtomicBoolean isDirty = new AtomicBoolean();
    final AtomicReference<String> vote = new AtomicReference<>();
    final long[][] matrix = new long[2][2];
    final Object lock = new Object();
    int stateHash;
    Integer hash;

    @Override
    public boolean equals(Object other) {
      return other instanceof Mixed mixed && mixed.value == value;
    }

    @Override
    public int hashCode() {
      throw new AssertionError("looking for lost data must not call this method");
    }
  }

  @Test
  void hidden_values_of_the_jdk_are_lost_data_but_a_lock_or_a_cached_hash_code_is_not() {
    var mixed = new Mixed();
    mixed.hash = 93;
    roundTrip(mixed, Mixed.class);
    assertThat(warnings).isEmpty();

    mixed.time = Instant.ofEpochSecond(1);
    mixed.leader = Optional.of("n1");
    mixed.isDirty.set(true);
    mixed.vote.set("n1");
    mixed.matrix[1][1] = 4;
    mixed.stateHash = 5;
    roundTrip(mixed, Mixed.class);

    assertThat(warnings)
        .singleElement()
        .asString()
        .contains("without 'time', 'leader', 'isDirty', 'vote', 'matrix', 'stateHash', which");
  }

  record Entry(String key) {}

  @JsonTypeName("append")
  record Append(long term, List<Entry> entries, Optional<String> hint) implements PeerMessage {}

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "term":1,"entries":[{"key":"a"}]     |
          "term":1,"entries":null              | entries
          "term":1,"entries":[null]            | entries
          "term":1,"entries":[{"key":null}]    | key
          "term":1,"entries":[{"key":7}]       | coerce
          "entries":[]                         | term
          "term":1                             | entries
          "term":1,"entries":[{"key":null},{}] | key
          """)
  void only_a_strict_program_rejects_a_missing_key_or_null(String keys, String strictReason) {
    assertDecoding(new JsonMessageCodec(Validation.NONE, Append.class), keys, null);
    assertDecoding(new JsonMessageCodec(Validation.STRICT, Append.class), keys, strictReason);
  }

  @JsonInclude(JsonInclude.Include.NON_DEFAULT)
  interface OmitsZeros extends PeerMessage {}

  @JsonTypeName("append")
  record InheritsOmission(long term) implements OmitsZeros {}

  record Cost(long amount) {}

  @JsonTypeName("append")
  record IgnoresInside(@JsonIgnoreProperties("amount") Cost cost) implements PeerMessage {}

  @JsonTypeName("append")
  record ReplacesZero(long term) implements PeerMessage {
    ReplacesZero {
      term = term == 0 ? 5 : term;
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {InheritsOmission.class, IgnoresInside.class, ReplacesZero.class})
  void a_strict_program_accepts_a_missing_primitive_that_it_omits_or_replaces(
      Class<? extends Body> type) {
    assertDecoding(new JsonMessageCodec(Validation.STRICT, type), "\"cost\":{}", null);
  }

  @JsonTypeName("append")
  record ShortAppend(List<Entry> entries) implements PeerMessage {}

  @Test
  void a_strict_program_accepts_its_own_narrower_record_of_the_same_name() {
    var codec = new JsonMessageCodec(Validation.STRICT, Append.class);
    Body prepared = codec.newPeerBodies(_ -> {}).ofMessage(new ShortAppend(List.of()));
    var line = new ByteArrayOutputStream();
    codec.encode(new Message<>("n0", "n1", prepared), line);

    assertThat(codec.decodeLines(line.toByteArray()))
        .singleElement()
        .isInstanceOf(Inbound.Delivered.class);
  }

  private static void assertDecoding(MessageCodec codec, String keys, String reason) {
    String line = "{\"src\":\"n0\",\"dest\":\"n1\",\"body\":{\"type\":\"append\"," + keys + "}}";
    Inbound inbound = codec.decodeLines(line.getBytes(UTF_8)).getFirst();
    if (reason == null) {
      assertThat(inbound).isInstanceOf(Inbound.Delivered.class);
    } else {
      assertThat(inbound)
          .isInstanceOfSatisfying(
              Inbound.Rejected.class,
              rejected -> assertThat(rejected.error().text()).contains(reason));
    }
  }
}
