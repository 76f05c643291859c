package glomers.txn;

import glomers.core.message.Body;
import glomers.core.message.ListTxnVerbs.Function;
import glomers.core.message.ListTxnVerbs.Operation;
import glomers.core.message.ListTxnVerbs.Request;
import glomers.core.message.ListTxnVerbs.Txn;
import glomers.core.message.ListTxnVerbs.TxnOk;
import glomers.core.message.Message;
import glomers.core.message.TxnVerbs;
import glomers.core.node.Context;
import glomers.core.node.Node;
import glomers.core.node.NodeProgram;
import glomers.core.node.Options;
import glomers.core.testing.ForwardingContext;
import glomers.txn.deltas.DeltaMessage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Implements Maelstrom's {@code txn-list-append} workload on top of {@code deltas}. Each list is
 * the value of a register, and an append rewrites the whole list.
 *
 * <p>On one node, transactions are serial. On several nodes, concurrent appends read the same list
 * and only the later write survives: total availability permits lost updates.
 */
final class ListsInRegisters implements NodeProgram<Request, DeltaMessage> {

  private final NodeProgram<TxnVerbs.Request, DeltaMessage> registers = Txns.deltas();

  @Override
  public Class<Request> requestType() {
    return Request.class;
  }

  @Override
  public Class<DeltaMessage> peerMessageType() {
    return DeltaMessage.class;
  }

  @Override
  public Node<Request, DeltaMessage> create(Context context, Options options) {
    Client client = new Client(context);
    client.node = registers.create(client, options);
    return client;
  }

  /** The wrapped node's only client. The node replies synchronously, so nothing interleaves. */
  private static final class Client extends ForwardingContext
      implements Node<Request, DeltaMessage> {
    private Node<TxnVerbs.Request, DeltaMessage> node;
    private List<TxnVerbs.Operation> answer;

    Client(Context real) {
      super(real);
    }

    @Override
    public void onPeerMessage(Message<DeltaMessage> message) {
      node.onPeerMessage(message);
    }

    @Override
    public void reply(Message<?> request, Body body) {
      if (body instanceof TxnVerbs.TxnOk(List<TxnVerbs.Operation> txn)) {
        answer = txn;
      } else {
        super.reply(request, body);
      }
    }

    private List<TxnVerbs.Operation> ask(List<TxnVerbs.Operation> operations) {
      node.onRequest(new Message<>(self(), self(), new TxnVerbs.Txn(operations)));
      return answer;
    }

    @Override
    public void onRequest(Message<Request> request) {
      switch (request.body()) {
        case Txn(List<Operation> operations) ->
            super.reply(request, new TxnOk(execute(operations)));
      }
    }

    private List<Operation> execute(List<Operation> operations) {
      Map<JsonNode, JsonNode> lists = new HashMap<>();
      ask(operations.stream().map(each -> Txns.r(each.key())).toList())
          .forEach(read -> lists.put(read.key(), read.value()));
      Map<JsonNode, JsonNode> written = new HashMap<>();
      List<Operation> executed = new ArrayList<>();
      for (Operation each : operations) {
        if (each.f() == Function.APPEND) {
          lists.compute(each.key(), (key, list) -> longer(list, each.value()));
          written.put(each.key(), lists.get(each.key()));
          executed.add(each);
        } else {
          executed.add(new Operation(each.f(), each.key(), lists.get(each.key())));
        }
      }
      List<TxnVerbs.Operation> writes = new ArrayList<>();
      written.forEach(
          (key, list) -> writes.add(new TxnVerbs.Operation(TxnVerbs.Function.WRITE, key, list)));
      ask(writes);
      return executed;
    }

    private static ArrayNode longer(JsonNode list, JsonNode element) {
      ArrayNode longer = JsonNodeFactory.instance.arrayNode();
      list.forEach(longer::add);
      return longer.add(element);
    }
  }
}
