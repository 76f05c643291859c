package glomers.core.node;

import glomers.core.message.ErrorCode;
import glomers.core.message.ErrorReply;
import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.message.Request;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Wraps a node, and refuses writes before the node runs out of memory. The wrapped node contains no
 * checks of its own; a {@link Meter} measures it from outside.
 *
 * <p>The rule is: <em>refuse clients, never peers</em>. A peer's message carries data that some
 * node has already accepted, so ignoring it could only keep the cluster from converging. A client's
 * write gets error 11 if it would grow the state beyond {@code --max-memory-mib}, or while the
 * {@link Context#backlogBytes backlog} exceeds two thirds of that limit.
 *
 * <p>A full node still serves reads. It refuses only new writes. A write that a peer forwards for a
 * client is checked only if the meter {@linkplain Meter#forwardedBytes measures it}. The log's
 * {@code raft} does not, so it checks memory and disk space only at the node that the client
 * contacts.
 *
 * <p>The sides of a partition can together accept more than the limit. If five isolated nodes each
 * accept 96 MiB, every node must hold 480 MiB once the network has healed. The heap has room for
 * twice the limit, so the clients of each of n nodes may add only a <em>share</em> of 2/n of the
 * limit. Shares apply only if the meter {@linkplain Meter#hasIndependentWriters has independent
 * writers}, and never restrict one or two nodes.
 *
 * <p>A node can still exceed twice the limit in four cases. It may then need a larger heap, and a
 * broadcast set may no longer fit into a reply.
 *
 * <ul>
 *   <li>A node's first write is exempt from its share, so that a large cluster can store a large
 *       value.
 *   <li>A restarted node gets a new share.
 *   <li>Several sides of a partition overwrite the same large register with a small value. Each
 *       side reuses the freed space, but the merged state shrinks only once.
 *   <li>A node relays values, as broadcast's {@code retry} does. It then keeps a pending call for
 *       each value and each unreachable neighbor.
 * </ul>
 *
 * <p>Error 11 guarantees that a request had no effect. That may be false for a retry, so a known
 * retry is never refused. A node knows only the attempts that it has received and still remembers.
 * In particular, it remembers only its own refusals, until it restarts or evicts them.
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
     * Describes the limit that a refused write exceeds, or returns nothing for the memory limit.
     * The description follows "the node has reached its" or "its share of the".
     */
    default Optional<String> describeLimit(R refused) {
      return Optional.empty();
    }

    /**
     * Returns how much a peer's message would add if it only forwards a client's new write. No node
     * has acknowledged that write, so a full node refuses it as it would refuse the client.
     */
    default OptionalLong forwardedBytes(PeerMessage message) {
      return OptionalLong.empty();
    }

    /** Returns whether every node acknowledges and replicates writes without a quorum. */
    default boolean hasIndependentWriters() {
      return false;
    }

    /** Returns the cache with which the node deduplicates requests, if it has one. */
    default Optional<ReplyCache> replies() {
      return Optional.empty();
    }

    /**
     * Returns whether an earlier attempt of a request may have taken effect, or may still do so.
     */
    default boolean isRetry(Message<R> request) {
      return replies().filter(cache -> cache.isDuplicate(request)).isPresent();
    }

    /**
     * Replies to a refused request. A node that deduplicates requests must remember the refusal, or
     * a delayed duplicate could still take effect.
     */
    default void refuse(Message<R> request, RequestFailed refusal) {
      ReplyCache cache = replies().orElseThrow(() -> refusal);
      ErrorReply error = refusal.toReply();
      ErrorReply reply =
          error.is(ErrorCode.TEMPORARILY_UNAVAILABLE)
              ? new ErrorReply(
                  ErrorCode.TEMPORARILY_UNAVAILABLE,
                  error.text() + ". This msg_id stays refused, so send the write with a new msg_id")
              : error;
      cache.once(request, () -> cache.reply(request, reply));
    }

    /**
     * Repeats the refusal if the request is a duplicate of a refused one, and returns whether it
     * has done so. A meter needs this method only for writes that its node does not deduplicate.
     */
    default boolean repeatRefusal(Message<R> request) {
      return false;
    }
  }

  /** Leaves most of the default heap of 256 MiB for messages and for data from other nodes. */
  private static final int DEFAULT_MIB = 96;

  private final Context context;
  private final long maxBytes;
  private final Node<R, P> node;
  private final Meter<R> meter;
  private long stateBytes;

  /** The part of the state that this node's own clients have added. */
  private long ownBytes;

  /** Wraps a node, which the given meter measures. */
  public MemoryLimit(Context context, Options options, Node<R, P> node, Meter<R> meter) {
    this.context = context;
    this.maxBytes = maxBytes(options);
    this.node = node;
    this.meter = meter;
    this.stateBytes = meter.heapBytes();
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
    ownBytes = Math.max(0, ownBytes + measureChange());
    try {
      meter.checkOtherLimits(request.body());
      meter
          .growthBytes(request.body())
          .ifPresent(bytes -> requireRoomFor(bytes, Optional.of(request.body())));
    } catch (RequestFailed refusal) {
      if (!meter.isRetry(request)) {
        meter.refuse(request, refusal);
        return;
      }
    }
    if (!meter.repeatRefusal(request)) {
      node.onRequest(request);
    }
  }

  private void requireRoomFor(long growthBytes, Optional<R> request) {
    if (growthBytes > 0 && (stateBytes + growthBytes > maxBytes || exceedsShare(growthBytes))) {
      throw new RequestFailed(
          ErrorCode.TEMPORARILY_UNAVAILABLE,
          String.format(
              Locale.ROOT,
              "the node has reached %s %s",
              stateBytes + growthBytes > maxBytes ? "its" : "its share of the",
              request.flatMap(meter::describeLimit).orElseGet(this::describeMemoryLimit)));
    }
    if (context.backlogBytes() > maxBytes * 2 / 3) {
      throw new RequestFailed(
          ErrorCode.TEMPORARILY_UNAVAILABLE,
          "too many writes are waiting for a peer's acknowledgement; retry later");
    }
  }

  private String describeMemoryLimit() {
    return "memory limit of " + (maxBytes >> 20) + " MiB; raise --max-memory-mib and the heap size";
  }

  /** Exempts the first write, so that a large cluster can still store a large value. */
  private boolean exceedsShare(long growthBytes) {
    long shareBytes = 2 * maxBytes / context.members().size();
    return meter.hasIndependentWriters() && ownBytes > 0 && ownBytes + growthBytes > shareBytes;
  }

  @Override
  public void onPeerMessage(Message<P> message) {
    handlePeerInput(() -> {
      meter
          .forwardedBytes(message.body())
          .ifPresent(bytes -> requireRoomFor(bytes, Optional.empty()));
      node.onPeerMessage(message);
    });
  }

  /** Runs the handler of a peer's message. The runtime also calls this for a peer's reply. */
  public void handlePeerInput(Runnable handler) {
    ownBytes = Math.max(0, ownBytes + measureChange());
    handler.run();
    // A peer's write never uses this node's share, but it frees the share if it shrinks the state.
    ownBytes = Math.max(0, ownBytes + Math.min(0, measureChange()));
  }

  /** Returns how much the state has grown since the last call. */
  private long measureChange() {
    long before = stateBytes;
    stateBytes = meter.heapBytes();
    return stateBytes - before;
  }

  @Override
  public Optional<String> waitsFor() {
    return node.waitsFor();
  }
}
