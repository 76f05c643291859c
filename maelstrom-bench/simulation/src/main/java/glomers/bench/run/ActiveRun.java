package glomers.bench.run;

import static glomers.bench.text.PlainText.format;

import glomers.bench.engine.Chance;
import glomers.bench.engine.Decisions;
import glomers.bench.engine.EventLoop;
import glomers.bench.history.MemoryLoss;
import glomers.bench.history.Operation;
import glomers.bench.nemesis.AdaptiveNemesis;
import glomers.bench.nemesis.Nemesis;
import glomers.bench.network.LinkFaults;
import glomers.bench.network.MessageJournal;
import glomers.bench.network.Network;
import glomers.bench.network.Services;
import glomers.bench.node.LastStep;
import glomers.bench.node.ServerNode;
import glomers.bench.node.origin.BlockedThread;
import glomers.bench.node.origin.Origin;
import glomers.bench.node.origin.OriginLog;
import glomers.bench.options.TestOptions;
import glomers.bench.plan.DecisionName;
import glomers.bench.plan.Plan;
import glomers.bench.recording.Origins;
import glomers.bench.recording.RunRecord;
import glomers.bench.recording.Unanswered;
import glomers.bench.text.PlainText;
import glomers.bench.workload.FinalPhase;
import glomers.bench.workload.Workload;
import glomers.bench.workload.Workloads;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * One run of a test on one event loop, from starting the nodes to stopping them. It is independent
 * of the loop's clock and of how the nodes are implemented.
 */
public final class ActiveRun {

  final RunSpec spec;
  final TestOptions options;
  final RunObserver observer;
  final Chance chance;
  final Decisions decisions;
  final EventLoop loop;
  final Network network;

  /** Null until the clients begin. */
  WorkBudget budget;

  final Workload workload;
  final Nemesis nemesis;
  private final boolean isRecorded;
  final MessageJournal journal;
  private final Map<DecisionName, Long> decided = new HashMap<>();
  private final Cluster cluster;
  private final Clients clients;

  /** The operations by history index; null for those that have not completed. */
  private final List<Operation> operations = new ArrayList<>();

  /** Describes each operation in progress as it would end if the run were aborted, by index. */
  private final Map<Integer, Supplier<Operation>> open = new HashMap<>();

  private Optional<OriginLog> origins = Optional.empty();
  private Optional<AdaptiveNemesis> adaptive = Optional.empty();
  Map<String, String> waiting = Map.of();
  Optional<RunRecord.Unresolved> unresolved = Optional.empty();
  final List<RunRecord.Violation> violations = new ArrayList<>();
  final UnansweredRequests unansweredRequests;
  private Optional<UnansweredCalls> unansweredCalls = Optional.empty();

  /**
   * When the nodes have had a client's timeout to catch up after the main phase, on the loop's
   * clock.
   */
  private long settledNanos = Long.MAX_VALUE;

  private OptionalDouble busyPart = OptionalDouble.empty();
  private Optional<RunRecord.Failure> failure = Optional.empty();

  /** A description of the current phase; empty while clients send requests. */
  private String phase = "starting the nodes";

  private long startNanos = Long.MAX_VALUE;

  /** When the clients stop invoking operations. */
  long endNanos;

  private boolean isFinalPhaseSkipped;
  private int completed;
  private int failures;

  /**
   * Creates a run; {@link #execute} starts it.
   *
   * @param isRecorded whether all random decisions are recorded
   */
  ActiveRun(RunSpec spec, boolean isRecorded, RunObserver observer, MessageJournal journal) {
    this.spec = spec;
    this.options = spec.options();
    this.observer = observer;
    this.journal = journal;
    this.chance = new Chance(options.seed());
    this.isRecorded = isRecorded;
    Optional<Plan> plan = spec.plan();
    Decisions source = plan.map(Plan::toDecisions).orElseGet(() -> Decisions.drawnFrom(chance));
    this.decisions = isRecorded ? Plan.recording(source, decided) : source;
    this.endNanos =
        plan.map(Plan::endNanos)
            .orElse(TimeUnit.SECONDS.toNanos(options.load().timeLimitSeconds()));

    this.loop = spec.program().newLoop();
    this.network =
        new Network(
            loop,
            options.nodes(),
            options.adversity().latency(),
            plan.isPresent() ? LinkFaults.AS_PLANNED : options.adversity().linkFaults(),
            spec.isSimulated(),
            decisions);
    if (plan.filter(Plan::hasAdaptiveDrops).isPresent()) {
      network.attributeLossesToPartitions();
    }
    // For processes too, the plans of earlier releases number all requests to seq-kv together.
    boolean hasJointLags =
        plan.stream()
            .flatMap(one -> one.named(Set.of(Decisions.Kind.LAG)).stream())
            .anyMatch(name -> name.subject().equals("seq-kv"));
    Services.attachAll(network, decisions, !spec.isSimulated() && !hasJointLags);
    this.workload = Workloads.create(options);
    network.observe(observer);
    network.observe(journal);
    this.unansweredRequests = new UnansweredRequests(this);
    network.observe(unansweredRequests);
    this.cluster = new Cluster(this);
    this.clients = new Clients(this);
    this.nemesis =
        new Nemesis(options, loop, this::elapsedNanos, network, cluster::target, observer::fault);
  }

  /** Runs the test to completion. Call it only once. */
  public RunRecord execute() {
    loop.busyPart(); // starts the utilization measurement
    observer.starts(this);
    loop.post(() -> cluster.start(this::begin));
    long nowNanos;
    Optional<Plan> plan;
    Map<String, String> exceptions;
    Map<String, List<BlockedThread>> blockedThreads;
    try {
      loop.run();
      adaptive.ifPresent(AdaptiveNemesis::end);
      busyPart = higher(busyPart, loop.busyPart());
      if (failure.isEmpty()) {
        cluster.checkAllAreUp(); // a node may have crashed after its last reply
      }
      if (failure.isPresent()) {
        open.forEach((index, operation) -> operations.set(index, operation.get()));
      }
      nowNanos = loop.nowNanos(); // the time that processes take to stop is no part of the run
      // A traced JVM runs on to print its threads, and those decisions are no part of the plan.
      plan = isRecorded ? Optional.of(plan()) : spec.plan();
      exceptions = cluster.ask(ServerNode::exception);
      blockedThreads =
          origins.isPresent() || mayBeDeadlocked()
              ? cluster.ask(ServerNode::blockedThreads)
              : Map.of();
      failure.ifPresent(this::recordStoppedLine);
    } finally {
      cluster.stop();
    }
    long beganNanos = Math.min(startNanos, nowNanos);
    return new RunRecord(
        options,
        history(),
        nemesis.events(),
        journal.messages(beganNanos),
        journal.omittedCount(),
        network.statistics().toTraffic(),
        new RunRecord.Timing(
            beganNanos,
            nowNanos,
            busyPart,
            nemesis.majorities(),
            nemesis.sides(),
            List.copyOf(cluster.memoryLosses),
            RunRecord.Length.of(ending(), endNanos, options)),
        new RunRecord.FinalState(
            waiting, exceptions, blockedThreads, unresolved, unanswered(nowNanos)),
        failure,
        plan,
        cluster.logs(beganNanos),
        List.copyOf(violations),
        origins.map(log -> quote(log, blockedThreads)).orElse(Origins.NONE));
  }

  /** Returns what still waits for a reply, unless a fault or an abort may be the reason. */
  private Unanswered unanswered(long nowNanos) {
    boolean hasSettled =
        nowNanos >= settledNanos
            || nemesis.events().isEmpty() && !network.statistics().toTraffic().hasDrops();
    return hasSettled && failure.isEmpty()
        ? new Unanswered(
            unansweredRequests.first(), unansweredCalls.flatMap(UnansweredCalls::first))
        : Unanswered.NONE;
  }

  /** Makes the nodes record origins. Call it before they start. */
  OriginLog recordOrigins() {
    origins = Optional.of(new OriginLog());
    cluster.recordOrigins(origins.get());
    return origins.get();
  }

  /** Records the line even without a replay if the node hung, because a hang is not replayed. */
  private void recordStoppedLine(RunRecord.Failure end) {
    Origin.Frame line = cluster.ask(ServerNode::stoppedAt).get(end.ended());
    if (line == null) {
      return;
    }
    if (origins.isEmpty() && end.lastStep().filter(LastStep::isHang).isPresent()) {
      origins = Optional.of(new OriginLog());
    }
    origins.ifPresent(log -> log.add(OriginLog.STOPPED_LINE, Origin.UNKNOWN.at(List.of(line))));
  }

  private Origins quote(OriginLog log, Map<String, List<BlockedThread>> blockedThreads) {
    Stream<Origin> waits =
        blockedThreads.values().stream().flatMap(List::stream).map(BlockedThread::origin);
    return Origins.quoting(log, waits, spec.program()::sourceLines);
  }

  private static OptionalDouble higher(OptionalDouble one, OptionalDouble other) {
    return one.orElse(-1) >= other.orElse(-1) ? one : other;
  }

  /**
   * Returns whether to record the nodes' blocked threads. Reading their stacks is slow, so it is
   * done only if a report can use them.
   */
  private boolean mayBeDeadlocked() {
    return journal.keepsMessages()
        && failure
            .map(RunRecord.Failure::isCrash)
            .orElseGet(() ->
                history().stream()
                    .anyMatch(one -> one.errorKind() == Operation.ErrorKind.NO_ANSWER));
  }

  /** Aborts the run. */
  void failed(RunRecord.Failure first) {
    failure = failure.or(() -> Optional.of(first));
    loop.stop();
  }

  /** Aborts the run for a reason of the caller's. Call it on the loop's thread. */
  public void abort(String sentence) {
    failed(new RunRecord.Failure(false, sentence));
  }

  /** Returns the sum of the nodes' {@link ServerNode#steps}. Call it on the loop's thread. */
  public long steps() {
    return nodes().values().stream().mapToLong(ServerNode::steps).sum();
  }

  private void begin() {
    phase = "";
    startNanos = loop.nowNanos();
    observer.began(startNanos);
    budget = new WorkBudget(this);
    network.observe(budget);
    clients.start();
    spec.plan().ifPresentOrElse(plan -> nemesis.start(plan.faults()), this::startRandomFaults);
    options
        .adversity()
        .nemesisEndSeconds()
        .ifPresent(seconds -> loop.after((long) (seconds * 1e9), this::endFaults));
  }

  private void startRandomFaults() {
    if (options.adversity().timing() == TestOptions.NemesisTiming.ADAPTIVE) {
      nemesis.start(List.of());
      adaptive = Optional.of(new AdaptiveNemesis(options, loop, network, nemesis, chance));
    } else {
      nemesis.start(chance);
    }
  }

  void syncBegins(String node) {
    observer.syncBegins(node);
    adaptive.ifPresent(one -> one.syncBegins(node));
  }

  private void endFaults() {
    adaptive.ifPresent(AdaptiveNemesis::end);
    adaptive.ifPresent(AdaptiveNemesis::heal);
    nemesis.heal();
    network.setLinkFaults(LinkFaults.NONE);
  }

  /**
   * Ends the main phase as soon as the operations in progress have completed. The recorded plan
   * ends at the same point. Call it on the loop's thread.
   */
  public void stopClients() {
    if (isInMainPhase() && elapsedNanos() < endNanos) {
      endNanos = elapsedNanos() + 1;

      clients.stop();
    }
  }

  boolean isInMainPhase() {
    return phase.isEmpty();
  }

  /** Lets the run end with its main phase. The recorded plan has no final phase either. */
  public void skipFinalPhase() {
    isFinalPhaseSkipped = true;
  }

  /** Ends the main phase, and starts the final phase if there is one. */
  void mainPhaseDone() {
    observer.mainPhaseEnds();
    Optional<FinalPhase> finalPhase =
        hasFinalPhase()
            ? workload
                .finalPhase(decisions)
                .or(() -> FinalPhaseDriver.afterRestarts(this, cluster.memoryLosses))
            : Optional.empty();
    boolean requiresRecovery =
        hasFinalPhase() && options.load().recoveryDeadlineSeconds().isPresent();
    boolean hasLateRetries = hasFinalPhase() && options.adversity().lateRetries() > 0;
    if (finalPhase.isEmpty() && !requiresRecovery && !hasLateRetries) {
      nemesis.end();
      loop.stop();
      return;
    }
    busyPart = loop.busyPart();
    phase = "recovering";
    if (!workload.isFinalPhaseMaelstroms()) {
      network.statistics().endCounting();
    }
    endFaults();
    settledNanos = settledNanosFromNow();
    unansweredCalls = Optional.of(new UnansweredCalls(options.nodes(), settledNanos));
    network.observe(unansweredCalls.get());
    Runnable finish = () -> startFinalPhase(finalPhase, requiresRecovery);
    if (hasLateRetries) {
      // A retry may be the first attempt to take effect, so a second recovery time follows.
      loop.after(recoveryNanos(), () -> new LateRetries(this, finish).start(clients.recent()));
    } else {
      finish.run();
    }
  }

  /** Returns when the nodes will have had a client's timeout to catch up, if faults end now. */
  long settledNanosFromNow() {
    return loop.nowNanos() + workload.callTimeout().toNanos();
  }

  /** Performs the final reads after the recovery time, and ends the run. */
  private void startFinalPhase(Optional<FinalPhase> finalPhase, boolean requiresRecovery) {
    if (!requiresRecovery) {
      finalPhase.ifPresentOrElse(
          reads ->
              loop.after(
                  recoveryNanos(), () -> readFinally(reads, clients.forFinalPhase(), loop::stop)),
          loop::stop);
      return;
    }
    RecoveryPhase recovery = new RecoveryPhase(this, clients.forFinalPhase());
    finalPhase.ifPresentOrElse(
        reads ->
            loop.after(
                recoveryNanos() + RecoveryPhase.READ_OFFSET_NANOS, () -> recovery.read(reads)),
        () -> recovery.probe(List.of()));
  }

  private long recoveryNanos() {
    return (long) (options.load().recoverySeconds() * 1e9);
  }

  void readFinally(FinalPhase reads, List<Worker> workers, Runnable onDone) {
    phase = "final reads";
    if (workload.expectsRestBeforeFinalPhase()) {
      waiting = cluster.ask(ServerNode::waitsFor);
    }
    new FinalPhaseDriver(this, reads, workers, recoveryNanos(), onDone).start();
  }

  Map<String, ServerNode> nodes() {
    return cluster.ask(Optional::of);
  }

  List<MemoryLoss> memoryLosses() {
    return cluster.memoryLosses;
  }

  /** Turns the operations from an index on into recovery operations. None may be in progress. */
  void markAsRecovery(int first) {
    for (int index = first; index < operations.size(); index++) {
      operations.set(index, operations.get(index).inFinalRound(Operation.RECOVERY_ROUND));
    }
  }

  /** Returns all decisions of the run as a plan. */
  private Plan plan() {
    var plan =
        new Plan(
            spec.program().clock(),
            options,
            spec.arguments(),
            spec.nodesByClient(),
            clients.asked,
            nemesis.spans(),
            new TreeMap<>(decided),
            endNanos,
            ending());
    return spec.plan().isPresent() ? plan : plan.markedFor(spec.program());
  }

  private Plan.Ending ending() {
    return isFinalPhaseSkipped
        ? Plan.Ending.MAIN_PHASE
        : spec.plan().map(Plan::ending).orElse(Plan.Ending.PROBES);
  }

  private boolean hasFinalPhase() {
    return ending() != Plan.Ending.MAIN_PHASE;
  }

  boolean hasProbes() {
    return ending() == Plan.Ending.PROBES;
  }

  /** Returns the time since the clients started, or 0 before then. */
  long elapsedNanos() {
    return Math.max(0, loop.nowNanos() - startNanos);
  }

  /**
   * Returns the first unused process number among {@code first}, {@code first + step} and so on.
   * The search is needed because an edited plan may give its clients any numbers.
   */
  int unusedProcess(int first, int step) {
    int process = first;
    while (network.knows("c" + process)) {
      process += step;
    }
    return process;
  }

  /**
   * Reserves a history index for the operation that starts now.
   *
   * @param ifAborted returns the operation with an unknown outcome
   */
  int beginOperation(Supplier<Operation> ifAborted) {
    open.put(operations.size(), ifAborted);
    operations.add(null);
    return operations.size() - 1;
  }

  void endOperation(Operation operation) {
    operations.set(operation.index(), operation);
    open.remove(operation.index());
    completed++;
    failures +=
        operation.isOk() || operation.errorKind() == Operation.ErrorKind.CLIENT_CRASHED ? 0 : 1;
    observer.operation(operation);
  }

  /** Returns all operations that have ended. */
  List<Operation> history() {
    return operations.stream().filter(Objects::nonNull).toList();
  }

  /**
   * Returns the objects of the Java nodes that are up, by node name. Call it on the loop's thread.
   */
  public Map<String, Object> nodeObjects() {
    return cluster.ask(ServerNode::nodeObject);
  }

  public EventLoop loop() {
    return loop;
  }

  /** Describes the run's progress. Call it on the loop's thread. */
  public String progress() {
    long timeLimit = options.load().timeLimitSeconds();
    String where =
        phase.isEmpty() ? format("%.0f of %d s", elapsedNanos() / 1e9, timeLimit) : phase;
    String fault = nemesis.present();
    return format(
        "%s, %s, %,d not ok%s",
        where,
        PlainText.count(completed, "operation"),
        failures,
        fault.isEmpty() ? "" : ", " + fault);
  }
}
