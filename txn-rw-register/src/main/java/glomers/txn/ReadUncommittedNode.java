package glomers.txn;

import com.fasterxml.jackson.annotation.JsonTypeName;
import glomers.core.message.Message;
import glomers.core.message.Reply;
import glomers.core.message.TxnVerbs.Operation;
import glomers.core.message.TxnVerbs.Request;
import glomers.core.message.TxnVerbs.Txn;
import glomers.core.message.TxnVerbs.TxnOk;
import glomers.core.node.Context;
import glomers.core.node.Node;
import glomers.core.node.RetryPolicy;
import glomers.txn.LastWriterNode.Timestamp;
import glomers.txn.LastWriterNode.Written;
import glomers.txn.registers.RegisterMap;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Challenge 6b, read uncommitted: {@link LastWriterNode} with at-least-once delivery. Each write is
 * resent until the peer acknowledges it. Applying a write is idempotent, so duplicates are
 * harmless.
 *
 * <p>Tolerates: network faults, pauses.
 *
 * <p>Transactions succeed at every node, even during a partition. Any two transactions are ordered
 * the same way on all keys that both write (no G0). The nodes converge despite these faults.
 *
 * <p>This step is not read committed. Each write travels in its own message, so another node can
 * expose half a transaction, or a value that the same transaction overwrites (G1b, an intermediate
 * read). A restarted node does not recover its registers.
 */
final class ReadUncommittedNode implements Node<Request, Written> {

  /** Acknowledges a {@link Written}. */
  @JsonTypeName("written_ok")
  record WrittenOk() implements Reply {}

  /** Retries for as long as a partition lasts, and at most four seconds apart. */
  private static final RetryPolicy UNTIL_ACKNOWLEDGED =
      RetryPolicy.forever(Duration.ofMillis(500), Duration.ofSeconds(4));

  final RegisterMap<Written> registers = new RegisterMap<>(Written::value);
  private final Context context;

  /** A Lamport clock: at least the timestamp of every write that this node has seen. */
  private long clock;

  ReadUncommittedNode(Context context) {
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
              replicate(written);
              yield operation;
            }
          });
    }
    return executed;
  }

  private void replicate(Written written) {
    for (String peer : context.peers()) {
      context.call(peer, written, WrittenOk.class, UNTIL_ACKNOWLEDGED, _ -> {});
    }
  }

  @Override
  public void onPeerMessage(Message<Written> message) {
    clock = Math.max(clock, message.body().timestamp().time());
    apply(message.body());
    context.reply(message, new WrittenOk());
  }

  private void apply(Written written) {
    registers.merge(
        written.key(),
        written,
        (one, other) -> one.timestamp().compareTo(other.timestamp()) > 0 ? one : other);
  }
}
