package glomers.core.runtime.wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import glomers.core.message.Body;
import glomers.core.message.KafkaVerbs;
import glomers.core.message.PeerMessage;
import glomers.core.message.Reply;
import java.io.ByteArrayOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.IntNode;

/** Tests that core reads the polymorphic types that a plain Jackson mapper reads. */
class BodyFormatTest {

  sealed interface Inherited extends Reply {}

  sealed interface Nested extends Inherited {}

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
  sealed interface Repeated extends Reply {}

  @JsonSubTypes(@JsonSubTypes.Type(Granted.class))
  interface Listed extends Reply {}

  @JsonTypeName("granted")
  record Granted(JsonNode term) implements Nested, Repeated, Listed {}

  @JsonTypeName("denied")
  record Denied() implements Inherited {}

  @JsonTypeName("forward")
  record Forward(KafkaVerbs.Request request) implements PeerMessage {}

  private static final BodyFormat FORMAT = new BodyFormat();

  private static <T extends Body> T bind(String json, Class<T> type) {
    byte[] bytes = json.getBytes(UTF_8);
    return FORMAT.bind(bytes, 0, bytes.length, type);
  }

  @ParameterizedTest
  @ValueSource(classes = {Inherited.class, Nested.class, Repeated.class, Listed.class})
  void an_interface_is_read_as_the_record_that_the_type_names(Class<? extends Body> family) {
    String json = "{\"term\":[3,{\"type\":null}],\"in_reply_to\":1,\"type\":\"granted\"}";
    assertThat(bind(json, family))
        .isInstanceOf(Granted.class)
        .isEqualTo(JsonMapper.shared().readValue(json, family));
  }

  @Test
  void a_message_can_carry_any_request_of_a_family() {
    var forward = new Forward(new KafkaVerbs.Send("k", IntNode.valueOf(7)));
    var json = new ByteArrayOutputStream();
    FORMAT.encode(forward, json);
    assertThat(bind(json.toString(UTF_8), Forward.class)).isEqualTo(forward);
  }
}
