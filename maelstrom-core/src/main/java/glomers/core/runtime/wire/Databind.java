package glomers.core.runtime.wire;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import glomers.core.json.Values;
import glomers.core.message.Body;
import glomers.core.message.Request;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.cfg.CoercionAction;
import tools.jackson.databind.cfg.CoercionInputShape;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.type.LogicalType;

/**
 * Binds bodies with Jackson Databind. It handles records without a generated {@link
 * glomers.core.json.BodyCodec}, and input that a generated codec rejects. Introspecting a record
 * costs a cold JVM about 10 ms and 3 MB, so this class is loaded only when needed.
 *
 * <p>{@link Body} is polymorphic for any Jackson mapper, through {@code @JsonTypeInfo}. These
 * mappers turn that off wherever the declared type is a record, as the generated codecs do. It
 * still applies to an interface, such as a call's sealed reply type.
 *
 * <p>Thread-safe.
 */
public final class Databind {

  /** Binds everything except client requests. */
  private final JsonMapper binder = mapper(JsonLimits.PEERS);

  /** Binds client requests, which have stricter limits. */
  private final JsonMapper requestBinder = mapper(JsonLimits.REQUESTS);

  private final Map<Class<?>, ObjectReader> readers = new ConcurrentHashMap<>();

  private static JsonMapper mapper(JsonLimits limits) {
    return JsonMapper.builder(limits.factory())
        .annotationIntrospector(new UntypedRecords())
        .addModule(new SimpleModule().addDeserializer(JsonNode.class, new AnyValueDeserializer()))
        .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
        .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
        .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
        // Preserve clients' numbers exactly, even beyond the precision of a double.
        .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
        .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
        .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
        .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
        .withCoercionConfig(
            LogicalType.Textual,
            config ->
                config
                    .setCoercion(CoercionInputShape.Integer, CoercionAction.Fail)
                    .setCoercion(CoercionInputShape.Float, CoercionAction.Fail)
                    .setCoercion(CoercionInputShape.Boolean, CoercionAction.Fail))
        .changeDefaultPropertyInclusion(
            inclusion -> inclusion.withValueInclusion(JsonInclude.Include.ALWAYS))
        .build();
  }

  /** Writes a body's fields as a JSON object. */
  public void encode(Body body, OutputStream out) {
    binder.writeValue(out, body);
  }

  /** Appends a body's fields to a JSON object that already has fields. */
  void writeKeys(Body body, JsonGenerator out) {
    byte[] object = binder.writeValueAsBytes(new Keys(body));
    String keys = new String(object, 1, object.length - 2, StandardCharsets.UTF_8);
    out.writeRaw(keys.isEmpty() ? "" : "," + keys);
  }

  /** Wraps a body to omit its {@code type}, even if its family has its own {@code JsonTypeInfo}. */
  private record Keys(@JsonUnwrapped Object body) {}

  /**
   * Parses a body as the given type.
   *
   * @throws tools.jackson.core.JacksonException if the input does not match the type
   */
  public <T extends Body> T bind(byte[] bytes, int offset, int length, Class<T> type) {
    JsonMapper mapper = Request.class.isAssignableFrom(type) ? requestBinder : binder;
    return readers.computeIfAbsent(type, mapper::readerFor).readValue(bytes, offset, length);
  }

  /** Does the same as {@link #bind}, but accepts null fields. */
  <T extends Body> T bindStored(byte[] bytes, int offset, int length, Class<T> type) {
    return readers
        .computeIfAbsent(type, binder::readerFor)
        .without(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
        .readValue(bytes, offset, length);
  }

  /** Reads an arbitrary JSON value exactly as the generated codecs do. */
  private static final class AnyValueDeserializer extends ValueDeserializer<JsonNode> {

    @Override
    public JsonNode deserialize(JsonParser in, DeserializationContext context) {
      return Values.readNode(in);
    }

    @Override
    public JsonNode getNullValue(DeserializationContext context) {
      return NullNode.getInstance();
    }

    @Override
    public JsonNode getAbsentValue(DeserializationContext context) {
      return null;
    }
  }

  /** Hides the {@code JsonTypeInfo} that a concrete class inherits from {@link Body}. */
  private static final class UntypedRecords extends JacksonAnnotationIntrospector {
    private static final long serialVersionUID = 1L;

    @Override
    public JsonTypeInfo.Value findPolymorphicTypeInfo(MapperConfig<?> config, Annotated element) {
      // Identity distinguishes Body's annotation from an equal one that a program has declared.
      boolean isInherited =
          element.getAnnotation(JsonTypeInfo.class) == Body.class.getAnnotation(JsonTypeInfo.class);
      return isInherited && !element.getType().isAbstract()
          ? null
          : super.findPolymorphicTypeInfo(config, element);
    }
  }
}
