// Challenge 2: unique IDs. Fill in the TODOs, and check this file with:
//
//   make 2 FILE=practice/MyUniqueIds.java

import glomers.core.message.ErrorCode;
import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.message.UniqueIdsVerbs.*;
import glomers.core.node.*;
import glomers.core.runtime.Nodes;

/** Generates IDs. context.self() is this node's name, and context.members() lists all nodes. */
class MyNode implements Node<Request, PeerMessage> {

  final Context context;

  // TODO: add the node's state. One thread runs all handlers, so it needs no locks.

  MyNode(Context context) {
    this.context = context;
  }

  @Override
  public void onRequest(Message<Request> request) {
    switch (request.body()) {
      // TODO: reply with an ID that no node has returned before, even during a partition:
      // context.reply(request, new GenerateOk(id)), where id is a string.
      case Generate() -> throw todo("generate an ID");
    }
  }
}

/** Returns an exception that makes the node reply with error 10. Delete this method at the end. */
static RequestFailed todo(String what) {
  return new RequestFailed(ErrorCode.NOT_SUPPORTED, "TODO: " + what);
}

void main(String[] options) {
  Nodes.run(options, NodeProgram.of(Request.class, MyNode::new));
}
