// Challenge 1: echo. Fill in the TODO, and check this file with:
//
//   make 1 FILE=practice/MyEcho.java

import glomers.core.message.EchoVerbs.*;
import glomers.core.message.ErrorCode;
import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.node.*;
import glomers.core.runtime.Nodes;
import tools.jackson.databind.JsonNode;

/** The runtime replies to init, and then creates this node. */
class MyNode implements Node<Request, PeerMessage> {

  final Context context;

  MyNode(Context context) {
    this.context = context;
  }

  @Override
  public void onRequest(Message<Request> request) {
    switch (request.body()) {
      // TODO: send the value back, with context.reply(request, new EchoOk(...)).
      case Echo(JsonNode echo) -> throw todo("reply to echo");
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
