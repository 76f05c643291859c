import glomers.core.message.UniqueIdsVerbs.*;
import glomers.core.node.*;
import glomers.core.node.Promises.*;
import glomers.core.runtime.*;

Node<Request, glomers.core.message.PeerMessage> counting(Context context, String name) {
  long[] count = {0};
  return request -> context.reply(request, new GenerateOk(name + "-" + count[0]++));
}

void main(String[] options) {
  Nodes.run(options,
      new Step("plain", NodeProgram.of(Request.class, context -> counting(context, context.self()))),
      new Step("better", NodeProgram.of(Request.class, context -> counting(context, context.incarnation()))
          .promising(Promises.DEFAULTS.toleratingStandardFaults().underKills(Down.ALL, Durability.CLUSTER))));
}
