package glomers.bench.cli.course;

import static glomers.bench.options.Setting.RULES;
import static glomers.bench.terminal.UsageException.require;
import static glomers.bench.text.PlainText.format;

import glomers.bench.checker.RuleSet;
import glomers.bench.cli.options.ParseErrors;
import glomers.bench.cli.options.Session;
import glomers.bench.cli.options.ShardFlags;
import glomers.bench.cli.options.Subcommand;
import glomers.bench.cli.options.TestFlags;
import glomers.bench.cli.options.TestedProgram;
import glomers.bench.cli.output.FailureOutput;
import glomers.bench.cli.output.RunFiles;
import glomers.bench.cli.output.SearchRun;
import glomers.bench.course.Challenge;
import glomers.bench.engine.Clock;
import glomers.bench.launch.BuiltProgram;
import glomers.bench.launch.LaunchException;
import glomers.bench.launch.NodeOptions;
import glomers.bench.linux.PreemptionPolicy;
import glomers.bench.network.Packet;
import glomers.bench.node.Guest;
import glomers.bench.node.ProgramSource;
import glomers.bench.node.log.LogLine;
import glomers.bench.options.Setting;
import glomers.bench.options.Settings;
import glomers.bench.options.TestOptions;
import glomers.bench.project.Builder;
import glomers.bench.project.Choice;
import glomers.bench.project.MissingModule;
import glomers.bench.project.Project;
import glomers.bench.project.ProjectException;
import glomers.bench.project.Runtimes;
import glomers.bench.project.Target;
import glomers.bench.recording.RunRecord;
import glomers.bench.run.RunSpec;
import glomers.bench.runner.CombinedResult;
import glomers.bench.runner.Limits;
import glomers.bench.runner.Policy;
import glomers.bench.runner.Series;
import glomers.bench.seed.CheckedRun;
import glomers.bench.store.SavedFailure;
import glomers.bench.suite.SuiteTable;
import glomers.bench.swarm.SwarmSchedule;
import glomers.bench.terminal.StageProgress;
import glomers.bench.terminal.Terminal;
import glomers.bench.terminal.UsageException;
import glomers.bench.verdict.RunMetrics;
import glomers.bench.verdict.Validity;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import picocli.CommandLine.ParameterException;

/** Checks the solutions of one or several challenges, and prints the results. */
final class SolutionCheck {

  /**
   * The seed of the first run. It is fixed, so that the same source code always gets the same
   * verdict. With 0 as the first seed, the second quick run gets seed 1. That seed preempts
   * threads, which is most useful in that run because its operations overlap the most.
   */
  private static final long FIRST_SEED = 0;

  private static final Pattern USAGE =
      Pattern.compile(
          "\\b(usage|argv|args|subcommand)\\b|ArrayIndexOutOfBounds.* length 0",
          Pattern.CASE_INSENSITIVE);

  private final CourseCommand command;
  private final Session session;
  private final Terminal terminal;
  private final Project project;
  private final Builder builder;
  private final Set<String> printedOnce = new HashSet<>();

  /**
   * A program with its options.
   *
   * @param flags the options from the choice file and the command line
   * @param given those of the options that describe a run
   */
  private record Solution(
      TestFlags flags, Settings given, Runtimes runtimes, Regressions regressions) {

    Policy policy() {
      return Policy.CHECK.shrinkingFor(flags::shrinkSeconds).fallingBackTo(runtimes);
    }

    TestedProgram tested() {
      return TestedProgram.of(runtimes.launcher());
    }

    /** Starts the program, and returns a result if one of its saved failures still fails. */
    Optional<CombinedResult> replayFailures(ChallengeRun run, boolean isSearch) {
      return regressions.replay(
          runtimes.start(), isSearch, replays -> run.perform(List.of(replays), policy()));
    }

    void afterPass() {
      regressions.afterPass(tested());
    }
  }

  SolutionCheck(CourseCommand command, Session session, Project project, Builder builder) {
    this.command = command;
    this.session = session;
    this.terminal = session.terminal();
    this.project = project;
    this.builder = builder;
  }

  /** Checks one challenge, and explains a failure or suggests the next step. */
  int one(Challenge challenge) {
    try {
      return checkAndExplain(challenge);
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
    Choice choice =
        command
            .path()
            .map(path -> project.choose(challenge.id(), path))
            .orElseGet(() -> project.choose(challenge.id()));
    announce(challenge, choice);
    Solution solution = prepare(challenge, choice);
    ChallengeRun run = newRun(challenge, solution, true);
    CombinedResult result = check(challenge, solution, run);
    String rules =
        solution.given.get(RULES).equals(Optional.of(RuleSet.ALL))
            ? "all rules"
            : "the course's rules";
    terminal.println(
        format(
            "%s  %s (%s, %.1f s)",
            result.validity().word(terminal.hasColor()),
            run.headline(),
            rules,
            secondsSince(startNanos)));
    if (!result.failures().isEmpty()) {
      CombinedResult.Failure failure = result.failures().getFirst();
      explain(challenge, failure, solution, run);
      if (failure.run().isEmpty()) { // there is no trace, and an earlier run may show the cause
        result.tally().notes().forEach(terminal::println);
        result.stricterFailure().ifPresent(other -> explainStricter(challenge, other, solution));
      }
      return result.validity().exitStatus();
    }

    run.weakEvidence().ifPresent(terminal::println);
    result.tally().notes().forEach(terminal::println);
    run.comparison().forEach(terminal::println);
    if (run.isOverLimit()) {
      explainLimits(run, solution.tested().testCommand(run.lastTest(), challenge.limits()));
    }
    result.stricterFailure().ifPresent(failure -> explainStricter(challenge, failure, solution));
    if (result.validity() != Validity.VALID) {
      return result.validity().exitStatus();
    }
    checkRaces(challenge, choice, solution, run, true);
    if (command.deep) {
      return search(challenge, solution);
    }
    solution.afterPass();
    terminal.println("  next          " + nextSteps(challenge, run, result));
    return Validity.VALID.exitStatus();
  }

  /** Follows a pass, so that the detector's slow first build never delays a verdict. */
  private void checkRaces(
      Challenge challenge,
      Choice choice,
      Solution solution,
      ChallengeRun run,
      boolean quotesSource) {
    if (!command.noQuick) {
      RunSpec last = run.lastTest();
      TestOptions options =
          TestFlags.resolve(challenge.raceRun(solution.given), true)
              .withSeed(last.options().seed());
      RaceCheck.perform(
              new RunSpec(options, last.program(), last.arguments()),
              solution.runtimes.launcher(),
              choice.program().withRaceDetector(builder),
              terminal,
              quotesSource)
          .forEach(terminal::println);
    }
  }

  private void explain(
      Challenge challenge, CombinedResult.Failure failure, Solution solution, ChallengeRun run) {
    terminal.println("  run           " + RunFiles.title(failure.scheduled().spec().options()));
    if (run.isOverLimit()) { // the run has no anomaly to shrink
      terminal.println("  - " + failure.summary().reason());
      // Only a check ends a simulation that can no longer meet its limit.
      explainLimits(run, command.commandWith(challenge.id(), "--no-quick"));
    } else {
      output(solution)
          .explain(
              failure,
              2,
              () -> remarks(challenge, failure, solution, run),
              folder -> solution.regressions.remember(folder, failure));
    }
  }

  private void explainLimits(ChallengeRun run, String reproduction) {
    run.exceededLimits().forEach(terminal::println);
    terminal.println("  reproduce     " + reproduction);
  }

  private void explainStricter(
      Challenge challenge, CombinedResult.Failure failure, Solution solution) {
    terminal.println(
        format(
            "  stricter      the course's rules do not count the following failure (%s). To count it and save its report, run: %s",
            failure.summary().findings().iterator().next(),
            command.commandWith(challenge.id(), "--rules", "all")));
    output(solution).explainStricter(failure);
  }

  private List<String> remarks(
      Challenge challenge, CombinedResult.Failure failure, Solution solution, ChallengeRun run) {
    List<String> remarks = new ArrayList<>();
    solution.regressions.originOf(failure).ifPresent(remarks::add);
    run.intermittence().ifPresent(remarks::add);
    if (run.isOverBudget()) {
      remarks.add(
          "  next          the course may tolerate this. Processes have no budget: "
              + command.commandAsProcesses(challenge.id()));
    }
    if (solution.runtimes.arguments().isEmpty()
        && failure
            .run()
            .map(CheckedRun::record)
            .filter(SolutionCheck::mayNeedArguments)
            .isPresent()) {
      remarks.add(
          "  If the program needs arguments, add them after --, and record them with --save.");
    }
    failure
        .run()
        .map(CheckedRun::record)
        .filter(record -> record.failure().isPresent())
        .flatMap(record -> MissingModule.remedy(record.logs().lines()))
        .ifPresent(remedy -> remarks.add("  " + remedy));
    return remarks;
  }

  /** Returns whether a node exited before its first message, silently or with a usage text. */
  private static boolean mayNeedArguments(RunRecord record) {
    List<LogLine> log = record.logs().lines();
    return record.failure().filter(failure -> !failure.ended().isEmpty()).isPresent()
        && record.messages().stream().allMatch(message -> Packet.isClient(message.src()))
        && (log.isEmpty() || log.stream().anyMatch(line -> USAGE.matcher(line.text()).find()));
  }

  private ChallengeRun newRun(Challenge challenge, Solution solution, boolean printsStages) {
    return new ChallengeRun(
        challenge, terminal, solution.flags, () -> output(solution), printsStages);
  }

  private FailureOutput output(Solution solution) {
    return new FailureOutput(terminal, solution.tested(), solution.flags.store());
  }

  private String nextSteps(Challenge challenge, ChallengeRun run, CombinedResult result) {
    if (run.hasEndedUnavailable()) {
      return "requests still failed at the end of a run, so fix that first. To check by the stricter rules, run: "
          + command.commandWith(challenge.id(), "--rules", "all");
    }
    if (result.tally().mayFailOnMaelstrom()) {
      return "Maelstrom may fail this program, because it can stop reading a node's output, as described above. Fix that first, and then run: "
          + command.commandWith(challenge.id());
    }
    String next =
        challenge
            .next()
            .map(following -> format("challenge %s (%s)", following.id(), following.title()))
            .orElse("you have finished the course");
    return run.isSimulated()
        ? next
            + ". To search for races and other rare bugs first, run: "
            + command.commandWith(challenge.id(), "--deep")
        : next
            + ". To try more runs first, run: "
            + command.commandWith(challenge.id(), "--runs", "10");
  }

  /** Searches with the challenge's faults and consistency model. */
  private int search(Challenge challenge, Solution solution) {
    solution.runtimes.preferTracing();
    terminal.println("");
    boolean isStrict = solution.given.get(Setting.RULES).orElse(RuleSet.ALL) == RuleSet.ALL;
    terminal.println(
        format(
            "Searching with %s, by %s rules",
            challenge.searchSummary(), isStrict ? "our stricter" : "Maelstrom's"));
    ChallengeRun run = newRun(challenge, solution, true);
    if (solution.replayFailures(run, true).orElse(null) instanceof CombinedResult result) {
      terminal.println(result.validity().word(terminal.hasColor()) + "  " + run.headline());
      CombinedResult.Failure failure = result.failures().getFirst();
      output(solution)
          .explain(
              failure, 1, () -> solution.regressions.originOf(failure).stream().toList(), _ -> {});
      return Subcommand.exitStatusOfMany(result.validity());
    }
    solution.afterPass();
    var search =
        new SearchRun(
            SwarmSchedule.Mode.BOTH,
            Optional.ofNullable(command.searchSeconds),
            Optional.empty(),
            SearchRun.DEFAULT_SECONDS,
            false,
            false,
            new ShardFlags());
    Validity validity =
        search.perform(
            terminal,
            solution.flags,
            challenge.searchSettings().overriddenBy(solution.given),
            solution::runtimes,
            folder -> solution.regressions.remember(folder, SavedFailure.Stage.SEARCH));
    return Subcommand.exitStatusOfMany(validity);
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
    project.problems().forEach(problem -> session.errors().println(problem.getMessage()));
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
    ChallengeRun run;
    CombinedResult result;
    try {
      solution = prepare(challenge, choice);
      run = newRun(challenge, solution, false);
      result = check(challenge, solution, run);
    } catch (ProjectException | UsageException | LaunchException | Guest.Unsupported e) {
      if (printedOnce.add(e.getMessage())) {
        session.errors().println(e.getMessage());
      }
      return new SuiteTable.Row(
          name,
          e instanceof ProjectException ? "BUILD FAILED" : "CANNOT RUN",
          Validity.CRASHED,
          RunMetrics.NONE,
          Limits.NONE,
          secondsSince(startNanos));
    }
    String verdict = run.isOverLimit() ? "OVER LIMIT" : result.validity().word();
    terminal.println("  " + verdict + "  " + run.headline());
    run.weakEvidence().filter(printedOnce::add).ifPresent(terminal::println);
    if (result.failures().isEmpty()) {
      result.tally().warnings().forEach(terminal::println);
    }
    for (CombinedResult.Failure failure : result.failures()) {
      String reason =
          failure
              .run()
              .flatMap(failed -> failed.verdict().reasons().stream().findFirst())
              .orElse(failure.summary().reason());
      terminal.println("  - " + reason.lines().findFirst().orElse(""));
      failure.exceptionsLine(false).ifPresent(terminal::println);
      solution.regressions.originOf(failure).ifPresent(terminal::println);
      run.intermittence().ifPresent(terminal::println);
      output(solution)
          .save(failure)
          .ifPresent(folder -> {
            solution.regressions.remember(folder, failure);
            terminal.println("  files         " + folder);
          });
      if (failure.run().isPresent()) {
        terminal.println(
            "  trace         "
                + (isAmbiguous
                    ? command.commandFor(challenge.id(), path)
                    : command.commandWith(challenge.id())));
      }
    }
    if (result.failures().isEmpty()
        && result.stricterFailure().orElse(null) instanceof CombinedResult.Failure stricter) {
      terminal.println(
          "  stricter      " + stricter.summary().reason().lines().findFirst().orElse(""));
      verdict += run.isOverLimit() ? "" : ", but not by our rules";
    } else if (result.validity() == Validity.VALID && result.tally().mayFailOnMaelstrom()) {
      verdict += ", but may fail on Maelstrom";
    }
    if (result.validity() == Validity.VALID) {
      checkRaces(challenge, choice, solution, run, false);
      solution.afterPass();
    }
    Limits limits = result.failures().isEmpty() ? challenge.limits() : Limits.NONE;
    return new SuiteTable.Row(
        name, verdict, result.validity(), run.metrics(), limits, secondsSince(startNanos));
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

  /** Combines the recorded options with those of the command line. */
  private Solution prepare(Challenge challenge, Choice choice) {
    TestFlags flags;
    try {
      flags = TestFlags.parse(choice.testOptions(), false);
    } catch (ParameterException e) {
      throw new UsageException(
          "In the recorded choice: " + ParseErrors.explain(e, "maelstrom-bench test"));
    }
    require(
        flags.arguments.isEmpty(),
        "In the recorded choice: put the node's own arguments after --.");
    require(
        flags.bin == null && flags.seed == null && flags.runs == null,
        "In the recorded choice: leave out --bin, --seed and --runs.");
    Settings given = flags.given().overriddenBy(command.flags.given());
    // By default, a scenario with limits has only the first seed, which does not preempt threads.
    boolean hasOtherSeeds = command.flags.seed != null || command.flags.runs != null;
    boolean hasPreemption = flags.isGiven("--preempt") || command.flags.isGiven("--preempt");
    flags.overrideWith(command.flags);
    NodeOptions node = flags.nodeOptions();
    if (!challenge.limits().equals(Limits.NONE)
        && hasOtherSeeds
        && !command.deep
        && !hasPreemption) {
      node = node.withPreemption(PreemptionPolicy.NEVER); // it would distort the latencies
    }
    List<String> arguments =
        command.nodeArguments().isEmpty() ? choice.arguments() : command.nodeArguments();
    TestFlags.validateArguments(arguments);
    Runtimes.Mode mode =
        command.processes
            ? Runtimes.Mode.PROCESSES
            : command.deep || flags.simulate ? Runtimes.Mode.SIMULATION : Runtimes.Mode.ANY;
    Runtimes runtimes =
        Runtimes.of(
            choice.program(),
            target -> build(choice, target),
            arguments,
            node,
            mode,
            notice -> printOnce("  " + notice));
    if (node.preemption() == PreemptionPolicy.ALWAYS) {
      runtimes.preferTracing();
    }
    var regressions =
        new Regressions(
            challenge,
            choice.program().path(),
            arguments,
            given,
            command.stages(),
            flags.store(),
            terminal);
    return new Solution(flags, given, runtimes, regressions);
  }

  private BuiltProgram build(Choice choice, Target target) {
    try (var _ = new StageProgress(terminal, "build", "running")) {
      return choice.program().build(builder, target);
    }
  }

  private void printOnce(String line) {
    if (printedOnce.add(line)) {
      terminal.println(line);
    }
  }

  private CombinedResult check(Challenge challenge, Solution solution, ChallengeRun run) {
    return solution
        .replayFailures(run, false)
        .orElseGet(() -> performStages(challenge, solution, run));
  }

  private CombinedResult performStages(Challenge challenge, Solution solution, ChallengeRun run) {
    ProgramSource program = solution.runtimes.program();
    TestFlags flags = solution.flags;
    Settings given =
        challenge.withClock(solution.given.withDefault(RULES, RuleSet.MAELSTROM), program.clock());
    long seed = flags.seed == null ? FIRST_SEED : flags.seed;
    Function<Settings, RunSpec> test =
        settings ->
            new RunSpec(
                TestFlags.resolve(settings, program.clock() == Clock.VIRTUAL).withSeed(seed),
                program,
                solution.runtimes.arguments());
    List<Series> stages = new ArrayList<>();
    challenge
        .scenarios()
        .forEach((name, scenario) ->
            stages.add(
                Series.ofSeeds(
                    "scenario " + name,
                    test.apply(scenario.overriddenBy(given)),
                    flags.runs == null ? challenge.runs() : flags.runs,
                    challenge.limits())));
    if (!command.noQuick) {
      List<Settings> settings =
          program.clock() == Clock.VIRTUAL
              ? challenge.quickRunsOfSimulation(given)
              : challenge.quickRunsOfProcesses(given);
      List<RunSpec> quick = settings.stream().map(test).toList();
      stages.addFirst(
          new Series(
              "quick runs",
              quick.size(),
              index -> quick.get(index).withSeed(seed + index),
              Limits.NONE,
              true));
    }

    return run.perform(stages, solution.policy());
  }

  private static double secondsSince(long startNanos) {
    return (System.nanoTime() - startNanos) / 1e9;
  }
}
