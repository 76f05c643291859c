package glomers.core.node;

import glomers.core.json.FinalFields;
import glomers.core.json.HiddenFields;
import glomers.core.json.LossLog;
import glomers.core.json.WritingRules;
import glomers.core.message.WireSize;
import java.util.LinkedHashSet;
import java.util.Set;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.AbstractTypeResolver;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.JacksonSerializable;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsontype.TypeSerializer;
import tools.jackson.databind.module.SimpleModule;

/**
 * Converts the values of a {@link KeyValueStore} to and from JSON. A set keeps its stored order,
 * because a compare-and-set succeeds only if the value that was read gives the stored array again.
 */
final class StoredValues {

  private static final JsonMapper MAPPER =
      FinalFields.enableIn(JsonMapper.builder())
          .addAbstractTypeResolver(new OrderedSets())
          .addModule(new SimpleModule().setSerializerModifier(new WritingRules()))
          .build();

  private StoredValues() {}

  /** Converts a value, and reports each class that loses data. */
  static JsonNode toJson(Object value, LossLog losses) {
    var sampled = new SampledValue(value);
    JsonNode json = MAPPER.valueToTree(sampled);
    if (WireSize.of(json) <= HiddenFields.MAX_STORED_BYTES) {
      losses.report(sampled.hidden.losses(MAPPER, /* mayBeReadAsOtherType= */ false));
    }
    return json;
  }

  static <V> V fromJson(JsonNode json, Class<V> type) {
    return MAPPER.treeToValue(json, type);
  }

  /** Writes a value through {@link HiddenFields}. A mapper does not expose its tree's generator. */
  private static final class SampledValue implements JacksonSerializable {
    private final Object value;
    private HiddenFields hidden;

    SampledValue(Object value) {
      this.value = value;
    }

    @Override
    public void serialize(JsonGenerator out, SerializationContext context) {
      hidden = new HiddenFields(out);
      context.writeValue(hidden, value);
    }

    @Override
    public void serializeWithType(
        JsonGenerator out, SerializationContext context, TypeSerializer types) {
      serialize(out, context);
    }
  }

  /** Reads a {@code Set} or a {@code HashSet} as a {@code LinkedHashSet}. */
  private static final class OrderedSets extends AbstractTypeResolver {
    @Override
    public JavaType findTypeMapping(DeserializationConfig config, JavaType type) {
      return type.isTypeOrSubTypeOf(Set.class) && type.isTypeOrSuperTypeOf(LinkedHashSet.class)
          ? config.getTypeFactory().constructSpecializedType(type, LinkedHashSet.class)
          : null;
    }
  }
}
