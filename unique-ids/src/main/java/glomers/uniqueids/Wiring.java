package glomers.uniqueids;

import glomers.core.message.PeerMessage;
import glomers.core.message.UniqueIdsVerbs.Request;
import glomers.core.node.Context;
import glomers.core.node.NodeProgram;
import java.util.function.Function;

/** Turns each step's node into a program. These nodes need no options and no memory limit. */
final class Wiring {

  private Wiring() {}

  static NodeProgram<Request, PeerMessage> counting(Function<Context, CountingNode> newNode) {
    return NodeProgram.of(Request.class, newNode::apply).promising(Guarantees.counting());
  }

  static NodeProgram<Request, PeerMessage> incarnation(Function<Context, IncarnationNode> newNode) {
    return NodeProgram.of(Request.class, newNode::apply).promising(Guarantees.incarnation());
  }
}
