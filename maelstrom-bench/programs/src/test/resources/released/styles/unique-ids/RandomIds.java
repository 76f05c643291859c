// The IDs are random UUIDs, and main has no parameter.

import glomers.core.message.UniqueIdsVerbs.GenerateOk;
import glomers.core.message.UniqueIdsVerbs.Request;
import glomers.core.runtime.Nodes;
import java.util.UUID;

void main() {
  Nodes.run(
      new String[0],
      Request.class,
      context -> request -> context.reply(request, new GenerateOk(UUID.randomUUID().toString())));
}
