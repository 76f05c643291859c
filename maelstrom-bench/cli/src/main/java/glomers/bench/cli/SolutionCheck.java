package glomers.bench.cli;

import static glomers.bench.terminal.UsageException.require;
import static glomers.bench.text.PlainText.format;

import glomers.bench.cli.CourseHarness.Mode;
import glomers.bench.course.Challenge;
import glomers.bench.course.ChallengeResult;
import glomers.bench.course.Stage;
import glomers.bench.linux.TracedProgram;
import glomers.bench.node.Guest;
import glomers.bench.project.Builder;
import glomers.bench.project.Choice;
import glomers.bench.project.Program;
import glomers.bench.project.Project;
import glomers.bench.project.ProjectException;
import glomers.bench.run.RunMetrics;
import glomers.bench.run.Validity;
import glomers.bench.suite.Limits;
import glomers.bench.suite.SuiteTable;
import glomers.bench.terminal.StageProgress;
import glomers.bench.terminal.Terminal;
import glomers.bench.terminal.UsageException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.ParameterException;

/** Checks the solutions of one or several challenges, and prints the results. */
final class SolutionCheck {

  /**
   * The seed of the first run. It is fixed, so that the same source code always gets the same
   * verdict. With 0 as the first seed, the second quick run gets seed 1. That seed preempts
   * threads, which is most useful in that run because its operations overlap the most.
   */
  private static final long FIRST_SEED = 0;

  private final CourseCommand command;
  private final Terminal terminal;
  private final Project project;
  private final Builder builder;
  private final Set<String> printedOnce = new HashSet<>();

  /**
   * A program that is ready to run.
   *
   * @param options the options of {@code test} from the choice file and from the command line
   * @param flags the parsed options, with the program and its arguments
   */
  private record Solution(
      Choice choice, List<String> options, TestFlags flags, CourseHarness harness) {}

  SolutionCheck(CourseCommand command, Project project, Builder builder) {
    this.command = command;
    this.terminal = command.main.terminal;
    this.project = project;
    this.builder = builder;
  }

  /** Checks one challenge, and explains a failure or suggests the next step. */
  int one(Challenge challenge) {
    long startNanos = System.nanoTime();
    Choice choice =
        command
            .path()
            .map(path -> project.choose(challenge.id(), path))
            .orElseGet(() -> project.choose(challenge.id()));
    announce(challenge, choice);
    Solution solution = prepare(challenge, choice, true);
    ChallengeResult result = check(challenge, solution);
    String rules =
        "all".equals(solution.flags.given().get("--rules")) ? "all rules" : "the course's rules";
    terminal.println(
        format(
            "%s  %s (%s, %.1f s)",
            result.validity().word(terminal.hasColor()),
            result.headline(),
            rules,
            secondsSince(startNanos)));
    if (result.failure().isPresent()) {
      solution.harness.explain(result.failure().get());
      if (result.failedAtStartup() && solution.flags.arguments.isEmpty()) {
        terminal.println(
            "If the program needs arguments, add them after --, and record them with --save.");
      }
      return result.validity().exitStatus();
    }
    result
        .stricterFinding()
        .ifPresent(finding -> {
          terminal.println("  stricter      " + finding);
          terminal.println(
              "                Maelstrom does not report this. For a trace, run: "
                  + command.commandWith(challenge.id(), "--rules", "all"));
        });
    result.notes().forEach(terminal::println);
    result.comparison().forEach(terminal::println);
    if (result.validity() != Validity.VALID) {
      return result.validity().exitStatus();
    }
    if (command.deep) {
      return search(challenge, solution);
    }
    terminal.println("  next          " + nextSteps(challenge, solution));
    return Validity.VALID.exitStatus();
  }

  private String nextSteps(Challenge challenge, Solution solution) {
    String next =
        challenge
            .next()
            .map(following -> format("challenge %s (%s)", following.id(), following.title()))
            .orElse("you have finished the course");
    return solution.harness.isSimulated()
        ? next
            + ". To search for rarer bugs first, run: "
            + command.commandWith(challenge.id(), "--deep")
        : next
            + ". To try more runs first, run: "
            + command.commandWith(challenge.id(), "--runs", "10");
  }

  /** Runs {@code swarm} with the challenge's faults and consistency model. */
  private int search(Challenge challenge, Solution solution) {
    List<String> words = new ArrayList<>(List.of("swarm", "--bin", solution.flags.bin.toString()));
    words.addAll(challenge.searchOptions());
    if (command.searchSeconds != null) {
      words.addAll(List.of("--time", "" + command.searchSeconds));
    }
    if (command.flags.seed != null) {
      words.addAll(List.of("--seed", "" + command.flags.seed));
    }
    words.addAll(solution.options);
    words.add("--");
    words.addAll(solution.flags.arguments);
    terminal.println("");
    terminal.println("Searching with " + challenge.searchSummary() + ", by our stricter rules");
    return Main.run(words, terminal, command.main.errors);
  }

  /** Checks the solutions of the given challenges, and prints the results as one table. */
  int several(List<Challenge> challenges) {
    long startNanos = System.nanoTime();
    Map<Challenge, List<Choice>> solved = new LinkedHashMap<>();
    List<String> unsolved = new ArrayList<>();
    for (Challenge challenge : challenges) {
      List<Choice> choices =
          command
              .path()
              .map(path -> project.find(challenge.id(), path))
              .orElseGet(() -> project.find(challenge.id()));
      if (choices.isEmpty()) {
        unsolved.add(challenge.id());
      } else {
        solved.put(challenge, choices);
      }
    }
    project.problems().forEach(problem -> command.main.errors.println(problem.getMessage()));
    require(
        !solved.isEmpty(),
        "Found no solution here. Run the command in the repository of your solutions, or name a challenge and its program: maelstrom-bench %s PATH",
        challenges.getFirst().id());
    List<SuiteTable.Row> rows = new ArrayList<>();
    solved.forEach((challenge, choices) ->
        choices.forEach(choice -> rows.add(row(challenge, choice, choices.size() > 1))));
    terminal.println("");
    SuiteTable.lines(rows, terminal.hasColor()).forEach(terminal::println);
    long valid = rows.stream().filter(row -> row.validity() == Validity.VALID).count();
    terminal.println(
        format(
            "%d of %d valid and within the course's limits, in %.1f s",
            valid, rows.size(), secondsSince(startNanos)));
    if (!unsolved.isEmpty()) {
      terminal.println("Found no solution of " + String.join(", ", unsolved) + ".");
    }
    return valid == rows.size() && project.problems().isEmpty() ? 0 : 1;
  }

  private SuiteTable.Row row(Challenge challenge, Choice choice, boolean isAmbiguous) {
    long startNanos = System.nanoTime();
    String path = project.display(choice.program().path());
    String name = format("%-2s %s", challenge.id(), path);
    announce(challenge, choice);
    Solution solution;
    ChallengeResult result;
    try {
      solution = prepare(challenge, choice, false);
      result = check(challenge, solution);
    } catch (ProjectException | UsageException | Guest.Unsupported e) {
      if (printedOnce.add(e.getMessage())) {
        command.main.errors.println(e.getMessage());
      }
      return new SuiteTable.Row(
          name,
          e instanceof ProjectException ? "BUILD FAILED" : "CANNOT RUN",
          Validity.CRASHED,
          RunMetrics.NONE,
          Limits.NONE,
          secondsSince(startNanos));
    }
    String verdict = result.isOverLimit() ? "OVER LIMIT" : result.validity().word();
    terminal.println("  " + verdict + "  " + result.headline());
    result
        .failure()
        .ifPresent(failure -> {
          terminal.println("  - " + failure.shortReason());
          solution
              .harness
              .save(failure)
              .ifPresent(folder -> terminal.println("  files         " + folder));
          terminal.println(
              "  trace         "
                  + (isAmbiguous
                      ? command.commandFor(challenge.id(), path)
                      : command.commandWith(challenge.id())));
        });
    if (result.failure().isEmpty() && result.stricterFinding().isPresent()) {
      terminal.println("  stricter      " + result.stricterFinding().get());
      verdict += result.isOverLimit() ? "" : ", but not by our rules";
    }
    Limits limits = result.failure().isPresent() ? Limits.NONE : challenge.limits();
    return new SuiteTable.Row(
        name, verdict, result.validity(), result.metrics(), limits, secondsSince(startNanos));
  }

  private void announce(Challenge challenge, Choice choice) {
    terminal.println(
        format(
            "%s %s: %s (%s%s)",
            challenge.id(),
            challenge.title(),
            project.display(choice.program().path()),
            choice.program().kind(),
            choice.reason().isEmpty() ? "" : ", " + choice.reason()));
  }

  private Solution prepare(Challenge challenge, Choice choice, boolean printsStages) {
    List<String> options = new ArrayList<>();
    if (!challenge.limits().equals(Limits.NONE) && !command.deep) {
      options.addAll(List.of("--preempt", "never")); // preemption would distort the latencies
    }
    options.addAll(choice.testOptions());
    boolean recordsSimulation = options.removeIf("--simulate"::equals);
    options.addAll(command.forwardedOptions());
    TestFlags flags;
    try {
      flags = TestFlags.parse(options, false);
    } catch (ParameterException e) {
      throw new UsageException(
          "In the recorded choice: " + Main.explain(e, "maelstrom-bench test"));
    }
    require(
        flags.arguments.isEmpty(),
        "In the recorded choice: put the node's own arguments after --.");
    require(
        flags.bin == null && flags.seed == null && flags.runs == null,
        "In the recorded choice: leave out --bin, --seed and --runs.");
    flags.arguments =
        command.nodeArguments().isEmpty() ? choice.arguments() : command.nodeArguments();
    boolean needsSimulation =
        command.flags.simulate || command.deep || recordsSimulation && !command.processes;
    try (var _ = new StageProgress(terminal, "build", "running")) {
      flags.bin =
          needsSimulation
                  && !TracedProgram.isSupported()
                  && choice.program().compilesToWebAssembly()
              ? choice.program().buildWebAssembly(builder)
              : choice.program().build(builder);
    }
    Path executable = flags.bin;
    flags.bin = choice.program().simulatedDirectly().orElse(executable);
    Mode mode =
        command.processes ? Mode.PROCESSES : needsSimulation ? Mode.SIMULATION : Mode.AUTOMATIC;
    return new Solution(
        choice,
        options,
        flags,
        new CourseHarness(
            terminal,
            mode,
            flags,
            executable,
            choice.program().simulationObstacle(),
            reason -> noteProcesses(choice.program(), reason),
            printsStages));
  }

  private ChallengeResult check(Challenge challenge, Solution solution) {
    List<String> options = new ArrayList<>(List.of("--rules", "maelstrom"));
    options.addAll(solution.options);
    long seed = command.flags.seed == null ? FIRST_SEED : command.flags.seed;
    int runs = command.flags.runs == null ? challenge.seeds() : command.flags.runs;
    List<Stage> stages =
        challenge.stages(options, seed, runs).stream()
            .filter(stage -> stage.isScenario() || !command.noQuick)
            .toList();
    return ChallengeResult.of(challenge, stages, solution.harness);
  }

  /** Prints, once, why the nodes run as processes and how to enable simulation. */
  private void noteProcesses(Program program, String reason) {
    String line =
        format("  %s, so the nodes run as processes; %s.", reason, howToSimulate(program));
    if (printedOnce.add(line)) {
      terminal.println(line);
    }
  }

  private static String howToSimulate(Program program) {
    if (program.simulationObstacle().isPresent()) {
      return "on Linux, you can also simulate it as a jar";
    }
    if (TracedProgram.isSupported()) {
      return "add --simulate to insist on simulation";
    }
    return program.compilesToWebAssembly()
        ? "use the bench's dev container, or add --simulate to simulate it as WebAssembly"
        : "use Linux or the bench's dev container to simulate it";
  }

  private static double secondsSince(long startNanos) {
    return (System.nanoTime() - startNanos) / 1e9;
  }
}
