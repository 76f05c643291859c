// A class implements NodeProgram, reads an option, and is run as a step.

import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.message.UniqueIdsVerbs.GenerateOk;
import glomers.core.message.UniqueIdsVerbs.Request;
import glomers.core.node.Context;
import glomers.core.node.Node;
import glomers.core.node.NodeProgram;
import glomers.core.node.Options;
import glomers.core.runtime.Nodes;
import glomers.core.runtime.Step;

public final class OwnProgram implements NodeProgram<Request, PeerMessage> {
  public Class<Request> requestType() {
    return Request.class;
  }

  public Class<PeerMessage> peerMessageType() {
    return PeerMessage.class;
  }

  public Node<Request, PeerMessage> create(Context context, Options options) {
    return new Node<>() {
      long next = options.number("--first", 1, 0);

      public void onRequest(Message<Request> request) {
        context.reply(request, new GenerateOk(context.incarnation() + "/" + next++));
      }
    };
  }

  public static void main(String[] options) {
    Nodes.run(options, new Step("only", new OwnProgram()));
  }
}
