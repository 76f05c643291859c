// The node prints a banner after redirecting System.out, and logs each request.

import glomers.core.message.EchoVerbs.Echo;
import glomers.core.message.EchoVerbs.EchoOk;
import glomers.core.message.EchoVerbs.Request;
import glomers.core.runtime.Nodes;
import java.util.logging.ConsoleHandler;
import java.util.logging.Logger;

class Printing {
  static final Logger LOG = Logger.getLogger("printing");

  static {
    System.setOut(System.err);
    LOG.addHandler(new ConsoleHandler());
  }

  public static void main(String[] options) {
    System.out.println("starting");
    Nodes.run(
        options,
        Request.class,
        context ->
            request -> {
              LOG.info("request");
              IO.println(request.src());
              context.reply(request, new EchoOk(((Echo) request.body()).echo()));
            });
  }
}
