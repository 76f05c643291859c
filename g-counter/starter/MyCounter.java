// Challenge 4: grow-only counter. Fill in the TODOs, and check this file with:
//
//   make 4 FILE=practice/MyCounter.java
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
//   context.call(peer, message, StateOk.class, UNTIL_ACKNOWLEDGED, result -> ...)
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
import glomers.core.message.CounterVerbs.*;
import glomers.core.message.ErrorCode;
import glomers.core.message.ErrorReply;
import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.message.Reply;
import glomers.core.node.*;
import glomers.core.node.CallResult.*;
import glomers.core.node.KeyValueStore.Outcome;
import glomers.core.node.KeyValueStore.Outcome.*;
import glomers.core.runtime.Nodes;
import java.time.Duration;
import java.util.*;

/** The messages between nodes. Change their fields, or add records, as your protocol requires. */
sealed interface Protocol extends PeerMessage {}

/** Sends counts to another node. */
@JsonTypeName("state")
record State(Map<String, Long> counts) implements Protocol {}

@JsonTypeName("state_ok")
record StateOk() implements Reply {}

/** Resends a message until its reply arrives. The wait doubles, from up to 300 ms to up to 1 s. */
static final RetryPolicy UNTIL_ACKNOWLEDGED =
    RetryPolicy.forever(Duration.ofMillis(300), Duration.ofSeconds(1));

class MyNode implements Node<Request, Protocol> {

  final Context context;

  // TODO: add the node's state. One thread runs all handlers, so it needs no locks.
  // A map from node names to counts is enough. To use the lesson's class instead, import
  // glomers.core.crdt.GCounter.

  MyNode(Context context) {
    this.context = context;
  }

  // To keep the sum in Maelstrom's store instead of sending messages between nodes, use
  // new KeyValueStore<>(context, KeyValueStore.SEQUENTIAL, StampedSum.class), and declare
  // record StampedSum(long sum, String stamp) {}. The lesson explains why the sum needs a stamp.
  // Each outcome is Unknown(ErrorReply error) if the store did not reply, and otherwise:
  //
  //   store.read(key, outcome -> ...)                     Known(Optional<StampedSum> value)
  //   store.write(key, value, outcome -> ...)             Known(Boolean isWritten)
  //   store.compareAndSet(key, from, to, outcome -> ...)  Known(Boolean isSet)
  //
  // A read of a missing key gives an empty Optional. Pass the Optional that you have read as from;
  // if it is empty, compareAndSet creates the key.

  @Override
  public void onRequest(Message<Request> request) {
    switch (request.body()) {
      // TODO: count the delta, and reply with new AddOk(). Every node must count it eventually.
      case Add(long delta) -> throw todo("add to the counter");

      // TODO: reply with new ReadOk(sum).
      case Read() -> throw todo("read the counter");
    }
  }

  @Override
  public void onPeerMessage(Message<Protocol> message) {
    switch (message.body()) {
      // TODO: merge the peer's counts. The message may be late, or a duplicate.
      // If the sender uses context.call, reply with new StateOk().
      case State(Map<String, Long> counts) -> throw todo("merge a peer's state");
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
