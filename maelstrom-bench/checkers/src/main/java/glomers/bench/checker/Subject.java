package glomers.bench.checker;

import glomers.bench.json.Json;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * The data that an anomaly concerns. The anomaly's trace follows this data through the run.
 *
 * @param items the values, keys or key versions, most relevant first; may be empty
 * @param node the node at which the anomaly was observed; empty if there is no single such node
 */
public record Subject(List<Item> items, Optional<String> node) {

  /** The empty subject, for an anomaly about the whole run or about missing replies. */
  public static final Subject NONE = new Subject(List.of(), Optional.empty());

  public Subject {
    items = items.stream().distinct().toList();
  }

  /**
   * A value, a key, or one version of a key, identified by the key and its value.
   *
   * @param key the key; empty if the workload has no keys
   * @param value the value; empty if the item is the whole key
   */
  public record Item(Optional<JsonNode> key, Optional<JsonNode> value) {

    /** Creates an item for a version of a key. */
    public static Item version(JsonNode key, JsonNode value) {
      return new Item(Optional.of(key), value.isNull() ? Optional.empty() : Optional.of(value));
    }

    /** Creates an item for a value that belongs to no key. */
    public static Item value(JsonNode value) {
      return new Item(Optional.empty(), Optional.of(value));
    }
  }

  public static Subject ofValues(List<JsonNode> values) {
    return new Subject(values.stream().map(Item::value).toList(), Optional.empty());
  }

  /** Creates a subject for a value that belongs to no key. */
  public static Subject ofValue(JsonNode value) {
    return ofValues(List.of(value));
  }

  /** Creates a subject for a version of a key, or for the whole key if the value is JSON null. */
  public static Subject ofVersion(JsonNode key, JsonNode value) {
    return new Subject(List.of(Item.version(key, value)), Optional.empty());
  }

  /** Creates a subject for versions of a key, or for the whole key if all values are JSON null. */
  public static Subject ofVersions(JsonNode key, List<JsonNode> values) {
    List<JsonNode> present = values.stream().filter(value -> !value.isNull()).toList();
    return present.isEmpty()
        ? ofKey(key)
        : new Subject(
            present.stream().map(value -> Item.version(key, value)).toList(), Optional.empty());
  }

  public static Subject ofKey(JsonNode key) {
    return ofVersion(key, Json.nothing());
  }

  /** Creates a subject that consists only of a node. */
  public static Subject ofNode(String node) {
    return NONE.at(node);
  }

  public Subject at(String node) {
    return new Subject(items, Optional.of(node));
  }

  /** Returns whether the subject has a value or key that a trace can follow. */
  public boolean hasItems() {
    return !items.isEmpty();
  }
}
