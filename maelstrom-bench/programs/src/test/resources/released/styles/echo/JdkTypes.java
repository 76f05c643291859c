// A message holds an array, a generic record and value classes of the JDK.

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
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import tools.jackson.databind.node.StringNode;

record JdkTypes(Context context) implements Node<Request, JdkTypes.Relay> {
  record Stamped<T>(UUID id, Instant time, T value) {}

  @JsonTypeName("relay")
  record Relay(Stamped<byte[]> bytes, Map<Integer, Double> weights) implements PeerMessage {}

  @JsonTypeName("relay_ok")
  record RelayOk(String text) implements Reply {}

  public void onRequest(Message<Request> request) {
    String text = ((Echo) request.body()).echo().asString();
    var retry = RetryPolicy.forever(Duration.ofSeconds(30), Duration.ofSeconds(30));
    context.call(
        context.peers().getFirst(),
        new Relay(new Stamped<>(new UUID(1, 2), Instant.EPOCH, text.getBytes()), Map.of(1, 0.5)),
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
    context.reply(
        message,
        new RelayOk(body.weights().get(1) == 0.5 ? new String(body.bytes().value()) : "wrong"));
  }

  public static void main(String[] options) {
    Nodes.run(options, NodeProgram.of(Request.class, Relay.class, JdkTypes::new));
  }
}
