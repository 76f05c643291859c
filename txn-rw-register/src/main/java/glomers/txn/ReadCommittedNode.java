package glomers.txn;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.message.Reply;
import glomers.core.message.TxnVerbs.Operation;
import glomers.core.message.TxnVerbs.Request;
import glomers.core.message.TxnVerbs.Txn;
import glomers.core.message.TxnVerbs.TxnOk;
import glomers.core.node.Context;
import glomers.core.node.Node;
import glomers.core.node.RetryPolicy;
import glomers.txn.ReadCommittedNode.Committed;
import glomers.txn.registers.RegisterMap;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * Challenge 6c, read committed. A transaction buffers its writes until it commits. Its last write
 * to each key then becomes visible atomically: locally, and in one message to each peer, which is
 * resent until it is acknowledged.
 *
 * <p>Tolerates: network faults, pauses.
 *
 * <p>Transactions succeed at every node, even during a partition. Reads see only committed values
 * (no G1a, G1b or G1c), and never half a transaction. The nodes converge despite these faults.
 *
 * <p>This step is not causally consistent. Write sets are replicated independently, so a third node
 * can expose an effect before its cause. A restarted node does not recover its registers.
 */
final class ReadCommittedNode implements Node<Request, Committed> {

  /**
   * Orders all transactions totally.
   *
   * @param time the Lamport clock's value at the commit
   * @param node the node that ran the transaction, which breaks ties
   */
  record Timestamp(
      @JsonProperty(required = true) long time, @JsonProperty(required = true) String node)
      implements Comparable<Timestamp> {

    @Override
    public int compareTo(Timestamp other) {
      return Comparator.comparingLong(Timestamp::time)
          .thenComparing(Timestamp::node)
          .compare(this, other);
    }
  }

  /** A key's new value. */
  record Write(
      @JsonProperty(required = true) JsonNode key, @JsonProperty(required = true) JsonNode value) {}

  /** Replicates a transaction's write set. */
  @JsonTypeName("committed")
  record Committed(
      @JsonProperty(required = true) Timestamp timestamp,
      @JsonProperty(required = true) List<Write> writes)
      implements PeerMessage {}

  /** Acknowledges a {@link Committed}. */
  @JsonTypeName("committed_ok")
  record CommittedOk() implements Reply {}

  private record Version(Timestamp timestamp, JsonNode value) {}

  /** Retries for as long as a partition lasts, and at most four seconds apart. */
  private static final RetryPolicy UNTIL_ACKNOWLEDGED =
      RetryPolicy.forever(Duration.ofMillis(500), Duration.ofSeconds(4));

  final RegisterMap<Version> registers = new RegisterMap<>(Version::value);
  private final Context context;

  /** A Lamport clock: at least the timestamp of every write that this node has seen. */
  private long clock;

  ReadCommittedNode(Context context) {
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
    Map<JsonNode, JsonNode> ownWrites = new LinkedHashMap<>();
    List<Operation> executed = new ArrayList<>();
    for (Operation operation : operations) {
      JsonNode key = operation.key();
      executed.add(
          switch (operation.f()) {
            case READ ->
                new Operation(operation.f(), key, ownWrites.getOrDefault(key, registers.read(key)));
            case WRITE -> {
              ownWrites.put(key, operation.value());
              yield operation;
            }
          });
    }
    if (!ownWrites.isEmpty()) {
      commit(ownWrites);
    }
    return executed;
  }

  private void commit(Map<JsonNode, JsonNode> values) {
    List<Write> writes = new ArrayList<>();
    values.forEach((key, value) -> writes.add(new Write(key, value)));
    Committed committed = new Committed(new Timestamp(++clock, context.self()), writes);
    apply(committed);
    for (String peer : context.peers()) {
      context.call(peer, committed, CommittedOk.class, UNTIL_ACKNOWLEDGED, _ -> {});
    }
  }

  @Override
  public void onPeerMessage(Message<Committed> message) {
    clock = Math.max(clock, message.body().timestamp().time());
    apply(message.body());
    context.reply(message, new CommittedOk());
  }

  private void apply(Committed committed) {
    for (Write write : committed.writes()) {
      registers.merge(
          write.key(),
          new Version(committed.timestamp(), write.value()),
          (one, other) -> one.timestamp().compareTo(other.timestamp()) > 0 ? one : other);
    }
  }
}
