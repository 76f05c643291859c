package glomers.bench.cli.options;

import glomers.bench.engine.Clock;
import glomers.bench.launch.NodeOptions;
import glomers.bench.plan.Plan;
import glomers.bench.plan.PlanFile;
import glomers.bench.plan.PlanFormatException;
import glomers.bench.project.Runtimes;
import glomers.bench.terminal.UsageException;
import glomers.bench.text.PlainText;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** Loads the files that {@code --bin} and {@code --plan} name. */
public final class Programs {

  private Programs() {}

  public static Plan plan(Path file, Consumer<String> warnings) {
    try {
      return PlanFile.read(
          file,
          warning -> warnings.accept(PlainText.line("Warning: " + file + ", " + warning + ".")));
    } catch (PlanFormatException e) {
      throw new UsageException(file + ", " + e.getMessage() + ".");
    } catch (NoSuchFileException e) {
      throw new UsageException("There is no plan " + file + ". Only failed runs save a plan.");
    } catch (IOException e) {
      throw new UsageException("Cannot read the plan " + file + ": " + e.getMessage() + ".");
    }
  }

  /** Returns the runtime that replays a plan, in virtual or real time as the plan specifies. */
  public static Runtimes replaying(Plan plan, Path bin, NodeOptions node) {
    var mode = plan.clock() == Clock.VIRTUAL ? Runtimes.Mode.SIMULATION : Runtimes.Mode.PROCESSES;
    Runtimes runtimes = runtimes(bin, plan.arguments(), node, mode);
    runtimes.restrictTo(plan);
    return runtimes;
  }

  public static Runtimes simulators(Path bin, List<String> arguments, NodeOptions node) {
    return runtimes(bin, arguments, node, Runtimes.Mode.SIMULATION);
  }

  static Runtimes runtimes(Path bin, List<String> arguments, NodeOptions node, Runtimes.Mode mode) {
    return Runtimes.of(bin, arguments, node, mode, System.err::println);
  }
}
