import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.message.UniqueIdsVerbs.GenerateOk;
import glomers.core.message.UniqueIdsVerbs.Request;
import glomers.core.node.Context;
import glomers.core.node.Node;
import glomers.core.node.NodeProgram;
import glomers.core.node.Options;

/** Generates unique IDs, but its runs are not reproducible because it uses identity hash codes. */
public final class RandomSuffix implements NodeProgram<Request, PeerMessage> {
  public static void main(String[] commandLine) {
    glomers.core.runtime.Nodes.run(commandLine, new RandomSuffix());
  }

  @Override
  public Class<Request> requestType() {
    return Request.class;
  }

  @Override
  public Class<PeerMessage> peerMessageType() {
    return PeerMessage.class;
  }

  @Override
  public Node<Request, PeerMessage> create(Context context, Options options) {
    return new Node<>() {
      private long count;

      @Override
      public void onRequest(Message<Request> request) {
        context.reply(
            request,
            new GenerateOk(context.self() + "-" + new Object().hashCode() + "-" + count++));
      }
    };
  }
}
