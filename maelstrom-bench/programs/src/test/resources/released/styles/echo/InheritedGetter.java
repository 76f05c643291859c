// A message and a reply inherit a getter that fails for an empty list.

import com.fasterxml.jackson.annotation.JsonTypeName;
import glomers.core.message.EchoVerbs.Echo;
import glomers.core.message.EchoVerbs.EchoOk;
import glomers.core.message.EchoVerbs.Request;
import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.message.Reply;
import glomers.core.node.CallResult;
import glomers.core.node.Context;
import glomers.core.node.Node;
import glomers.core.node.NodeProgram;
import glomers.core.node.RetryPolicy;
import glomers.core.runtime.Nodes;
import java.time.Duration;
import java.util.List;
import tools.jackson.databind.node.StringNode;

public class InheritedGetter implements Node<Request, InheritedGetter.Relay> {
  interface Routed {
    List<String> hops();

    default String getLastHop() {
      return hops().getLast();
    }
  }

  @JsonTypeName("relay")
  record Relay(String text, List<String> hops) implements PeerMessage, Routed {}

  @JsonTypeName("relay_ok")
  record RelayOk(String text, List<String> hops) implements Reply, Routed {}

  private final Context context;

  InheritedGetter(Context context) {
    this.context = context;
  }

  public void onRequest(Message<Request> request) {
    String text = ((Echo) request.body()).echo().asString();
    var retry = RetryPolicy.forever(Duration.ofSeconds(30), Duration.ofSeconds(30));
    context.call(
        context.peers().getFirst(),
        new Relay(text, List.of()),
        RelayOk.class,
        retry,
        result -> {
          if (result instanceof CallResult.Answered(RelayOk ok)) {
            context.reply(request, new EchoOk(StringNode.valueOf(ok.text())));
          }
        });
  }

  public void onPeerMessage(Message<Relay> message) {
    var body = message.body();
    context.reply(message, new RelayOk(body.text(), body.hops()));
  }

  public static void main(String[] options) {
    Nodes.run(options, NodeProgram.of(Request.class, Relay.class, InheritedGetter::new));
  }
}
