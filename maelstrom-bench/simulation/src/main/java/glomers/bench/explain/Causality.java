package glomers.bench.explain;

import static glomers.bench.text.PlainText.format;

import glomers.bench.history.Operation;
import glomers.bench.network.Packet;
import glomers.bench.network.TracedMessage;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import tools.jackson.databind.JsonNode;

/**
 * Finds a broadcast value that a node returned although no chain of messages could have carried the
 * value to that node. The workload's values are 0, 1, 2 and so on, so a node that confuses values
 * with indexes can pass the checker. This test uses only the happens-before relation (Lamport,
 * 1978), and therefore works however the nodes encode values.
 */
final class Causality {

  /** A tolerance for Maelstrom's own journals, whose timestamps are not precisely aligned. */
  private static final long SLACK_NANOS = 50_000_000;

  private record Delivery(long nanos, String dest, Map<String, Long> clock) {}

  /**
   * For each node, a vector clock: the time of each other node's latest event that could have
   * affected it.
   */
  private final Map<String, Map<String, Long>> clocks = new HashMap<>();

  private final PriorityQueue<Delivery> inFlight =
      new PriorityQueue<>(Comparator.comparingLong(Delivery::nanos));
  private final List<TracedMessage> messages;
  private int next;

  private Causality(List<TracedMessage> messages) {
    this.messages = messages;
  }

  static Optional<String> valueWithoutPath(RecordQueries run) {
    Map<JsonNode, Operation> writes = new HashMap<>();
    run.succeeded("broadcast").forEach(write -> writes.put(write.input(), write));
    // Skip runs without faults. In those, a chain of messages connects any two nodes almost at
    // once, so this test would find nothing.
    if (writes.isEmpty()
        || !run.record().isDisturbed()
        || !run.isComplete()
        || hasRoamingClient(run)
        || run.hasForgedSenders()) {
      return Optional.empty();
    }
    Causality causality = new Causality(run.record().messages());
    for (Operation read :
        run.succeeded("read")
            .sorted(Comparator.comparingLong(Operation::completedNanos))
            .toList()) {
      causality.advanceTo(read.completedNanos() + SLACK_NANOS);
      Map<String, Long> clock = causality.clock(read.node());
      for (JsonNode value : read.output()) {
        Operation write = writes.get(value);
        if (write != null
            && !write.node().equals(read.node())
            && clock.getOrDefault(write.node(), Long.MIN_VALUE)
                < write.invokedNanos() - SLACK_NANOS) {
          return Optional.of(
              format(
                  "%s returned value %s at %s, although no chain of messages had reached it from %s since a client broadcast that value there at %s. To use values that cannot be guessed, test with --value-bytes 16.",
                  read.node(), value, read.ended(), write.node(), write.began()));
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Returns whether a client sent requests to more than one node. If so, a value may have entered
   * the cluster at several nodes.
   */
  private static boolean hasRoamingClient(RecordQueries run) {
    Map<String, String> nodeByClient = new HashMap<>();
    return run.record().messages().stream()
        .filter(one -> Packet.isClient(one.sender()))
        .anyMatch(
            one -> !nodeByClient.computeIfAbsent(one.sender(), _ -> one.dest()).equals(one.dest()));
  }

  private Map<String, Long> clock(String node) {
    return clocks.computeIfAbsent(node, _ -> new HashMap<>());
  }

  private void advanceTo(long nanos) {
    for (; next < messages.size() && messages.get(next).sentNanos() <= nanos; next++) {
      TracedMessage message = messages.get(next);
      if (message.hasArrived() && !message.involvesClient()) {
        deliverUntil(message.sentNanos());
        Map<String, Long> clock = new HashMap<>(clock(message.sender()));
        clock.put(message.sender(), message.sentNanos());
        inFlight.add(new Delivery(message.endNanos(), message.dest(), clock));
      }
    }
    deliverUntil(nanos);
  }

  private void deliverUntil(long nanos) {
    while (!inFlight.isEmpty() && inFlight.peek().nanos() <= nanos) {
      Delivery delivery = inFlight.remove();
      Map<String, Long> clock = clock(delivery.dest());
      delivery.clock().forEach((node, time) -> clock.merge(node, time, Math::max));
    }
  }
}
