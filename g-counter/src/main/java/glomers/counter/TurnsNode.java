package glomers.counter;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import glomers.core.crdt.GCounter;
import glomers.core.message.CounterVerbs.Add;
import glomers.core.message.CounterVerbs.AddOk;
import glomers.core.message.CounterVerbs.Read;
import glomers.core.message.CounterVerbs.ReadOk;
import glomers.core.message.CounterVerbs.Request;
import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.node.Context;
import glomers.core.node.Node;
import glomers.core.node.ReplyCache;
import java.time.Duration;
import java.util.List;

/**
 * {@link GCounterNode} with three changes. A node gossips with one peer per round, in round-robin
 * order. Each incarnation of a node has its own slot. Retried requests are deduplicated.
 *
 * <p>Tolerates: network faults, one-way partitions, pauses, clock faults, retries at the same node,
 * crashes of all nodes but one.
 *
 * <p>Despite these faults, an acknowledged add counts exactly once at every node soon after the
 * network has healed.
 *
 * <p>A crashed node loses the adds that it has not yet replicated, and counts a retry of an earlier
 * add again. The nodes send n messages per round even when nothing has changed.
 */
public final class TurnsNode implements Node<Request, TurnsNode.State> {

  /** The sender's whole state. */
  @JsonTypeName("state")
  record State(@JsonProperty(required = true) GCounter counter) implements PeerMessage {}

  static final Duration ROUND = Duration.ofMillis(250);

  private final Context context;
  private final ReplyCache replies;
  private GCounter counter = GCounter.ZERO;

  /** The offset of the latest gossip partner in the member list. It cycles from 1 to n - 1. */
  private int distance;

  /** Creates a node whose counter is 0. */
  public TurnsNode(Context context) {
    this.context = context;
    this.replies = new ReplyCache(context);
    context.after(ROUND, this::gossip);
  }

  @Override
  public void onRequest(Message<Request> request) {
    switch (request.body()) {
      case Add(long delta) ->
          replies.once(
              request,
              () -> {
                counter = counter.plus(context.incarnation(), delta);
                replies.reply(request, new AddOk());
              });
      case Read() -> context.reply(request, new ReadOk(counter.value()));
    }
  }

  private void gossip() {
    List<String> members = context.members();
    if (members.size() > 1) {
      distance = distance % (members.size() - 1) + 1;
      int next = (members.indexOf(context.self()) + distance) % members.size();
      context.send(members.get(next), new State(counter));
    }
    context.after(ROUND, this::gossip);
  }

  @Override
  public void onPeerMessage(Message<State> message) {
    counter = counter.merge(message.body().counter());
  }
}
