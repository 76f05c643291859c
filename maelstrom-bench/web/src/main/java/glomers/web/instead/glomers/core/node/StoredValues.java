package glomers.web.instead.glomers.core.node;

import glomers.core.json.LossLog;
import glomers.web.TreeMapper;
import tools.jackson.databind.JsonNode;

/** Converts a store's values without Jackson's mapper. A set keeps its stored order here too. */
public final class StoredValues {

  private StoredValues() {}

  static JsonNode toJson(Object value, LossLog losses) {
    return TreeMapper.tree(value);
  }

  static <V> V fromJson(JsonNode json, Class<V> type) {
    return TreeMapper.convert(json, type);
  }
}
