package glomers.bench.json;

import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;

/** Converts strings and plain Java values to and from JSON trees, using Jackson Databind. */
final class Databind {

  private final JsonMapper mapper;

  Databind(JsonFactory tokens, JsonNodeFactory nodes) {
    mapper =
        JsonMapper.builder(tokens)
            .nodeFactory(nodes)
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .build();
  }

  JsonNode read(byte[] json) {
    return mapper.readTree(json);
  }

  JsonNode read(String json) {
    return mapper.readTree(json);
  }

  <T> T convert(JsonNode tree, Class<T> type) {
    return mapper.treeToValue(tree, type);
  }

  JsonNode tree(Object value) {
    return mapper.valueToTree(value);
  }

  byte[] bytes(Object value) {
    return mapper.writeValueAsBytes(value);
  }

  String pretty(Object value) {
    return mapper.writerWithDefaultPrettyPrinter().writeValueAsString(value);
  }
}
