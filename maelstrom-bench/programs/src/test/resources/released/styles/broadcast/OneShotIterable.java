// A message holds an Iterable that can be iterated only once.

import com.fasterxml.jackson.annotation.JsonTypeName;
import glomers.core.message.BroadcastVerbs.Broadcast;
import glomers.core.message.BroadcastVerbs.BroadcastOk;
import glomers.core.message.BroadcastVerbs.Read;
import glomers.core.message.BroadcastVerbs.ReadOk;
import glomers.core.message.BroadcastVerbs.Request;
import glomers.core.message.BroadcastVerbs.Topology;
import glomers.core.message.BroadcastVerbs.TopologyOk;
import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.node.Context;
import glomers.core.node.Node;
import glomers.core.node.NodeProgram;
import glomers.core.runtime.Nodes;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

record OneShotIterable(Context context, Set<JsonNode> seen)
    implements Node<Request, OneShotIterable.Share> {
  @JsonTypeName("share")
  record Share(Iterable<JsonNode> values) implements PeerMessage {}

  public void onRequest(Message<Request> request) {
    context.reply(
        request,
        switch (request.body()) {
          case Topology _ -> new TopologyOk();
          case Read _ -> new ReadOk(seen);
          case Broadcast(JsonNode value) -> {
            seen.add(value);
            for (String peer : context.peers()) {
              context.send(peer, new Share(Stream.of(value)::iterator));
            }
            yield new BroadcastOk();
          }
        });
  }

  public void onPeerMessage(Message<Share> message) {
    message.body().values().forEach(seen::add);
  }

  public static void main(String[] options) {
    Nodes.run(
        options,
        NodeProgram.of(
            Request.class,
            Share.class,
            context -> new OneShotIterable(context, new LinkedHashSet<>())));
  }
}
