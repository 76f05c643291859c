package glomers.core.runtime.wire;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.core.message.EchoVerbs;
import glomers.core.message.EchoVerbs.Echo;
import glomers.core.message.PeerMessage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LineDecoderTest {

  private static final String GOOD =
      "{\"src\":\"c1\",\"dest\":\"n0\",\"body\":{\"type\":\"echo\",\"msg_id\":%d,\"echo\":\"é%d\"}}";

  private final JsonMessageCodec codec =
      new JsonMessageCodec(Validation.NONE, EchoVerbs.Request.class, PeerMessage.class);

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static String good(int number) {
    return String.format(Locale.ROOT, GOOD, number, number);
  }

  private List<Inbound> decode(byte[] bytes) {
    return codec.decodeLines(bytes);
  }

  private List<Inbound> decodeOneByOne(byte[] bytes) {
    List<Inbound> inbound = new ArrayList<>();
    int start = 0;
    for (int i = 0; i <= bytes.length; i++) {
      if (i == bytes.length || bytes[i] == '\n') {
        if (!isBlank(bytes, start, i)) {
          inbound.add(codec.decode(Arrays.copyOfRange(bytes, start, i), 0, i - start));
        }
        start = i + 1;
      }
    }
    return inbound;
  }

  private static boolean isBlank(byte[] bytes, int from, int to) {
    return new String(bytes, from, to - from, StandardCharsets.ISO_8859_1)
        .chars()
        .allMatch(c -> c == ' ' || c == '\t' || c == '\r');
  }

  /**
   * Normalizes decoded messages for comparison. Equal response bodies may be slices of different
   * arrays, and Jackson's error for an overlong number depends on its buffer size.
   */
  private static List<Object> comparable(List<Inbound> inbound) {
    return inbound.stream()
        .<Object>map(each ->
            switch (each) {
              case Inbound.Response it ->
                  List.of(it.src(), it.inReplyTo(), it.isError(), text(it.body()));
              case Inbound.Rejected it ->
                  it.toString().replaceFirst("Number value length \\(\\d+", "");
              case Inbound.Delivered it -> it;
            })
        .toList();
  }

  private static String text(Inbound.RawBody body) {
    return new String(body.bytes(), body.offset(), body.length(), StandardCharsets.UTF_8);
  }

  private void assertSameAsOneByOne(byte[] bytes) {
    assertThat(comparable(decode(bytes)))
        .as(new String(bytes, StandardCharsets.UTF_8))
        .isEqualTo(comparable(decodeOneByOne(bytes)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "nonsense",
        "{",
        "}",
        "[1,2]",
        "{\"a\":",
        "{\"src\":\"c1\"",
        "{\"src\":\"c1\",\"dest\":\"n0\",\"body\":{\"type\":\"echo\",\"echo\":\"open",
        "{\"src\":\"c1\",\"dest\":\"n0\",\"body\":{\"type\":\"echo\",\"echo\":1}} x",
        "{\"src\":\"c1\",\"dest\":\"n0\",\"body\":{\"type\":\"echo\",\"echo\":1}}{}",
        "{\"src\":\"c1\",\"dest\":\"n0\",\"body\":{\"msg_id\":1}}",
        "{\"src\":\"c1\",\"dest\":\"n0\",\"body\":{\"type\":\"sing\",\"msg_id\":1}}",
        "{\"src\":\"c1\",\"dest\":\"n0\",\"body\":{\"type\":\"echo\",\"msg_id\":1}}",
        "{\"src\":\"c1\",\r\"dest\":\"n0\",\"body\":{\"type\":\"echo\",\"echo\":1}}",
        "{\"src\":\"s\",\"dest\":\"n0\",\"body\":{\"type\":\"read_ok\",\"in_reply_to\":1,\"value\":[2]}}",
        "{\"src\":\"s\",\"dest\":\"n0\",\"body\":{\"in_reply_to\":1,\"type\":\"echo\",\"echo\":2}}",
        "{\"src\":\"s\",\"dest\":\"n0\",\"body\":{\"type\":\"error\",\"in_reply_to\":1,\"code\":1,\"text\":\"\"}} ",
        "{\"src\":\"c1\",\"dest\":\"n0\",\"body\":{\"echo\":{\"type\":\"init\"},\"type\":\"echo\"}}",
        "{\"src\":\"c1\",\"dest\":\"n0\",\"body\":{\"echo\":{\"type\":\"echo\"},\"type\":\"sing\"}}",
        "{\"src\": \"c1\", \"dest\": \"n0\", \"body\": {\"type\": \"echo\", \"echo\": 1}}",
        "{\0}\0",
        "\uFEFF",
        "\0",
        " \t\r",
        ""
      })
  void a_malformed_line_does_not_affect_the_valid_lines_around_it(String line) {
    byte[] bytes =
        utf8(good(1) + "\n" + line + "\n" + good(2) + "\r\n\r\n" + line + "\n" + good(3));
    assertSameAsOneByOne(bytes);
    assertThat(decode(bytes))
        .filteredOn(Inbound.Delivered.class::isInstance)
        .extracting(each -> ((Inbound.Delivered) each).message().msgId().orElse(0))
        .contains(1L, 2L, 3L);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'src':'c1','dest':'n0','body':{'type':'echo','msg_id':1,'echo':'é'}}",
        "{'id':4,'src':'c1','dest':'n0','body':{'echo':'é','type':'echo','msg_id':1}}",
        "{'src': 'c1', 'dest': 'n0', 'body': {'type': 'echo', 'msg_id': 1, 'echo': 'é'}}"
      })
  void the_fast_path_decodes_ordinary_lines_and_finds_their_codec(String quoted) {
    String line = quoted.replace('\'', '"');
    assertThat(new LineDecoder(codec, utf8(line + "\n" + line + "\n")).decodeRestAtOnce()).isTrue();
    assertThat(new LineDecoder(codec, utf8(line)).decodeRestAtOnce()).isTrue();
    assertThat(new LineDecoder(codec, utf8(line)).guessCodec())
        .isSameAs(BodyCodecs.of(Echo.class).orElseThrow());
  }

  @Test
  void a_message_that_spans_two_lines_is_rejected() {
    String message = good(7);
    for (int i = 1; i < message.length(); i++) {
      assertSameAsOneByOne(
          utf8(
              good(1)
                  + "\n"
                  + message.substring(0, i)
                  + "\n"
                  + message.substring(i)
                  + "\n"
                  + good(2)));
    }
  }

  @Test
  void the_type_is_found_at_the_end_of_a_long_body() {
    String message =
        "{\"src\":\"c1\",\"dest\":\"n0\",\"body\":{\"echo\":\"%s\",\"type\":\"echo\"}}"
            .formatted("x".repeat(100_000));
    assertThat(decode(utf8(message + "\n" + good(2) + "\n" + message + "\n")))
        .hasSize(3)
        .allMatch(Inbound.Delivered.class::isInstance);
  }

  @Test
  void decoding_does_not_depend_on_where_the_stream_is_split_into_chunks() throws IOException {
    Random random = new Random(5);
    var input = new ByteArrayOutputStream();
    for (int i = 0; i < 400; i++) {
      input.writeBytes(random.nextInt(4) == 0 ? shortHostile(random) : utf8(good(i)));
      input.writeBytes(utf8(random.nextInt(8) == 0 ? "\r\n" : "\n"));
    }
    List<Object> expected = comparable(decodeOneByOne(input.toByteArray()));
    for (int chunkBytes : List.of(1, 2, 3, 7, 64, 1_000, 1 << 16)) {
      List<Inbound> inbound = new ArrayList<>();
      var stream =
          new ByteArrayInputStream(input.toByteArray()) {
            @Override
            public synchronized int read(byte[] bytes, int offset, int length) {
              return super.read(bytes, offset, Math.min(length, chunkBytes));
            }
          };
      var reader = new LineReader(stream, 1 << 20);
      for (byte[] lines = reader.nextLines(); lines != null; lines = reader.nextLines()) {
        inbound.addAll(decode(lines));
      }
      assertThat(comparable(inbound)).as("chunks of " + chunkBytes).isEqualTo(expected);
    }
  }

  private static byte[] shortHostile(Random random) {
    byte[] line = HostileLines.next(random);
    return line.length < 5_000 ? line : utf8("[".repeat(500));
  }

  @Test
  void cached_node_names_are_never_confused() {
    StringBuilder lines = new StringBuilder();
    for (int i = 0; i < 5_000; i++) {
      lines.append(good(i).replace("c1", "c" + i + "x".repeat(i % 40))).append('\n');
    }
    List<Inbound> inbound = decode(utf8(lines.toString()));
    for (int i = 0; i < 5_000; i++) {
      var message = ((Inbound.Delivered) inbound.get(i)).message();
      assertThat(message.src()).isEqualTo("c" + i + "x".repeat(i % 40));
      assertThat(((Echo) message.body()).echo().stringValue()).isEqualTo("é" + i);
    }
  }
}
