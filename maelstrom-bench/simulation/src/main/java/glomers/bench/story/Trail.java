package glomers.bench.story;

import static java.util.stream.Collectors.joining;

import glomers.bench.checker.Subject;
import glomers.bench.history.Operation;
import glomers.bench.json.JsonWords;
import glomers.bench.network.TracedMessage;
import glomers.bench.run.RunResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * How a value, or versions of keys, came from node to node.
 *
 * <p>A message carries it if it stands there and its sender had heard of it. A number that somebody
 * sends before it can know it is some other number.
 */
public final class Trail {

  /** Reading bodies takes time, and a story is told by its first messages and its last. */
  private static final int MAX_READ = 20_000;

  private static final int MAX_WHOLE_CHARS = 48;

  private final List<ValuePattern> patterns;
  private final List<Operation> writes;
  private final List<TracedMessage> carriers = new ArrayList<>();
  private final Map<String, TracedMessage> newsTo = new HashMap<>();
  private final Map<String, Long> knownSince = new HashMap<>();

  /** Follows what an anomaly is about through a run. */
  public Trail(Subject subject, RunResult run) {
    patterns = ValuePattern.of(subject);
    writes = run.history().stream().filter(this::isWrite).toList();
    writes.forEach(write -> knownSince.merge(write.node(), write.invokedNanos(), Math::min));
    int read = 0;
    for (TracedMessage message : run.messages()) {
      if (!message.involvesClient()
          && knownNanos(message.src()) <= message.sentNanos()
          && patterns.stream().anyMatch(one -> one.mayBeIn(message.json()))
          && read++ < MAX_READ
          && isIn(JsonWords.body(message.json()))) {
        carriers.add(message);
        if (message.hasArrived() && message.endNanos() < knownNanos(message.dest())) {
          knownSince.put(message.dest(), message.endNanos());
          newsTo.putIfAbsent(message.dest(), message);
        }
      }
    }
  }

  private boolean isWrite(Operation operation) {
    Stream<JsonNode> written =
        switch (operation.function()) {
          case "read", "poll", "assign", "echo" -> Stream.of();
          case "txn" ->
              operation.input().valueStream().filter(each -> !each.path(0).asString().equals("r"));
          default -> Stream.of(operation.input());
        };
    return written.anyMatch(this::isIn);
  }

  /** Whether an operation only asked for some other value to be stored. */
  boolean isWriteOfAnother(Operation operation) {
    JsonNode input = operation.input();
    return !patterns.isEmpty() && input.isValueNode() && !input.isNull() && !isIn(input);
  }

  /** Whether an answer should have the one value that is followed, and lacks it. */
  boolean isMissingFrom(Operation read) {
    return read.function().equals("read")
        && read.output().isArray()
        && patterns.size() == 1
        && patterns.getFirst().key().isEmpty()
        && read.output().valueStream().noneMatch(patterns.getFirst()::isValue)
        && writes.stream().anyMatch(one -> one.invokedNanos() <= read.completedNanos());
  }

  /** Whether it stands in a message's body, or in what a service holds. */
  public boolean isIn(JsonNode json) {
    return patterns.stream().anyMatch(one -> one.isIn(json));
  }

  /** What is followed, in a few words. */
  public String names() {
    return patterns.stream().map(ValuePattern::words).collect(joining(", "));
  }

  /** What a message says of it. */
  public String names(TracedMessage message) {
    JsonNode body = JsonWords.body(message.json());
    return patterns.stream()
        .filter(one -> one.isIn(body))
        .map(ValuePattern::words)
        .collect(joining(", "));
  }

  /** The operations that asked for it to be stored. */
  public List<Operation> writes() {
    return writes;
  }

  /**
   * The messages between nodes, or nodes and services, that carried it, in the order of sending.
   */
  public List<TracedMessage> carriers() {
    return carriers;
  }

  /** The message by which a node first heard of it, if it did so from another. */
  public Optional<TracedMessage> newsTo(String node) {
    return Optional.ofNullable(newsTo.get(node));
  }

  /** When a node first heard of it, from a client or another node; the end of time if never. */
  public long knownNanos(String node) {
    return knownSince.getOrDefault(node, Long.MAX_VALUE);
  }

  public boolean isKnownTo(String node) {
    return knownSince.containsKey(node);
  }

  /** What a message said of it: the whole message, if that is short, or about something else. */
  String words(TracedMessage message) {
    JsonNode body = JsonWords.body(message.json());
    String whole = JsonWords.message(body);
    String names = names(message);
    return names.isEmpty() || JsonWords.isWhole(body) && whole.length() <= MAX_WHOLE_CHARS
        ? whole
        : JsonWords.type(body) + " " + names + " …";
  }
}
