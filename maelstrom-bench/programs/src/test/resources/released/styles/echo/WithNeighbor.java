// The message types are in Messages.java.

import glomers.core.message.EchoVerbs.Echo;
import glomers.core.message.EchoVerbs.EchoOk;
import glomers.core.message.EchoVerbs.Request;
import glomers.core.message.Message;
import glomers.core.node.CallResult;
import glomers.core.node.Context;
import glomers.core.node.Node;
import glomers.core.node.NodeProgram;
import glomers.core.node.RetryPolicy;
import glomers.core.runtime.Nodes;
import java.time.Duration;
import tools.jackson.databind.node.StringNode;

record WithNeighbor(Context context) implements Node<Request, Ask> {

  public void onRequest(Message<Request> request) {
    String text = ((Echo) request.body()).echo().asString();
    var retry = RetryPolicy.forever(Duration.ofSeconds(30), Duration.ofSeconds(30));
    context.call(
        context.peers().getFirst(),
        new Ask(text),
        Answer.class,
        retry,
        result -> {
          if (result instanceof CallResult.Answered(Answer ok)) {
            context.reply(request, new EchoOk(StringNode.valueOf(ok.text())));
          }
        });
  }

  public void onPeerMessage(Message<Ask> message) {
    var body = message.body();
    context.reply(message, new Answer(body.text()));
  }

  public static void main(String[] options) {
    Nodes.run(options, NodeProgram.of(Request.class, Ask.class, WithNeighbor::new));
  }
}
