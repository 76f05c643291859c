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
import glomers.txn.deltas.DeltaMessage.Fetch;
import glomers.txn.deltas.DeltaMessage.Pull;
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
 * <p>{@link Registers} computes and merges deltas, {@link Puller} requests them, and {@link
 * DeltaServer} replies. Only a large delta needs the {@link Downloader}.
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
  private final Context context;
  private final TransactionDelay delay;
  private final DeltaServer server;
  private final Puller puller;
  private final RegisterJournal journal;

  /** Creates a node, and restores its registers from the journal if it has one. */
  public DeltaTxnNode(Context context, Options options) {
    this.context = context;
    Duration perOperation = options.millis("--step-millis", 0, 0);
    delay = new TransactionDelay(context, perOperation, new RunningTransactions());
    DeltaOptions replication = DeltaOptions.parse(options);
    server = new DeltaServer(context, registers, replication.maxMessageBytes());
    puller = new Puller(context, replication, registers, this::merge);
    replies = new ReplyCache(context);
    journal = new RegisterJournal(context, registers, replies);
    puller.start();
  }

  /** Returns a meter for this node's memory limit. */
  public RegisterMeter meter() {
    return new RegisterMeter(registers.current(), delay.waiting(), Optional.of(replies));
  }

  @Override
  public void onRequest(Message<Request> request) {
    switch (request.body()) {
      case Txn txn -> replies.once(request, () -> delay.run(txn, () -> execute(request, txn)));
    }
  }

  /** Runs a transaction to completion, so the transactions of one node are serial. */
  private void execute(Message<Request> request, Txn txn) {
    Map<JsonNode, JsonNode> writes = new LinkedHashMap<>();
    List<Operation> executed = new ArrayList<>();
    for (Operation operation : txn.txn()) {
      JsonNode key = operation.key();
      if (operation.f() == Function.WRITE) {
        writes.put(key, operation.value());
      }
      JsonNode value = writes.getOrDefault(key, registers.read(key));
      executed.add(new Operation(operation.f(), key, value));
    }
    if (ReplyLimit.isExceededBy(executed)) {
      replies.reply(request, ReplyLimit.refusal().toReply());
      return;
    }
    if (!writes.isEmpty()) {
      List<Version> versions =
          registers.commit(context.incarnation(), context.wallClockMillis(), writes);
      journal.appendCommit(versions, request);
      puller.announceVector();
    }
    replies.reply(request, new TxnOk(executed));
    journal.compactIfNeeded();
  }

  @Override
  public void onPeerMessage(Message<DeltaMessage> message) {
    String peer = message.src();
    switch (message.body()) {
      case Pull pull -> {
        context.reply(message, server.onPull(peer, pull));
        puller.pullBackIfBehind(peer, pull.known());
      }
      case Fetch fetch -> context.reply(message, server.onFetch(peer, fetch));
    }
  }

  /**
   * Merges a whole delta between two transactions, so that none of them sees only a part. The delta
   * omits what this node had when it pulled. The node still has all that, because the runtime drops
   * replies to the pulls of an earlier incarnation.
   */
  private void merge(Delta delta) {
    if (registers.known().covers(delta.known())) {
      return;
    }
    registers.merge(delta);
    // Remote writes are persisted too: a local write that depends on them must not outlive them.
    journal.appendDelta(delta);
    puller.announceVector();
    journal.compactIfNeeded();
  }

  @Override
  public Optional<String> waitsFor() {
    return puller.isIdle() ? Optional.empty() : Optional.of("a delta from a peer");
  }
}
