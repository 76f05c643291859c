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
 * What happened in a run, before anybody has judged it.
 *
 * @param history all operations that ended, in the order of their invocations
 * @param messages the messages that were kept, in the order of sending
 * @param omittedMessages how many more were sent, and not kept
 * @param majorities when a majority of the nodes was up, remembered what it had known, and was
 *     connected
 * @param sides when the nodes of one side of a partition, or all nodes, were up and connected
 * @param waiting what nodes still waited for when all was healed and they had had their time to
 *     recover, by their names
 * @param beganNanos when clients began, on the loop's clock: what the history counts from. If they
 *     never did, the end
 * @param elapsedNanos how long it took on the loop's clock, setting up included
 * @param exceptions the first exception that each node told people of, where it did, by its name
 * @param busyPart how busy the machine's processors were while clients asked, from 0 to 1; empty if
 *     that is no matter, as on virtual time
 * @param plan all that was decided in it, if that was planned or written down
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

  /** A run that is known from its files alone. */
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
   * Why a run was broken off.
   *
   * @param isCrash whether a node is dead or never got up, rather than misbehaved
   * @param ended the node that ended by itself, if that is why; else empty
   */
  public record Failure(boolean isCrash, String sentence, String ended) {

    /** A failure in which no node ended by itself. */
    public Failure(boolean isCrash, String sentence) {
      this(isCrash, sentence, "");
    }

    /** What it is called among findings. */
    public String type() {
      return isCrash ? "crashed" : "misbehaved";
    }
  }
}
