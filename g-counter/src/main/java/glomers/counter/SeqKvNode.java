package glomers.counter;

import glomers.core.message.CounterVerbs.Add;
import glomers.core.message.CounterVerbs.AddOk;
import glomers.core.message.CounterVerbs.Read;
import glomers.core.message.CounterVerbs.ReadOk;
import glomers.core.message.CounterVerbs.Reply;
import glomers.core.message.CounterVerbs.Request;
import glomers.core.message.ErrorCode;
import glomers.core.message.ErrorReply;
import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.node.Context;
import glomers.core.node.KeyValueStore;
import glomers.core.node.KeyValueStore.Outcome.Known;
import glomers.core.node.KeyValueStore.Outcome.Unknown;
import glomers.core.node.Node;
import glomers.core.node.RequestFailed;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * Keeps the sum in {@code seq-kv}, a store that all nodes share. An add reads the sum and replaces
 * it by compare-and-set, and retries if another node changed the sum in between.
 *
 * <p>Tolerates: network faults, pauses, crashes of all nodes.
 *
 * <p>An acknowledged add counts once and is visible at every node immediately, even if nodes crash.
 * An add that ended in an error counts at most once.
 *
 * <p>A read is implemented as an add of 0. The store is only sequentially consistent, so a plain
 * read may return a stale sum, but a compare-and-set that changes the value succeeds only on the
 * latest one. A unique stamp makes every write a change.
 *
 * <p>This step is unavailable while the store is unreachable, and slow under contention. An add
 * counts twice if the client retries it. The link to the store must not duplicate messages, because
 * the failure of a duplicated compare-and-set could arrive before the original's success.
 */
public final class SeqKvNode implements Node<Request, PeerMessage> {

  private static final String KEY = "sum";

  /** The stored value. The stamp distinguishes it from every earlier value with the same sum. */
  record StampedSum(long sum, String stamp) {}

  private final Context context;
  private final KeyValueStore<StampedSum> store;
  private long attempts;

  /** Creates a node. All state is in the store. */
  public SeqKvNode(Context context) {
    this.context = context;
    this.store = new KeyValueStore<>(context, KeyValueStore.SEQUENTIAL, StampedSum.class);
  }

  @Override
  public void onRequest(Message<Request> request) {
    switch (request.body()) {
      case Add(long delta) -> add(delta, request, _ -> new AddOk());
      case Read() -> add(0, request, ReadOk::new);
    }
  }

  private void add(long delta, Message<Request> request, LongFunction<Reply> reply) {
    store.read(
        KEY,
        outcome -> {
          switch (outcome) {
            case Known(Optional<StampedSum> old) -> swap(old, delta, request, reply);
            case Unknown(ErrorReply error) -> context.reply(request, error);
          }
        });
  }

  private void swap(
      Optional<StampedSum> old, long delta, Message<Request> request, LongFunction<Reply> reply) {
    long sum = sum(old.map(StampedSum::sum).orElse(0L), delta);
    String stamp = context.incarnation() + "/" + attempts++;
    store.compareAndSet(
        KEY,
        old,
        new StampedSum(sum, stamp),
        outcome -> {
          switch (outcome) {
            case Known(Boolean isSwapped) when isSwapped ->
                context.reply(request, reply.apply(sum));
            case Known(Boolean _) -> add(delta, request, reply); // lost a race: retry
            case Unknown(ErrorReply error) -> context.reply(request, error); // outcome unknown
          }
        });
  }

  private static long sum(long former, long delta) {
    try {
      return Math.addExact(former, delta);
    } catch (ArithmeticException _) {
      throw new RequestFailed(ErrorCode.PRECONDITION_FAILED, "the sum would overflow 64 bits");
    }
  }
}
