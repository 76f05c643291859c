package glomers.counter.quiescent;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import glomers.core.crdt.GCounter;
import glomers.core.message.CounterVerbs.Add;
import glomers.core.message.CounterVerbs.AddOk;
import glomers.core.message.CounterVerbs.Read;
import glomers.core.message.CounterVerbs.ReadOk;
import glomers.core.message.CounterVerbs.Request;
import glomers.core.message.ErrorCode;
import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.node.Context;
import glomers.core.node.Node;
import glomers.core.node.ReplyCache;
import glomers.core.node.RequestFailed;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * A G-Counter whose gossip is <em>quiescent</em>: it stops once all nodes have converged. Each
 * message also lists the nodes that have reached the sender's state, and a node keeps sending to
 * the nodes that are not on its list, which also repairs lost messages.
 *
 * <p>Tolerates: network faults, one-way partitions, pauses, clock faults, retries at the same node,
 * crashes of all nodes but one.
 *
 * <p>Despite these faults, an acknowledged add counts exactly once at every node soon after the
 * network has healed. During a partition, a node soon has all adds from its own side. Without a
 * disk, a crashed node loses the adds that it has not yet replicated, and counts a retry of an
 * earlier add again.
 */
public final class QuiescentNode implements Node<Request, QuiescentNode.Gossip> {

  /**
   * The sender's whole state. The message remains true however late it arrives.
   *
   * @param counter the sum of each incarnation's adds
   * @param unusedSlots the remaining incarnations: {@code counter} omits those whose sum is 0
   * @param knownBy the nodes that have reached exactly this state, including the sender
   */
  @JsonTypeName("gossip")
  public record Gossip(
      @JsonProperty(required = true) GCounter counter,
      List<String> unusedSlots,
      List<String> knownBy)
      implements PeerMessage {}

  private final Context context;
  private final Duration roundLength;
  private final GossipSchedule schedule;
  private final ReplyCache replies;
  private final CounterJournal journal;

  private CounterState state = CounterState.of(GCounter.ZERO, List.of());

  /** The nodes that are known to have reached exactly {@link #state}. */
  private final Set<String> knownBy = new TreeSet<>();

  /** Creates a node, and restores its adds from the journal if it has one. */
  public QuiescentNode(Context context, Duration roundLength) {
    this.context = context;
    this.roundLength = roundLength;
    schedule = new GossipSchedule(context);
    replies = new ReplyCache(context);
    journal =
        new CounterJournal(context, replies, slots -> merge(CounterState.of(slots, List.of())));
    // The new incarnation changes the state, so each peer that merges it resets its list.
    merge(CounterState.of(GCounter.ZERO, List.of(context.incarnation())));
    context.after(roundLength, this::gossip);
  }

  @Override
  public void onRequest(Message<Request> request) {
    switch (request.body()) {
      case Add(long delta) -> replies.once(request, () -> add(request, delta));
      case Read() -> context.reply(request, new ReadOk(sum()));
    }
  }

  private void add(Message<Request> request, long delta) {
    if (delta < 0) {
      throw new RequestFailed(
          ErrorCode.MALFORMED_REQUEST, "a grow-only counter cannot add " + delta);
    }
    if (delta > Long.MAX_VALUE - sum()) {
      throw new RequestFailed(ErrorCode.PRECONDITION_FAILED, "the sum would overflow 64 bits");
    }
    merge(state.plus(context.incarnation(), delta));
    journal.appendAdd(context.incarnation(), state.counter().slot(context.incarnation()), request);
    replies.reply(request, new AddOk());
    journal.compactIfNeeded(state.counter());
  }

  private long sum() {
    try {
      return state.counter().value();
    } catch (ArithmeticException _) { // concurrent adds can also overflow once they are merged
      throw new RequestFailed(ErrorCode.PRECONDITION_FAILED, "the sum would overflow 64 bits");
    }
  }

  private void merge(CounterState other) {
    CounterState merged = state.merge(other);
    if (!merged.equals(state)) {
      state = merged;
      knownBy.clear();
      knownBy.add(context.self());
      schedule.onStateChanged();
    }
  }

  private void gossip() {
    schedule.nextRound(knownBy).forEach(this::sendState);
    context.after(roundLength, this::gossip);
  }

  private void sendState(String peer) {
    context.send(peer, new Gossip(state.counter(), state.unusedSlots(), List.copyOf(knownBy)));
    schedule.onSent(peer, /* expectsReply= */ !isComplete(knownBy));
  }

  @Override
  public void onPeerMessage(Message<Gossip> message) {
    Gossip gossip = message.body();
    CounterState received = CounterState.of(gossip.counter(), gossip.unusedSlots());
    merge(received);
    if (state.equals(received)) { // the sender's list says nothing about any other state
      knownBy.addAll(gossip.knownBy());
    }
    schedule.onReceived(message.src(), /* expectsReply= */ !isComplete(gossip.knownBy()));
  }

  /** Returns whether a list names all nodes. A message with an incomplete list expects a reply. */
  private boolean isComplete(Collection<String> nodes) {
    return nodes.size() == context.members().size();
  }
}
