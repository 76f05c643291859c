// A class with a private field converts itself to and from a string.

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.annotation.JsonValue;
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

public class ValueClass implements Node<Request, ValueClass.Relay> {
  static final class Text {
    private final char[] letters;

    @JsonCreator
    Text(String text) {
      letters = text.toCharArray();
    }

    @JsonValue
    String value() {
      return new String(letters);
    }
  }

  @JsonTypeName("relay")
  record Relay(Text text) implements PeerMessage {}

  @JsonTypeName("relay_ok")
  record RelayOk(String text) implements Reply {}

  private final Context context;

  ValueClass(Context context) {
    this.context = context;
  }

  public void onRequest(Message<Request> request) {
    String text = ((Echo) request.body()).echo().asString();
    var retry = RetryPolicy.forever(Duration.ofSeconds(30), Duration.ofSeconds(30));
    context.call(
        context.peers().getFirst(),
        new Relay(new Text(text)),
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
    context.reply(message, new RelayOk(body.text().value()));
  }

  public static void main(String[] options) {
    Nodes.run(options, NodeProgram.of(Request.class, Relay.class, ValueClass::new));
  }
}
