import com.fasterxml.jackson.annotation.JsonTypeName;
import glomers.core.crdt.GCounter;
import glomers.core.message.*;
import glomers.core.node.*;
import glomers.core.runtime.Nodes;
import java.time.Duration;

sealed interface CounterRequest extends Request {}
@JsonTypeName("add") record Add(long delta) implements CounterRequest {}
@JsonTypeName("read") record Read() implements CounterRequest {}

@JsonTypeName("add_ok") record AddOk() implements Reply {}
@JsonTypeName("read_ok") record ReadOk(long value) implements Reply {}

@JsonTypeName("state") record State(GCounter increments, GCounter decrements) implements PeerMessage {}

class PnNode implements Node<CounterRequest, State> {
  final Context context;
  GCounter increments = GCounter.ZERO;
  GCounter decrements = GCounter.ZERO;

  PnNode(Context context) {
    this.context = context;
    gossip();
  }

  public void onRequest(Message<CounterRequest> request) {
    switch (request.body()) {
      case Add(long delta) -> {
        increments = increments.plus(context.self(), Math.max(0, delta));
        decrements = decrements.plus(context.self(), Math.max(0, -delta));
        context.reply(request, new AddOk());
      }
      case Read() -> context.reply(request, new ReadOk(increments.value() - decrements.value()));
    }
  }

  void gossip() {
    context.peers().forEach(peer -> context.send(peer, new State(increments, decrements)));
    context.after(Duration.ofMillis(200), this::gossip);
  }

  public void onPeerMessage(Message<State> message) {
    increments = increments.merge(message.body().increments());
    decrements = decrements.merge(message.body().decrements());
  }
}

void main(String[] options) {
  Nodes.run(options, NodeProgram.of(CounterRequest.class, State.class, PnNode::new));
}
