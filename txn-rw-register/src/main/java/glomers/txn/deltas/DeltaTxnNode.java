package glomers.txn.deltas;

import glomers.core.message.Message;
import glomers.core.message.TxnVerbs.Function;
import glomers.core.message.TxnVerbs.Operation;
import glomers.core.message.TxnVerbs.Request;
import glomers.core.message.TxnVerbs.Txn;
import glomers.core.message.TxnVerbs.TxnOk;
import glomers.core.node.Context;
import glomers.core.node.Node;
import glomers.core.node.Options;
import glomers.core.node.ReplyCache;
import glomers.txn.registers.RegisterMeter;
import glomers.txn.registers.ReplyLimit;
import glomers.txn.registers.RunningTransactions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * Causal consistency through delta-state replication (Almeida, Shoker and Baquero, "Delta State
 * Replicated Data Types", 2018). A node sends its version vector to a peer, which replies with the
 * versions that the vector does not cover. Merging that delta atomically has the same effect as
 * merging the peer's whole state, so a write always becomes visible together with its causes.
 *
 * <p>Tolerates: network faults, one-way partitions, pauses, clock faults, retries at the same node,
 * crashes of all nodes but one.
 *
 * <p>Transactions succeed at every node, even during a partition. Reads are causally consistent and
 * see only whole transactions. The nodes converge and then stop sending, despite these faults.
 * Without a disk, a crashed node loses the writes that no peer has pulled yet, so only read
 * committed holds across crashes.
 */
public final class DeltaTxnNode implements Node<Request, DeltaMessage> {

  private final Registers registers = new Registers();
  private final ReplyCache replies;

  /** The transactions that {@code --step-millis} has delayed. */
  private final RunningTransactions delayed = new RunningTransactions();

  private final Context context;
  private final Duration operationDelay;
  private final DeltaTransport transport;
  private final RegisterJournal journal;

  /** Creates a node, and restores its registers from the journal if it has one. */
  public DeltaTxnNode(Context context, Options options) {
    this.context = context;
    operationDelay = options.millis("--step-millis", 0, 0);
    transport = new DeltaTransport(context, options, registers, this::merge);
    replies = new ReplyCache(context);
    journal = new RegisterJournal(context, registers, replies);
    // An empty commit puts this incarnation into the vector. Peers then notice the restart.
    registers.commit(context.incarnation(), context.wallClockMillis(), Map.of());
    transport.onVectorAdvanced();
  }

  /** Returns a meter for this node's memory limit. */
  public RegisterMeter meter() {
    return new RegisterMeter(registers.current(), delayed, Optional.of(replies));
  }

  @Override
  public void onRequest(Message<Request> request) {
    switch (request.body()) {
      case Txn(List<Operation> operations) ->
          replies.once(request, () -> begin(request, operations));
    }
  }

  private void begin(Message<Request> request, List<Operation> operations) {
    if (operationDelay.isZero()) {
      execute(request, operations);
    } else {
      Duration delay = operationDelay.multipliedBy(Math.max(0, operations.size() - 1));
      delayed.add(request.body());
      context.after(
          delay,
          () -> {
            delayed.remove(request.body());
            execute(request, operations);
          });
    }
  }

  /** Runs a transaction to completion, so the transactions of one node are serial. */
  private void execute(Message<Request> request, List<Operation> operations) {
    Map<JsonNode, JsonNode> writes = new LinkedHashMap<>();
    List<Operation> executed = new ArrayList<>();
    for (Operation operation : operations) {
      JsonNode key = operation.key();
      if (operation.f() == Function.WRITE) {
        writes.put(key, operation.value());
      }
      JsonNode value = writes.getOrDefault(key, registers.read(key));
      executed.add(new Operation(operation.f(), key, value));
    }
    if (!operationDelay.isZero() && ReplyLimit.isExceededBy(executed)) {
      replies.reply(request, ReplyLimit.refusal().toReply());
      return;
    }
    if (!writes.isEmpty()) {
      List<Version> versions =
          registers.commit(context.incarnation(), context.wallClockMillis(), writes);
      journal.appendCommit(versions, request);
      transport.onVectorAdvanced();
    }
    replies.reply(request, new TxnOk(executed));
    journal.compactIfNeeded();
  }

  @Override
  public void onPeerMessage(Message<DeltaMessage> message) {
    transport.onMessage(message.src(), message.body());
  }

  /** Merges a whole delta between two transactions, so that none of them sees only a part. */
  private void merge(Delta delta) {
    // Remote writes are persisted too: a local write that depends on them must not outlive them.
    journal.appendDelta(registers.merge(delta));
    transport.onVectorAdvanced();
    journal.compactIfNeeded();
  }

  @Override
  public Optional<String> waitsFor() {
    return transport.hasConverged()
        ? Optional.empty()
        : Optional.of("its peers to reach the same version vector");
  }
}
