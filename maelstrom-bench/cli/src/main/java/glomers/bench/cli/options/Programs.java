package glomers.bench.cli.options;

import glomers.bench.engine.Clock;
import glomers.bench.launch.BuiltProgram;
import glomers.bench.launch.NodeLauncher;
import glomers.bench.launch.NodeOptions;
import glomers.bench.lockstep.LockstepGoProgram;
import glomers.bench.node.ProgramSource;
import glomers.bench.plan.Plan;
import glomers.bench.plan.PlanFile;
import glomers.bench.plan.PlanFormatException;
import glomers.bench.project.Builder;
import glomers.bench.project.NamedFile;
import glomers.bench.project.Staleness;
import glomers.bench.project.Target;
import glomers.bench.project.WasmSource;
import glomers.bench.run.SeedTest;
import glomers.bench.terminal.UsageException;
import glomers.bench.text.UserText;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/** Loads the files that {@code --bin} and {@code --plan} name. */
public final class Programs {

  private Programs() {}

  public static Plan plan(Path file) {
    try {
      return PlanFile.read(String.join("\n", UserText.lines(file)));
    } catch (PlanFormatException e) {
      throw new UsageException(file + ", " + e.getMessage() + ".");
    } catch (NoSuchFileException e) {
      throw new UsageException("There is no plan " + file + ". Only failed runs save a plan.");
    } catch (IOException e) {
      throw new UsageException("Cannot read the plan " + file + ": " + e.getMessage() + ".");
    }
  }

  /** Returns the test that replays a plan, in virtual or real time as the plan specifies. */
  public static SeedTest replay(Plan plan, Path bin, NodeOptions node) {
    boolean isSimulated = plan.clock() == Clock.VIRTUAL;
    return SeedTest.of(
        plan, isSimulated ? loadFor(plan, bin, plan.arguments(), node) : processes(bin));
  }

  /**
   * Loads a program for simulating a plan. Go sources run as WebAssembly unless the plan was
   * recorded in lockstep, because the two runtimes schedule goroutines differently.
   */
  public static ProgramSource loadFor(
      Plan plan, Path bin, List<String> arguments, NodeOptions node) {
    if (node.traces() || !NamedFile.isGoSource(bin) || LockstepGoProgram.hasRecorded(plan)) {
      return load(bin, arguments, node);
    }
    NamedFile.requireExists(bin);
    System.err.printf(
        "This plan was not recorded in lockstep, so the bench compiles %s to WebAssembly. If it was recorded with tracing, add --trace.%n",
        bin);
    return new NodeLauncher(WasmSource.GO.build(bin), arguments, node).simulate();
  }

  /** Returns a program whose nodes run as processes. */
  public static ProgramSource processes(Path bin) {
    return new NodeLauncher(build(bin, Target.PROCESSES), List.of(), NodeOptions.DEFAULTS)
        .processes();
  }

  /** Returns a program whose nodes are simulated. */
  public static ProgramSource load(Path bin, List<String> arguments, NodeOptions node) {
    return forSimulation(bin, arguments, node).simulate();
  }

  /** Builds a program for simulation, without starting it. */
  public static NodeLauncher forSimulation(Path bin, List<String> arguments, NodeOptions node) {
    Target target = node.traces() ? Target.TRACING : Target.SIMULATION_WITHOUT_TRACING;
    return new NodeLauncher(build(bin, target), arguments, node);
  }

  private static BuiltProgram build(Path bin, Target target) {
    Builder builder = Builder.inUserCache(_ -> {});
    NamedFile.requireExists(bin);
    Staleness.warnIfStale(bin, builder);
    return NamedFile.describe(bin, builder, target);
  }
}
