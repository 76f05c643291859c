package glomers.txn;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.message.TxnVerbs.Operation;
import glomers.core.message.TxnVerbs.Request;
import glomers.core.message.TxnVerbs.Txn;
import glomers.core.message.TxnVerbs.TxnOk;
import glomers.core.message.WireSize;
import glomers.core.node.Context;
import glomers.core.node.Node;
import glomers.txn.WholeStateNode.State;
import glomers.txn.registers.RegisterMap;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * Causal consistency through state-based replication. Transactions run as in {@link
 * ReadCommittedNode}, but single write sets are never sent. Instead, each node periodically sends
 * all its registers to a random peer, so a write always arrives together with its causes.
 *
 * <p>Tolerates: network faults, pauses, crashes of all nodes but one.
 *
 * <p>Transactions succeed at every node, even during a partition. Reads are causally consistent and
 * see only whole transactions. The nodes converge despite these faults. A crashed node loses the
 * writes that it has not yet sent, so only read committed holds across crashes.
 *
 * <p>Replication stops once the registers exceed 16 MiB, the longest line that a node reads. The
 * nodes also keep sending when nothing has changed.
 */
final class WholeStateNode implements Node<Request, State> {

  /**
   * A last-writer-wins register.
   *
   * @param time the writer's clock at the commit
   * @param writer the incarnation that ran the transaction, which breaks ties
   */
  record Register(
      @JsonProperty(required = true) JsonNode key,
      @JsonProperty(required = true) JsonNode value,
      @JsonProperty(required = true) long time,
      @JsonProperty(required = true) String writer) {

    boolean isAfter(Register other) {
      return time != other.time ? time > other.time : writer.compareTo(other.writer) > 0;
    }

    long wireBytes() {
      return FIELD_BYTES + WireSize.of(key) + WireSize.of(value) + WireSize.of(writer);
    }
  }

  /** All of the sender's registers. */
  @JsonTypeName("state")
  record State(@JsonProperty(required = true) List<Register> registers) implements PeerMessage {}

  private static final Duration INTERVAL = Duration.ofMillis(100);

  /** The length of a register's field names and time in JSON. */
  private static final int FIELD_BYTES = 50;

  /** Leaves room in the line for the other fields of the message. */
  private static final long MAX_STATE_BYTES = WireSize.MAX_LINE_BYTES - 1_000;

  final RegisterMap<Register> registers = new RegisterMap<>(Register::value);
  private final Context context;

  /**
   * A hybrid logical clock: a Lamport clock that never lags behind the wall clock in milliseconds.
   * A plain Lamport clock would restart at 0, and new writes would lose to old ones.
   */
  private long clock;

  WholeStateNode(Context context) {
    this.context = context;
    context.after(INTERVAL, this::gossip);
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
    long time = Math.max(clock + 1, context.wallClockMillis());
    ownWrites.forEach((key, value) -> apply(new Register(key, value, time, context.incarnation())));
    return executed;
  }

  private void apply(Register register) {
    clock = Math.max(clock, register.time());
    registers.merge(register.key(), register, (one, other) -> one.isAfter(other) ? one : other);
  }

  private void gossip() {
    List<String> peers = context.peers();
    if (!peers.isEmpty() && fitsIntoOneMessage()) {
      String peer = peers.get(context.random().nextInt(peers.size()));
      context.send(peer, new State(List.copyOf(registers.values())));
    }
    context.after(INTERVAL, this::gossip);
  }

  private boolean fitsIntoOneMessage() {
    return registers.values().stream().mapToLong(Register::wireBytes).sum() <= MAX_STATE_BYTES;
  }

  @Override
  public void onPeerMessage(Message<State> message) {
    message.body().registers().forEach(this::apply);
  }
}
