package glomers.core.runtime.wire;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import glomers.core.message.Body;
import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.message.Reply;
import glomers.core.message.Request;
import glomers.core.runtime.CodecAgreement;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BodyCodecsTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Broadcast",
        "Counter",
        "Echo",
        "Kafka",
        "KeyValue",
        "ListTxn",
        "Set",
        "Timestamp",
        "Txn",
        "UniqueIds"
      })
  void the_generated_codecs_of_each_workload_agree_with_jackson(String workload) throws Exception {
    Class<?> verbs = Class.forName("glomers.core.message." + workload + "Verbs");
    for (Class<?> family : verbs.getDeclaredClasses()) {
      if (Body.class.isAssignableFrom(family) && family.isSealed()) {
        CodecAgreement.check(family.asSubclass(Body.class));
      }
    }
  }

  @Test
  void the_generated_codecs_of_init_and_error_messages_agree_with_jackson() throws Exception {
    for (String name : Set.of("Init", "InitOk", "ErrorReply")) {
      CodecAgreement.check(Class.forName("glomers.core.message." + name).asSubclass(Body.class));
    }
  }

  @Test
  void a_record_type_may_be_recursive() {
    var leaf = new Tree("leaf", List.of());
    assertThat(BodyCodecs.of(Tree.class)).isPresent();
    assertOnTheWire(
        new Tree("root", List.of(leaf)),
        "'type':'tree','name':'root','children':[{'name':'leaf','children':[]}]");
  }

  @JsonTypeName("tree")
  record Tree(String name, List<Tree> children) implements PeerMessage {}

  @Test
  void map_keys_may_be_numbers() {
    assertOnTheWire(new Numbered(Map.of(-7L, "a")), "'type':'numbered','values':{'-7':'a'}");
  }

  @JsonTypeName("numbered")
  record Numbered(Map<Long, String> values) implements PeerMessage {}

  @Test
  void absent_optional_fields_may_be_omitted() {
    assertOnTheWire(new Sparse(Optional.empty(), OptionalLong.empty()), "'type':'sparse'");
    assertOnTheWire(
        new Sparse(Optional.of("x"), OptionalLong.of(2)), "'type':'sparse','a':'x','b':2");
  }

  @JsonTypeName("sparse")
  @JsonInclude(JsonInclude.Include.NON_ABSENT)
  record Sparse(Optional<String> a, OptionalLong b) implements PeerMessage {}

  @Test
  void a_component_may_be_any_member_of_a_sealed_family() {
    assertOnTheWire(new Order(new Put(1)), "'type':'order','command':{'kind':'put','value':1}");
    assertOnTheWire(new Order(new Get()), "'type':'order','command':{'kind':'get'}");
  }

  sealed interface Command extends PeerMessage {}

  @JsonTypeName("put")
  record Put(long value) implements Command {}

  @JsonTypeName("get")
  record Get() implements Command {}

  @JsonTypeName("order")
  record Order(@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind") Command command)
      implements PeerMessage {}

  @Test
  void a_family_with_its_own_type_info_writes_the_type_once() {
    assertOnTheWire(new Typed("é\uD83D\uDE00"), "'type':'typed','text':'é\uD83D\uDE00'");
  }

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
  sealed interface Family extends PeerMessage {}

  @JsonTypeName("typed")
  record Typed(String text) implements Family {}

  /** Asserts that the body is encoded with the given fields, and decodes to an equal body. */
  private static void assertOnTheWire(PeerMessage body, String keys) {
    var codec = MessageCodec.of(body.getClass());
    var message = new Message<>("n1", "n2", body);
    var out = new ByteArrayOutputStream();
    codec.encode(message, out);
    assertThat(out.toString(StandardCharsets.UTF_8))
        .isEqualTo(("{'src':'n1','dest':'n2','body':{" + keys + "}}").replace('\'', '"'));
    assertThat(codec.decodeLines(out.toByteArray()))
        .map(inbound -> (Object) ((Inbound.Delivered) inbound).message())
        .containsExactly(message);
  }

  @Test
  void a_record_with_unsupported_features_falls_back_to_jackson() {
    assertThat(BodyCodecs.of(Aliased.class)).isEmpty();
    assertThat(BodyCodecs.of(Hidden.class)).isEmpty();
    assertThat(BodyCodecs.of(Getter.class)).isEmpty();
    assertThat(BodyCodecs.of(Numbering.class)).isEmpty();
    assertThat(BodyCodecs.of(Ordinary.class)).isPresent();
  }

  /** Has a property that is serialized but not deserialized. */
  @JsonTypeName("aliased")
  record Aliased(@JsonProperty(access = JsonProperty.Access.READ_ONLY) long a) implements Request {}

  @JsonTypeName("hidden")
  private record Hidden(long a) implements Reply {}

  /** Has a getter, which Jackson treats as a second property. */
  @JsonTypeName("getter")
  record Getter(long a) implements PeerMessage {
    public long getB() {
      return a;
    }
  }

  /** Has a {@code msg_id} property, which a generated codec would hide from the runtime. */
  @JsonTypeName("numbering")
  record Numbering(@JsonProperty("msg_id") long number) implements Request {}

  @JsonTypeName("ordinary")
  record Ordinary(long a) implements PeerMessage {}

  @Test
  @Tag("integration")
  void a_compact_source_file_compiles_with_the_processor(@TempDir Path folder) throws IOException {
    Path source =
        Files.writeString(
            folder.resolve("Compact.java"),
            """
            @com.fasterxml.jackson.annotation.JsonTypeName("ping")
            record Ping() implements glomers.core.message.PeerMessage {}
            void main() {}
            """);
    var messages = new ByteArrayOutputStream();

    int status =
        ToolProvider.getSystemJavaCompiler()
            .run(
                null, messages, messages, "-proc:full", "-d", folder.toString(), source.toString());

    assertThat(messages.toString(StandardCharsets.UTF_8)).contains("using Jackson Databind");
    assertThat(status).isZero();
  }
}
