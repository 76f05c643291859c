// Challenge 6: transactions. Fill in the TODOs, and check this file with each of 6a to 6c:
//
//   make 6a FILE=practice/MyTransactions.java
//
// A passing check compares your metrics with those of our last step, which goes beyond the course.
// Your solution does not have to match them.
//
// The context offers:
//
//   context.self(), context.peers()           this node's name, and the other nodes' names
//   context.members()                         all nodes' names, in the same order on every node
//   context.incarnation()                     a string that is unique to this node and this start
//   context.random()                          the node's RandomGenerator
//   context.reply(request, reply)             replies to a client or to a peer
//   context.send(peer, message)               sends a message once; the network may drop it
//   context.after(Duration.ofSeconds(1), () -> ...)   sets a timer that fires once
//   context.call(peer, message, ReplicateOk.class, UNTIL_ACKNOWLEDGED, result -> ...)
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
import glomers.core.message.ErrorCode;
import glomers.core.message.ErrorReply;
import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.message.Reply;
import glomers.core.message.TxnVerbs.*;
import glomers.core.message.TxnVerbs.Function;
import glomers.core.node.*;
import glomers.core.node.CallResult.*;
import glomers.core.runtime.Nodes;
import java.time.Duration;
import java.util.*;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;

/** The messages between nodes. Change their fields, or add records, as your protocol requires. */
sealed interface Protocol extends PeerMessage {}

/** Copies a transaction's writes to another node. In 6b, add a timestamp that orders them. */
@JsonTypeName("replicate")
record Replicate(List<Operation> writes) implements Protocol {}

@JsonTypeName("replicate_ok")
record ReplicateOk() implements Reply {}

/** Resends a message until its reply arrives. The wait doubles, from up to 300 ms to up to 1 s. */
static final RetryPolicy UNTIL_ACKNOWLEDGED =
    RetryPolicy.forever(Duration.ofMillis(300), Duration.ofSeconds(1));

class MyNode implements Node<Request, Protocol> {

  final Context context;

  // TODO: add the node's state. One thread runs all handlers, so it needs no locks.

  MyNode(Context context) {
    this.context = context;
  }

  @Override
  public void onRequest(Message<Request> request) {
    switch (request.body()) {
      // TODO (6b): replicate the writes, so that all nodes agree on the last write to each key.
      // TODO (6c): never expose a value that its own transaction overwrites.
      case Txn(List<Operation> operations) ->
          context.reply(request, new TxnOk(operations.stream().map(this::execute).toList()));
    }
  }

  Operation execute(Operation operation) {
    if (operation.f() == Function.WRITE) {
      // TODO (6a): store operation.value() under operation.key(), and return the operation.
      // Both are JsonNodes, which work as keys of a HashMap. Such a map cannot be sent or stored,
      // so use a list of records for that. Use the keys that you receive: a LongNode.valueOf(7) of
      // your own arrives at a peer as an IntNode, which is not equal to it.
      throw todo("write a register");
    }
    // TODO (6a): return new Operation(operation.f(), operation.key(), value). A register that has
    // never been written has the value NullNode.getInstance().
    throw todo("read a register");
  }

  @Override
  public void onPeerMessage(Message<Protocol> message) {
    switch (message.body()) {
      // TODO (6b): apply the writes. If the sender uses context.call, reply with new ReplicateOk().
      case Replicate(List<Operation> writes) -> throw todo("apply a peer's writes");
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
