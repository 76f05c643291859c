// A generic base class gossips core's G-Counter on a timer.

import com.fasterxml.jackson.annotation.JsonTypeName;
import glomers.core.crdt.GCounter;
import glomers.core.message.CounterVerbs.Add;
import glomers.core.message.CounterVerbs.AddOk;
import glomers.core.message.CounterVerbs.ReadOk;
import glomers.core.message.CounterVerbs.Request;
import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.node.Context;
import glomers.core.node.Node;
import glomers.core.node.NodeProgram;
import glomers.core.runtime.Nodes;
import java.time.Duration;

abstract class Gossiper<P extends PeerMessage> implements Node<Request, P> {
  final Context context;

  Gossiper(Context context) {
    this.context = context;
    context.after(Duration.ZERO, this::round);
  }

  abstract P state();

  private void round() {
    context.peers().forEach(peer -> context.send(peer, state()));
    context.after(Duration.ofMillis(100), this::round);
  }
}

public class AbstractGossiper extends Gossiper<AbstractGossiper.State> {
  @JsonTypeName("state")
  record State(GCounter counter) implements PeerMessage {}

  private GCounter counter = GCounter.ZERO;

  AbstractGossiper(Context context) {
    super(context);
  }

  State state() {
    return new State(counter);
  }

  public void onRequest(Message<Request> request) {
    if (request.body() instanceof Add add) {
      counter = counter.plus(context.self(), add.delta());
      context.reply(request, new AddOk());
    } else {
      context.reply(request, new ReadOk(counter.value()));
    }
  }

  public void onPeerMessage(Message<State> message) {
    counter = counter.merge(message.body().counter());
  }

  public static void main(String[] options) {
    Nodes.run(options, NodeProgram.of(Request.class, State.class, AbstractGossiper::new));
  }
}
