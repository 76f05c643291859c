// A reply is written from a stream, and read as another record.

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
import java.util.stream.Stream;
import tools.jackson.databind.node.StringNode;

record StreamedReply(Context context) implements Node<Request, StreamedReply.Relay> {
  @JsonTypeName("relay")
  record Relay(String text) implements PeerMessage {}

  @JsonTypeName("relay_ok")
  record Written(Stream<String> lines) implements Reply {}

  @JsonTypeName("relay_ok")
  record Received(List<String> lines) implements Reply {}

  public void onRequest(Message<Request> request) {
    String text = ((Echo) request.body()).echo().asString();
    var retry = RetryPolicy.forever(Duration.ofSeconds(30), Duration.ofSeconds(30));
    context.call(
        context.peers().getFirst(),
        new Relay(text),
        Received.class,
        retry,
        result -> {
          if (result instanceof CallResult.Answered(Received ok)) {
            context.reply(request, new EchoOk(StringNode.valueOf(String.join("\n", ok.lines()))));
          }
        });
  }

  public void onPeerMessage(Message<Relay> message) {
    var body = message.body();
    context.reply(message, new Written(body.text().lines()));
  }

  public static void main(String[] options) {
    Nodes.run(options, NodeProgram.of(Request.class, Relay.class, StreamedReply::new));
  }
}
