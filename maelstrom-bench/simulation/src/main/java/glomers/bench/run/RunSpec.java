package glomers.bench.run;

import glomers.bench.engine.Clock;
import glomers.bench.network.MessageJournal;
import glomers.bench.node.ProgramSource;
import glomers.bench.options.TestOptions;
import glomers.bench.options.TestOptions.Demands;
import glomers.bench.plan.Plan;
import glomers.bench.recording.RunRecord;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The inputs that determine a run. Jepsen calls them a test. On virtual time, the same inputs
 * always produce the same run. Thread-safe.
 *
 * @param options what to test, its seed included
 * @param program the program under test
 * @param arguments the nodes' command line
 * @param plan the plan to follow; if empty, decisions are sampled from the options' seed
 */
public record RunSpec(
    TestOptions options, ProgramSource program, List<String> arguments, Optional<Plan> plan) {

  /** The size of the cluster in 3d and 3e. Maelstrom sets the smaller clusters up together. */
  private static final int MIN_LARGE_CLUSTER = 25;

  /** Specifies a run whose decisions are random. */
  public RunSpec(TestOptions options, ProgramSource program, List<String> arguments) {
    this(options, program, arguments, Optional.empty());
  }

  /** Specifies a run that follows a plan. */
  public static RunSpec of(Plan plan, ProgramSource program) {
    return new RunSpec(plan.options(), program, plan.arguments(), Optional.of(plan));
  }

  public RunSpec withSeed(long seed) {
    return new RunSpec(options.withSeed(seed), program, arguments);
  }

  /** Returns a copy that executes identically but has different checks. */
  public RunSpec demanding(Demands demands) {
    return new RunSpec(options.withDemands(demands), program, arguments, plan);
  }

  /** Returns whether both specs produce the same run, and differ at most in their checks. */
  public boolean runsLike(RunSpec other) {
    Demands others = other.options.demands();
    return demanding(others).equals(other) && options.demands().rules() == others.rules();
  }

  public RunSpec withProgram(ProgramSource other) {
    return new RunSpec(options, other, arguments, plan);
  }

  /** Returns a copy with freshly loaded classes, as after a restart of the bench. */
  public RunSpec withFreshClasses() {
    return withProgram(program.withFreshClasses());
  }

  public boolean isSimulated() {
    return program.clock() == Clock.VIRTUAL;
  }

  /**
   * Returns whether gossip may overtake setup requests such as {@code topology}. A quick run or a
   * search asks for that with its recovery deadline, so that its printed command reproduces it. The
   * course's own tests have no deadline; they measure latencies, and set their nodes up together.
   */
  boolean hasLateSetup() {
    return options.nodes().size() >= MIN_LARGE_CLUSTER
        && options.load().recoveryDeadlineSeconds().isPresent();
  }

  /** Returns the node that each client uses. */
  Map<Integer, String> nodesByClient() {
    if (plan.isPresent()) {
      return plan.get().clients();
    }
    Map<Integer, String> nodes = new LinkedHashMap<>();
    for (int client = 0; client < options.load().concurrency(); client++) {
      nodes.put(client, options.nodes().get(client % options.nodes().size()));
    }
    return nodes;
  }

  /** Runs the test to completion without keeping its messages. */
  public RunRecord run(RunObserver observer) {
    return run(observer, new MessageJournal(0));
  }

  /** Runs the test to completion, and keeps as many messages as fit in the journal. */
  public RunRecord run(RunObserver observer, MessageJournal journal) {
    boolean isRecorded = plan.isEmpty() && (!isSimulated() || program.isCostlyToSimulate());
    return new ActiveRun(this, isRecorded, observer, journal).execute();
  }

  /**
   * Runs the test and records its plan. If the test already has a plan, the recorded plan contains
   * only the parts that took effect.
   */
  public RunRecord record(RunObserver observer, MessageJournal journal) {
    return new ActiveRun(this, true, observer, journal).execute();
  }

  /** Returns the test's plan. If the test has none, this runs the test to record one. */
  public Plan toPlan() {
    return plan.orElseGet(
        () -> record(RunObserver.NONE, new MessageJournal(0)).plan().orElseThrow());
  }
}
