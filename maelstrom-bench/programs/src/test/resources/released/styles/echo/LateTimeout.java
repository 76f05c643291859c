// A timeout is never cancelled, and fires after the reply.

import glomers.core.message.EchoVerbs.Echo;
import glomers.core.message.EchoVerbs.EchoOk;
import glomers.core.message.EchoVerbs.Request;
import glomers.core.message.ErrorCode;
import glomers.core.node.RequestFailed;
import glomers.core.runtime.Nodes;
import java.time.Duration;

void main(String[] options) {
  Nodes.run(
      options,
      Request.class,
      context ->
          request -> {
            context.after(
                Duration.ofMillis(50),
                () -> {
                  throw new RequestFailed(ErrorCode.TIMEOUT, "too slow");
                });
            context.reply(request, new EchoOk(((Echo) request.body()).echo()));
          });
}
