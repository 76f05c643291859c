package glomers.bench.run;

import glomers.bench.history.Operation;
import glomers.bench.network.Network;
import glomers.bench.node.LogSink;

/** Receives the events of a run as they happen, on the loop's thread. */
@FunctionalInterface
public interface RunObserver extends Network.Observer {

  RunObserver NONE = (packet, fate, nowNanos) -> {};

  /** Opens the log of a node, for what it says to people. */
  default LogSink openLog(String node) {
    return LogSink.NONE;
  }

  /** The run is about to begin; its loop can call back now and then. */
  default void starts(TestRun run) {}

  /**
   * All is set up, and clients begin.
   *
   * @param loopNanos when that is, on the loop's clock: what times are counted from
   */
  default void began(long loopNanos) {}

  /**
   * An operation has begun, or has ended.
   *
   * @param operation as far as it is known now: one that has only begun has an unknown outcome, as
   *     if the run was over
   */
  default void operation(Operation operation) {}

  /** A simulated node has begun to sync its disk. */
  default void syncBegins(String node) {}

  /** The nemesis has begun something, or ended it. */
  default void fault(FaultEvent event) {}

  /** The run is over, and a checker begins to look at all of its operations. */
  default void checks(String checker, int operations) {}
}
