package glomers.bench.run;

import glomers.bench.engine.Clock;
import glomers.bench.network.MessageJournal;
import glomers.bench.node.ProgramSource;
import glomers.bench.options.TestOptions;
import glomers.bench.options.TestOptions.Demands;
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

  /** A test that is decided by chance. */
  public SeedTest(TestOptions options, ProgramSource program, List<String> arguments) {
    this(options, program, arguments, Optional.empty());
  }

  /** A test that goes as planned. */
  public static SeedTest of(Plan plan, ProgramSource program) {
    return new SeedTest(plan.options(), program, plan.arguments(), Optional.of(plan));
  }

  public SeedTest withSeed(long seed) {
    return new SeedTest(options.withSeed(seed), program, arguments);
  }

  /** The same run, judged by other demands. */
  public SeedTest demanding(Demands demands) {
    return new SeedTest(options.withDemands(demands), program, arguments, plan);
  }

  /** The same with classes of its own, as a new start of the bench would have them. */
  public SeedTest withFreshClasses() {
    return new SeedTest(options, program.withFreshClasses(), arguments, plan);
  }

  public boolean isSimulated() {
    return program.clock() == Clock.VIRTUAL;
  }

  /** Which clients there are, and whom each asks. */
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

  /** Runs it to its end, and keeps none of its messages. */
  public RunResult run(RunObserver observer) {
    return run(observer, new MessageJournal(0));
  }

  /** Runs it to its end, and keeps the messages that the journal has room for. */
  public RunResult run(RunObserver observer, MessageJournal journal) {
    return new TestRun(this, !isSimulated(), observer, journal).execute();
  }

  /** All that is decided in it. It takes a run to find that out, unless it goes as planned. */
  public Plan toPlan() {
    return toPlan(RunObserver.NONE);
  }

  /**
   * Returns the plan like {@link #toPlan()}, and lets an observer watch the run that records it.
   */
  public Plan toPlan(RunObserver observer) {
    return plan.orElseGet(() ->
        new TestRun(this, true, observer, new MessageJournal(0)).execute().plan().orElseThrow());
  }
}
