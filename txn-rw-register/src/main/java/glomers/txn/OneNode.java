package glomers.txn;

import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.message.TxnVerbs.Operation;
import glomers.core.message.TxnVerbs.Request;
import glomers.core.message.TxnVerbs.Txn;
import glomers.core.message.TxnVerbs.TxnOk;
import glomers.core.node.Context;
import glomers.core.node.Node;
import glomers.txn.registers.RegisterMap;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * Challenge 6a: registers on a single node. The node has one thread and runs each transaction to
 * completion, so it is strictly serializable without any locks.
 *
 * <p>Nothing is replicated, so two such nodes diverge.
 */
final class OneNode implements Node<Request, PeerMessage> {

  final RegisterMap<JsonNode> registers = new RegisterMap<>(value -> value);
  private final Context context;

  OneNode(Context context) {
    this.context = context;
  }

  @Override
  public void onRequest(Message<Request> request) {
    switch (request.body()) {
      case Txn(List<Operation> operations) ->
          context.reply(request, new TxnOk(operations.stream().map(this::execute).toList()));
    }
  }

  private Operation execute(Operation operation) {
    return switch (operation.f()) {
      case READ -> new Operation(operation.f(), operation.key(), registers.read(operation.key()));
      case WRITE -> {
        registers.put(operation.key(), operation.value());
        yield operation;
      }
    };
  }
}
