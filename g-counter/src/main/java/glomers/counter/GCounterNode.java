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
import java.time.Duration;

/**
 * A state-based G-Counter. Each node increments only its own slot, and periodically sends all slots
 * to all other nodes.
 *
 * <p>Tolerates: network faults, pauses.
 *
 * <p>Despite these faults, an acknowledged add counts at every node one round after the network has
 * healed.
 *
 * <p>A restarted node increments its slot from 0 again, so the larger value that its peers hold
 * hides its new adds. A retried request counts twice. The nodes send n · (n - 1) messages per round
 * even when nothing has changed.
 */
public final class GCounterNode implements Node<Request, GCounterNode.State> {

  /** The sender's whole state. */
  @JsonTypeName("state")
  record State(@JsonProperty(required = true) GCounter counter) implements PeerMessage {}

  private static final Duration ROUND = Duration.ofMillis(250);

  private final Context context;
  private GCounter counter = GCounter.ZERO;

  /** Creates a node whose counter is 0. */
  public GCounterNode(Context context) {
    this.context = context;
    context.after(ROUND, this::gossip);
  }

  @Override
  public void onRequest(Message<Request> request) {
    switch (request.body()) {
      case Add(long delta) -> {
        counter = counter.plus(context.self(), delta);
        context.reply(request, new AddOk());
      }
      case Read() -> context.reply(request, new ReadOk(counter.value()));
    }
  }

  private void gossip() {
    context.peers().forEach(peer -> context.send(peer, new State(counter)));
    context.after(ROUND, this::gossip);
  }

  @Override
  public void onPeerMessage(Message<State> message) {
    counter = counter.merge(message.body().counter());
  }
}
