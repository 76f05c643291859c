package glomers.kafka.raft.server;

import glomers.core.message.KafkaVerbs.Request;
import glomers.core.message.Message;
import glomers.core.node.Context;
import glomers.core.node.Node;
import glomers.kafka.raft.RaftMessage;
import glomers.kafka.raft.RaftMessage.ExpectDelay;
import java.time.Duration;
import java.util.Optional;

/**
 * Bounds how long a request has waited before it arrived. Maelstrom queues a request behind the one
 * message that is next to reach its node, so only a silence of the peers can hide a long wait.
 *
 * <p>Always assuming the longest wait would fail writes that can succeed: with five nodes at {@link
 * #MAX_LATENCY}, a forwarded write takes just over 4 s.
 */
public final class QueueingDelay {

  /** The latency that the step declares, and therefore the longest wait. */
  public static final Duration MAX_LATENCY = Duration.ofSeconds(1);

  /** A longer gap between the peers' messages is a silence. */
  private static final Duration MAX_STEADY_GAP = Duration.ofMillis(400);

  /** The time after a silence in which even a busy node handles the requests that have queued. */
  private static final Duration DRAIN_TIME = Duration.ofSeconds(1);

  private final Context context;
  private long silenceStartsNanos = Long.MIN_VALUE;
  private long drainedNanos = Long.MIN_VALUE;

  QueueingDelay(Context context) {
    this.context = context;
  }

  /** Returns the longest time that a request that arrives now can have waited. */
  Duration upperBound() {
    return context.nanoTime() < drainedNanos ? MAX_LATENCY : MAX_STEADY_GAP;
  }

  private void notePeerMessage(RaftMessage message) {
    long nowNanos = context.nanoTime();
    if (nowNanos > silenceStartsNanos) {
      drainedNanos = nowNanos + DRAIN_TIME.toNanos();
    }
    // The time that an announced batch travels is not a silence.
    long announcedMillis = message instanceof ExpectDelay notice ? notice.delayMillis() : 0;
    silenceStartsNanos = nowNanos + MAX_STEADY_GAP.plusMillis(announcedMillis).toNanos();
  }

  /** Wraps a node, to see when its peers' messages arrive. */
  Node<Request, RaftMessage> observing(Node<Request, RaftMessage> node) {
    return new Node<>() {
      @Override
      public void onRequest(Message<Request> request) {
        node.onRequest(request);
      }

      @Override
      public void onPeerMessage(Message<RaftMessage> message) {
        notePeerMessage(message.body());
        node.onPeerMessage(message);
      }

      @Override
      public Optional<String> waitsFor() {
        return node.waitsFor();
      }
    };
  }
}
