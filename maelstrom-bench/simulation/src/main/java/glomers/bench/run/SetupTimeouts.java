package glomers.bench.run;

import glomers.bench.engine.EventLoop;
import glomers.bench.network.Network;
import glomers.bench.network.Packet;
import glomers.bench.network.Services;
import glomers.bench.network.TracedMessage;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Times the setup requests of a run that must not fail a node for being slow. A node may send many
 * requests, one after the other, before it replies to {@code init}. The time in which messages
 * between servers are in transit therefore does not count, up to a limit. A node that hangs times
 * out whatever it sends meanwhile.
 *
 * <p>This applies to the timeouts of {@code init} and {@code topology} in a run with a recovery
 * deadline. The limit is 200 s.
 */
final class SetupTimeouts implements Network.Observer {
  /** Allows 10,000 round trips at the latency of a quick run. */
  static final long MAX_EXTENSION_NANOS = TimeUnit.SECONDS.toNanos(200);

  /**
   * Only this many messages between nodes extend the timeouts. Otherwise the gossip of hung nodes
   * could use up the simulation's budget before the hang is reported.
   */
  private static final int MAX_PEER_MESSAGES = 20_000;

  private static final long MIN_CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  private final EventLoop loop;
  private final Set<Long> inTransit = new HashSet<>();
  private long transitNanos;
  private long lastNanos;
  private long peerMessages;
  private boolean isActive;

  SetupTimeouts(ActiveRun run) {
    loop = run.loop;
    isActive =
        run.options.load().recoveryDeadlineSeconds().isPresent()
            && run.options.adversity().latency().meanMillis() > 0;
    if (isActive) {
      run.network.observe(this);
    }
  }

  /** Returns whether a request that is sent now gets an extended timeout. */
  boolean isActive() {
    return isActive;
  }

  void endSetup() {
    isActive = false;
  }

  @Override
  public void saw(Packet packet, TracedMessage.Fate fate, long nowNanos) {
    if (isActive && !packet.involvesClient()) {
      advance();
      if (fate == TracedMessage.Fate.PENDING) {
        boolean involvesService =
            Services.NAMES.contains(packet.src()) || Services.NAMES.contains(packet.dest());
        if (involvesService || ++peerMessages <= MAX_PEER_MESSAGES) {
          inTransit.add(packet.id());
        }
      } else {
        inTransit.remove(packet.id());
      }
    }
  }

  /** Runs an action when a timeout expires, unless the setup has ended by then. */
  void after(long timeoutNanos, Runnable action) {
    advance();
    await(lastNanos - transitNanos + timeoutNanos, action);
  }

  private void await(long dueNanos, Runnable action) {
    if (!isActive) {
      return;
    }
    advance();
    long leftNanos = dueNanos - (lastNanos - transitNanos);
    if (leftNanos <= 0) {
      action.run();
    } else {
      loop.after(Math.max(leftNanos, MIN_CHECK_NANOS), () -> await(dueNanos, action));
    }
  }

  private void advance() {
    long nowNanos = loop.nowNanos();
    transitNanos += inTransit.isEmpty() ? 0 : nowNanos - lastNanos;
    lastNanos = nowNanos;
  }
}
