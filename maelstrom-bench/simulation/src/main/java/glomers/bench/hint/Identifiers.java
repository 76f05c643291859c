package glomers.bench.hint;

import glomers.bench.checker.Anomaly;
import glomers.bench.history.Operation;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Why identifiers are not unique, and numbers not what they were. */
final class Identifiers {

  /** JavaScript, and JSON read into a floating-point number, have all whole numbers up to here. */
  private static final double MAX_EXACT = 0x1p53;

  private Identifiers() {}

  /** {@code n0 makes 9007199254740992; n0 makes 9007199254740992} */
  static Optional<String> rounded(FailedRun run) {
    return run.first("duplicate-id", "wrong-echo", "invented", "inconsistent-offsets")
        .flatMap(anomaly -> tooLarge(anomaly.operations()).findFirst())
        .filter(_ -> tooLarge(run.result.history()).allMatch(Identifiers::isRounded))
        .map(
            "%s is above 2^53. JavaScript and others round such numbers: perhaps different ones became the same. Send it as a text"
                ::formatted);
  }

  private static Stream<JsonNode> tooLarge(List<Operation> operations) {
    return operations.stream()
        .flatMap(operation -> values(operation.output()))
        .filter(value -> value.isNumber() && Math.abs(value.asDouble()) >= MAX_EXACT);
  }

  /** Whether it looks as a floating-point number is written: the shortest of all near ones. */
  private static boolean isRounded(JsonNode number) {
    return new BigDecimal(Double.toString(number.asDouble())).compareTo(number.decimalValue()) == 0;
  }

  private static Stream<JsonNode> values(JsonNode json) {
    return json.isContainer() ? json.valueStream().flatMap(Identifiers::values) : Stream.of(json);
  }

  /** A clock that counts milliseconds says the same so long. */
  private static final long MOMENT_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  /** {@code n0 makes 1; n1 makes 1} */
  static Optional<String> madeTwice(FailedRun run) {
    return run.first("duplicate-id")
        .map(Anomaly::operations)
        .filter(both -> both.size() > 1)
        .map(both -> madeTwice(run, both.getFirst(), both.getLast()));
  }

  private static String madeTwice(FailedRun run, Operation first, Operation second) {
    if (!first.node().equals(second.node())) {
      return "%s and %s both made %s: no part of it tells one node from every other. Put the node's whole name into each identifier, once init has told it"
          .formatted(first.node(), second.node(), first.output());
    }
    String made = second.node() + " made " + second.output();
    if (run.isStopped(second.node(), first.completedNanos(), second.invokedNanos())) {
      return made
          + " again after its restart: it counts from the beginning. Put something new into the identifiers after each start";
    }
    return "%s twice, at %s and %s. ".formatted(made, first.ended(), second.ended())
        + (second.invokedNanos() - first.completedNanos() < MOMENT_NANOS
            ? "Perhaps two requests at once read one counter, or one clock"
            : "Random numbers need more digits, and a counter must not go back");
  }
}
