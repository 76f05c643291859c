// Annotations leave keys out of a message.

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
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

record OmittedFields(Context context) implements Node<Request, OmittedFields.Relay> {
  @JsonTypeName("relay")
  @JsonInclude(JsonInclude.Include.NON_DEFAULT)
  record Relay(String text, int skip, String note, @JsonIgnore Runnable callback)
      implements PeerMessage {}

  @JsonTypeName("relay_ok")
  record RelayOk(String text) implements Reply {}

  public void onRequest(Message<Request> request) {
    String text = ((Echo) request.body()).echo().asString();
    var retry = RetryPolicy.forever(Duration.ofSeconds(30), Duration.ofSeconds(30));
    context.call(
        context.peers().getFirst(),
        new Relay(text, 0, null, () -> {}),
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
    context.reply(message, new RelayOk(body.text().substring(body.skip())));
  }

  public static void main(String[] options) {
    Nodes.run(options, NodeProgram.of(Request.class, Relay.class, OmittedFields::new));
  }
}
