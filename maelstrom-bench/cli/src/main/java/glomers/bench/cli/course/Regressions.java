package glomers.bench.cli.course;

import glomers.bench.checker.RuleSet;
import glomers.bench.cli.options.Programs;
import glomers.bench.cli.options.TestedProgram;
import glomers.bench.cli.output.RunFiles;
import glomers.bench.course.Challenge;
import glomers.bench.engine.Clock;
import glomers.bench.engine.Decisions;
import glomers.bench.network.Latency;
import glomers.bench.node.Guest;
import glomers.bench.node.ProgramSource;
import glomers.bench.options.Setting;
import glomers.bench.options.Settings;
import glomers.bench.options.TestOptions;
import glomers.bench.plan.Plan;
import glomers.bench.run.SeedTest;
import glomers.bench.runner.Limits;
import glomers.bench.runner.Policy;
import glomers.bench.runner.Result;
import glomers.bench.runner.Runner;
import glomers.bench.runner.Series;
import glomers.bench.seed.SeedRun;
import glomers.bench.store.SavedFailure;
import glomers.bench.terminal.Terminal;
import glomers.bench.terminal.UsageException;
import glomers.bench.verdict.Validity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The latest saved failures of one program in one challenge. A check replays them first, because a
 * changed program may pass the same seeds by chance and still have its bug.
 */
final class Regressions {

  private static final int MAX_FAILURES = 3;

  /**
   * A saved failure with its plans.
   *
   * @param smallest the plan that the failure's report shows
   * @param counted the plans that may fail this check; none if the failure is outside the check
   */
  private record Entry(SavedFailure saved, Plan smallest, List<Plan> counted) {}

  private final Challenge challenge;
  private final Settings given;
  private final Set<SavedFailure.Stage> stages;
  private final Terminal terminal;
  private final List<String> program = new ArrayList<>();
  private final List<Entry> entries = new ArrayList<>();
  private final List<Plan> passed = new ArrayList<>();

  /**
   * Reads the saved failures, and prints a note for each damaged file.
   *
   * @param given the user's options
   * @param stages the stages that this check has
   */
  Regressions(
      Challenge challenge,
      Path source,
      List<String> arguments,
      Settings given,
      Set<SavedFailure.Stage> stages,
      Optional<Path> store,
      Terminal terminal) {
    this.challenge = challenge;
    this.given = given;
    this.stages = stages;
    this.terminal = terminal;
    if (store.orElse(null) instanceof Path folder) {
      program.add(
          folder
              .toAbsolutePath()
              .normalize()
              .relativize(source.toAbsolutePath().normalize())
              .toString());
      program.addAll(arguments);
      SavedFailure.latestFirst(folder, challenge.workload(), this::noteDamaged)
          .filter(saved ->
              challenge.id().equals(saved.check().challenge())
                  && program.equals(saved.check().program()))
          .sorted(Comparator.comparing(saved -> !couldFind(saved.check())))
          .limit(MAX_FAILURES)
          .forEach(saved ->
              read(saved.smallestPlan())
                  .ifPresent(plan -> entries.add(new Entry(saved, plan, counted(saved, plan)))));
    }
  }

  private Optional<Plan> read(Path file) {
    List<String> warnings = new ArrayList<>();
    try {
      Plan plan = Programs.plan(file, warnings::add);
      if (warnings.isEmpty() && plan.options().workload().equals(challenge.workload())) {
        return Optional.of(plan);
      }
    } catch (UsageException _) {
      // The note below covers every kind of damage.
    }
    noteDamaged(file);
    return Optional.empty();
  }

  private void noteDamaged(Path file) {
    note("skipped a saved failure, because " + file + " is damaged or missing");
  }

  private void note(String text) {
    terminal.println("  note          " + text);
  }

  /** Returns the options under which two checks require the same of a program. */
  private Map<String, String> conditions() {
    return given
        .without(Setting.RATE)
        .without(Setting.TIME_LIMIT)
        .without(Setting.SEED)
        .without(Setting.RULES)
        .texts();
  }

  private TestOptions scenario() {
    return challenge.hardest().overriddenBy(given).toOptions();
  }

  /** Returns whether this check could also have found the failure of another check. */
  private boolean couldFind(SavedFailure.Check other) {
    TestOptions.Load load = scenario().load();
    boolean hasEnoughLoad =
        other.stage() == SavedFailure.Stage.QUICK_RUNS
            || other.rate() <= load.rate() && other.timeLimitSeconds() <= load.timeLimitSeconds();
    return hasEnoughLoad && stages.contains(other.stage()) && conditions().equals(other.options());
  }

  /**
   * Selects the plans of a failure that lie within this check. A program may rely on its nodes and
   * on the latency, so a shrunk plan gets both back. They may hide the bug, so the original plan
   * follows.
   */
  private List<Plan> counted(SavedFailure saved, Plan smallest) {
    TestOptions scenario = scenario();
    if (!couldFind(saved.check()) || !scenario.nodes().containsAll(smallest.options().nodes())) {
      return List.of();
    }
    TestOptions restored = smallest.options().withNodes(scenario.nodes());
    Latency latency = scenario.adversity().latency();
    if (restored.adversity().latency().meanMillis() == 0 && latency.meanMillis() > 0) {
      restored = restored.withAdversity(restored.adversity().withLatency(latency));
    }
    Optional<Plan> original =
        restored.equals(smallest.options()) ? Optional.empty() : read(saved.originalPlan());
    return Stream.concat(Stream.of(smallest.withOptions(restored)), original.stream())
        .filter(this::hasOnlyOwnFaults)
        .map(plan -> adapted(plan, saved))
        .toList();
  }

  /** Returns false if the user has edited a fault into a plan that this check never injects. */
  private boolean hasOnlyOwnFaults(Plan plan) {
    Settings own = challenge.searchSettings().overriddenBy(given);
    boolean drops =
        own.number(Setting.LOSS) > 0
            || own.hasFault(kind -> kind.scheduled() == TestOptions.NemesisKind.PARTITION);
    boolean duplicates = own.number(Setting.DUPLICATE) + own.number(Setting.RETRY) > 0;
    return plan.faults().stream()
            .allMatch(fault -> own.hasFault(kind -> kind.scheduled() == fault.kind()))
        && (drops || plan.named(Set.of(Decisions.Kind.LOSS)).isEmpty())
        && (duplicates || plan.named(Set.of(Decisions.Kind.COPY)).isEmpty());
  }

  /**
   * Applies this check's rules to a plan. Like a quick run, a shrunk plan gives the nodes as much
   * time to start and to converge as the scenario does.
   */
  private Plan adapted(Plan plan, SavedFailure saved) {
    boolean isOfSearch = saved.check().stage() == SavedFailure.Stage.SEARCH;
    TestOptions options =
        (isOfSearch ? plan.options() : plan.options().withDemands(scenario().demands()))
            .withRules(
                given.get(Setting.RULES).orElse(isOfSearch ? RuleSet.ALL : RuleSet.MAELSTROM));
    if (!plan.isTruncated() || options.load().recoveryDeadlineSeconds().isPresent()) {
      return plan.withOptions(options);
    }
    double seconds = challenge.shortened(given, Settings.NONE).number(Setting.RECOVERY_DEADLINE);
    return plan.withOptions(Settings.NONE.with(Setting.RECOVERY_DEADLINE, seconds).applyTo(options))
        .withFinalPhase();
  }

  /**
   * Replays the failures that count, and returns the result if one of them still fails. A replay
   * without a verdict leaves the decision to the rest of the check.
   *
   * @param isSearch whether to replay the failures of the search, which may have its own runtime
   */
  Optional<Result> replay(ProgramSource source, boolean isSearch, Function<Series, Result> runner) {
    List<Plan> plans =
        entries.stream()
            .filter(entry -> isSearch == (entry.saved.check().stage() == SavedFailure.Stage.SEARCH))
            .flatMap(entry -> entry.counted.stream())
            .filter(plan -> plan.clock() == source.clock())
            .toList();
    if (plans.isEmpty()) {
      return Optional.empty();
    }
    Result result =
        runner.apply(
            new Series(
                "last failures",
                plans.size(),
                index -> SeedTest.of(plans.get(index), source),
                Limits.NONE,
                true));
    if (result.tally().valid() == plans.size()) {
      passed.addAll(plans);
    }
    return Optional.of(result).filter(_ -> result.validity().isFailure());
  }

  /**
   * Follows a pass. It replays the failures that the check has not counted in their saved form, and
   * forgets those that now pass and are too slow to replay in every check.
   */
  void afterPass(ProgramSource source, TestedProgram tested) {
    for (Entry entry : entries) {
      if (isResolved(entry, source, tested)
          && Stream.concat(Stream.of(entry.smallest), entry.counted.stream())
              .anyMatch(Regressions::isSlow)) {
        try {
          entry.saved.forget();
        } catch (IOException e) {
          terminal.println(RunFiles.NOT_WRITTEN + e);
        }
      }
    }
  }

  private static boolean isSlow(Plan plan) {
    return plan.clock() == Clock.REAL || plan.operations().size() > SeedRun.MAX_SHORT_OPERATIONS;
  }

  /** Returns whether a plan no longer fails, and prints a note unless the check has shown that. */
  private boolean isResolved(Entry entry, ProgramSource source, TestedProgram tested) {
    Plan plan = adapted(entry.smallest, entry.saved);
    Path file = entry.saved.smallestPlan();
    if (passed.contains(plan)) {
      return true;
    }
    if (plan.clock() != source.clock() || !plan.markedFor(source).equals(plan)) {
      note("skipped the saved failure " + file + ", because another runtime recorded it");
      return false;
    }
    Validity validity;
    try {
      validity =
          Runner.run(
                  List.of(Series.of(SeedTest.of(plan, source))), Policy.CHECK, Runner.Listener.NONE)
              .validity();
    } catch (Guest.Unsupported _) {
      validity = Validity.UNKNOWN;
    }
    if (validity.isFailure()) {
      note(
          "a saved failure still fails, but does not count, because it needs other conditions than those of this check. To replay it, run: "
              + tested.replayCommand("test", file.toString()));
    } else if (Collections.disjoint(entry.counted, passed)) {
      note(
          "the saved failure "
              + file
              + (validity == Validity.VALID ? " now passes" : " has no verdict"));
    }
    return !validity.isFailure();
  }

  /**
   * Remembers a failure of a check, unless it is a replay, or every run would show it in its setup.
   */
  void remember(Path folder, Result.Failure failure) {
    if (failure.outcome().validity().isFailure()
        && failure.trial().test().plan().isEmpty()
        && failure.run().orElseThrow().record().haveClientsBegun()) {
      remember(
          folder,
          failure.trial().series().isExploratory()
              ? SavedFailure.Stage.QUICK_RUNS
              : SavedFailure.Stage.SCENARIO);
    }
  }

  void remember(Path folder, SavedFailure.Stage stage) {
    try {
      new SavedFailure(
              folder,
              new SavedFailure.Check(
                  challenge.id(),
                  program,
                  conditions(),
                  scenario().load().rate(),
                  scenario().load().timeLimitSeconds(),
                  stage))
          .remember();
    } catch (IOException e) {
      terminal.println(RunFiles.NOT_WRITTEN + e);
    }
  }
}
