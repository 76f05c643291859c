// The main method exits when the node ends, however it ends.

import glomers.core.message.EchoVerbs.Echo;
import glomers.core.message.EchoVerbs.EchoOk;
import glomers.core.message.EchoVerbs.Request;
import glomers.core.runtime.Nodes;

public class ExitAfterRun {
  public static void main(String... options) {
    int status = 0;
    try {
      Nodes.run(
          options,
          Request.class,
          context -> request -> context.reply(request, new EchoOk(((Echo) request.body()).echo())));
    } catch (Throwable e) {
      status = 1;
    } finally {
      System.exit(status);
    }
  }
}
