package glomers.bench.cli.course;

import glomers.bench.checker.RuleSet;
import glomers.bench.cli.options.Programs;
import glomers.bench.cli.options.TestedProgram;
import glomers.bench.cli.output.RunFiles;
import glomers.bench.course.Challenge;
import glomers.bench.engine.Clock;
import glomers.bench.engine.Decisions;
import glomers.bench.network.Latency;
import glomers.bench.node.ProgramSource;
import glomers.bench.options.Setting;
import glomers.bench.options.Settings;
import glomers.bench.options.TestOptions;
import glomers.bench.plan.Plan;
import glomers.bench.recording.RunRecord;
import glomers.bench.run.RunSpec;
import glomers.bench.runner.CombinedResult;
import glomers.bench.runner.Limits;
import glomers.bench.runner.Series;
import glomers.bench.seed.CheckedRun;
import glomers.bench.store.SavedFailure;
import glomers.bench.terminal.Terminal;
import glomers.bench.terminal.UsageException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The latest saved failures of one program in one challenge. A check replays them first, because a
 * changed program may pass the same seeds by chance and still have its bug.
 *
 * <p>A replay is a complete run that this check could have generated, with the check's nodes, rules
 * and final phase. No other plan is replayed.
 *
 * <p>The check must include the stage that found the failure, such as {@code --deep}, and have the
 * same options. Only the seed and {@code --rules} may differ, and the load may be higher. A
 * simulation's plan needs a simulation, and a plan of processes needs processes. The failures of a
 * search are replayed just before the next search.
 *
 * <p>A replay gets back the nodes, the latency and the final reads that shrinking has removed. More
 * nodes or more latency can hide the bug, so in that case the original run is replayed too. If
 * {@code --availability} is a fraction, only the original run is replayed.
 */
final class Regressions {

  private static final int MAX_FAILURES = 3;

  private final Challenge challenge;
  private final Settings given;
  private final Set<SavedFailure.Stage> stages;
  private final Terminal terminal;
  private final List<String> program = new ArrayList<>();

  /** The replays of each failure, which are none if the failure is outside this check. */
  private final Map<SavedFailure, List<Plan>> failures = new LinkedHashMap<>();

  private final Set<SavedFailure> replayed = new HashSet<>();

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
                  .ifPresent(plan -> failures.put(saved, replays(saved, plan))));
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
   * Returns the replays of a failure. The nodes or the latency that a shrunk plan gets back may
   * hide its bug, so the original plan then follows.
   */
  private List<Plan> replays(SavedFailure saved, Plan smallest) {
    if (!couldFind(saved.check())) {
      return List.of();
    }
    // A few operations say nothing about a fraction of availability.
    boolean isUsable = !scenario().demands().hasPartialAvailability() && isWithinCheck(smallest);
    boolean isEnough = isUsable && inOwnCluster(smallest.options()).equals(smallest.options());
    Optional<Plan> original = isEnough ? Optional.empty() : read(saved.originalPlan());
    return Stream.concat(Stream.of(smallest).filter(_ -> isUsable), original.stream())
        .filter(this::isWithinCheck)
        .map(plan -> completed(plan, isOfSearch(saved)))
        .distinct()
        .toList();
  }

  private static boolean isOfSearch(SavedFailure saved) {
    return saved.check().stage() == SavedFailure.Stage.SEARCH;
  }

  /**
   * Restores the nodes and the latency that shrinking has removed, because a program may rely on
   * them.
   */
  private TestOptions inOwnCluster(TestOptions options) {
    TestOptions scenario = scenario();
    Latency latency = scenario.adversity().latency();
    TestOptions restored = options.withNodes(scenario.nodes());
    return options.adversity().latency().meanMillis() == 0 && latency.meanMillis() > 0
        ? restored.withAdversity(restored.adversity().withLatency(latency))
        : restored;
  }

  /** Returns false if a plan has a node or a fault that this check never has. */
  private boolean isWithinCheck(Plan plan) {
    Settings own = challenge.searchSettings().overriddenBy(given);
    boolean drops =
        own.number(Setting.LOSS) > 0
            || own.hasFault(kind -> kind.scheduled() == TestOptions.NemesisKind.PARTITION);
    boolean duplicates = own.number(Setting.DUPLICATE) + own.number(Setting.RETRY) > 0;
    return scenario().nodes().containsAll(plan.options().nodes())
        && plan.faults().stream()
            .allMatch(fault -> own.hasFault(kind -> kind.scheduled() == fault.kind()))
        && (drops || plan.named(Set.of(Decisions.Kind.LOSS)).isEmpty())
        && (duplicates || plan.named(Set.of(Decisions.Kind.COPY)).isEmpty());
  }

  /**
   * Gives a plan this check's nodes, rules and final phase. Like a quick run, a truncated plan
   * gives the nodes as much time to start and to converge as the scenario does.
   */
  private Plan completed(Plan plan, boolean isOfSearch) {
    TestOptions options = plan.options();
    boolean isTruncated = RunRecord.Length.of(plan) != RunRecord.Length.COMPLETE;
    if (isTruncated && options.load().recoveryDeadlineSeconds().isEmpty()) {
      double seconds = challenge.shortened(given, Settings.NONE).number(Setting.RECOVERY_DEADLINE);
      options = Settings.NONE.with(Setting.RECOVERY_DEADLINE, seconds).applyTo(options);
    }
    TestOptions.Demands demands = isOfSearch ? options.demands() : scenario().demands();
    RuleSet rules = given.get(Setting.RULES).orElse(isOfSearch ? RuleSet.ALL : RuleSet.MAELSTROM);
    return plan.withOptions(inOwnCluster(options).withDemands(demands).withRules(rules))
        .withFinalPhase();
  }

  /**
   * Replays the failures that count, and returns the result if one of them still fails. A replay
   * without a verdict leaves the decision to the rest of the check.
   *
   * @param isSearch whether to replay the failures of the search, which may have its own runtime
   */
  Optional<CombinedResult> replay(
      ProgramSource source, boolean isSearch, Function<Series, CombinedResult> runner) {
    // The scheduler of an earlier release may itself have caused a failure.
    failures.replaceAll((saved, all) ->
        isSearch == isOfSearch(saved)
            ? all.stream().map(plan -> plan.markedFor(source)).toList()
            : all);
    List<Plan> plans = new ArrayList<>();
    for (SavedFailure saved : failures.keySet()) {
      for (Plan plan : failures.get(saved)) {
        if (isSearch == isOfSearch(saved) && plan.clock() == source.clock()) {
          plans.add(plan);
          replayed.add(saved);
        }
      }
    }
    if (plans.isEmpty()) {
      return Optional.empty();
    }
    CombinedResult result =
        runner.apply(
            new Series(
                "last failures",
                plans.size(),
                index -> RunSpec.of(plans.get(index), source),
                Limits.NONE,
                true));
    return Optional.of(result).filter(_ -> result.validity().isFailure());
  }

  /** Returns a line that names the folders of a failed replay; empty for any other failure. */
  Optional<String> originOf(CombinedResult.Failure failure) {
    List<String> folders =
        failures.keySet().stream()
            .filter(
                saved -> failure.spec().plan().filter(failures.get(saved)::contains).isPresent())
            .map(saved -> saved.folder().toString())
            .toList();
    return Optional.of(
            "  saved         to forget the earlier failure, delete "
                + String.join(" and ", folders))
        .filter(_ -> !folders.isEmpty());
  }

  /**
   * Follows a pass. It names the latest failure that was not replayed, and forgets the replayed
   * failures that are too slow for every check.
   */
  void afterPass(TestedProgram tested) {
    failures.keySet().stream()
        .filter(saved -> !replayed.contains(saved))
        .findFirst()
        .ifPresent(saved ->
            note(
                "a saved failure was not replayed, because it needs other conditions than those of this check. To replay it, run: "
                    + tested.replayCommand(saved.originalPlan().toString())));
    for (SavedFailure saved : failures.keySet()) {
      if (replayed.contains(saved) && failures.get(saved).stream().anyMatch(Regressions::isSlow)) {
        try {
          saved.forget();
        } catch (IOException e) {
          terminal.println(RunFiles.NOT_WRITTEN + e);
        }
      }
    }
  }

  private static boolean isSlow(Plan plan) {
    return plan.clock() == Clock.REAL || plan.operations().size() > CheckedRun.MAX_SHORT_OPERATIONS;
  }

  /**
   * Remembers a failure of a check, unless it is a replay, or every run would show it in its setup.
   */
  void remember(Path folder, CombinedResult.Failure failure) {
    if (failure.summary().validity().isFailure()
        && failure.spec().plan().isEmpty()
        && failure.run().orElseThrow().record().haveClientsBegun()) {
      remember(
          folder,
          failure.scheduled().series().isExploratory()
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
