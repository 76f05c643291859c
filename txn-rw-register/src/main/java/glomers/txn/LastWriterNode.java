package glomers.txn;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.message.TxnVerbs.Operation;
import glomers.core.message.TxnVerbs.Request;
import glomers.core.message.TxnVerbs.Txn;
import glomers.core.message.TxnVerbs.TxnOk;
import glomers.core.node.Context;
import glomers.core.node.Node;
import glomers.txn.LastWriterNode.Written;
import glomers.txn.registers.RegisterMap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * Last-writer-wins registers. Every write is sent once to all other nodes, and the write with the
 * highest timestamp wins regardless of the order of arrival. Nodes that have received the same
 * writes therefore hold the same values, and delayed or duplicated messages are harmless.
 *
 * <p>A lost message is never resent, so the nodes diverge permanently after a partition.
 */
final class LastWriterNode implements Node<Request, Written> {

  /**
   * Orders all writes totally.
   *
   * @param time the Lamport clock's value when the transaction began
   * @param node the node that ran the transaction, which breaks ties
   * @param step the write's index in its transaction
   */
  record Timestamp(
      @JsonProperty(required = true) long time,
      @JsonProperty(required = true) String node,
      @JsonProperty(required = true) int step)
      implements Comparable<Timestamp> {

    @Override
    public int compareTo(Timestamp other) {
      return Comparator.comparingLong(Timestamp::time)
          .thenComparing(Timestamp::node)
          .thenComparingInt(Timestamp::step)
          .compare(this, other);
    }
  }

  /** Replicates one write. */
  @JsonTypeName("written")
  record Written(
      @JsonProperty(required = true) Timestamp timestamp,
      @JsonProperty(required = true) JsonNode key,
      @JsonProperty(required = true) JsonNode value)
      implements PeerMessage {}

  final RegisterMap<Written> registers = new RegisterMap<>(Written::value);
  private final Context context;

  /** A Lamport clock: at least the timestamp of every write that this node has seen. */
  private long clock;

  LastWriterNode(Context context) {
    this.context = context;
  }

  @Override
  public void onRequest(Message<Request> request) {
    switch (request.body()) {
      case Txn(List<Operation> operations) ->
          context.reply(request, new TxnOk(execute(operations)));
    }
  }

  private List<Operation> execute(List<Operation> operations) {
    // All writes of a transaction share one clock value. Otherwise two concurrent transactions that
    // both write x and y could each win one key, which is a write cycle (G0).
    clock++;
    List<Operation> executed = new ArrayList<>();
    for (Operation operation : operations) {
      executed.add(
          switch (operation.f()) {
            case READ ->
                new Operation(operation.f(), operation.key(), registers.read(operation.key()));
            case WRITE -> {
              Timestamp timestamp = new Timestamp(clock, context.self(), executed.size());
              Written written = new Written(timestamp, operation.key(), operation.value());
              apply(written);
              context.peers().forEach(peer -> context.send(peer, written));
              yield operation;
            }
          });
    }
    return executed;
  }

  @Override
  public void onPeerMessage(Message<Written> message) {
    clock = Math.max(clock, message.body().timestamp().time());
    apply(message.body());
  }

  private void apply(Written written) {
    registers.merge(
        written.key(),
        written,
        (one, other) -> one.timestamp().compareTo(other.timestamp()) > 0 ? one : other);
  }
}
