package glomers.core.runtime.wire;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import glomers.core.json.FinalFields;
import glomers.core.json.HiddenFields;
import glomers.core.json.Values;
import glomers.core.json.WritingRules;
import glomers.core.message.Body;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.cfg.CoercionAction;
import tools.jackson.databind.cfg.CoercionInputShape;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.ext.jdk8.Jdk8OptionalDeserializer;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.AnnotatedMember;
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

  private final JsonMapper strictBinder = withoutCoercion(JsonLimits.PEERS).build();
  private final JsonMapper completeBinder =
      withoutCoercion(JsonLimits.PEERS).annotationIntrospector(new StrictIntrospector()).build();
  private final JsonMapper requestBinder = withoutCoercion(JsonLimits.REQUESTS).build();

  private static JsonMapper.Builder withoutCoercion(JsonLimits limits) {
    return builder(limits)
        .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
        .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
        .withCoercionConfig(
            LogicalType.Textual,
            config ->
                config
                    .setCoercion(CoercionInputShape.Integer, CoercionAction.Fail)
                    .setCoercion(CoercionInputShape.Float, CoercionAction.Fail)
                    .setCoercion(CoercionInputShape.Boolean, CoercionAction.Fail));
  }

  private ObjectWriter forSameType(Body body) {
    return binder.writer().withAttribute(WritingRules.READ_AS_ITSELF, body);
  }

  private static JsonMapper.Builder builder(JsonLimits limits) {
    return FinalFields.enableIn(JsonMapper.builder(limits.factory()))
        .annotationIntrospector(new Introspector())
        .addModule(
            new SimpleModule()
                .setSerializerModifier(new WritingRules())
                .setDeserializers(new EmptyOptionals())
                .addDeserializer(JsonNode.class, new AnyValueDeserializer()))
        // The runtime has chosen the record already, whichever key its family uses for the type.
        .disable(MapperFeature.REQUIRE_TYPE_ID_FOR_SUBTYPES)
        // Preserve clients' numbers exactly, even beyond the precision of a double.
        .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
        .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES);
  }

  /** Introspects a type. A mapper does that when it creates a writer or reader, and caches it. */
  void prepare(Class<? extends Body> type, Validation validation) {
    binder.writerFor(type);
    binder.readerFor(type); // a sender checks that its message is readable
    switch (validation) {
      case NONE -> {}
      case STRICT -> completeBinder.readerFor(type);
      case CLIENT -> requestBinder.readerFor(type);
    }
  }

  /** Writes a body's fields as a JSON object. */
  public void encode(Body body, OutputStream out) {
    forSameType(body).writeValue(out, body);
  }

  /** Returns a body's fields as a JSON object without its type, for any receiver. */
  byte[] keysOf(Body body) {
    return binder.writeValueAsBytes(new Keys(body));
  }

  /** See {@link BodyFormat#encodeForNode}. */
  EncodedBody encodeForNode(Body body, boolean mayBeReadAsOtherType) {
    ObjectWriter writer = mayBeReadAsOtherType ? binder.writer() : forSameType(body);
    var json = new ByteArrayOutputStream();
    var hidden = new HiddenFields(writer.createGenerator(json));
    hidden.sample(body);
    try (hidden) {
      writer.writeValue(hidden, new Keys(body));
    }
    return new EncodedBody(body, json.toByteArray(), hidden.losses(binder, mayBeReadAsOtherType));
  }

  /** See {@link BodyFormat#encodeForDisk}. */
  List<String> encodeForDisk(Body body, ByteArrayOutputStream out) {
    int start = out.size();
    ObjectWriter writer = forSameType(body);
    var hidden = new HiddenFields(writer.createGenerator(out));
    try (hidden) {
      writer.writeValue(hidden, body);
    }
    int length = out.size() - start;
    if (length > HiddenFields.MAX_STORED_BYTES) {
      return List.of();
    }
    binder.readValue(out.toByteArray(), start, length, body.getClass());
    return hidden.losses(binder, /* mayBeReadAsOtherType= */ false);
  }

  /** Wraps a body to omit its {@code type}, even if its family has its own {@code JsonTypeInfo}. */
  private record Keys(@JsonUnwrapped Object body) {}

  /**
   * Parses a body as the given type.
   *
   * @throws tools.jackson.core.JacksonException if the input does not match the type
   */
  public <T extends Body> T bind(
      byte[] bytes, int offset, int length, Class<T> type, Validation validation) {
    return switch (validation) {
      case NONE -> binder.readValue(bytes, offset, length, type);
      case STRICT -> {
        T body = bindWithPrimitives(bytes, offset, length, type);
        Completeness.requireNoNulls(body, "body");
        yield body;
      }
      case CLIENT -> {
        T body = requestBinder.readValue(bytes, offset, length, type);
        Completeness.requireComponents(body);
        yield body;
      }
    };
  }

  /** Requires the key of each primitive, unless a sender omits it or a constructor replaces it. */
  private <T extends Body> T bindWithPrimitives(
      byte[] bytes, int offset, int length, Class<T> type) {
    try {
      return completeBinder.readValue(bytes, offset, length, type);
    } catch (MismatchedInputException e) {
      T copy = strictBinder.readValue(bytes, offset, length, type); // a getter may change it
      JsonNode received = binder.readTree(bytes, offset, length);
      if (Completeness.lacksZero(received, forSameType(copy).valueToTree(new Keys(copy)))) {
        throw e;
      }
      return strictBinder.readValue(bytes, offset, length, type);
    }
  }

  /** See {@link BodyFormat#explain}. */
  Optional<String> explain(
      JacksonException e, Inbound.RawBody request, Class<? extends Body> type) {
    return new RequestErrors(binder, request, type).explain(e);
  }

  /** See {@link BodyFormat#missingKey}. */
  Optional<String> missingKey(ByteBuffer line, Class<? extends Body> type) {
    JsonNode received =
        binder.readTree(line.array(), line.position(), line.remaining()).get("body");
    try {
      Body copy = binder.treeToValue(received, type); // the handler may have changed the original
      return Completeness.missingKey(received, forSameType(copy).valueToTree(new Keys(copy)));
    } catch (JacksonException e) {
      // A getter has failed, perhaps because it needs the missing field.
      return HiddenFields.dataFields(type).stream()
          .map(Field::getName)
          .filter(name -> !received.has(name))
          .findFirst();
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

  /** Makes Databind interpret enums and records as the generated codecs do. */
  private static class Introspector extends JacksonAnnotationIntrospector {
    private static final long serialVersionUID = 1L;

    /** Renames each constant whose label would be read as another constant. */
    @Override
    public String[] findEnumValues(
        MapperConfig<?> config, AnnotatedClass type, Enum<?>[] constants, String[] defaults) {
      String[] names = super.findEnumValues(config, type, constants, defaults);
      for (int i = 0; i < names.length; i++) {
        String name = Values.nameOf(constants[i], constants);
        if (names[i] == null && !name.equals(constants[i].toString())) {
          names[i] = name;
        }
      }
      return names;
    }

    /** Also accepts a constant's name, which the journals of earlier releases hold. */
    @Override
    public void findEnumAliases(
        MapperConfig<?> config, AnnotatedClass type, Enum<?>[] constants, String[][] aliases) {
      super.findEnumAliases(config, type, constants, aliases);
      for (int i = 0; i < aliases.length; i++) {
        if (aliases[i] == null && !constants[i].name().equals(constants[i].toString())) {
          aliases[i] = new String[] {constants[i].name()};
        }
      }
    }

    /** Hides the {@code JsonTypeInfo} that a concrete class inherits from {@link Body}. */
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

  /** Requires the key of a primitive component, which Jackson would fill with zero or false. */
  private static final class StrictIntrospector extends Introspector {
    private static final long serialVersionUID = 1L;

    @Override
    public Boolean hasRequiredMarker(MapperConfig<?> config, AnnotatedMember member) {
      return member.getDeclaringClass().isRecord() && member.getRawType().isPrimitive()
          ? Boolean.TRUE
          : super.hasRequiredMarker(config, member);
    }
  }
}
