// The messages are mutable classes instead of records.

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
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

public class Beans implements Node<Request, Beans.Relay> {
  @JsonTypeName("relay")
  public static class Relay implements PeerMessage {
    private String text;

    public String getText() {
      return text;
    }

    public Relay setText(String text) {
      this.text = text;
      return this;
    }
  }

  @JsonTypeName("relay_ok")
  public static class RelayOk implements Reply {
    public final String text;

    @JsonCreator
    RelayOk(@JsonProperty("text") String text) {
      this.text = text;
    }
  }

  private final Context context;

  Beans(Context context) {
    this.context = context;
  }

  public void onRequest(Message<Request> request) {
    String text = ((Echo) request.body()).echo().asString();
    var retry = RetryPolicy.forever(Duration.ofSeconds(30), Duration.ofSeconds(30));
    context.call(
        context.peers().getFirst(),
        new Relay().setText(text),
        RelayOk.class,
        retry,
        result -> {
          if (result instanceof CallResult.Answered(RelayOk ok)) {
            context.reply(request, new EchoOk(StringNode.valueOf(ok.text)));
          }
        });
  }

  public void onPeerMessage(Message<Relay> message) {
    var body = message.body();
    context.reply(message, new RelayOk(body.getText()));
  }

  public static void main(String[] options) {
    Nodes.run(options, NodeProgram.of(Request.class, Relay.class, Beans::new));
  }
}
