package glomers.bench.cli.course;

import static glomers.bench.text.PlainText.format;

import glomers.bench.cli.options.TestFlags;
import glomers.bench.launch.GoSimulation;
import glomers.bench.launch.NodeOptions;
import glomers.bench.launch.Programs;
import glomers.bench.linux.PreemptionPolicy;
import glomers.bench.linux.TracedProgram;
import glomers.bench.node.Guest;
import glomers.bench.node.ProgramSource;
import glomers.bench.project.Builder;
import glomers.bench.project.GoSource;
import glomers.bench.project.Program;
import glomers.bench.runner.Policy;
import glomers.bench.runner.Result;
import glomers.bench.terminal.StageProgress;
import glomers.bench.terminal.Terminal;
import glomers.bench.terminal.UsageException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Builds a solution and chooses how its nodes run: in a simulation if possible, and otherwise as
 * processes. It keeps {@code --bin} set to the file that reproduces a run of the chosen runtime.
 */
final class RuntimeChoice {

  private final Program program;
  private final TestFlags flags;
  private final boolean needsSimulation;
  private final Builder builder;
  private final Terminal terminal;
  private final Consumer<String> notices;

  /** The file that starts the program as a process; null until it is needed. */
  private Path executable;

  /**
   * Creates the choice.
   *
   * @param needsSimulation whether the user has ruled out processes
   * @param notices receives a line whenever the preferred runtime cannot be used
   */
  RuntimeChoice(
      Program program,
      TestFlags flags,
      boolean needsSimulation,
      Builder builder,
      Terminal terminal,
      Consumer<String> notices) {
    this.program = program;
    this.flags = flags;
    this.needsSimulation = needsSimulation;
    this.builder = builder;
    this.terminal = terminal;
    this.notices = notices;
  }

  /** Builds the program, except in Go, whose build depends on the runtime. */
  void prepare() {
    flags.bin =
        program
            .goSource()
            .map(GoSource::path)
            .orElseGet(() -> program.simulatedDirectly().orElse(executable()));
  }

  /** Prefers tracing for a search in Go, because tracing finds more races than lockstep. */
  void prepareSearch() {
    if (program.goSource().isPresent() && Programs.canTrace()) {
      flags.bin = executable();
    }
  }

  private Path executable() {
    if (executable == null) {
      try (var _ = new StageProgress(terminal, "build", "running")) {
        executable =
            needsSimulation && !TracedProgram.isSupported() && program.compilesToWebAssembly()
                ? program.buildWebAssembly(builder)
                : program.build(builder);
      }
    }
    return executable;
  }

  /**
   * Performs a check with the best runtime. If lockstep refuses a Go program, the check starts
   * again with tracing, or with processes on a system without tracing.
   */
  Result simulateIfPossible(Function<ProgramSource, Result> check) {
    NodeOptions node = flags.nodeOptions;
    if (program.goSource().isEmpty()) {
      return check.apply(load());
    }
    if (node.trace || node.preemption == PreemptionPolicy.ALWAYS && Programs.canTrace()) {
      return check.apply(loadExecutable());
    }
    try {
      return check.apply(loadInLockstep());
    } catch (Guest.Unsupported refusal) {
      if (Programs.canTrace()) {
        notices.accept("  " + refusal.reason() + ", so the bench traces the executable.");
        return check.apply(loadExecutable());
      }
      if (needsSimulation) {
        throw refusal;
      }
      return check.apply(fallBack(refusal.reason(), howToSimulate()));
    }
  }

  private ProgramSource loadInLockstep() {
    var simulation = new GoSimulation(program.goSource().orElseThrow(), flags.nodeOptions);
    try (var _ = new StageProgress(terminal, "build", "running")) {
      return needsSimulation && !TracedProgram.isSupported()
          ? simulation.inLockstepOrAsWebAssembly(builder)
          : simulation.inLockstep(builder);
    }
  }

  private ProgramSource loadExecutable() {
    flags.bin = executable();
    return load();
  }

  /** Loads the program for simulation if possible, and otherwise as processes. */
  private ProgramSource load() {
    try {
      return Programs.load(flags.bin, flags.arguments, flags.nodeOptions);
    } catch (Guest.Unsupported | UsageException e) {
      if (needsSimulation) {
        throw e;
      }
      Programs.requireProcessesAreOnlyWay(e);
      return fallBack(
          e instanceof Guest.Unsupported refusal ? refusal.reason() : e.getMessage(),
          howToSimulate());
    }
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
      if (GoSource.at(flags.bin).isPresent()) {
        throw refusal; // the check starts again
      }
      Programs.requireProcessesAreOnlyWay(refusal);
      return fallBack(refusal.reason(), howToSimulate());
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
    flags.bin = executable();
    try {
      return Programs.processes(flags.bin);
    } catch (IOException e) {
      throw new UsageException("Cannot run %s: %s.", flags.bin, e.getMessage());
    }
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
