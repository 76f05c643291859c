package glomers.bench.run;

import glomers.bench.history.ConnectedPeriod;
import glomers.bench.history.MemoryLoss;
import glomers.bench.history.Operation;
import glomers.bench.network.NetworkStatistics;
import glomers.bench.network.TracedMessage;
import glomers.bench.options.TestOptions.NemesisKind;
import glomers.bench.text.PlainText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The events of a run, before they are checked.
 *
 * @param history all operations that ended, in the order of their invocations
 * @param messages the messages that were kept, in the order of sending
 * @param omittedMessages how many more were sent, and not kept
 * @param majorities when a majority of the nodes was up, recovered and connected
 * @param sides when the nodes of one side of a partition, or all nodes, were up and connected
 * @param waiting what each node was still waiting for after all faults were healed and the recovery
 *     time had passed, by node name
 * @param beganNanos when clients began, on the loop's clock: what the history counts from. If they
 *     never did, the end
 * @param elapsedNanos how long it took on the loop's clock, setting up included
 * @param exceptions the first exception that each node logged, by node name
 * @param busyPart the processor utilization during the load, from 0 to 1; empty if irrelevant, as
 *     on virtual time
 * @param plan the run's decisions, if they were planned or recorded
 * @param logs what the nodes wrote to STDERR
 */
public record RunResult(
    List<Operation> history,
    List<FaultEvent> faults,
    List<TracedMessage> messages,
    long omittedMessages,
    List<ConnectedPeriod> majorities,
    List<ConnectedPeriod> sides,
    List<MemoryLoss> memoryLosses,
    Map<String, String> waiting,
    NetworkStatistics network,
    Optional<Failure> failure,
    long beganNanos,
    long elapsedNanos,
    Map<String, String> exceptions,
    OptionalDouble busyPart,
    Optional<Plan> plan,
    NodeLogs logs) {

  private static final List<String> TAKES_MEMORY =
      Stream.of(NemesisKind.values())
          .filter(NemesisKind::takesMemory)
          .map(PlainText::label)
          .toList();

  /** Creates the result of a run that is known only from its files. */
  public static RunResult written(
      List<Operation> history,
      List<FaultEvent> faults,
      List<TracedMessage> messages,
      Optional<Failure> failure) {
    long endNanos =
        LongStream.concat(
                history.stream().mapToLong(Operation::completedNanos),
                faults.stream().mapToLong(FaultEvent::timeNanos))
            .max()
            .orElse(0);
    return new RunResult(
        history,
        faults,
        messages,
        0,
        List.of(),
        List.of(),
        faults.stream()
            .filter(fault -> fault.isStart() && TAKES_MEMORY.contains(fault.fault()))
            .flatMap(fault ->
                fault.nodes().stream().map(node -> new MemoryLoss(node, fault.timeNanos())))
            .toList(),
        Map.of(),
        new NetworkStatistics(),
        failure,
        0,
        endNanos,
        Map.of(),
        OptionalDouble.empty(),
        Optional.empty(),
        NodeLogs.NONE);
  }

  /** Returns whether the run had a fault or lost a message, which is how adaptive faults appear. */
  public boolean isDisturbed() {
    return !faults.isEmpty() || network.missedCount(TracedMessage.Fate.LOST) > 0;
  }

  /** Returns whether the run was aborted in the middle of a message storm. */
  public boolean isAbortedStorm() {
    long count = messages.size() + omittedMessages;
    return failure.filter(one -> !one.isCrash()).isPresent()
        && count >= TestRun.MIN_STORM
        && count >= TestRun.MIN_STORM_PER_OPERATION * history.size();
  }

  /**
   * The reason why a run was aborted.
   *
   * @param isCrash whether a node died or never started, rather than misbehaved
   * @param ended the node that ended by itself, if that is why; else empty
   */
  public record Failure(boolean isCrash, String sentence, String ended) {

    /** A failure in which no node ended by itself. */
    public Failure(boolean isCrash, String sentence) {
      this(isCrash, sentence, "");
    }

    /** Returns the failure's type as a finding. */
    public String type() {
      return isCrash ? "crashed" : "misbehaved";
    }
  }
}
