package glomers.txn.registers;

import glomers.core.message.TxnVerbs.Function;
import glomers.core.message.TxnVerbs.Operation;
import glomers.core.message.TxnVerbs.Request;
import glomers.core.message.TxnVerbs.Txn;
import glomers.core.node.MemoryLimit;
import glomers.core.node.ReplyCache;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import tools.jackson.databind.JsonNode;

/**
 * Measures a node's registers for its {@link MemoryLimit}. A transaction's writes must fit into the
 * heap, and its reply into one line.
 */
public final class RegisterMeter implements MemoryLimit.Meter<Request> {

  private final RegisterMap<?> registers;
  private final LongSupplier runningBytes;
  private final Optional<ReplyCache> replies;

  /** Creates a meter. The writes of the {@code running} transactions count before they commit. */
  public RegisterMeter(
      RegisterMap<?> registers, RunningTransactions running, Optional<ReplyCache> replies) {
    this(registers, running::heapBytes, replies);
  }

  /**
   * Creates a meter that visits all {@code running} transactions each time, so they must be few.
   */
  public RegisterMeter(
      RegisterMap<?> registers, Collection<Request> running, Optional<ReplyCache> replies) {
    this(
        registers,
        () -> running.stream().mapToLong(RunningTransactions::heapBytesOf).sum(),
        replies);
  }

  private RegisterMeter(
      RegisterMap<?> registers, LongSupplier runningBytes, Optional<ReplyCache> replies) {
    this.registers = registers;
    this.runningBytes = runningBytes;
    this.replies = replies;
  }

  @Override
  public long heapBytes() {
    return registers.heapBytes() + runningBytes.getAsLong();
  }

  @Override
  public boolean hasIndependentWriters() {
    return true;
  }

  @Override
  public Optional<ReplyCache> replies() {
    return replies;
  }

  @Override
  public OptionalLong growthBytes(Request request) {
    Map<JsonNode, Long> growthByKey = new HashMap<>();
    for (Operation operation : operationsOf(request)) {
      if (operation.f() == Function.WRITE) {
        growthByKey.put(operation.key(), registers.growthBytes(operation.key(), operation.value()));
      }
    }
    return growthByKey.values().stream().mapToLong(Long::longValue).reduce(Long::sum);
  }

  @Override
  public void checkOtherLimits(Request request) {
    Map<JsonNode, JsonNode> writes = new HashMap<>();
    List<Operation> results = new ArrayList<>();
    for (Operation operation : operationsOf(request)) {
      JsonNode key = operation.key();
      if (operation.f() == Function.WRITE) {
        writes.put(key, operation.value());
      }
      results.add(new Operation(operation.f(), key, writes.getOrDefault(key, registers.read(key))));
    }
    if (ReplyLimit.isExceededBy(results)) {
      throw ReplyLimit.refusal();
    }
  }

  static List<Operation> operationsOf(Request request) {
    return switch (request) {
      case Txn(List<Operation> operations) -> operations;
    };
  }
}
