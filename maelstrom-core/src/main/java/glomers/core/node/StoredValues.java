package glomers.core.node;

import java.util.LinkedHashSet;
import java.util.Set;
import tools.jackson.databind.AbstractTypeResolver;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Converts the values of a {@link KeyValueStore} to and from JSON. A set keeps its stored order,
 * because a compare-and-set succeeds only if the value that was read gives the stored array again.
 */
final class StoredValues {

  private static final JsonMapper MAPPER =
      JsonMapper.builder().addAbstractTypeResolver(new OrderedSets()).build();

  private StoredValues() {}

  static JsonNode toJson(Object value) {
    return MAPPER.valueToTree(value);
  }

  static <V> V fromJson(JsonNode json, Class<V> type) {
    return MAPPER.treeToValue(json, type);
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
