// Every decimal arrives as the nearest 64-bit float, and every integer arrives unchanged.

import com.fasterxml.jackson.annotation.JsonTypeName;
import glomers.core.message.EchoVerbs.Echo;
import glomers.core.message.EchoVerbs.EchoOk;
import glomers.core.message.EchoVerbs.Request;
import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.node.Context;
import glomers.core.node.Node;
import glomers.core.node.NodeProgram;
import glomers.core.runtime.Nodes;
import java.math.BigDecimal;
import java.util.List;
import java.util.stream.Stream;

record Decimals(Context context) implements Node<Request, Decimals.Numbers> {
  static final String LARGE = "123456789012345678901234567890";

  @JsonTypeName("numbers")
  record Numbers(List<BigDecimal> values, double third, float tenth, String text)
      implements PeerMessage {}

  static Numbers numbers(String... values) {
    return new Numbers(Stream.of(values).map(BigDecimal::new).toList(), 1.0 / 3, 0.1f, "1.50");
  }

  public void onRequest(Message<Request> request) {
    Numbers sent = numbers("1.50", "1E+3", "0.12345678901234567890", "1E-400", LARGE);
    context.peers().forEach(peer -> context.send(peer, sent));
    context.reply(request, new EchoOk(((Echo) request.body()).echo()));
  }

  public void onPeerMessage(Message<Numbers> message) {
    if (!message.body().equals(numbers("1.5", "1000.0", "0.12345678901234568", "0.0", LARGE))) {
      throw new IllegalStateException("received " + message.body());
    }
  }

  public static void main(String[] options) {
    Nodes.run(options, NodeProgram.of(Request.class, Numbers.class, Decimals::new));
  }
}
