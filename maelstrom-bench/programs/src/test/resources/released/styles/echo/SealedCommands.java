// A component is a polymorphic value, whose type comes from an inherited getter.

import com.fasterxml.jackson.annotation.JsonTypeInfo;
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

public class SealedCommands implements Node<Request, SealedCommands.Relay> {
  @JsonTypeInfo(
      use = JsonTypeInfo.Id.NAME,
      include = JsonTypeInfo.As.EXISTING_PROPERTY,
      property = "kind")
  sealed interface Command {
    default String getKind() {
      return getClass().getSimpleName();
    }
  }

  @JsonTypeName("Say")
  record Say(String text) implements Command {}

  @JsonTypeName("Skip")
  record Skip() implements Command {}

  @JsonTypeName("relay")
  record Relay(List<Command> commands) implements PeerMessage {}

  @JsonTypeName("relay_ok")
  record RelayOk(String text) implements Reply {}

  private final Context context;

  SealedCommands(Context context) {
    this.context = context;
  }

  public void onRequest(Message<Request> request) {
    String text = ((Echo) request.body()).echo().asString();
    var retry = RetryPolicy.forever(Duration.ofSeconds(30), Duration.ofSeconds(30));
    context.call(
        context.peers().getFirst(),
        new Relay(List.of(new Skip(), new Say(text))),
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
        switch (body.commands().getLast()) {
          case Say(String text) -> new RelayOk(text);
          case Skip() -> new RelayOk("wrong");
        });
  }

  public static void main(String[] options) {
    Nodes.run(options, NodeProgram.of(Request.class, Relay.class, SealedCommands::new));
  }
}
