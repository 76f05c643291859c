package glomers.bench.run;

import glomers.bench.history.Operation;
import glomers.bench.nemesis.FaultEvent;
import glomers.bench.network.Network;
import glomers.bench.node.log.LogSink;

/** Receives the events of a run as they happen, on the loop's thread. */
@FunctionalInterface
public interface RunObserver extends Network.Observer {

  RunObserver NONE = (packet, fate, nowNanos) -> {};

  /** Opens the sink for a node's log output. */
  default LogSink openLog(String node) {
    return LogSink.NONE;
  }

  /** Signals that the run is about to start, so the observer can schedule callbacks on its loop. */
  default void starts(ActiveRun run) {}

  /**
   * Signals that setup is complete and the clients start.
   *
   * @param loopNanos the time on the loop's clock, which is the origin of the run's times
   */
  default void began(long loopNanos) {}

  /**
   * Signals that an operation has started or completed.
   *
   * @param operation its current state; an operation that has only started has an unknown outcome,
   *     as if the run had ended
   */
  default void operation(Operation operation) {}

  /** A simulated node has begun to sync its disk. */
  default void syncBegins(String node) {}

  /** Signals that the nemesis has started or ended a fault. */
  default void fault(FaultEvent event) {}

  /** Signals that the clients have completed their operations, before any final phase. */
  default void mainPhaseEnds() {}

  /** Signals that the cluster has not recovered yet, so that clients will try again. */
  default void awaitsRecovery() {}

  /** Signals that the run has ended and a checker is starting on its operations. */
  default void checks(String checker, int operations) {}

  /** Returns an observer that notifies both observers. Only this one receives the nodes' logs. */
  default RunObserver and(RunObserver other) {
    return new BothObservers(this, other);
  }
}
