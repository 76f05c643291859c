package glomers.bench.explain;

import glomers.bench.checker.Anomaly;
import glomers.bench.checker.Subject.Item;
import glomers.bench.history.Operation;
import glomers.bench.json.Json;
import glomers.bench.json.JsonSummary;
import glomers.bench.verdict.WrongReplies;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Recognizes an anomaly's keys and values in operations and in messages. */
record Subjects(List<Item> items) {

  /** The maximum number of versions of keys that one trace follows. */
  private static final int MAX_VERSIONS = 4;

  /** Selects a few versions of keys, or a single value if the workload has no keys. */
  static Subjects of(Anomaly anomaly) {
    List<Item> items =
        Stream.concat(observedVersion(anomaly).stream(), anomaly.subject().items().stream())
            .distinct()
            .toList();
    boolean hasKeys = items.stream().anyMatch(item -> item.key().isPresent());
    return new Subjects(items.stream().limit(hasKeys ? MAX_VERSIONS : 1).toList());
  }

  /** Returns the version of a register that a nonlinearizable read or cas observed. */
  private static Optional<Item> observedVersion(Anomaly anomaly) {
    return WrongReplies.evidence(anomaly).stream()
        .filter(one -> anomaly.noOrder().isPresent() && one.isOk())
        .filter(one -> Set.of("read", "cas").contains(one.function()) && one.input().size() == 2)
        .map(one ->
            Item.version(
                one.input().get(0),
                one.function().equals("cas") ? one.input().path(1).path(0) : one.output().path(1)))
        .filter(item -> item.value().isPresent())
        .findFirst();
  }

  /** Returns each item that has a value, by itself. */
  Stream<Subjects> versions() {
    return items.stream()
        .filter(item -> item.value().isPresent())
        .map(item -> new Subjects(List.of(item)));
  }

  /**
   * Returns whether a message appears to carry one of the values. Nodes choose their own encodings,
   * so a value counts as a number, as a field's name, and as a word of a string.
   */
  boolean hasValueIn(Message message) {
    return values().anyMatch(value -> mentions(message, value, Character::isLetterOrDigit));
  }

  /** Returns whether a request has stored one of the values in a key-value service. */
  boolean isStoredBy(Message request) {
    return KvAccess.written(request)
        .map(JsonNode::toString)
        .filter(
            text -> values().anyMatch(value -> mentions(text, value, Character::isLetterOrDigit)))
        .isPresent();
  }

  /** Returns whether a request has stored a list that has one of the values twice. */
  boolean isStoredTwiceBy(Message request) {
    return KvAccess.written(request).filter(this::isTwiceIn).isPresent();
  }

  private boolean isTwiceIn(JsonNode json) {
    return json.isArray() && json.valueStream().filter(this::isIn).count() > 1
        || json.isObject() && json.valueStream().anyMatch(this::isTwiceIn);
  }

  private Stream<JsonNode> values() {
    return items.stream().flatMap(item -> item.value().stream());
  }

  /** Returns whether a message has one of the keys, also within a name such as {@code log7}. */
  boolean hasKeyIn(Message message) {
    return items.stream()
        .flatMap(item -> item.key().stream())
        .anyMatch(key -> mentions(message, key, Character::isDigit));
  }

  private static boolean mentions(Message message, JsonNode value, IntPredicate continuesWord) {
    // Searching the raw text first spares parsing most messages.
    return message.traced().json().contains(JsonSummary.bare(value))
        && mentions(message.payload().toString(), value, continuesWord);
  }

  private static boolean mentions(String text, JsonNode value, IntPredicate continuesWord) {
    String word = JsonSummary.bare(value);
    for (int at = word.isEmpty() ? -1 : text.indexOf(word);
        at >= 0;
        at = text.indexOf(word, at + 1)) {
      int end = at + word.length();
      if ((at == 0 || !continuesWord.test(text.charAt(at - 1)))
          && (end == text.length() || !continuesWord.test(text.charAt(end)))) {
        return true;
      }
    }
    return false;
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
    return values().anyMatch(one -> isSame(one, json));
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
      case "write" -> versions().anyMatch(one -> one.isVersion(input.path(0), input.path(1)));
      case "cas" -> versions().anyMatch(one -> one.isVersion(input.path(0), input.path(1).path(1)));
      case "txn" ->
          input
              .valueStream()
              .filter(access -> !access.path(0).asString("").equals("r"))
              .anyMatch(access -> isVersion(access.path(1), access.path(2)));
      default -> false;
    };
  }

  /** Returns whether an operation adds an element other than the {@link #element}. */
  boolean isWriteOfAnother(Operation operation) {
    return element().isPresent()
        && Set.of("broadcast", "add").contains(operation.function())
        && !isWrittenBy(operation);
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
        && (read.output().isArray() || read.isOk() && read.output().isNull())
        && read.output().valueStream().noneMatch(this::isValue);
  }
}
