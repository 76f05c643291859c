package glomers.core.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonTypeName;
import glomers.core.json.BodyCodec;
import glomers.core.json.OtherKeys;
import glomers.core.message.Body;
import glomers.core.message.Message;
import glomers.core.node.NodeProgram;
import glomers.core.runtime.startup.WarmUp;
import glomers.core.runtime.wire.BodyCodecs;
import glomers.core.runtime.wire.BodyFormat;
import glomers.core.runtime.wire.Databind;
import glomers.core.runtime.wire.Inbound;
import glomers.core.runtime.wire.MessageCodec;
import glomers.core.runtime.wire.Validation;
import glomers.core.testing.RandomValues;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Checks that the generated codecs agree with Jackson. For random values, both must write the same
 * bytes and read equal records. For randomly corrupted bodies, a codec must either read the same
 * record or fall back to Jackson.
 */
public final class CodecAgreement {

  private static final int VALUES = 50 * Integer.getInteger("simulated.times", 1);
  private static final int SPOILT_OF_EACH = 10;

  private final BodyFormat bodies = new BodyFormat();
  private final Databind jackson = new Databind();
  private final SplittableRandom random = new SplittableRandom(1);
  private final RandomValues values = new RandomValues(random);

  private CodecAgreement() {}

  /** Checks all records of the sealed families. Every record must have a generated codec. */
  @SafeVarargs
  public static void check(Class<? extends Body>... families) {
    var agreement = new CodecAgreement();
    for (Class<? extends Body> family : families) {
      leaves(family).forEach(agreement::checkBody);
    }
  }

  /**
   * Checks that the warm-up script has valid messages that the generated codecs can read, and that
   * both warm-up phases succeed.
   */
  public static void checkWarmUpScript(NodeProgram<?, ?> program) throws IOException {
    MessageCodec codec = MessageCodec.forProgram(program);
    try (InputStream script = WarmUp.class.getResourceAsStream(WarmUp.SCRIPT)) {
      for (String line : new String(script.readAllBytes(), StandardCharsets.UTF_8).split("\n")) {
        byte[] bytes = line.getBytes(StandardCharsets.UTF_8);
        Inbound inbound = codec.decode(bytes, 0, bytes.length);
        assertThat(inbound).as(line).isNotInstanceOf(Inbound.Rejected.class);
        if (inbound instanceof Inbound.Delivered(Message<?> message, _)) {
          JsonNode body = JsonMapper.shared().readTree(line).get("body");
          assertThat(new CodecAgreement().isRegular(body, message.body().getClass()))
              .as(line)
              .isTrue();
        }
      }
    }
    WarmUp warmUp = new WarmUp(program, List.of(), codec);
    warmUp.loadCode(); // a failure would only be logged, and leave the JVM cold
    warmUp.compileCode(() -> true);
  }

  private <B extends Body> boolean isRegular(JsonNode json, Class<B> type) {
    return BodyCodecs.of(type).flatMap(codec -> read(json, codec, type)).isPresent();
  }

  private static Stream<Class<? extends Body>> leaves(Class<? extends Body> family) {
    return family.isSealed()
        ? Stream.of(family.getPermittedSubclasses())
            .flatMap(member -> leaves(member.asSubclass(Body.class)))
        : Stream.of(family);
  }

  private <B extends Body> void checkBody(Class<B> type) {
    Optional<BodyCodec<B>> codec = BodyCodecs.of(type);
    assertThat(codec).as("the codec of " + type).isPresent();
    assertThat(codec.get().verb()).isEqualTo(type.getAnnotation(JsonTypeName.class).value());
    for (int i = 0; i < VALUES; i++) {
      B body = type.cast(values.of(type));
      var expected = new ByteArrayOutputStream();
      jackson.encode(body, expected);
      var written = new ByteArrayOutputStream();
      bodies.encode(body, written);
      String line = expected.toString(StandardCharsets.UTF_8);
      assertThat(written.toString(StandardCharsets.UTF_8)).isEqualTo(line);

      JsonNode json = JsonMapper.shared().readTree(line);
      assertThat(read(json, codec.get(), type))
          .as("what is regular is left to nobody: " + json)
          .isPresent();
      for (int j = 0; j < SPOILT_OF_EACH; j++) {
        JsonNode spoilt = json.deepCopy();
        spoil(spoilt);
        read(spoilt, codec.get(), type);
      }
    }
  }

  private <B extends Body> Optional<B> read(JsonNode json, BodyCodec<B> codec, Class<B> type) {
    byte[] bytes = json.toString().getBytes(StandardCharsets.UTF_8);
    B body;
    try (JsonParser parser = bodies.parser(bytes, 0, bytes.length)) {
      parser.nextToken();
      body = codec.readKeys(parser, OtherKeys.IGNORED);
    } catch (RuntimeException e) {
      return Optional.empty(); // falls back to Jackson
    }
    assertThat(body)
        .as("what the codec reads is what Jackson reads: " + json)
        .isEqualTo(jackson.bind(bytes, 0, bytes.length, type, Validation.STRICT));
    return Optional.of(body);
  }

  /** Removes, adds or replaces a random part of the JSON value. */
  private void spoil(JsonNode json) {
    List<JsonNode> containers = new ArrayList<>();
    collectContainers(json, containers);
    switch (containers.get(random.nextInt(containers.size()))) {
      case ObjectNode object -> {
        List<String> keys = new ArrayList<>(object.propertyNames());
        keys.add("unknown");
        String key = keys.get(random.nextInt(keys.size()));
        if (random.nextBoolean()) {
          object.remove(key);
        } else {
          object.set(key, values.json());
        }
      }
      case ArrayNode array -> {
        int place = array.isEmpty() ? 0 : random.nextInt(array.size());
        switch (random.nextInt(3)) {
          case 0 -> array.remove(place);
          case 1 -> array.insert(place, values.json());
          default -> {
            if (!array.isEmpty()) {
              array.set(place, values.json());
            }
          }
        }
      }
      default -> throw new AssertionError("no container");
    }
  }

  private static void collectContainers(JsonNode json, List<JsonNode> containers) {
    if (json.isContainer()) {
      containers.add(json);
      json.forEach(child -> collectContainers(child, containers));
    }
  }
}
