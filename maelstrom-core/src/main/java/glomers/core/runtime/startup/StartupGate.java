package glomers.core.runtime.startup;

import glomers.core.message.Body;
import glomers.core.message.Init;
import glomers.core.message.Message;
import glomers.core.runtime.wire.Inbound;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/**
 * Keeps a node from sending to peers that have not started yet.
 *
 * <p>Maelstrom starts its nodes concurrently, and stops reading from a node that sends to one that
 * has not started. After {@code init}, this class therefore freezes the node's clock and holds back
 * every message except replies. The gate opens when any other message arrives, since clients start
 * only after all nodes have. It also opens after {@link #MAX_NANOS}, so that a node that restarts
 * in an idle cluster can catch up. A step's bound on stale reads starts only when the gate opens.
 *
 * <p>Not thread-safe.
 */
public final class StartupGate {

  static final long MAX_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final LongSupplier clock;
  private final Consumer<Message<?>> network;
  private final UnaryOperator<Body> snapshot;
  private final List<Message<?>> heldBack = new ArrayList<>();
  private final long startNanos;
  private long openAtNanos = Long.MAX_VALUE;
  private long closedForNanos;
  private boolean isOpen;

  /**
   * Creates a closed gate.
   *
   * @param clock a monotonic clock in nanoseconds
   * @param network receives the node's messages
   * @param snapshot copies a body that is held back, because its sender may change the original
   */
  public StartupGate(
      LongSupplier clock, Consumer<Message<?>> network, UnaryOperator<Body> snapshot) {
    this.clock = clock;
    this.network = network;
    this.snapshot = snapshot;
    this.startNanos = clock.getAsLong();
  }

  /** Returns the node's time, which does not advance while the gate is closed. */
  public long nanoTime() {
    return isOpen ? clock.getAsLong() - closedForNanos : startNanos;
  }

  /** Sends a message, or holds it back if the gate is closed and the message is not a reply. */
  public void send(Message<?> message) {
    if (isOpen || message.inReplyTo().isPresent()) {
      network.accept(message);
    } else {
      Body body = snapshot.apply(message.body());
      heldBack.add(
          new Message<>(message.src(), message.dest(), body, message.msgId(), message.inReplyTo()));
    }
  }

  /** Observes an input line before the node handles it. */
  public void onInput(Inbound inbound) {
    if (isOpen) {
      return;
    }
    if (!(inbound instanceof Inbound.Delivered delivered)
        || !(delivered.message().body() instanceof Init)) {
      open();
    } else if (openAtNanos == Long.MAX_VALUE) {
      openAtNanos = clock.getAsLong() + MAX_NANOS;
    }
  }

  /** Opens the gate if it has reached its time limit. */
  public void openIfDue() {
    if (!isOpen && clock.getAsLong() >= openAtNanos) {
      open();
    }
  }

  /**
   * Returns the time until the gate opens or, after that, until the node's clock reaches the given
   * time. Returns {@code Long.MAX_VALUE} if there is no such deadline.
   */
  public long nanosUntil(long nodeNanos) {
    long untilNanos = isOpen ? nodeNanos : openAtNanos;
    long nowNanos = isOpen ? nanoTime() : clock.getAsLong();
    return untilNanos == Long.MAX_VALUE ? untilNanos : Math.max(0, untilNanos - nowNanos);
  }

  private void open() {
    closedForNanos = clock.getAsLong() - startNanos;
    isOpen = true;
    heldBack.forEach(network);
    heldBack.clear();
  }
}
