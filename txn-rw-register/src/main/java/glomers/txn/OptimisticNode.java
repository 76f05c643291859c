package glomers.txn;

import com.fasterxml.jackson.annotation.JsonTypeName;
import glomers.core.message.ErrorCode;
import glomers.core.message.ErrorReply;
import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.message.Reply;
import glomers.core.message.TxnVerbs.Function;
import glomers.core.message.TxnVerbs.Operation;
import glomers.core.message.TxnVerbs.Request;
import glomers.core.message.TxnVerbs.Txn;
import glomers.core.message.TxnVerbs.TxnOk;
import glomers.core.node.Context;
import glomers.core.node.Node;
import glomers.core.node.RetryPolicy;
import glomers.txn.registers.RegisterMap;
import glomers.txn.registers.ReplyLimit;
import glomers.txn.registers.RunningTransactions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * Challenges 6a to 6c with <em>optimistic concurrency control</em> (Kung and Robinson, "On
 * Optimistic Methods for Concurrency Control", 1981). The node pauses between the operations of a
 * transaction, so concurrent transactions interleave. They take no locks. Instead, each transaction
 * records the versions that it reads, buffers its writes, and validates its reads before it
 * commits.
 *
 * <p>Tolerates: network faults, pauses.
 *
 * <p>Guarantees, with {@link OnConflict#RESTART}: a single node is strictly serializable. A cluster
 * is read committed and totally available, because it replicates write sets as {@link
 * ReadCommittedNode} does.
 *
 * <p>Breaks: validation sees only the writes that have reached this node, so transactions at
 * different nodes can still lose an update. A restarted node does not recover its registers.
 */
final class OptimisticNode implements Node<Request, OptimisticNode.Committed> {

  /** What a transaction does if a register that it has read has changed. */
  enum OnConflict {
    RESTART,
    ABORT,
    /** Commits without validation, which demonstrates lost updates. */
    IGNORE
  }

  /** A register's value, stamped with the Lamport time and the node of the commit that wrote it. */
  record Version(JsonNode key, JsonNode value, long time, String node) {

    boolean isAfter(Version other) {
      return time != other.time ? time > other.time : node.compareTo(other.node) > 0;
    }
  }

  /** Replicates a transaction's write set. */
  @JsonTypeName("committed")
  record Committed(List<Version> versions) implements PeerMessage {}

  @JsonTypeName("committed_ok")
  record CommittedOk() implements Reply {}

  /**
   * One attempt to run a transaction.
   *
   * @param number counts the attempts from 1
   * @param readSet the version that the first read of each key saw; empty if the key had none
   * @param writeSet the buffered writes, which no other transaction can see
   * @param results the operations executed so far, with the values that were read
   */
  private record Attempt(
      Message<Request> request,
      int number,
      Map<JsonNode, Optional<Version>> readSet,
      Map<JsonNode, JsonNode> writeSet,
      List<Operation> results) {

    Attempt(Message<Request> request, int number) {
      this(request, number, new HashMap<>(), new LinkedHashMap<>(), new ArrayList<>());
    }
  }

  /** This attempt runs without pauses and cannot conflict, so no transaction starves. */
  private static final int LAST_ATTEMPT = 4;

  private static final RetryPolicy UNTIL_ACKNOWLEDGED =
      RetryPolicy.forever(Duration.ofMillis(500), Duration.ofSeconds(4));

  final RegisterMap<Version> registers = new RegisterMap<>(Version::value);

  /** The unfinished transactions. Only the memory limit reads this field. */
  final RunningTransactions running = new RunningTransactions();

  private final Context context;
  private final OnConflict onConflict;
  private final Duration pause;

  /** A Lamport clock: at least the time of every version that this node has seen. */
  private long clock;

  OptimisticNode(Context context, OnConflict onConflict, Duration pause) {
    this.context = context;
    this.onConflict = onConflict;
    this.pause = pause;
  }

  @Override
  public void onRequest(Message<Request> request) {
    running.add(request.body());
    run(new Attempt(request, 1));
  }

  /** The read phase: executes the remaining operations, and lets other work run between them. */
  private void run(Attempt attempt) {
    List<Operation> operations = ((Txn) attempt.request().body()).txn();
    List<Operation> results = attempt.results();
    while (results.size() < operations.size()) {
      results.add(execute(attempt, operations.get(results.size())));
      if (results.size() < operations.size() && attempt.number() < LAST_ATTEMPT) {
        context.after(pause, () -> run(attempt));
        return;
      }
    }
    finish(attempt);
  }

  private Operation execute(Attempt attempt, Operation operation) {
    JsonNode key = operation.key();
    if (operation.f() == Function.WRITE) {
      attempt.writeSet().put(key, operation.value());
      return operation;
    }
    if (attempt.writeSet().containsKey(key)) { // reading its own write cannot conflict
      return new Operation(Function.READ, key, attempt.writeSet().get(key));
    }
    // A second read may return a newer value than the first. Validation then fails.
    attempt.readSet().putIfAbsent(key, registers.get(key));
    return new Operation(Function.READ, key, registers.read(key));
  }

  /** Validates and commits without a pause, so that no other commit can come between the two. */
  private void finish(Attempt attempt) {
    if (ReplyLimit.isExceededBy(attempt.results())) {
      reply(attempt, ReplyLimit.refusal().toReply());
    } else if (onConflict == OnConflict.IGNORE || isValid(attempt)) {
      commit(attempt.writeSet());
      reply(attempt, new TxnOk(attempt.results()));
    } else if (onConflict == OnConflict.RESTART) {
      run(new Attempt(attempt.request(), attempt.number() + 1));
    } else {
      reply(attempt, new ErrorReply(ErrorCode.TXN_CONFLICT, "a register changed after its read"));
    }
  }

  /** The validation phase: checks that every version that was read is still the current one. */
  private boolean isValid(Attempt attempt) {
    return attempt.readSet().entrySet().stream()
        .allMatch(read -> registers.get(read.getKey()).equals(read.getValue()));
  }

  /** The write phase: installs all writes under one timestamp, and replicates them. */
  private void commit(Map<JsonNode, JsonNode> writeSet) {
    if (writeSet.isEmpty()) {
      return;
    }
    long time = ++clock;
    List<Version> versions = new ArrayList<>();
    writeSet.forEach((key, value) -> versions.add(new Version(key, value, time, context.self())));
    versions.forEach(this::install);
    Committed committed = new Committed(versions);
    for (String peer : context.peers()) {
      context.call(peer, committed, CommittedOk.class, UNTIL_ACKNOWLEDGED, _ -> {});
    }
  }

  private void reply(Attempt attempt, Reply reply) {
    running.remove(attempt.request().body());
    context.reply(attempt.request(), reply);
  }

  /** Installs a peer's writes without validation: their client already has its reply. */
  @Override
  public void onPeerMessage(Message<Committed> message) {
    message.body().versions().forEach(this::install);
    context.reply(message, new CommittedOk());
  }

  /** Keeps the later of two versions of a register: the last writer wins. */
  private void install(Version version) {
    clock = Math.max(clock, version.time());
    registers.merge(version.key(), version, (one, other) -> one.isAfter(other) ? one : other);
  }
}
