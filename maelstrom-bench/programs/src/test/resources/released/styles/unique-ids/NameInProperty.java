// The node keeps its name in a system property, and its count in a thread-local variable.

import glomers.core.message.UniqueIdsVerbs.GenerateOk;
import glomers.core.message.UniqueIdsVerbs.Request;
import glomers.core.runtime.Nodes;

final ThreadLocal<Long> count = new ThreadLocal<>();

void main(String[] options) {
  count.set(0L);
  Nodes.run(
      options,
      Request.class,
      context -> {
        System.setProperty("node.name", context.self());
        return request -> {
          count.set(count.get() + 1);
          context.reply(
              request, new GenerateOk(System.getProperty("node.name") + "-" + count.get()));
        };
      });
}
