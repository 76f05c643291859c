package glomers.core.node;

import glomers.core.message.ErrorCode;
import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.message.Request;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Wraps a node, and refuses writes before the node runs out of memory. The wrapped node contains no
 * checks of its own; a {@link Meter} measures it from outside. The limit is the option {@code
 * --max-memory-mib}, and there are three rules:
 *
 * <ul>
 *   <li>A write that would grow the state beyond the limit gets error 11.
 *   <li>Every write gets error 11 while the {@link Context#backlogBytes backlog} exceeds two thirds
 *       of the limit. This is backpressure from an unreachable peer.
 *   <li>The sides of a partition can together accept more than one node can hold. A node therefore
 *       ignores its peers while its state or its backlog exceeds 1.5 times the limit.
 * </ul>
 *
 * <p>Error 11 promises that a request had no effect, so a known retry is never refused.
 *
 * @param <R> the type of client requests
 * @param <P> the type of messages between nodes
 */
public final class MemoryLimit<R extends Request, P extends PeerMessage> implements Node<R, P> {

  /** Measures the state of a node, and the requests that would change it. */
  public interface Meter<R extends Request> {

    /** Returns an upper estimate of how much of the heap the state occupies. */
    long heapBytes();

    /** Returns how much a write would add to the state, or nothing if the request is a read. */
    OptionalLong growthBytes(R request);

    /**
     * Checks any limits other than memory, such as the size of the reply.
     *
     * @throws RequestFailed if the request must be refused
     */
    default void checkOtherLimits(R request) {}

    /**
     * Returns whether an earlier attempt of a request may have taken effect, or may still do so.
     */
    default boolean isRetry(Message<R> request) {
      return false;
    }

    /**
     * Replies to a refused request. A node that deduplicates requests must remember the refusal, or
     * a delayed duplicate could still take effect.
     */
    default void refuse(Message<R> request, RequestFailed refusal) {
      throw refusal;
    }

    /** Returns whether the node must receive its peers' messages however full it is. */
    default boolean needsPeersWhenFull() {
      return false;
    }
  }

  /** Leaves most of the default heap of 256 MiB for messages and for data from other nodes. */
  private static final int DEFAULT_MIB = 96;

  private final Context context;
  private final long maxBytes;
  private final Node<R, P> node;
  private final Meter<R> meter;

  /** Wraps a node, which the given meter measures. */
  public MemoryLimit(Context context, Options options, Node<R, P> node, Meter<R> meter) {
    this.context = context;
    this.maxBytes = maxBytes(options);
    this.node = node;
    this.meter = meter;
  }

  /**
   * Returns a node factory for {@link NodeProgram#of} that wraps every node in a limit.
   *
   * @param create creates the node
   * @param meterOf creates the meter for a node
   */
  public static <R extends Request, P extends PeerMessage, N extends Node<R, P>>
      BiFunction<Context, Options, Node<R, P>> around(
          BiFunction<Context, Options, N> create, Function<N, Meter<R>> meterOf) {
    return (context, options) -> {
      N node = create.apply(context, options);
      return new MemoryLimit<>(context, options, node, meterOf.apply(node));
    };
  }

  /** Returns the limit that the options set. */
  public static long maxBytes(Options options) {
    return (long) options.count("--max-memory-mib", DEFAULT_MIB, 1) << 20;
  }

  /** Returns the wrapped node. */
  public Node<R, P> node() {
    return node;
  }

  @Override
  public void onRequest(Message<R> request) {
    try {
      meter.checkOtherLimits(request.body());
      meter.growthBytes(request.body()).ifPresent(this::requireRoomFor);
    } catch (RequestFailed refusal) {
      if (!meter.isRetry(request)) {
        meter.refuse(request, refusal);
        return;
      }
    }
    node.onRequest(request);
  }

  private void requireRoomFor(long growthBytes) {
    if (growthBytes > 0 && meter.heapBytes() + growthBytes > maxBytes) {
      throw new RequestFailed(
          ErrorCode.TEMPORARILY_UNAVAILABLE,
          "the node has reached its memory limit of %d MiB; raise --max-memory-mib and the heap size"
              .formatted(maxBytes >> 20));
    }
    if (context.backlogBytes() > maxBytes * 2 / 3) {
      throw new RequestFailed(
          ErrorCode.TEMPORARILY_UNAVAILABLE,
          "too many writes are waiting for a peer's acknowledgement; retry later");
    }
  }

  @Override
  public void onPeerMessage(Message<P> message) {
    if (meter.needsPeersWhenFull() || !isOverfull()) {
      node.onPeerMessage(message);
    }
  }

  private boolean isOverfull() {
    return Math.max(meter.heapBytes(), context.backlogBytes()) > maxBytes * 3 / 2;
  }

  @Override
  public Optional<String> waitsFor() {
    return node.waitsFor();
  }
}
