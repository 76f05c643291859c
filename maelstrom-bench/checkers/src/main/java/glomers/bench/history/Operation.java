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
 * @param finalRound its round in the final phase, counted from 1; 0 if it was invoked before that
 *     phase, which begins after all faults have ended. See also {@link #RECOVERY_ROUND}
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

  /**
   * The round of the operations that only test whether a cluster has recovered: a final read that
   * was repeated later, and the probes that follow the final reads.
   */
  public static final int RECOVERY_ROUND = 3;

  /**
   * Creates an operation with default details: a failure has the error kind {@link
   * ErrorKind#OTHER}, and a final operation belongs to round 1.
   */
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
    /** The operation took effect. */
    OK,
    /** The operation definitely did not take effect. */
    FAIL,
    /** The operation may have taken effect, may still do so, or may never do so. */
    INFO;

    /** Counts the operations with this outcome. */
    public int count(List<Operation> operations) {
      return (int) operations.stream().filter(operation -> operation.outcome == this).count();
    }

    /** Returns the count of each outcome as metrics, such as {@code ok-count}. */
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
    /** The node replied with an error that is not listed below. */
    REFUSED,
    NO_SUCH_KEY,
    /** The node replied that the key has a different value (error 22). */
    PRECONDITION_FAILED,
    /** The node replied that it crashed while handling the request (error 13). */
    CRASHED,
    NO_ANSWER,
    /** The node's reply violated the protocol. */
    MALFORMED_REPLY,
    /** The client crashed before the node replied. */
    CLIENT_CRASHED,
    /** Any other or unrecorded error. */
    OTHER
  }

  /** Returns a copy with a different index. */
  public Operation withIndex(int other) {
    return with(other, process, function, input, outcome, output, finalRound);
  }

  /** Returns a copy that belongs to the given round of the final phase. */
  public Operation inFinalRound(int round) {
    return with(index, process, function, input, outcome, output, round);
  }

  /** Returns a copy with a different request and result. */
  public Operation as(
      String otherFunction, JsonNode otherInput, Outcome otherOutcome, JsonNode otherOutput) {
    return with(index, process, otherFunction, otherInput, otherOutcome, otherOutput, finalRound);
  }

  /** Returns a copy that belongs to a different process. */
  Operation by(int other) {
    return with(index, other, function, input, outcome, output, finalRound);
  }

  private Operation with(
      int i, int by, String f, JsonNode in, Outcome end, JsonNode out, int round) {
    return new Operation(
        i, by, node, f, in, invokedNanos, end, completedNanos, out, errorKind, error, round);
  }

  /** Formats the invocation time, for example {@code 0.5 s}. */
  public String began() {
    return Seconds.of(invokedNanos);
  }

  /** Formats the completion time. */
  public String ended() {
    return Seconds.of(completedNanos);
  }

  /**
   * Formats the function, node and time, for example {@code final read at n1, 30 s} or {@code T7 at
   * n1, 0.5 s}.
   */
  public String legend() {
    String asked = function.equals("txn") ? "T" + index : name();
    String phase = isRecovery() ? "recovery " : isFinal() ? "final " : "";
    return phase + asked + " at " + node + ", " + began();
  }

  /**
   * Returns the operation's name for a reader. That is its function, unless the node knows the
   * operation by another name. A Kafka client assigns keys to itself, for example, and the node
   * receives only {@code list_committed_offsets}.
   */
  public String name() {
    if (!function.equals("assign") || !input.has("keys")) {
      return function;
    }
    return input.path("seekToBeginning").asBoolean(false) ? "seek" : "list_committed_offsets";
  }

  /** Formats the error, followed by the {@link #legend}. */
  public String failure() {
    return error + " (" + legend() + ")";
  }

  /**
   * Returns whether the operation belongs to the final phase, which starts after all faults have
   * ended.
   */
  public boolean isFinal() {
    return finalRound > 0;
  }

  /** Returns whether the operation belongs to the {@link #RECOVERY_ROUND}. */
  public boolean isRecovery() {
    return finalRound == RECOVERY_ROUND;
  }

  public boolean isOk() {
    return outcome == Outcome.OK;
  }

  /**
   * Returns whether this operation completed before the other one began. If one ends at the instant
   * at which the other begins, they are concurrent, unless the same process ran both. An operation
   * of unknown outcome never completes.
   */
  public boolean isBefore(Operation other) {
    return outcome != Outcome.INFO
        && (completedNanos < other.invokedNanos
            || completedNanos == other.invokedNanos
                && process == other.process
                && index < other.index);
  }

  /** Hashes only the fields that identify the operation, because its values may be large. */
  @Override
  public int hashCode() {
    return (31 * index + process) * 31 + Long.hashCode(invokedNanos);
  }
}
