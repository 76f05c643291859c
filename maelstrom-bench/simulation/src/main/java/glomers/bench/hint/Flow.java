package glomers.bench.hint;

import static glomers.bench.json.JsonWords.brief;

import glomers.bench.history.Operation;
import glomers.bench.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Where what clients give ends on its way to what clients are answered. It knows no slips: it looks
 * for runs in which nothing comes through, and for the last place that it reached.
 */
final class Flow {

  /** So often it is no chance. */
  private static final int MIN_ANSWERS = 3;

  /** Each is compared with each. */
  private static final int MAX_COMPARED = 1_000;

  private Flow() {}

  /** {@code c0 → n0 broadcast 7; c0 → n0 read → []} */
  static Optional<String> nothingShown(FailedRun run) {
    List<Operation> answered = run.operations().filter(Operation::isOk).toList();
    if (answered.stream().flatMap(Flow::shown).anyMatch(Flow::isSomething)) {
      return Optional.empty();
    }
    List<Operation> some = answered.stream().limit(MAX_COMPARED).toList();
    List<String> empty = new ArrayList<>();
    for (Operation answer : some) {
      some.stream()
          .filter(one -> one.node().equals(answer.node()) && isDue(one, answer))
          .filter(one -> one.completedNanos() < answer.invokedNanos())
          .filter(one -> !run.isStopped(one.node(), one.invokedNanos(), answer.invokedNanos()))
          .findFirst()
          .ifPresent(one ->
              empty.add(
                  "No answer ever shows what clients gave. The first is %s to %s, after %s. "
                      .formatted(brief(answer.output()), answer.legend(), one.legend())));
    }
    return empty.size() < MIN_ANSWERS ? Optional.empty() : Optional.of(empty.getFirst() + end(run));
  }

  /** Whether an answer has to show something if an operation was carried out. */
  private static boolean isDue(Operation given, Operation answer) {

    JsonNode asked = answer.input();
    return switch (given.function() + " " + answer.function()) {
      case "broadcast read" -> true;
      case "add read" -> answer.output().isArray() || !given.input().equals(Json.number(0));
      case "send poll" -> asked.path("offsets").has(given.input().path("key").asString(""));
      case "txn txn" ->
          keys(given, false).anyMatch(key -> keys(answer, true).anyMatch(key::equals));
      default -> false;
    };
  }

  /** The keys that a transaction reads, or those that it writes. */
  private static Stream<JsonNode> keys(Operation txn, boolean areRead) {
    return txn.input().valueStream().filter(one -> isRead(one) == areRead).map(one -> one.path(1));
  }

  private static boolean isRead(JsonNode access) {
    return access.path(0).asString("").equals("r");
  }

  /** What an answer says of what the node holds. */
  private static Stream<JsonNode> shown(Operation answer) {
    return switch (answer.function()) {
      case "read" -> Stream.of(answer.output());
      case "poll" -> answer.output().path("msgs").valueStream();
      case "txn" -> answer.output().valueStream().filter(Flow::isRead).map(one -> one.path(2));
      default -> Stream.of();
    };
  }

  private static boolean isSomething(JsonNode value) {
    return value.isContainer() ? !value.isEmpty() : !value.isNull() && value.asDouble(1) != 0;
  }

  private static String end(FailedRun run) {
    List<Access> all = run.isReadToTheEnd() ? Access.all(run) : List.of();
    Optional<Access> read = all.stream().filter(Access::isRead).findFirst();
    return all.stream()
        .filter(access -> access.written().isPresent())
        .findFirst()
        .map(access -> access.tell("The nodes write {key} in {store}, and "))
        .map(text ->
            text + read.map(one -> one.tell("read {key} in {store}")).orElse("never read there"))
        .orElse("It does not keep what it acknowledges, or does not find it again");
  }
}
