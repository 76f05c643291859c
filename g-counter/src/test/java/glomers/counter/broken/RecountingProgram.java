package glomers.counter.broken;

import glomers.core.message.CounterVerbs.Add;
import glomers.core.message.CounterVerbs.AddOk;
import glomers.core.message.CounterVerbs.Request;
import glomers.core.message.Message;
import glomers.core.node.Context;
import glomers.core.node.Node;
import glomers.core.node.NodeProgram;
import glomers.core.node.Options;
import glomers.counter.Counters;
import glomers.counter.quiescent.QuiescentNode.Gossip;

/** The real counter without deduplication, so a retried or duplicated add counts twice. */
public final class RecountingProgram implements NodeProgram<Request, Gossip> {

  private final NodeProgram<Request, Gossip> program = Counters.quiescent();

  @Override
  public Class<Request> requestType() {
    return program.requestType();
  }

  @Override
  public Class<Gossip> peerMessageType() {
    return program.peerMessageType();
  }

  @Override
  public Node<Request, Gossip> create(Context context, Options options) {
    return new RecountingNode(context, program.create(context, options));
  }

  private record RecountingNode(Context context, Node<Request, Gossip> counter)
      implements Node<Request, Gossip> {

    @Override
    public void onRequest(Message<Request> request) {
      if (request.body() instanceof Add) {
        // Without a msg_id, the counter cannot recognize a duplicate.
        counter.onRequest(new Message<>(request.src(), request.dest(), request.body()));
        context.reply(request, new AddOk());
      } else {
        counter.onRequest(request);
      }
    }

    @Override
    public void onPeerMessage(Message<Gossip> message) {
      counter.onPeerMessage(message);
    }
  }
}
