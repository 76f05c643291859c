package glomers.counter.quiescent;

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
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A G-Counter whose gossip is <em>quiescent</em>: it stops once all nodes have converged. Each
 * message also lists the nodes that have reached the sender's state, and a node gossips only with
 * nodes that are not on its list.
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
   * @param unusedSlots the incarnations that have added nothing, which a {@link GCounter} omits
   * @param knownBy the nodes that have reached exactly this state, including the sender
   */
  @JsonTypeName("gossip")
  public record Gossip(GCounter counter, List<String> unusedSlots, List<String> knownBy)
      implements PeerMessage {}

  private final Context context;
  private final Duration roundLength;
  private final GossipSchedule schedule;
  private final ReplyCache replies;
  private final CounterJournal journal;

  private GCounter counter = GCounter.ZERO;

  /** These are part of the state, so that a restart changes the state even before its first add. */
  private final SortedSet<String> unusedSlots = new TreeSet<>();

  private final SortedSet<String> knownBy = new TreeSet<>();

  /** Creates a node, and restores its adds from the journal if it has one. */
  QuiescentNode(Context context, Duration roundLength) {
    this.context = context;
    this.roundLength = roundLength;
    schedule = new GossipSchedule(context);
    replies = new ReplyCache(context);
    journal = new CounterJournal(context, replies, stored -> merge(stored, List.of()));
    // The new slot changes the state, which invalidates every list that names this node.
    merge(GCounter.ZERO, List.of(context.incarnation()));
    context.after(roundLength, this::gossip);
  }

  @Override
  public void onRequest(Message<Request> request) {
    switch (request.body()) {
      case Add(long delta) -> replies.once(request, () -> add(request, delta));
      case Read() -> context.reply(request, new ReadOk(valuePlus(0)));
    }
  }

  private void add(Message<Request> request, long delta) {
    if (delta < 0) {
      throw new RequestFailed(
          ErrorCode.MALFORMED_REQUEST, "a grow-only counter cannot add " + delta);
    }
    valuePlus(delta); // refuses an overflow
    merge(counter.plus(context.incarnation(), delta), List.of());
    journal.appendAdd(context.incarnation(), counter.slot(context.incarnation()), request);
    replies.reply(request, new AddOk());
    journal.compactIfNeeded(counter);
  }

  private long valuePlus(long delta) {
    try {
      return Math.addExact(counter.value(), delta);
    } catch (ArithmeticException e) { // concurrent adds can also overflow once they are merged
      throw new RequestFailed(ErrorCode.PRECONDITION_FAILED, "the sum would overflow 64 bits");
    }
  }

  private void merge(GCounter other, List<String> otherUnusedSlots) {
    boolean hasChanged = !other.isAtMost(counter);
    counter = counter.merge(other);
    unusedSlots.removeIf(slot -> counter.slot(slot) > 0);
    for (String slot : otherUnusedSlots) {
      hasChanged |= counter.slot(slot) == 0 && unusedSlots.add(slot);
    }
    if (hasChanged) {
      knownBy.clear();
      knownBy.add(context.self());
      schedule.onStateChanged();
    }
  }

  private void gossip() {
    schedule.nextRound(knownBy).ifPresent(this::sendState);
    context.after(roundLength, this::gossip);
  }

  private void sendState(String peer) {
    context.send(peer, new Gossip(counter, List.copyOf(unusedSlots), List.copyOf(knownBy)));
    schedule.onSent(peer, !isEverybody(knownBy));
  }

  @Override
  public void onPeerMessage(Message<Gossip> message) {
    Gossip gossip = message.body();
    boolean hadConverged = isEverybody(knownBy);
    merge(gossip.counter(), gossip.unusedSlots());
    if (counter.equals(gossip.counter()) && unusedSlots.equals(Set.copyOf(gossip.unusedSlots()))) {
      knownBy.addAll(gossip.knownBy());
    }
    if (isEverybody(knownBy) && !hadConverged) {
      schedule.onConverged();
    }
    schedule.onReceived(message.src(), !isEverybody(gossip.knownBy()));
  }

  private boolean isEverybody(Collection<String> nodes) {
    return nodes.size() == context.members().size();
  }
}
