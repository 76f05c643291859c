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
 * The inputs that determine a run. On virtual time, the same test always produces the same run.
 * Thread-safe.
 *
 * @param options what to test, its seed included
 * @param program the program under test
 * @param arguments the nodes' command line
 * @param plan the plan to follow; if empty, decisions are sampled from the options' seed
 */
public record SeedTest(
    TestOptions options, ProgramSource program, List<String> arguments, Optional<Plan> plan) {

  /** Creates a test whose decisions are random. */
  public SeedTest(TestOptions options, ProgramSource program, List<String> arguments) {
    this(options, program, arguments, Optional.empty());
  }

  /** Creates a test that follows a plan. */
  public static SeedTest of(Plan plan, ProgramSource program) {
    return new SeedTest(plan.options(), program, plan.arguments(), Optional.of(plan));
  }

  public SeedTest withSeed(long seed) {
    return new SeedTest(options.withSeed(seed), program, arguments);
  }

  /** Returns a copy that executes identically but has different checks. */
  public SeedTest demanding(Demands demands) {
    return new SeedTest(options.withDemands(demands), program, arguments, plan);
  }

  /** Returns whether both tests produce the same run, and differ at most in their checks. */
  public boolean runsLike(SeedTest other) {
    Demands others = other.options.demands();
    return demanding(others).equals(other) && options.demands().rules() == others.rules();
  }

  public SeedTest withProgram(ProgramSource other) {
    return new SeedTest(options, other, arguments, plan);
  }

  /** Returns a copy with freshly loaded classes, as after a restart of the bench. */
  public SeedTest withFreshClasses() {
    return withProgram(program.withFreshClasses());
  }

  public boolean isSimulated() {
    return program.clock() == Clock.VIRTUAL;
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
    return new TestRun(this, isRecorded, observer, journal).execute();
  }

  /**
   * Runs the test and records its plan. If the test already has a plan, the recorded plan contains
   * only the parts that took effect.
   */
  public RunRecord record(RunObserver observer, MessageJournal journal) {
    return new TestRun(this, true, observer, journal).execute();
  }

  /** Returns the test's plan. If the test has none, this runs the test to record one. */
  public Plan toPlan() {
    return plan.orElseGet(
        () -> record(RunObserver.NONE, new MessageJournal(0)).plan().orElseThrow());
  }
}
