// The client reads a key that comes from an inherited getter.

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonTypeName;
import glomers.core.message.EchoVerbs.Echo;
import glomers.core.message.EchoVerbs.Request;
import glomers.core.message.Reply;
import glomers.core.runtime.Nodes;
import tools.jackson.databind.JsonNode;

class GetterForClient {
  interface Echoing extends Reply {
    JsonNode original();

    default JsonNode getEcho() {
      return original();
    }
  }

  @JsonTypeName("echo_ok")
  record Echoed(@JsonIgnore JsonNode original) implements Echoing {}

  public static void main(String[] options) {
    Nodes.run(
        options,
        Request.class,
        context -> request -> context.reply(request, new Echoed(((Echo) request.body()).echo())));
  }
}
