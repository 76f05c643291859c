package glomers.bench.explain;

import glomers.bench.checker.Subject;
import glomers.bench.checker.Subject.Item;
import glomers.bench.history.Operation;
import glomers.bench.json.Json;
import glomers.bench.json.JsonSummary;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Recognizes an anomaly's keys and values in the clients' requests and in the replies to them. */
record Subjects(List<Item> items) {

  /** The maximum number of versions of keys that one trace follows. */
  private static final int MAX_VERSIONS = 4;

  /** Selects a few versions of keys, or a single value if the workload has no keys. */
  static Subjects of(Subject subject) {
    boolean hasKeys = subject.items().stream().anyMatch(item -> item.key().isPresent());
    return new Subjects(subject.items().stream().limit(hasKeys ? MAX_VERSIONS : 1).toList());
  }

  /** Returns the keys as strings, because checkers canonicalize numbers. */
  Set<String> keys() {
    return items.stream()
        .flatMap(item -> item.key().stream())
        .map(JsonSummary::bare)
        .collect(Collectors.toSet());
  }

  /** Returns the value, if the anomaly is about one value that has no key. */
  Optional<JsonNode> element() {
    return items.stream().filter(item -> item.key().isEmpty()).findFirst().flatMap(Item::value);
  }

  boolean isValue(JsonNode json) {
    return items.stream().flatMap(item -> item.value().stream()).anyMatch(one -> isSame(one, json));
  }

  /** Compares values, and ignores the padding that {@code --value-bytes} adds. */
  private static boolean isSame(JsonNode value, JsonNode json) {
    String text = JsonSummary.bare(value);
    return JsonSummary.bare(json).equals(text) && json.isString() == value.isString()
        || json.isString() && json.stringValue().startsWith(text + ":x");
  }

  /** Returns whether one of the values occurs in some JSON, at any depth. */
  boolean isIn(JsonNode json) {
    return json.isContainer() ? json.valueStream().anyMatch(this::isIn) : isValue(json);
  }

  /** Returns whether an operation writes one of the values. */
  boolean isWrittenBy(Operation operation) {
    JsonNode input = operation.input();
    return switch (operation.function()) {
      // A node that returns "7" for 7 has invented a value, and that write is the one to compare.
      case "broadcast", "add" -> isValue(input) || isValue(Json.text(JsonSummary.bare(input)));
      case "send" -> isVersion(input.path("key"), input.path("msg"));
      case "txn" ->
          input
              .valueStream()
              .filter(access -> !access.path(0).asString("").equals("r"))
              .anyMatch(access -> isVersion(access.path(1), access.path(2)));
      default -> false;
    };
  }

  private boolean isVersion(JsonNode key, JsonNode value) {
    return items.stream()
        .filter(
            item -> item.key().map(JsonSummary::bare).equals(Optional.of(JsonSummary.bare(key))))
        .anyMatch(item -> item.value().stream().allMatch(one -> isSame(one, value)));
  }

  /** Returns whether an operation is a read of a set that lacks the {@link #element}. */
  boolean isMissingFrom(Operation read) {
    return element().isPresent()
        && read.function().equals("read")
        && read.output().isArray()
        && read.output().valueStream().noneMatch(this::isValue);
  }
}
