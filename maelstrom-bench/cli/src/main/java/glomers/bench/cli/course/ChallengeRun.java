package glomers.bench.cli.course;

import static glomers.bench.text.PlainText.format;

import glomers.bench.cli.options.TestFlags;
import glomers.bench.cli.output.FailureOutput;
import glomers.bench.cli.output.LogPrinter;
import glomers.bench.cli.output.RunWatch;
import glomers.bench.course.Challenge;
import glomers.bench.explain.BusiestSender;
import glomers.bench.explain.SlowestValue;
import glomers.bench.history.Operation;
import glomers.bench.run.OriginReplay;
import glomers.bench.run.RunObserver;
import glomers.bench.run.RunSpec;
import glomers.bench.runner.CombinedResult;
import glomers.bench.runner.Limits;
import glomers.bench.runner.Metric;
import glomers.bench.runner.Policy;
import glomers.bench.runner.Ruling;
import glomers.bench.runner.RunAttempt;
import glomers.bench.runner.Runner;
import glomers.bench.runner.ScheduledRun;
import glomers.bench.runner.Series;
import glomers.bench.runner.Tally;
import glomers.bench.seed.CheckedRun;
import glomers.bench.terminal.ShutdownHook;
import glomers.bench.terminal.StageProgress;
import glomers.bench.terminal.Terminal;
import glomers.bench.text.PlainText;
import glomers.bench.verdict.Diagnostic;
import glomers.bench.verdict.RunMetrics;
import glomers.bench.verdict.Validity;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Supplier;

/** Checks one program against one challenge, and prints the progress of each stage. */
final class ChallengeRun implements Runner.Listener {

  /** How many seeds of the scenario measure how often a failure occurs. */
  private static final int FREQUENCY_SEEDS = 6;

  /** The measurement ends after this time, or at the first seed that needs that much. */
  private static final int FREQUENCY_SECONDS = 2;

  /** A node has stopped answering if this many of its last operations timed out. */
  private static final int LAST_OPERATIONS = 2;

  private final Challenge challenge;
  private final Terminal terminal;
  private final TestFlags flags;
  private final Supplier<FailureOutput> output;
  private final boolean printsStages;

  private RunAttempt last;
  private RunMetrics metrics = RunMetrics.NONE;

  private List<Series> stages;
  private StageProgress progress;
  private int validInStage;
  private boolean hasEndedUnavailable;
  private CombinedResult result;

  /**
   * Creates the check.
   *
   * @param output returns the output for the program's current runtime
   * @param printsStages whether to print a line for each finished stage
   */
  ChallengeRun(
      Challenge challenge,
      Terminal terminal,
      TestFlags flags,
      Supplier<FailureOutput> output,
      boolean printsStages) {
    this.challenge = challenge;
    this.terminal = terminal;
    this.flags = flags;
    this.output = output;
    this.printsStages = printsStages;
  }

  /** Performs the stages in order, and stops at the first run that does not pass. */
  CombinedResult perform(List<Series> all, Policy policy) {
    stages = all;
    begin(all.getFirst());
    try (var _ = ShutdownHook.of(ShutdownHook::killDescendants)) {
      result = Runner.run(all, policy, this);
      return result;
    } finally {
      progress.close();
    }
  }

  private void begin(Series stage) {
    progress = new StageProgress(terminal, stage.name(), format("0 of %d done", stage.size()));
    validInStage = 0;
  }

  @Override
  public RunObserver observe(ScheduledRun scheduled) {
    return new LogPrinter(terminal, flags, "seed " + scheduled.spec().options().seed() + ": ");
  }

  @Override
  public void overruled(RunAttempt run, Ruling ruling) {
    // The next runtime announces a refusal.
    if (!run.mayBeDueToRefusal()) {
      output.get().showOverruled(run, ruling);
    }
  }

  @Override
  public void finished(RunAttempt run) {
    last = run;
    hasEndedUnavailable |= run.run().filter(ChallengeRun::endsUnavailable).isPresent();
    Series stage = run.scheduled().series();
    if (!stage.isExploratory()
        && (run.scheduled().index() == 0
            || run.preventsPass() && !stage.limits().equals(Limits.NONE))) {
      metrics = run.summary().metrics();
    }
    if (run.summary().isValid()) {
      validInStage++;
    }
    int done = run.scheduled().index() + 1;
    progress.update(format("%d of %d done", done, stage.size()));
    if (done == stage.size() || run.preventsPass()) {
      progress.close();
      printStage(stage, done);
      if (!run.preventsPass() && stage != stages.getLast()) {
        begin(stages.get(stages.indexOf(stage) + 1));
      }
    }
  }

  private static boolean endsUnavailable(CheckedRun run) {
    Map<String, Integer> lastTimeouts = new HashMap<>();
    for (Operation operation : run.record().history()) {
      if (operation.errorKind() != Operation.ErrorKind.NO_ANSWER) {
        lastTimeouts.remove(operation.node());
      } else if (operation.isFinal() || !run.record().isDisturbed()) {
        lastTimeouts.merge(operation.node(), 1, Integer::sum);
      }
    }
    return run.record().unresolved().isPresent()
        || run.verdict().anomalyCounts().containsKey("no-final-read")
        || lastTimeouts.values().stream().anyMatch(count -> count >= LAST_OPERATIONS);
  }

  /** Returns whether a run ended with a node that no longer served its clients, without a fault. */
  boolean hasEndedUnavailable() {
    return hasEndedUnavailable;
  }

  /** Explains each of the limits that the last run has exceeded. */
  List<String> exceededLimits() {
    Limits limits = challenge.limits();
    List<String> lines = new ArrayList<>();
    if (last.summary().isEndedOverLimit() || !limits.ofMessages().areKept(metrics)) {
      OriginReplay.ofBeginning(lastTest()).map(BusiestSender::lines).ifPresent(lines::addAll);
    }
    if (!limits.ofLatency().areKept(metrics)) {
      last.run().ifPresent(run -> lines.addAll(SlowestValue.lines(run.record(), lastTest())));
    }
    return lines;
  }

  private void printStage(Series stage, int done) {
    if (printsStages) {
      boolean hasUndecidedReplays =
          last.scheduled().spec().plan().isPresent() && validInStage < done;
      String undecided =
          hasUndecidedReplays ? format(", %d without a verdict", done - validInStage) : "";
      terminal.println(
          format(
              "  %-13s %s, %s in %.1f s",
              stage.name(),
              !last.preventsPass() || last.summary().isValid() && validInStage == done
                  ? format("%d of %d valid", validInStage, stage.size()) + undecided
                  : format("stopped at run %d of %d", done, stage.size()),
              isSimulated() ? "simulated" : "as processes",
              // A stage begins as soon as a core is free, which may be before the previous one
              // ends.
              Math.max(progress.seconds(), last.seconds())));
    }
  }

  /** Returns the test of the last run, whose program has the runtime that the check ended with. */
  RunSpec lastTest() {
    return last.scheduled().spec();
  }

  boolean isSimulated() {
    return last.scheduled().spec().isSimulated();
  }

  /** Returns a line that qualifies a pass of processes. */
  Optional<String> weakEvidence() {
    return Optional.of(RunWatch.WEAK_EVIDENCE)
        .filter(_ -> !isSimulated() && result.validity() == Validity.VALID);
  }

  /** Returns whether the check ended without a verdict at the simulation's budget of work. */
  boolean isOverBudget() {
    return result.validity() == Validity.UNKNOWN
        && last.run().filter(run -> run.record().isRunaway()).isPresent();
  }

  /** Returns whether no run was invalid, but one exceeded the challenge's limits. */
  boolean isOverLimit() {
    return last.summary().isEndedOverLimit() || last.isOverLimit();
  }

  /** Returns the metrics of the last scenario that ran; none if a quick run failed. */
  RunMetrics metrics() {
    return metrics;
  }

  /** Returns a headline that states whether the solution passes or at which stage it fails. */
  String headline() {
    if (last.summary().isEndedOverLimit()) {
      return challenge.id() + " exceeds the course's limit on messages";
    }
    if (isOverLimit()) {
      return challenge.id() + " is correct, but exceeds the course's limits";
    }
    String where =
        lastTest().plan().isPresent()
            ? "the replay of an earlier failure"
            : last.scheduled().series().isExploratory() ? "a quick run" : "the course's scenario";
    int valid = result.tally().valid();
    int retries = result.repeatedAttempts().size();
    return switch (result.validity()) {
      case VALID ->
          challenge.id()
              + " passes "
              + switch (valid) {
                case 1 -> "its run";
                case 2 -> "both runs";
                default -> format("all %d runs", valid);
              }
              + (retries == 0 ? "" : ", after " + PlainText.count(retries, "repeated attempt"))
              + (result.tally().mayFailOnMaelstrom() ? Diagnostic.MAELSTROM_MAY_FAIL : "");
      case UNKNOWN -> challenge.id() + " has no verdict in " + where;
      case INVALID, CRASHED -> challenge.id() + " fails in " + where;
    };
  }

  /**
   * Simulates a few more seeds of the scenario after a failure, and returns a line if some of them
   * pass. After a quick run, it also returns a line if the scenario could not be tried.
   */
  Optional<String> intermittence() {
    ScheduledRun failed = last.scheduled();
    // The setup is the same in every run, and a run without a record was too slow to repeat.
    if (!result.validity().isFailure()
        || last.run().filter(run -> run.record().haveClientsBegun()).isEmpty()) {
      return Optional.empty();
    }
    Optional<String> untried =
        Optional.of(
                "  note          the course's own test has not been run, and may pass. To run it, add --no-quick")
            .filter(_ -> failed.series().isExploratory() && failed.spec().plan().isEmpty());
    if (!isSimulated() || last.run().filter(run -> run.record().isRunaway()).isPresent()) {
      return untried;
    }
    RunSpec scenario =
        (failed.series().isExploratory() ? stages.getLast() : failed.series()).tests().apply(0);
    Series seeds =
        Series.ofSeeds("", scenario, Math.max(FREQUENCY_SEEDS, failed.index() + 1), Limits.NONE);
    Tally tally = Runner.sample(seeds, FREQUENCY_SECONDS);
    if (tally.valid() == 0) {
      return untried.filter(_ -> tally.failed() == 0);
    }
    String sentence =
        tally.failed() == 0
            ? format(
                "the course's own test passed %s, so Maelstrom may show this bug only rarely",
                tally.valid() == 1 ? "once" : tally.valid() + " times")
            : format(
                "%d of %d runs of the course's own test failed, so Maelstrom shows this bug only intermittently",
                tally.failed(), tally.failed() + tally.valid());
    return Optional.of("  intermittent  " + sentence);
  }

  /** Shows the solution's metrics beside the course's limits and our solution's metrics. */
  List<String> comparison() {
    Limits limits = challenge.limits();
    List<Double> ours = challenge.ours();
    List<String> lines = new ArrayList<>();
    lines.add(
        "  messages      "
            + Metric.MESSAGES.text(metrics.messagesPerOperation())
            + " per operation"
            + beside(
                metrics.messagesPerOperation(),
                limits.messagesPerOperation(),
                format("%.2f", ours.get(0))));
    if (limits.medianMillis().isPresent()) {
      lines.add(
          format(
              "  latency       median %s, maximum %s",
              latency(metrics.medianMillis(), limits.medianMillis(), ours.get(1)),
              latency(metrics.maxMillis(), limits.maxMillis(), ours.get(2))));
    } else if (metrics.medianMillis().isPresent()) {
      lines.add(
          format(
              "  latency       median %s, maximum %s until a value is in every read (no limit)",
              Metric.STABLE_MEDIAN.text(metrics.medianMillis()),
              Metric.STABLE_MAXIMUM.text(metrics.maxMillis())));
    } else if (metrics.operationMedianMillis().isPresent()) {
      lines.add(
          format(
              "  latency       median %s, maximum %s per operation (no limit)",
              Metric.MEDIAN.text(metrics.operationMedianMillis()),
              Metric.MAXIMUM.text(metrics.operationMaxMillis())));
    }
    return lines;
  }

  private static String latency(OptionalDouble millis, OptionalDouble limit, double ours) {
    String value = millis.isPresent() ? Metric.STABLE_MEDIAN.text(millis) : "not measured";
    return value + beside(millis, limit, format("%,.0f", ours));
  }

  private static String beside(OptionalDouble value, OptionalDouble limit, String ours) {
    if (limit.isEmpty()) {
      return " (no limit; ours " + ours + ")";
    }
    boolean isKept = value.isPresent() && value.getAsDouble() < limit.getAsDouble();
    return format(
        " (%s %s; ours %s)",
        isKept ? "limit" : "OVER the limit of", Limits.grouped(limit.getAsDouble()), ours);
  }
}
