// The node passes the client's own request on to its peers.

import glomers.core.message.BroadcastVerbs.Broadcast;
import glomers.core.message.BroadcastVerbs.BroadcastOk;
import glomers.core.message.BroadcastVerbs.Read;
import glomers.core.message.BroadcastVerbs.ReadOk;
import glomers.core.message.BroadcastVerbs.Request;
import glomers.core.message.BroadcastVerbs.TopologyOk;
import glomers.core.message.Message;
import glomers.core.node.Context;
import glomers.core.runtime.Nodes;
import java.util.LinkedHashSet;
import java.util.Set;
import tools.jackson.databind.JsonNode;

final Set<JsonNode> seen = new LinkedHashSet<>();

void handle(Context context, Message<Request> request) {
  if (request.body() instanceof Broadcast broadcast) {
    if (seen.add(broadcast.message())) {
      context.peers().forEach(peer -> context.send(peer, broadcast));
    }
    context.reply(request, new BroadcastOk());
  } else if (request.body() instanceof Read) {
    context.reply(request, new ReadOk(seen));
  } else {
    context.reply(request, new TopologyOk());
  }
}

void main(String[] options) {
  Nodes.run(options, Request.class, context -> request -> handle(context, request));
}
