// A compact source file, whose node is a lambda.

import glomers.core.message.EchoVerbs.Echo;
import glomers.core.message.EchoVerbs.EchoOk;
import glomers.core.message.EchoVerbs.Request;
import glomers.core.runtime.Nodes;

void main(String[] options) {
  Nodes.run(
      options,
      Request.class,
      context -> request -> context.reply(request, new EchoOk(((Echo) request.body()).echo())));
}
