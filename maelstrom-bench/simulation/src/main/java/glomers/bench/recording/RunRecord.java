package glomers.bench.recording;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import glomers.bench.engine.MachineLoad;
import glomers.bench.history.ConnectedPeriod;
import glomers.bench.history.MemoryLoss;
import glomers.bench.history.Operation;
import glomers.bench.nemesis.FaultEvent;
import glomers.bench.network.TracedMessage;
import glomers.bench.network.Traffic;
import glomers.bench.node.LastStep;
import glomers.bench.node.log.LogLine;
import glomers.bench.node.origin.BlockedThread;
import glomers.bench.options.TestOptions;
import glomers.bench.options.TestOptions.Demands;
import glomers.bench.plan.Plan;
import glomers.bench.plan.PlanFile;
import glomers.bench.text.PlainText;
import glomers.bench.verdict.RunChecker;
import glomers.bench.workload.WorkloadKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.deser.std.NullifyingDeserializer;

/**
 * Everything that is known about a run before it is checked. {@link RunChecker} computes the
 * verdict from the record alone, and a run's folder stores every component, so a stored run has the
 * same verdict as the original.
 *
 * @param options what was tested, and how it is checked
 * @param history all operations, in the order of their invocations
 * @param messages the messages that were kept, in the order of sending
 * @param omittedMessages how many more were sent, and not kept
 * @param plan the run's decisions, if they were planned or recorded. Only {@link PlanFile} reads
 *     them
 * @param logs what the nodes wrote to STDERR
 * @param violations the violations that cannot be derived from the other components
 * @param origins where the nodes sent their messages from. Only the replay of a failure records
 *     that
 */
public record RunRecord(
    TestOptions options,
    List<Operation> history,
    List<FaultEvent> faults,
    List<TracedMessage> messages,
    long omittedMessages,
    Traffic network,
    @JsonUnwrapped Timing timing,
    @JsonUnwrapped FinalState finalState,
    Optional<Failure> failure,
    @JsonDeserialize(contentUsing = NullifyingDeserializer.class) Optional<Plan> plan,
    NodeLogs logs,
    List<Violation> violations,
    Origins origins) {

  /**
   * When the run's phases took place, and when its nodes were able to work.
   *
   * @param beganNanos when clients began, on the loop's clock, which is the origin of the history's
   *     times; the end of the run if they never began
   * @param elapsedNanos how long the run took on the loop's clock, including its setup
   * @param busyPart the processor utilization during the load or the final phase, whichever is
   *     higher, from 0 to 1; empty if it was not measured, as on virtual time
   * @param majorities when a majority of the nodes was up, recovered and connected
   * @param sides when the nodes of one side of a partition, or all nodes, were up and connected
   * @param length how much of the test the run was meant to perform
   */
  public record Timing(
      long beganNanos,
      long elapsedNanos,
      OptionalDouble busyPart,
      List<ConnectedPeriod> majorities,
      List<ConnectedPeriod> sides,
      List<MemoryLoss> memoryLosses,
      Length length) {

    /** Returns when the run ended, on the clock of its history. */
    public long endNanos() {
      return elapsedNanos - beganNanos;
    }
  }

  /** How much of its test a run performs. The plan of a shrunk run usually performs only a part. */
  public enum Length {
    COMPLETE,
    /** The load ends early or the probes are omitted, but the final reads follow as usual. */
    TRUNCATED,
    /** The run ends with its load, so the nodes get no time to recover and no final reads. */
    WITHOUT_FINAL_PHASE;

    public static Length of(Plan plan) {
      return of(plan.ending(), plan.endNanos(), plan.options());
    }

    /**
     * Returns the length of a run that has the given last phase, and whose load ends at {@code
     * endNanos}.
     */
    public static Length of(Plan.Ending ending, long endNanos, TestOptions options) {
      boolean hasWholeLoad =
          endNanos >= TimeUnit.SECONDS.toNanos(options.load().timeLimitSeconds());
      return switch (ending) {
        case MAIN_PHASE -> WITHOUT_FINAL_PHASE;
        case FINAL_READS -> TRUNCATED;
        case PROBES -> hasWholeLoad ? COMPLETE : TRUNCATED;
      };
    }
  }

  /**
   * The state of the nodes and the clients at the end of the run.
   *
   * @param waiting what each node was still waiting for after all faults were healed and the
   *     recovery time had passed, by node name
   * @param exceptions the first exception that each node logged, by node name
   * @param blockedThreads the threads of each simulated node that were waiting when the run ended,
   *     by node name. They are recorded only if a request got no reply
   * @param unresolved the operation that a client retried without success until the recovery
   *     deadline
   * @param unanswered the requests that never got a reply
   */
  public record FinalState(
      Map<String, String> waiting,
      Map<String, String> exceptions,
      Map<String, List<BlockedThread>> blockedThreads,
      Optional<Unresolved> unresolved,
      Unanswered unanswered) {}

  /**
   * Creates the record of a run of which only the events are known, such as an imported history.
   */
  public static RunRecord ofEvents(
      TestOptions options,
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
    List<MemoryLoss> memoryLosses =
        faults.stream()
            .filter(fault -> fault.isStart() && fault.kind().takesMemory())
            .flatMap(fault ->
                fault.nodes().stream().map(node -> new MemoryLoss(node, fault.timeNanos())))
            .toList();
    return new RunRecord(
        options,
        history,
        faults,
        messages,
        0,
        Traffic.NONE,
        new Timing(
            0,
            endNanos,
            OptionalDouble.empty(),
            List.of(),
            List.of(),
            memoryLosses,
            Length.COMPLETE),
        new FinalState(Map.of(), Map.of(), Map.of(), Optional.empty(), Unanswered.NONE),
        failure,
        Optional.empty(),
        NodeLogs.NONE,
        List.of(),
        Origins.NONE);
  }

  /** Returns a copy with new values for the components that are stored in separate files. */
  public RunRecord withEvents(
      List<Operation> otherHistory,
      List<FaultEvent> otherFaults,
      List<TracedMessage> otherMessages,
      List<LogLine> otherLines,
      Optional<Plan> otherPlan) {
    return new RunRecord(
        options,
        otherHistory,
        otherFaults,
        otherMessages,
        omittedMessages,
        network,
        timing,
        finalState,
        failure,
        otherPlan,
        new NodeLogs(
            otherLines,
            logs.count(),
            logs.conflicts(),
            logs.exceptions(),
            logs.races(),
            logs.refusedCall()),
        violations,
        origins);
  }

  /** Returns a copy with the facts that a replay has recorded. */
  public RunRecord withOrigins(
      Origins otherOrigins, Map<String, List<BlockedThread>> otherThreads) {
    return withReplayed(otherOrigins, otherThreads, finalState.unanswered);
  }

  public RunRecord withUnanswered(Unanswered other) {
    return withReplayed(origins, finalState.blockedThreads, other);
  }

  private RunRecord withReplayed(
      Origins otherOrigins,
      Map<String, List<BlockedThread>> otherThreads,
      Unanswered otherUnanswered) {
    return new RunRecord(
        options,
        history,
        faults,
        messages,
        omittedMessages,
        network,
        timing,
        new FinalState(
            finalState.waiting,
            finalState.exceptions,
            otherThreads,
            finalState.unresolved,
            otherUnanswered),
        failure,
        plan,
        logs,
        violations,
        otherOrigins);
  }

  public RunRecord withPlan(Plan other) {
    return withEvents(history, faults, messages, logs.lines(), Optional.of(other));
  }

  /** Returns a copy that is checked differently. */
  public RunRecord demanding(Demands demands) {
    TestOptions others = options.withDemands(demands);
    return withChecks(others, violations, plan.map(one -> one.withOptions(others)));
  }

  /** Returns a copy with one more violation. */
  public RunRecord with(Violation violation) {
    return withChecks(
        options, Stream.concat(violations.stream(), Stream.of(violation)).toList(), plan);
  }

  private RunRecord withChecks(
      TestOptions otherOptions, List<Violation> otherViolations, Optional<Plan> otherPlan) {
    return new RunRecord(
        otherOptions,
        history,
        faults,
        messages,
        omittedMessages,
        network,
        timing,
        finalState,
        failure,
        otherPlan,
        logs,
        otherViolations,
        origins);
  }

  /** Returns whether the run had a fault or lost a message. */
  @JsonIgnore
  public boolean isDisturbed() {
    return !faults.isEmpty() || network.hasDrops();
  }

  /** Returns false for an imported history, which does not record its faults. */
  @JsonIgnore
  public boolean isKnownToBeFaultFree() {
    return !isDisturbed()
        && network.all().sendCount() > 0
        && network.duplicates() + network.retries() == 0
        && options.load().patienceSeconds().isEmpty();
  }

  /** Returns whether the processors were saturated, which can delay nodes that are processes. */
  public boolean wasMachineBusy() {
    return timing.busyPart.orElse(0) >= MachineLoad.BUSY;
  }

  /** Returns whether the run was aborted because its nodes exceeded the budget of work. */
  @JsonIgnore
  public boolean isRunaway() {
    return failure.flatMap(Failure::runaway).isPresent();
  }

  /**
   * Returns the operations that the checkers see. The final reads cannot reflect the writes of
   * later probes, so a checker of convergence would report those writes as lost.
   */
  public List<Operation> checkedHistory() {
    WorkloadKind kind = WorkloadKind.of(options);
    if (!kind.converges() && kind != WorkloadKind.CUSTOM) {
      return history;
    }
    int lastAttempt = finalState.unresolved.map(Unresolved::operation).orElse(-1);
    return history.stream().filter(one -> !one.isRecovery() || one.index() == lastAttempt).toList();
  }

  /** Returns whether a node hung until a time limit stopped it, which makes every replay slow. */
  public boolean endsInHang() {
    return failure.flatMap(Failure::lastStep).filter(LastStep::isHang).isPresent();
  }

  /** Returns the operation with the given {@link Operation#index}. */
  public Operation operation(int index) {
    return history.stream().filter(one -> one.index() == index).findFirst().orElseThrow();
  }

  /** Returns whether a client's request never got a reply; see {@link Unanswered}. */
  public boolean hasHungRequest() {
    return finalState.unanswered.request().isPresent();
  }

  /** How a run exceeded its budget of work. */
  public enum Runaway {
    /** Too many messages. Processes would slow each other down, so Maelstrom may pass them. */
    STORM,
    /** Messages whose size grows exponentially, until they exhaust any machine's memory. */
    GROWTH
  }

  /** Returns false if a second run of the seed diverged from this run. */
  @JsonIgnore
  public boolean isRepeatable() {
    return violations.stream().noneMatch(one -> one.type().equals(Violation.NOT_REPEATABLE));
  }

  /**
   * The last attempt at an operation that did not succeed before the recovery deadline.
   *
   * @param operation its index in the history
   * @param hasEverSucceeded whether any operation of its type succeeded, at any node
   */
  public record Unresolved(int operation, boolean hasEverSucceeded) {}

  /**
   * The reason why a run was aborted.
   *
   * @param isCrash true if a node died or never started, false if it misbehaved
   * @param ended the node whose exit aborted the run; empty if no node exited
   * @param runaway how the nodes exceeded their budget of work, if that aborted the run
   * @param lastStep the step in which a simulated node ended. Earlier releases did not record it
   */
  public record Failure(
      boolean isCrash,
      String sentence,
      String ended,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Runaway> runaway,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<LastStep> lastStep) {

    public Failure(boolean isCrash, String sentence, String ended) {
      this(isCrash, sentence, ended, Optional.empty(), Optional.empty());
    }

    /** Creates a failure in which no node exited. */
    public Failure(boolean isCrash, String sentence) {
      this(isCrash, sentence, "");
    }

    /** Returns the failure's type as a finding. */
    public String type() {
      return runaway.map(PlainText::label).orElse(isCrash ? "crashed" : "misbehaved");
    }
  }

  /** Returns whether the setup was completed. */
  public boolean haveClientsBegun() {
    return !history.isEmpty() || timing.endNanos() > 0;
  }

  /**
   * A violation of the bench's own rules that no checker can derive from the record. Either a
   * second run of the seed diverged, or an earlier release stored an anomaly without its supporting
   * data.
   *
   * @param operations the indexes of the operations involved
   */
  public record Violation(String type, String description, List<Integer> operations) {

    /** The type for two runs of one seed that differ. */
    public static final String NOT_REPEATABLE = "not-repeatable";

    /** The type for a request whose late retries got no definite reply. */
    public static final String FAILED_RETRY = "failed-retry";
  }
}
