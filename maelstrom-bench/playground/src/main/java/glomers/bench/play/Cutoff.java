package glomers.bench.play;

import glomers.bench.engine.EventLoop;
import glomers.bench.network.Packet;
import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.run.ActiveRun;
import glomers.bench.run.RunObserver;
import java.util.List;

/** Stops a run that is simulated only to observe its beginning. Such a run has no verdict. */
public final class Cutoff implements RunObserver {

  private final long loopNanos;

  /** The nodes whose next message the run waits for; empty if it waits for none. */
  private final List<String> senders;

  private EventLoop loop;

  private Cutoff(long loopNanos, List<String> senders) {
    this.loopNanos = loopNanos;
    this.senders = senders;
  }

  /** Stops the run after a time on the loop's clock. */
  public static Cutoff after(long loopNanos) {
    return new Cutoff(loopNanos, List.of());
  }

  /** Stops the run once one of some nodes has sent a message to a server after a time. */
  static Cutoff atNextMessage(long loopNanos, List<String> senders) {
    return new Cutoff(loopNanos, senders);
  }

  @Override
  public void starts(ActiveRun run) {
    loop = run.loop();
    if (senders.isEmpty()) {
      loop.at(loopNanos + 1, loop::stop);
    }
  }

  @Override
  public void saw(Packet packet, Fate fate, long nowNanos) {
    if (fate == Fate.PENDING
        && nowNanos > loopNanos
        && !packet.involvesClient()
        && senders.contains(packet.src())) {
      // The delay lets all earlier messages reach their fates.
      loop.after(2 * Game.TURN_NANOS, loop::stop);
    }
  }
}
