package glomers.core.runtime.wire;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import glomers.core.json.Values;
import glomers.core.message.Body;
import java.io.OutputStream;
import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.cfg.CoercionAction;
import tools.jackson.databind.cfg.CoercionInputShape;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.ext.jdk8.Jdk8OptionalDeserializer;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsontype.TypeDeserializer;
import tools.jackson.databind.module.SimpleDeserializers;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.type.LogicalType;
import tools.jackson.databind.type.ReferenceType;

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

  /** Accepts whatever a plain mapper accepts, so that a node can read all that another writes. */
  private final JsonMapper binder = builder(JsonLimits.PEERS).build();

  /**
   * Binds the requests of clients, which have stricter limits, and whose values are never coerced.
   */
  private final JsonMapper requestBinder =
      builder(JsonLimits.REQUESTS)
          .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
          .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
          .withCoercionConfig(
              LogicalType.Textual,
              config ->
                  config
                      .setCoercion(CoercionInputShape.Integer, CoercionAction.Fail)
                      .setCoercion(CoercionInputShape.Float, CoercionAction.Fail)
                      .setCoercion(CoercionInputShape.Boolean, CoercionAction.Fail))
          .build();

  private static JsonMapper.Builder builder(JsonLimits limits) {
    return JsonMapper.builder(limits.factory())
        .annotationIntrospector(new UntypedRecords())
        .addModule(
            new SimpleModule()
                .setDeserializers(new EmptyOptionals())
                .addDeserializer(JsonNode.class, new AnyValueDeserializer()))
        // The runtime has chosen the record already, whichever key its family uses for the type.
        .disable(MapperFeature.REQUIRE_TYPE_ID_FOR_SUBTYPES)
        // An object whose fields Jackson cannot see would otherwise arrive without its data.
        .enable(SerializationFeature.FAIL_ON_EMPTY_BEANS)
        // Preserve clients' numbers exactly, even beyond the precision of a double.
        .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
        .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES);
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
    return binder.readValue(bytes, offset, length, type);
  }

  /** Parses a body that must have a value for every required component. */
  <T extends Body> T bindStrictly(byte[] bytes, int offset, int length, Class<T> type) {
    T request = requestBinder.readValue(bytes, offset, length, type);
    if (type.isRecord()) {
      for (RecordComponent component : type.getRecordComponents()) {
        if (isRequired(component) && valueOf(component, request) == null) {
          throw new StreamReadException(null, "'" + component.getName() + "' is missing or null");
        }
      }
    }
    return request;
  }

  /** A component is required unless an annotation says that its key may be left out. */
  private static boolean isRequired(RecordComponent component) {
    return !component.getAccessor().isAnnotationPresent(JsonIgnore.class)
        && !component.getAccessor().isAnnotationPresent(JsonInclude.class)
        && !component.getDeclaringRecord().isAnnotationPresent(JsonInclude.class);
  }

  private static Object valueOf(RecordComponent component, Body record) {
    try {
      component.getAccessor().setAccessible(true);
      return component.getAccessor().invoke(record);
    } catch (ReflectiveOperationException e) {
      throw new StreamReadException(null, "cannot read '" + component.getName() + "'", e);
    }
  }

  /** Reads null as an empty {@code Optional}. Jackson would wrap the null node of a JSON tree. */
  private static final class EmptyOptionals extends SimpleDeserializers {
    private static final long serialVersionUID = 1L;

    @Override
    public ValueDeserializer<?> findReferenceDeserializer(
        ReferenceType type,
        DeserializationConfig config,
        BeanDescription.Supplier bean,
        TypeDeserializer contentType,
        ValueDeserializer<?> content) {
      return type.hasRawClass(Optional.class)
          ? new EmptyIfNull(new Jdk8OptionalDeserializer(type, null, contentType, content))
          : null;
    }
  }

  private static final class EmptyIfNull extends DelegatingDeserializer {
    EmptyIfNull(ValueDeserializer<?> standard) {
      super(standard);
    }

    @Override
    protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> standard) {
      return new EmptyIfNull(standard);
    }

    @Override
    public Object getNullValue(DeserializationContext context) {
      return Optional.empty();
    }

    @Override
    public Object getAbsentValue(DeserializationContext context) {
      return Optional.empty();
    }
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
