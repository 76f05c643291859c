package glomers.bench.history;

import glomers.bench.text.PlainText;
import glomers.bench.text.Seconds;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * One client operation, from its invocation to its completion. In Jepsen's terms, it is an invoke
 * event together with its ok, fail or info event.
 *
 * @param index its position among all operations, in invocation order
 * @param process the client process that ran it. A process has one open operation at a time, and
 *     always uses the same node. After an indeterminate operation, its worker continues as a new
 *     process
 * @param node the node that it was sent to
 * @param function the function, for example {@code send}
 * @param input the argument, which the generator produced
 * @param invokedNanos the time of the invocation, since the start of the run
 * @param outcome how it ended
 * @param completedNanos the time of the completion, since the start of the run
 * @param output the result; JSON null unless the outcome is {@link Outcome#OK}
 * @param errorKind why it did not succeed; {@link ErrorKind#NONE} if it did
 * @param error a description of the error; empty if it succeeded
 * @param finalRound its round in the final phase, which follows the healing of all faults, counted
 *     from 1; 0 if it was invoked before that phase
 */
public record Operation(
    int index,
    int process,
    String node,
    String function,
    JsonNode input,
    long invokedNanos,
    Outcome outcome,
    long completedNanos,
    JsonNode output,
    ErrorKind errorKind,
    String error,
    int finalRound) {

  /** One of the first round, or of none, with an error of no particular kind if there is one. */
  public Operation(
      int index,
      int process,
      String node,
      String function,
      JsonNode input,
      long invokedNanos,
      Outcome outcome,
      long completedNanos,
      JsonNode output,
      String error,
      boolean isFinal) {
    this(
        index,
        process,
        node,
        function,
        input,
        invokedNanos,
        outcome,
        completedNanos,
        output,
        outcome == Outcome.OK ? ErrorKind.NONE : ErrorKind.OTHER,
        error,
        isFinal ? 1 : 0);
  }

  public enum Outcome {
    /** It happened. */
    OK,
    /** It certainly did not happen. */
    FAIL,
    /** It may have happened, may happen yet, or never. */
    INFO;

    /** How many operations ended so. */
    public int count(List<Operation> operations) {
      return (int) operations.stream().filter(operation -> operation.outcome == this).count();
    }

    /** The counts of all outcomes as figures: {@code ok-count} and so on. */
    public static Map<String, Object> counts(List<Operation> operations) {
      int[] byOrdinal = new int[values().length];
      operations.forEach(operation -> byOrdinal[operation.outcome.ordinal()]++);
      Map<String, Object> counts = new LinkedHashMap<>();
      for (Outcome outcome : values()) {
        counts.put(PlainText.label(outcome) + "-count", byOrdinal[outcome.ordinal()]);
      }
      return counts;
    }
  }

  /** Why an operation did not succeed. */
  public enum ErrorKind {
    NONE,
    /** The node answered with an error of another kind than those below. */
    REFUSED,
    NO_SUCH_KEY,
    /** The node answered that the key has another value. */
    PRECONDITION_FAILED,
    /** The node answered that it broke down over the request: error 13. */
    CRASHED,
    NO_ANSWER,
    /** The node's answer broke the protocol's rules. */
    MALFORMED_REPLY,
    /** The client ended before the node could answer. */
    CLIENT_CRASHED,
    /** Something else, or nobody wrote down what. */
    OTHER
  }

  /** The same at another place in its history. */
  public Operation withIndex(int other) {
    return with(other, process, function, input, outcome, output, finalRound);
  }

  /** The same in a round of the final phase. */
  public Operation inFinalRound(int round) {
    return with(index, process, function, input, outcome, output, round);
  }

  /** The same, had it asked for something else and ended otherwise. */
  public Operation as(
      String otherFunction, JsonNode otherInput, Outcome otherOutcome, JsonNode otherOutput) {
    return with(index, process, otherFunction, otherInput, otherOutcome, otherOutput, finalRound);
  }

  /** The same, had another process run it. */
  Operation by(int other) {
    return with(index, other, function, input, outcome, output, finalRound);
  }

  private Operation with(
      int i, int by, String f, JsonNode in, Outcome end, JsonNode out, int round) {
    return new Operation(
        i, by, node, f, in, invokedNanos, end, completedNanos, out, errorKind, error, round);
  }

  /** When it was invoked, for people: {@code 0.5 s}. */
  public String began() {
    return Seconds.of(invokedNanos);
  }

  /** When it was completed, for people. */
  public String ended() {
    return Seconds.of(completedNanos);
  }

  /** What was asked, where and when: {@code final read at n1, 30 s}, {@code T7 at n1, 0.5 s}. */
  public String legend() {
    String asked = function.equals("txn") ? "T" + index : function;
    return (isFinal() ? "final " : "") + asked + " at " + node + ", " + began();
  }

  /** Why it did not succeed, and which one it was. */
  public String failure() {
    return error + " (" + legend() + ")";
  }

  /** Whether it belongs to the final phase, after all faults were healed. */
  public boolean isFinal() {
    return finalRound > 0;
  }

  public boolean isOk() {
    return outcome == Outcome.OK;
  }

  /**
   * Whether it was over when another began. What ends in the very instant in which the other begins
   * overlaps it, unless one client did both; and what has an unknown outcome is never over.
   */
  public boolean isBefore(Operation other) {
    return outcome != Outcome.INFO
        && (completedNanos < other.invokedNanos
            || completedNanos == other.invokedNanos
                && process == other.process
                && index < other.index);
  }

  /** Without its values, which may be large: the rest tells operations apart. */
  @Override
  public int hashCode() {
    return (31 * index + process) * 31 + Long.hashCode(invokedNanos);
  }
}
