package glomers;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import glomers.core.message.Body;
import glomers.core.message.BroadcastVerbs;
import glomers.core.message.Init;
import glomers.core.message.Message;
import glomers.core.runtime.wire.Inbound;
import glomers.core.runtime.wire.MessageCodec;
import glomers.core.testing.RandomValues;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.IntNode;

/**
 * Checks that every message record of core and of the challenges is polymorphic for a mapper with
 * Jackson's default settings, and that such a mapper and the generated codecs read each other's
 * output.
 */
@Tag("integration")
final class PlainMapperTest {

  static final List<Class<? extends Body>> RECORDS =
      new ClassFileImporter()
              .withImportOption(new ImportOption.DoNotIncludeTests())
              .withImportOption(location -> !location.contains("-tests.jar"))
              .withImportOption(location -> !location.contains("/glomers/bench/"))
              // The warm-up's records have no generated codec, and never leave their process.
              .withImportOption(location -> !location.contains("/startup/StandIn"))
              .importPackages("glomers")
              .stream()
              .filter(type -> type.isRecord() && type.isAssignableTo(Body.class))
              .map(JavaClass::reflect)
              .<Class<? extends Body>>map(type -> type.asSubclass(Body.class))
              .toList();

  private static final int VALUES = 20;

  @Test
  void the_records_of_core_and_of_every_challenge_with_peer_messages_are_found() {
    assertThat(RECORDS.stream().map(type -> type.getName().split("\\.")[1]))
        .contains("core", "broadcast", "counter", "kafka", "txn");
  }

  @ParameterizedTest
  @FieldSource("RECORDS")
  void a_plain_mapper_and_the_generated_codec_read_each_others_output(Class<? extends Body> type) {
    // Workloads share type names such as "read", so one mapper cannot have all records registered.
    JsonMapper mapper = JsonMapper.builder().registerSubtypes(type).build();
    MessageCodec codec = type == Init.class ? MessageCodec.of() : MessageCodec.of(type);
    RandomValues values = RandomValues.withinDoublePrecision(new SplittableRandom(1));
    for (int i = 0; i < VALUES; i++) {
      Body body = type.cast(values.of(type));
      String generated = write(codec, body);

      Body readByMapper = mapper.readValue(generated, Body.class);
      Body readByCodec = read(codec, mapper.writerFor(Body.class).writeValueAsString(body));

      // A JSON number can have several node types, so the records are compared by their JSON.
      assertThat(List.of(readByMapper, readByCodec))
          .allSatisfy(read -> {
            assertThat(read).isInstanceOf(type);
            assertThat(write(codec, read)).isEqualTo(generated);
          });
    }
  }

  @Test
  void a_plain_mapper_finds_the_records_of_a_sealed_interface() {
    JsonMapper mapper = new JsonMapper();
    String json = "{\"type\":\"broadcast\",\"message\":7}";

    BroadcastVerbs.Request request = mapper.readValue(json, BroadcastVerbs.Request.class);

    assertThat(request).isEqualTo(new BroadcastVerbs.Broadcast(IntNode.valueOf(7)));
    assertThat(mapper.writeValueAsString(request)).isEqualTo(json);
  }

  private static String write(MessageCodec codec, Body body) {
    var line = new ByteArrayOutputStream();
    codec.encode(new Message<>("n0", "n1", body), line);
    JsonNode message = JsonMapper.shared().readTree(line.toByteArray());
    return message.get("body").toString();
  }

  private static Body read(MessageCodec codec, String body) {
    byte[] line =
        ("{\"src\":\"n0\",\"dest\":\"n1\",\"body\":" + body + "}").getBytes(StandardCharsets.UTF_8);
    Inbound inbound = codec.decode(line, 0, line.length);
    assertThat(inbound).as(body).isInstanceOf(Inbound.Delivered.class);
    return ((Inbound.Delivered) inbound).message().body();
  }
}
