import glomers.core.message.Message;
import glomers.core.message.UniqueIdsVerbs.*;
import glomers.core.node.Node;
import glomers.core.runtime.Nodes;

/** Challenge 2, the obvious way: the node's name plus a counter. */
void main(String[] options) {
  Nodes.run(options, Request.class, context -> new Node<>() {
    long count = 0;

    public void onRequest(Message<Request> request) {
      context.reply(request, new GenerateOk(context.self() + "-" + count++));
    }
  });
}
