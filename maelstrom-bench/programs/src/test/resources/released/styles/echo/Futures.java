// A timer completes the future that sends the reply.

import glomers.core.message.EchoVerbs.Echo;
import glomers.core.message.EchoVerbs.EchoOk;
import glomers.core.message.EchoVerbs.Request;
import glomers.core.runtime.Nodes;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import tools.jackson.databind.JsonNode;

void main(String[] options) {
  Nodes.run(
      options,
      Request.class,
      context ->
          request -> {
            var value = new CompletableFuture<JsonNode>();
            value.thenApply(EchoOk::new).thenAccept(reply -> context.reply(request, reply));
            context.after(
                Duration.ofMillis(5), () -> value.complete(((Echo) request.body()).echo()));
          });
}
