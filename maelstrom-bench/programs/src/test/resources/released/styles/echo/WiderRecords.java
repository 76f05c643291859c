// A message and a reply are read as records with more components.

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
import tools.jackson.databind.node.StringNode;

public class WiderRecords implements Node<Request, WiderRecords.Relay> {
  @JsonTypeName("relay")
  record Relay(String text, String note) implements PeerMessage {}

  @JsonTypeName("relay")
  record ShortRelay(String text) implements PeerMessage {}

  @JsonTypeName("relay_ok")
  record ShortOk(String text) implements Reply {}

  @JsonTypeName("relay_ok")
  record RelayOk(String text, String redirect) implements Reply {}

  private final Context context;

  WiderRecords(Context context) {
    this.context = context;
  }

  public void onRequest(Message<Request> request) {
    String text = ((Echo) request.body()).echo().asString();
    var retry = RetryPolicy.forever(Duration.ofSeconds(30), Duration.ofSeconds(30));
    context.call(
        context.peers().getFirst(),
        new ShortRelay(text),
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
    context.reply(message, new ShortOk(body.text()));
  }

  public static void main(String[] options) {
    Nodes.run(options, NodeProgram.of(Request.class, Relay.class, WiderRecords::new));
  }
}
