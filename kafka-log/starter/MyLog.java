// Challenge 5: Kafka-style log. Fill in the TODOs, and check this file with each of 5a to 5c:
//
//   make 5a FILE=practice/MyLog.java
//
// A passing check compares your metrics with those of our last step, which goes beyond the course.
// Your solution does not have to match them.
//
// The context offers:
//
//   context.self(), context.peers()           this node's name, and the other nodes' names
//   context.members()                         all nodes' names, in the same order on every node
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
import glomers.core.message.KafkaVerbs;
import glomers.core.message.KafkaVerbs.*;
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
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.LongNode;

/** The messages between nodes. Change their fields, or add records, as your protocol requires. */
sealed interface Protocol extends PeerMessage {}

/** Copies a stored message to another node. */
@JsonTypeName("replicate")
record Replicate(String key, long offset, JsonNode msg) implements Protocol {}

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

  // To keep the logs in Maelstrom's store instead of sending messages between nodes, use
  // new KeyValueStore<>(context, KeyValueStore.LINEARIZABLE, JsonNode.class).
  // Each outcome is Unknown(ErrorReply error) if the store did not reply, and otherwise:
  //
  //   store.read(key, outcome -> ...)                     Known(Optional<JsonNode> value)
  //   store.write(key, value, outcome -> ...)             Known(Boolean isWritten)
  //   store.compareAndSet(key, from, to, outcome -> ...)  Known(Boolean isSet)
  //
  // A read of a missing key gives an empty Optional. Pass the Optional that you have read as from;
  // if it is empty, compareAndSet creates the key.
  //
  // JsonNodeFactory.instance.arrayNode() creates an ArrayNode, and LongNode.valueOf(7) a number.
  // Read them with size(), get(index) and longValue(). Compare numbers by longValue(), because that
  // LongNode comes back as an IntNode, which is not equal to it.
  //
  // A client's request that you forward arrives in the peer's onRequest:
  //
  //   context.call(peer, request.body(), KafkaVerbs.Reply.class, RetryPolicy.once(timeout),
  //       result -> context.reply(request, result.replyOrTimeout()))
  //
  // A retry of that call could append twice. To retry safely, send a message of your own that
  // includes RequestId.orRandom(request, context), and let the receiver deduplicate by that ID.

  @Override
  public void onRequest(Message<Request> request) {
    switch (request.body()) {
      // TODO (5a): append the message to the key's log, and reply with new SendOk(offset).
      // TODO (5b): make sure that two nodes never assign the same offset of a key.
      // TODO (5c): send fewer messages.
      case Send(String key, JsonNode msg) -> throw todo("append a message");

      // TODO (5a): reply with new PollOk(found). The map has a list of new OffsetMessage(offset,
      // msg) for each key, from the requested offset on. You may omit keys without messages.
      case Poll(Map<String, Long> from) -> throw todo("return messages");

      // TODO (5a): remember each key's highest offset, and reply with new CommitOffsetsOk().
      case CommitOffsets(Map<String, Long> offsets) -> throw todo("commit offsets");

      // TODO (5a): reply with new ListCommittedOffsetsOk(offsets). Omit keys without an offset.
      case ListCommittedOffsets(List<String> keys) -> throw todo("list committed offsets");
    }
  }

  @Override
  public void onPeerMessage(Message<Protocol> message) {
    switch (message.body()) {
      // TODO (5b): handle your protocol's messages, unless you use Maelstrom's store.
      // If the sender uses context.call, reply with new ReplicateOk().
      case Replicate(String key, long offset, JsonNode msg) -> throw todo("store a peer's message");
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
