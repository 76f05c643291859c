package glomers.bench.workload;

import glomers.bench.checker.Checker;
import glomers.bench.checker.stale.Freshness;
import glomers.bench.client.Attempt;
import glomers.bench.client.Invocation;
import glomers.bench.client.ValueShape;
import glomers.bench.engine.Decisions;
import glomers.bench.history.Deaths;
import glomers.bench.history.Operation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import tools.jackson.databind.node.ObjectNode;

/**
 * A kind of test: the operations that clients invoke, the requests that implement them, and the
 * checks of the replies. Each instance serves one run.
 */
public interface Workload {

  /**
   * Returns the requests that each node must acknowledge, in order, between {@code init} and the
   * load.
   */
  default List<ObjectNode> setupCalls() {
    return List.of();
  }

  /**
   * Generates the next operation of the main phase.
   *
   * @param elapsedNanos the time since the run began
   * @param worker the index of the worker that invokes it, from 0
   * @param random this operation's own random generator
   */
  Invocation next(long elapsedNanos, int worker, RandomGenerator random);

  /**
   * Returns the input that each type of operation needs, to warn about plans that were edited by
   * hand. If the map is empty, any operation is accepted.
   */
  default Map<String, ValueShape> inputs() {
    return Map.of();
  }

  /** Receives a completed operation, for generators that depend on earlier results. */
  default void completed(Operation operation) {}

  /**
   * Executes an operation with one or more requests. It must eventually complete the operation, for
   * example with {@link Attempt#ok}.
   */
  void invoke(Invocation invocation, Attempt attempt);

  /** Returns how long a client waits for a reply. */
  default Duration callTimeout() {
    return Duration.ofSeconds(5);
  }

  /**
   * Returns whether Maelstrom's client stays open after an operation with an unknown outcome, and
   * still accepts the reply. In other workloads, the client is closed.
   */
  default boolean keepsClients() {
    return false;
  }

  /** Returns whether an operation with an unknown outcome can safely be recorded as failed. */
  default boolean isIdempotent(String function) {
    return false;
  }

  /**
   * Returns whether an error can prove that an operation did not happen. If Maelstrom's client
   * accepts no error as definite, every error leaves the outcome unknown.
   */
  default boolean trustsDefiniteErrors() {
    return true;
  }

  /** Returns the functions that are not required to succeed even once. */
  default Set<String> functionsThatMayAlwaysFail() {
    return Set.of();
  }

  /**
   * Returns the final phase, if this workload has one.
   *
   * @param decisions the source of the delays between its operations
   */
  default Optional<FinalPhase> finalPhase(Decisions decisions) {
    return Optional.empty();
  }

  /**
   * Returns the types of anomaly that the checker reports for replicas which only lag. Under a
   * recovery deadline, clients repeat the final phase while it shows only these. If the set is
   * empty, the final phase is never repeated, even if a read gets no reply.
   */
  default Set<String> lagAnomalies() {
    return Set.of();
  }

  /** Returns whether repeated final reads add to the earlier ones, instead of superseding them. */
  default boolean areFinalReadsCumulative() {
    return false;
  }

  /** Returns whether Maelstrom also has this final phase, or at least its first round. */
  default boolean isFinalPhaseMaelstroms() {
    return true;
  }

  /** Returns whether nodes must have finished all their work when the final phase begins. */
  default boolean expectsRestBeforeFinalPhase() {
    return true;
  }

  /**
   * Returns one operation of each type. They must succeed in this order once the cluster has
   * recovered, also if they are retried.
   *
   * @param unused a number that no operation of the run has used as a key or a value
   */
  default List<Invocation> recoveryProbes(long unused) {
    return List.of();
  }

  /** Returns a checker for rules that hold only in a run without faults. */
  default Optional<Checker> faultFreeChecker() {
    return Optional.empty();
  }

  /**
   * Returns the checker for the history.
   *
   * @param excuses the crashes that may have lost data held only by the crashed node
   */
  Checker checker(Deaths excuses);

  /**
   * Returns a checker for repeated searches. It finds the same anomalies as {@link #checker}, but
   * may omit expensive metrics.
   */
  default Checker briefChecker(Deaths excuses) {
    return checker(excuses);
  }

  /**
   * Returns the checker that verifies that connected nodes converge during the run; empty if the
   * workload replicates nothing.
   *
   * @param freshness the updates that reads must reflect
   */
  default Optional<Checker> staleChecker(Freshness freshness) {
    return Optional.empty();
  }
}
