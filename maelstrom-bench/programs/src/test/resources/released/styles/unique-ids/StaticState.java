// All state is in static fields.

import glomers.core.message.Message;
import glomers.core.message.UniqueIdsVerbs.GenerateOk;
import glomers.core.message.UniqueIdsVerbs.Request;
import glomers.core.node.Context;
import glomers.core.runtime.Nodes;
import java.util.concurrent.atomic.AtomicLong;

public class StaticState {
  static Context context;
  static final AtomicLong COUNT = new AtomicLong();

  static synchronized void generate(Message<Request> request) {
    context.reply(request, new GenerateOk(context.self() + "-" + COUNT.incrementAndGet()));
  }

  public static synchronized void main(String[] options) {
    Nodes.run(
        options,
        Request.class,
        given -> {
          context = given;
          return StaticState::generate;
        });
  }
}
