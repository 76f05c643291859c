package glomers.bench.cli.course;

import static glomers.bench.terminal.UsageException.require;
import static glomers.bench.text.PlainText.format;

import glomers.bench.checker.RuleSet;
import glomers.bench.cli.options.Session;
import glomers.bench.cli.options.ShardFlags;
import glomers.bench.cli.options.Subcommand;
import glomers.bench.cli.options.TestFlags;
import glomers.bench.cli.output.SearchRun;
import glomers.bench.course.Challenge;
import glomers.bench.launch.LaunchException;
import glomers.bench.node.Guest;
import glomers.bench.node.ProgramSource;
import glomers.bench.options.Setting;
import glomers.bench.options.TestOptions;
import glomers.bench.project.Builder;
import glomers.bench.project.Choice;
import glomers.bench.project.Project;
import glomers.bench.project.ProjectException;
import glomers.bench.run.RunSpec;
import glomers.bench.runner.CombinedResult;
import glomers.bench.runner.Policy;
import glomers.bench.runner.Runner;
import glomers.bench.runner.Series;
import glomers.bench.store.SavedFailure;
import glomers.bench.swarm.SwarmSchedule;
import glomers.bench.terminal.ShutdownHook;
import glomers.bench.terminal.Terminal;
import glomers.bench.terminal.UsageException;
import glomers.bench.verdict.Validity;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks the solutions of one or several challenges. Start with {@link #check}, whose outcome a
 * {@link ChallengePrinter} or a {@link TablePrinter} shows.
 */
final class SolutionCheck {

  private final CourseCommand command;
  private final Session session;
  private final Terminal terminal;
  private final Project project;
  private final Builder builder;
  private final Set<String> printedOnce = new HashSet<>();

  SolutionCheck(CourseCommand command, Session session, Project project, Builder builder) {
    this.command = command;
    this.session = session;
    this.terminal = session.terminal();
    this.project = project;
    this.builder = builder;
  }

  /**
   * Replays a solution's saved failures and, unless one still fails, performs its stages. {@code
   * RunChecker} checks each run, {@code Ruling} decides whether it counts, and {@code Tally}
   * combines the runs into the verdict.
   */
  private CheckOutcome check(Solution solution, CheckProgress progress) {
    return replayFailures(solution, progress, false)
        .orElseGet(() ->
            progress.outcomeOf(perform(solution.stages(!command.noQuick), solution, progress)));
  }

  /** Starts the program, and returns an outcome if one of its saved failures still fails. */
  private Optional<CheckOutcome> replayFailures(
      Solution solution, CheckProgress progress, boolean isSearch) {
    ProgramSource program = solution.runtimes().start();
    return solution
        .regressions()
        .replay(program, isSearch, replays -> perform(List.of(replays), solution, progress))
        .map(progress::outcomeOf);
  }

  /** Performs the stages in order, and stops at the first run that does not pass. */
  private CombinedResult perform(List<Series> stages, Solution solution, CheckProgress progress) {
    Policy policy =
        Policy.CHECK.shrinkingFor(solution.flags()::shrinkSeconds).timedBy(session.limitClock());
    try (var _ = progress.follow(stages);
        var _ = ShutdownHook.of(ShutdownHook::killDescendants)) {
      return Runner.run(
          stages, solution.seedBudget(), policy.fallingBackTo(solution.runtimes()), progress);
    }
  }

  /** Checks one challenge, and explains a failure or suggests the next step. */
  int one(Challenge challenge) {
    try {
      int status = checkAndExplain(challenge);
      if (status != 0) { // a shrunk run may have too few nodes to test a fix
        terminal.println("  after a fix   " + command.commandWith(challenge.id()));
      }
      return status;
    } catch (Guest.Unsupported refusal) {
      if (!command.deep || command.flags.simulate) {
        throw refusal;
      }
      throw new LaunchException(
          "%s\n--deep needs a simulation. To check the nodes as processes instead, run: %s",
          refusal.getMessage().replace(Guest.Unsupported.USE_PROCESSES, "").strip(),
          command.commandAsProcesses(challenge.id()));
    }
  }

  private int checkAndExplain(Challenge challenge) {
    long startNanos = System.nanoTime();
    Solution solution = prepare(challenge, command.choose(project, challenge.id()));
    CheckOutcome outcome = check(solution, new CheckProgress(solution, terminal, true));
    var printer = new ChallengePrinter(command, terminal, outcome);
    printer.print(secondsSince(startNanos));
    Validity validity = outcome.result().validity();
    if (validity != Validity.VALID) {
      return validity.exitStatus();
    }
    checkRaces(outcome, true);
    if (command.deep) {
      return Subcommand.exitStatusOfMany(search(challenge, solution));
    }
    solution.regressions().afterPass(solution.tested());
    terminal.println("  next          " + printer.nextSteps());
    return validity.exitStatus();
  }

  /** Follows a pass, so that the detector's slow first build never delays a verdict. */
  private void checkRaces(CheckOutcome outcome, boolean quotesSource) {
    if (!command.noQuick) {
      Solution solution = outcome.solution();
      RunSpec last = outcome.lastSpec();
      TestOptions options =
          TestFlags.resolve(solution.challenge().raceRun(solution.given()), true)
              .withSeed(last.options().seed());
      RaceCheck.perform(
              new RunSpec(options, last.program(), last.arguments()),
              solution.runtimes().launcher(last.program()),
              solution.choice().program().withRaceDetector(builder),
              terminal,
              quotesSource)
          .forEach(terminal::println);
    }
  }

  /** Searches with the challenge's faults and consistency model. */
  private Validity search(Challenge challenge, Solution solution) {
    solution.runtimes().preferTracing();
    terminal.println("");
    boolean isStrict = solution.given().get(Setting.RULES).orElse(RuleSet.ALL) == RuleSet.ALL;
    terminal.println(
        format(
            "Searching with %s, by %s rules",
            challenge.searchSummary(), isStrict ? "our stricter" : "Maelstrom's"));
    var progress = new CheckProgress(solution, terminal, true);
    if (replayFailures(solution, progress, true).orElse(null) instanceof CheckOutcome outcome) {
      CombinedResult result = outcome.result();
      terminal.println(result.validity().word(terminal.hasColor()) + "  " + outcome.headline());
      CombinedResult.Failure failure = result.failures().getFirst();
      List<String> origin = solution.regressions().originOf(failure).stream().toList();
      solution.output(terminal).explain(failure, () -> origin, _ -> {});
      return result.validity();
    }
    solution.regressions().afterPass(solution.tested());
    var search =
        new SearchRun(
            SwarmSchedule.Mode.BOTH,
            Optional.ofNullable(command.searchSeconds),
            Optional.empty(),
            SearchRun.DEFAULT_SECONDS,
            false,
            false,
            new ShardFlags());
    return search.perform(
        session,
        solution.flags(),
        challenge.searchSettings().overriddenBy(solution.given()),
        solution::runtimes,
        folder -> solution.regressions().remember(folder, SavedFailure.Stage.SEARCH));
  }

  /** Checks the solutions of the given challenges, and prints the results as one table. */
  int several(List<Challenge> challenges) {
    long startNanos = System.nanoTime();
    Map<Challenge, List<Choice>> solved = new LinkedHashMap<>();
    List<String> unsolved = new ArrayList<>();
    for (Challenge challenge : challenges) {
      List<Choice> choices =
          command.selector().equals(CourseCommand.NAME)
              ? project.find(challenge.id(), command.path())
              : project.findNamed(challenge.id(), command.path());
      if (choices.isEmpty()) {
        unsolved.add(challenge.id());
      } else {
        solved.put(challenge, choices);
      }
    }
    project.problems().forEach(problem -> session.printError(problem.getMessage()));
    require(
        !solved.isEmpty(),
        "Found no solution here. Run the command in the repository of your solutions, or name a challenge and its program: maelstrom-bench %s PATH",
        challenges.getFirst().id());
    var table = new TablePrinter(session);
    solved.forEach((challenge, choices) ->
        choices.forEach(choice -> addRow(table, challenge, choice, choices.size() > 1)));
    List<String> skipped =
        unsolved.stream().filter(id -> !project.findNamed(id, command.path()).isEmpty()).toList();
    unsolved.removeAll(skipped);
    boolean areAllValid = table.printTable(unsolved, secondsSince(startNanos));
    printSkipped(skipped);
    return areAllValid && project.problems().isEmpty() ? 0 : 1;
  }

  /** Names the challenges that only a test or a library mentions, which may yet be unsolved. */
  private void printSkipped(List<String> skipped) {
    if (!skipped.isEmpty()) {
      terminal.println(
          format(
              "Skipped %s, for which the bench found no handler outside unit tests and imported files. If you have solved such a challenge, name it: %s",
              String.join(", ", skipped), command.commandWith(skipped.getFirst())));
    }
  }

  private void addRow(TablePrinter table, Challenge challenge, Choice choice, boolean isAmbiguous) {
    long startNanos = System.nanoTime();
    String path = project.display(choice.program().path());
    String name = format("%-2s %s", challenge.id(), path);
    CheckOutcome outcome;
    try {
      Solution solution = prepare(challenge, choice);
      outcome = check(solution, new CheckProgress(solution, terminal, false));
    } catch (ProjectException | UsageException | LaunchException | Guest.Unsupported e) {
      table.addError(name, e, secondsSince(startNanos));
      return;
    }
    String id = challenge.id();
    String verdict =
        table.print(outcome, isAmbiguous ? command.commandFor(id, path) : command.commandWith(id));
    if (outcome.result().validity() == Validity.VALID) {
      checkRaces(outcome, false);
      outcome.solution().regressions().afterPass(outcome.solution().tested());
    }
    table.addRow(name, verdict, outcome, secondsSince(startNanos));
  }

  private Solution prepare(Challenge challenge, Choice choice) {
    terminal.println(
        format(
            "%s %s: %s (%s%s)",
            challenge.id(),
            challenge.title(),
            project.display(choice.program().path()),
            choice.program().kind(),
            choice.reason().isEmpty() ? "" : ", " + choice.reason()));
    return Solution.prepare(
        challenge, choice, command, builder, terminal, notice -> printOnce("  " + notice));
  }

  private void printOnce(String line) {
    if (printedOnce.add(line)) {
      terminal.println(line);
    }
  }

  private static double secondsSince(long startNanos) {
    return (System.nanoTime() - startNanos) / 1e9;
  }
}
