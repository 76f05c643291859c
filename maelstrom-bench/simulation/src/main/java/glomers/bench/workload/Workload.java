package glomers.bench.workload;

import glomers.bench.checker.Checker;
import glomers.bench.checker.stale.Freshness;
import glomers.bench.client.Attempt;
import glomers.bench.client.Invocation;
import glomers.bench.engine.Decisions;
import glomers.bench.history.Deaths;
import glomers.bench.history.Operation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import tools.jackson.databind.node.ObjectNode;

/**
 * A kind of test: what clients ask, how they ask it, and what makes the answers right. One object
 * serves one run.
 */
public interface Workload {

  /** What each node has to acknowledge after {@code init}, in this order, before clients come. */
  default List<ObjectNode> setupCalls() {
    return List.of();
  }

  /**
   * What a client asks next while the run lasts.
   *
   * @param elapsedNanos the time since the run began
   * @param worker which worker is to ask it, counted from 0
   * @param random this operation's own source of chance
   */
  Invocation next(long elapsedNanos, int worker, RandomGenerator random);

  /** Tells how an operation ended, for those that build on what they learn. */
  default void completed(Operation operation) {}

  /**
   * Carries out an operation, by one call or several. Has to end it, by {@link Attempt#ok} or its
   * like, sooner or later.
   */
  default void invoke(Invocation invocation, Attempt attempt) {
    throw new UnsupportedOperationException(getClass().getName() + " must implement invoke()");
  }

  /**
   * Returns the client of a new client process.
   *
   * @deprecated Implement {@link #invoke} instead.
   */
  @Deprecated
  default glomers.bench.client.Client newClient() {
    return this::invoke;
  }

  /** How long a client waits for an answer. */
  default Duration callTimeout() {
    return Duration.ofSeconds(5);
  }

  /**
   * Whether Maelstrom's client goes on after an operation of unknown outcome, and still takes the
   * answer. Others are closed.
   */
  default boolean keepsClients() {
    return false;
  }

  /** Whether it does no harm to say that an operation failed when its outcome is not known. */
  default boolean isIdempotent(String function) {
    return false;
  }

  /**
   * Whether an error can say that an operation did not happen. Where Maelstrom's own client lets no
   * error say so, any leaves the outcome unknown.
   */
  default boolean trustsDefiniteErrors() {
    return true;
  }

  /** Functions of which not one need succeed. */
  default Set<String> functionsThatMayAlwaysFail() {
    return Set.of();
  }

  /**
   * What clients ask after the run, if this workload has such a phase.
   *
   * @param decisions decide how long they wait in between
   */
  default Optional<FinalPhase> finalPhase(Decisions decisions) {
    return Optional.empty();
  }

  /** Whether Maelstrom has the final phase, too, or at least its first round. */
  default boolean isFinalPhaseMaelstroms() {
    return true;
  }

  /** Returns whether nodes must have finished all their work when the final phase begins. */
  default boolean expectsRestBeforeFinalPhase() {
    return true;
  }

  /**
   * What judges the history.
   *
   * @param excuses the deaths of nodes that may have taken along what they alone had
   */
  Checker checker(Deaths excuses);

  /**
   * The same for who looks for one anomaly again and again: it finds all that {@link #checker}
   * finds, but may leave out figures that take long.
   */
  default Checker briefChecker(Deaths excuses) {
    return checker(excuses);
  }

  /**
   * What judges whether nodes that are connected catch up with each other while the run goes on;
   * empty if nothing is copied from node to node.
   *
   * @param freshness what reads have to know of
   */
  default Optional<Checker> staleChecker(Freshness freshness) {
    return Optional.empty();
  }
}
