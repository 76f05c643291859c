// Challenge 3: broadcast. Fill in the TODOs, and check this file with each of 3a to 3e:
//
//   make 3a FILE=practice/MyBroadcast.java
//
// A passing check compares your metrics with those of our last step, hub, which goes beyond the
// course and is tuned separately for 3d and 3e. Your solution does not have to match them.
//
// The context offers:
//
//   context.self(), context.peers()           this node's name, and a List of the others' names
//   context.members()                         a List of all names, in the same order on every node
//   context.incarnation()                     a string that is unique to this node and this start
//   context.random()                          the node's RandomGenerator
//   context.reply(request, reply)             replies to a client or to a peer
//   context.send(peer, message)               sends a message once; the network may drop it
//   context.after(Duration.ofSeconds(1), () -> ...)   sets a timer that fires once
//   context.call(peer, message, ForwardOk.class, UNTIL_ACKNOWLEDGED, result -> ...)
//                                             resends a message until the peer replies;
//                                             the result is Answered(reply) or Failed(error),
//                                             and _ -> {} ignores it
//
// To repeat an action, call it in the constructor, and let it set its own timer.
//
// A handler's argument has the content in body(), and the sender's name in src().
// A message's fields may be numbers, strings, JsonNodes, records, lists, and maps with string keys.
//
// One thread runs the node, so a handler must not wait for a reply: continue in
// a callback instead. Once the node runs, System.out goes to its log.

import com.fasterxml.jackson.annotation.JsonTypeName;
import glomers.core.message.BroadcastVerbs.*;
import glomers.core.message.ErrorCode;
import glomers.core.message.ErrorReply;
import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.message.Reply;
import glomers.core.node.*;
import glomers.core.node.CallResult.*;
import glomers.core.runtime.Nodes;
import java.time.Duration;
import java.util.*;
import tools.jackson.databind.JsonNode;

/** The messages between nodes. Change their fields, or add records, as your protocol requires. */
sealed interface Protocol extends PeerMessage {}

/** Passes a value to another node. */
@JsonTypeName("forward")
record Forward(JsonNode value) implements Protocol {}

@JsonTypeName("forward_ok")
record ForwardOk() implements Reply {}

/**
 * Resends a message until its reply arrives. The first wait is 250 to 500 ms, which is longer than
 * a round trip in 3d. The wait then doubles, to at most 2 s.
 */
static final RetryPolicy UNTIL_ACKNOWLEDGED =
    RetryPolicy.forever(Duration.ofMillis(500), Duration.ofSeconds(2));

class MyNode implements Node<Request, Protocol> {

  final Context context;

  // TODO: add the node's state, such as a Set<JsonNode>. One thread runs all handlers, so the state
  // needs no locks.

  MyNode(Context context) {
    this.context = context;
  }

  @Override
  public void onRequest(Message<Request> request) {
    switch (request.body()) {
      // This ignores the suggested neighbors. To use them, write case Topology(var topology), and
      // call topology.get(context.self()).
      case Topology _ -> context.reply(request, new TopologyOk());

      // TODO (3a): store the value, and reply with new BroadcastOk().
      // TODO (3b): pass the value on to the other nodes.
      // TODO (3c): make sure that it arrives, although a partition may drop messages.
      // TODO (3d, 3e): send fewer messages, and let each value travel fewer hops.
      case Broadcast(JsonNode value) -> throw todo("store a value");

      // TODO (3a): reply with new ReadOk(values), where values is a collection of JsonNode.
      case Read() -> throw todo("return all values");
    }
  }

  @Override
  public void onPeerMessage(Message<Protocol> message) {
    switch (message.body()) {
      // TODO (3b): store the value. If the sender uses context.call, reply with new ForwardOk().
      case Forward(JsonNode value) -> throw todo("receive a value from a peer");
    }
  }
}

/** Returns an exception that makes the node reply with error 10. Delete this method at the end. */
static RequestFailed todo(String what) {
  return new RequestFailed(ErrorCode.NOT_SUPPORTED, "TODO: " + what);
}

void main(String[] options) {
  Nodes.run(options, NodeProgram.of(Request.class, Protocol.class, MyNode::new));
}
