package glomers.bench.cli.course;

import static glomers.bench.text.PlainText.format;

import glomers.bench.cli.options.TestedProgram;
import glomers.bench.launch.BuiltProgram;
import glomers.bench.launch.BuiltProgram.GoLockstep;
import glomers.bench.launch.LaunchException;
import glomers.bench.launch.NodeLauncher;
import glomers.bench.launch.NodeOptions;
import glomers.bench.launch.Tracing;
import glomers.bench.linux.PreemptionPolicy;
import glomers.bench.linux.TracedProgram;
import glomers.bench.node.Guest;
import glomers.bench.node.ProgramSource;
import glomers.bench.project.Builder;
import glomers.bench.project.Program;
import glomers.bench.project.Target;
import glomers.bench.runner.Policy;
import glomers.bench.runner.Result;
import glomers.bench.terminal.StageProgress;
import glomers.bench.terminal.Terminal;
import glomers.bench.terminal.UsageException;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Builds a solution and chooses how its nodes run: in a simulation if possible, and otherwise as
 * processes.
 */
final class RuntimeChoice {

  private final Program program;
  private final List<String> arguments;
  private final NodeOptions node;
  private final boolean needsSimulation;
  private final Builder builder;
  private final Terminal terminal;
  private final Consumer<String> notices;

  /** The build that the check is using; null before the first build. */
  private BuiltProgram built;

  /**
   * Creates the choice.
   *
   * @param needsSimulation whether the user has ruled out processes
   * @param notices receives a line whenever the preferred runtime cannot be used
   */
  RuntimeChoice(
      Program program,
      List<String> arguments,
      NodeOptions node,
      boolean needsSimulation,
      Builder builder,
      Terminal terminal,
      Consumer<String> notices) {
    this.program = program;
    this.arguments = arguments;
    this.node = node;
    this.needsSimulation = needsSimulation;
    this.builder = builder;
    this.terminal = terminal;
    this.notices = notices;
  }

  List<String> arguments() {
    return arguments;
  }

  /** Returns the program that reproduces a run of the chosen runtime. */
  TestedProgram tested() {
    return TestedProgram.of(launcher());
  }

  /** Prefers tracing for a search in Go, because tracing finds more races than lockstep. */
  NodeLauncher forSearch() {
    return isInLockstep() && Tracing.isAvailable() ? build(Target.TRACING) : launcher();
  }

  private boolean isInLockstep() {
    return built.simulation() instanceof GoLockstep;
  }

  private NodeLauncher launcher() {
    return new NodeLauncher(built, arguments, node);
  }

  private NodeLauncher build(Target target) {
    try (var _ = new StageProgress(terminal, "build", "running")) {
      built = program.build(builder, target);
    }
    return launcher();
  }

  /**
   * Performs a check with the best runtime. If lockstep refuses a Go program, the check starts
   * again with tracing, or with processes on a system without tracing.
   */
  Result simulateIfPossible(Function<ProgramSource, Result> check) {
    Target target = preferredTarget();
    if (target == Target.TRACING || !program.hasLockstepBuild()) {
      return check.apply(load(target));
    }
    try {
      return check.apply(build(target).simulate());
    } catch (Guest.Unsupported refusal) {
      if (Tracing.isAvailable()) {
        notices.accept("  " + refusal.reason() + ", so the bench traces the executable.");
        return check.apply(load(Target.TRACING));
      }
      if (needsSimulation) {
        throw refusal;
      }
      return check.apply(fallBack(refusal.reason(), howToSimulate()));
    }
  }

  private Target preferredTarget() {
    boolean alwaysPreempts = node.preemption() == PreemptionPolicy.ALWAYS;
    if (node.traces() || alwaysPreempts && program.hasLockstepBuild() && Tracing.isAvailable()) {
      return Target.TRACING;
    }
    return needsSimulation && !TracedProgram.isSupported()
        ? Target.SIMULATION_WITHOUT_TRACING
        : Target.SIMULATION;
  }

  /** Loads the program for simulation if possible, and otherwise as processes. */
  private ProgramSource load(Target target) {
    try {
      return build(target).simulate();
    } catch (Guest.Unsupported | LaunchException e) {
      if (needsSimulation) {
        throw e;
      }
      return fallBackWithoutTracing(e);
    }
  }

  /**
   * Runs a program that the simulator has refused as processes, but only if this machine has no
   * tracing. Processes can change the user's files, so elsewhere the user must ask for them.
   */
  private ProgramSource fallBackWithoutTracing(RuntimeException problem) {
    String reason =
        problem instanceof Guest.Unsupported refusal ? refusal.reason() : problem.getMessage();
    if (!Tracing.isAvailable()) {
      return fallBack(reason, howToSimulate());
    }
    throw problem instanceof Guest.Unsupported
        ? new UsageException(
            "%s. To run the nodes as processes, which can change your files, add --processes.",
            reason)
        : problem;
  }

  /** Lets a check switch to processes after it has begun, unless the user has ruled them out. */
  Policy withFallback(Policy policy) {
    return needsSimulation ? policy : policy.fallingBackTo(new ToProcesses());
  }

  private final class ToProcesses implements Policy.Fallback {
    @Override
    public ProgramSource processes(String reason) {
      return fallBack(reason, "add --simulate to insist on simulation");
    }

    @Override
    public ProgramSource afterRefusal(Guest.Unsupported refusal) {
      if (isInLockstep()) {
        throw refusal; // the check starts again
      }
      return fallBackWithoutTracing(refusal);
    }
  }

  /** Switches to processes, and says why and how to enable simulation. */
  private ProgramSource fallBack(String reason, String advice) {
    ProgramSource processes = processes();
    notices.accept(
        format(
            "  %s, so the nodes run as processes, which can change your files; %s.",
            reason, advice));
    return processes;
  }

  ProgramSource processes() {
    boolean isBuilt = built != null && built.process().isPresent();
    return (isBuilt ? launcher() : build(Target.PROCESSES)).processes();
  }

  /** Returns the advice for a program that the simulator has refused on this machine. */
  private String howToSimulate() {
    if (TracedProgram.isSupported()) {
      return "allow tracing on this machine to simulate it";
    }
    return program.suitsWebAssembly()
        ? "use the bench's dev container, or add --simulate to simulate it as WebAssembly"
        : "use Linux or the bench's dev container to simulate it";
  }
}
