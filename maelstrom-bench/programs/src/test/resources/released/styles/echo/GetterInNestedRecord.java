// A nested record is read as a map, with the value of its inherited getter.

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
import java.util.Map;
import tools.jackson.databind.node.StringNode;

record GetterInNestedRecord(Context context) implements Node<Request, GetterInNestedRecord.Relay> {
  interface Worded {
    List<String> words();

    default String getText() {
      return String.join(" ", words());
    }
  }

  record Sentence(List<String> words) implements Worded {}

  @JsonTypeName("relay")
  record Relay(Object content) implements PeerMessage {}

  @JsonTypeName("relay_ok")
  record RelayOk(String text) implements Reply {}

  public void onRequest(Message<Request> request) {
    String text = ((Echo) request.body()).echo().asString();
    var retry = RetryPolicy.forever(Duration.ofSeconds(30), Duration.ofSeconds(30));
    context.call(
        context.peers().getFirst(),
        new Relay(new Sentence(List.of(text.split(" ")))),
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
    context.reply(message, new RelayOk((String) ((Map<?, ?>) body.content()).get("text")));
  }

  public static void main(String[] options) {
    Nodes.run(options, NodeProgram.of(Request.class, Relay.class, GetterInNestedRecord::new));
  }
}
