package glomers.bench.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the bench accepts and rejects the same output lines as the real Maelstrom. */
final class NodeOutputTest {

  private static byte[] bytes(String line) {
    return line.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{'src':'a','dest':'b','body':{'x':1}} | {'src':'a','dest':'b','body':{'x':1}}",
        "{'id':7,'src':'a','dest':'b','body':{}} | {'src':'a','dest':'b','body':{}}",
        "{'src':'a','dest':'b','body':{'x':'1\t2'}} | {'src':'a','dest':'b','body':{'x':'1\\t2'}}",
        "{'src':'a','dest':'b','body':{}} ; | {'src':'a','dest':'b','body':{}}",
        "{'body': {}, 'dest': 'b', 'src': 'a'} | {'src':'a','dest':'b','body':{}}",
        "{'src':'x','src':'a','dest':'b','body':{'x':1},'body':{}} | {'src':'a','dest':'b','body':{}}",
        "{'src':'a','dest':'b'} | {'src':'a','dest':'b','body':{}}",
        "{'src':'a','dest':'b','body':null} | {'src':'a','dest':'b','body':{}}",
      })
  void a_line_that_maelstrom_accepts_is_accepted_and_normalized(String line, String plain) {
    Envelope envelope = Envelope.read(bytes(line));
    assertThat(envelope.rest()).isEqualTo(line.endsWith(";") ? ";" : "");
    assertThat(new String(envelope.json(), StandardCharsets.UTF_8))
        .isEqualTo(plain.replace('\'', '"'));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{'id':null,'src':'a','dest':'b','body':{}} | 'id' is not an integer",
        "{'id':'x7','src':'a','dest':'b','body':{}} | 'id' is not an integer",
        "{'id':1.0,'src':'a','dest':'b','body':{}} | 'id' is not an integer",
        "{'src':'a','dest':'b','body':'text'} | 'body' is not an object",
        "{'src':'a','dest':'b','body':{},'more':1} | unknown key 'more'",
        "{'src':'a','body':{}} | it has no string 'dest'",
        "{'src':'a','de{'src':'b','dest':'a','body':{}} | only part of a message",
        "st':'b','body':{}} | only part of a message",
        "{'src':'a', | over several lines",
        "` ` | an empty line",
        "got {'src':'a','dest':'b','body':{}} | Print logs to STDERR",
      })
  void a_line_that_maelstrom_rejects_is_rejected_with_the_reason(String line, String reason) {
    assertThatThrownBy(() -> Envelope.read(bytes(line))).hasMessageContaining(reason);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{'a':1,'b':2,'a':3} | {'a':3,'b':2}",
        "{'a':[{'c':1,'c':2}]} | {'a':[{'c':2}]}",
        "{'a':{'a':1},'b':{'a':2}} | {'a':{'a':1},'b':{'a':2}}",
        "{ 'a b': [1, ' \\' ', '\\\\', 2] } | {'a b':[1,' \\' ','\\\\',2]}",
        "{'n':[1e2,1.50,-0.0,1e400,12345678.5]} | {'n':[100.0,1.5,-0.0,'Infinity',1.23456785E7]}",
        "{'n':[-0,10,-1]} | {'n':[0,10,-1]}",
        "{'n':0.12345678901234567890} | {'n':0.12345678901234568}",
        "{'n':123456789012345678901234567890} | {'n':123456789012345678901234567890}",
        "{'s':'\\u003c\\/\\u00e9'} | {'s':'</é'}",
      })
  void a_body_arrives_as_maelstrom_would_write_it(String printed, String delivered) {
    String message = "{'src':'a','dest':'b','body':%s}";

    assertThat(Envelope.read(bytes(message.formatted(printed))).json())
        .asString(StandardCharsets.UTF_8)
        .isEqualTo(message.formatted(delivered).replace('\'', '"'));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "1.50",
        "1E+3",
        "1e400",
        "-0.0",
        "1E-400",
        "0.12345678901234567890",
        "12345678901234567890.5",
        "123456789012345678901234567890",
        "'1.50'",
        "['\\\\','\\'',1.50]"
      })
  void a_number_from_a_simulated_java_node_arrives_as_from_a_process(String value) {
    byte[] message = bytes("{'src':'a','dest':'b','body':{'n':" + value + "}}");

    assertThat(RoundTrip.ofEncoded(message)).isEqualTo(Envelope.read(message).json());
  }

  @Test
  void a_byte_that_is_not_utf_8_arrives_as_the_replacement_character() {
    String message = "{'src':'a','dest':'b','body':{'s':'?'}}";
    byte[] line = bytes(message);
    line[message.indexOf('?')] = (byte) 0xff;

    assertThat(Envelope.read(line).json()).isEqualTo(bytes(message.replace('?', '\uFFFD')));
  }

  @Test
  void a_line_that_exceeds_a_parser_limit_is_rejected_with_that_limit() {
    String message = "{'src':'a','dest':'b','body':{%s}}";
    String deep = "'x':" + "[".repeat(600) + "]".repeat(600);
    assertThatThrownBy(() -> Envelope.read(bytes(message.formatted(deep))))
        .hasMessageEndingWith("nested more than 480 levels deep");
    assertThatThrownBy(() -> Envelope.read(bytes(message.formatted("'x':" + "9".repeat(2_000)))))
        .hasMessageEndingWith("a number with more than 1000 digits");
    String longKey = "'" + "k".repeat(60_000) + "':1";
    assertThatThrownBy(() -> Envelope.read(bytes(message.formatted(longKey))))
        .hasMessageEndingWith("a key with more than 50000 characters");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "got {'src': 'c1', 'dest': 'n0', 'body': {'type': 'init', 'node_ids': ['n0']}}",
        "got {\"src\":\"c1\",\"dest\":\"n0\",\"body\":{\"type\":\"init\"}} from a client",
      })
  void a_log_line_on_stdout_is_not_mistaken_for_interleaved_messages(String line) {
    assertThatThrownBy(() -> Envelope.read(line.getBytes(StandardCharsets.UTF_8)))
        .hasMessageContaining("Print logs to STDERR")
        .hasMessageNotContaining("threads");
  }
}
