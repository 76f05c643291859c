package glomers.kafka.limits;

import glomers.core.message.ErrorCode;
import glomers.core.message.KafkaVerbs.Request;
import glomers.core.message.Message;
import glomers.core.node.Context;
import glomers.core.node.ReplyCache;
import glomers.core.node.RequestFailed;
import java.util.function.Predicate;

/**
 * Makes a refusal final in the steps that deduplicate by their log, where a refused write leaves no
 * trace. Error 11 guarantees that a write has no effect, so a delayed duplicate must be refused
 * too, even if the node has room again.
 *
 * <p>A node remembers only its own refusals, until it restarts or later refusals evict them. It
 * keeps the IDs of at most 65,536 requests. They take about 14 MiB, or 36 MiB if each has another
 * sender, and do not count toward the memory limit. Accepted writes bypass this class, so the node
 * may not notice that a client has restarted: the same write with the same {@code msg_id} is still
 * refused.
 */
public final class Refusals {

  /** Holds only the IDs of requests, and no replies. */
  private final ReplyCache refused;

  private final Predicate<Message<Request>> mayTakeEffect;

  /** The predicate recognizes a write that another node may have accepted despite the refusal. */
  Refusals(Context context, Predicate<Message<Request>> mayTakeEffect) {
    refused = new ReplyCache(context);
    this.mayTakeEffect = mayTakeEffect;
  }

  /** Remembers a request, and fails it. */
  void refuse(Message<Request> request, RequestFailed refusal) {
    refused.idOf(request).ifPresent(refused::restore);
    throw refusal;
  }

  /** Fails the duplicate of a refused request. */
  public void requireNotRefused(Message<Request> request) {
    if (refused.isDuplicate(request) && !mayTakeEffect.test(request)) {
      throw new RequestFailed(
          ErrorCode.TEMPORARILY_UNAVAILABLE,
          "this msg_id was refused earlier for lack of room; send the write again with a new msg_id");
    }
  }
}
