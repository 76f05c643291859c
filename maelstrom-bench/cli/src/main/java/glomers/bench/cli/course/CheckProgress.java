package glomers.bench.cli.course;

import static glomers.bench.text.PlainText.format;

import glomers.bench.cli.output.LogPrinter;
import glomers.bench.history.Operation;
import glomers.bench.run.RunObserver;
import glomers.bench.runner.CombinedResult;
import glomers.bench.runner.Limits;
import glomers.bench.runner.Ruling;
import glomers.bench.runner.RunAttempt;
import glomers.bench.runner.Runner;
import glomers.bench.runner.ScheduledRun;
import glomers.bench.runner.Series;
import glomers.bench.seed.CheckedRun;
import glomers.bench.terminal.StageProgress;
import glomers.bench.terminal.Terminal;
import glomers.bench.verdict.RunMetrics;
import glomers.bench.verdict.Validity;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Listens to the runs of a check: prints their progress, and keeps what its outcome needs. */
final class CheckProgress implements Runner.Listener, AutoCloseable {

  /** A node has stopped answering if this many of its last operations timed out. */
  private static final int LAST_OPERATIONS = 2;

  private final Solution solution;
  private final Terminal terminal;
  private final boolean printsStages;

  private RunAttempt last;
  private RunMetrics metrics = RunMetrics.NONE;

  private List<Series> stages;
  private StageProgress progress;
  private int stageIndex;
  private int validInStage;
  private boolean hasEndedUnavailable;

  CheckProgress(Solution solution, Terminal terminal, boolean printsStages) {
    this.solution = solution;
    this.terminal = terminal;
    this.printsStages = printsStages;
  }

  /** Shows the progress of the given stages until this object is closed. */
  CheckProgress follow(List<Series> all) {
    stages = all;
    stageIndex = 0;
    begin(all.getFirst());
    return this;
  }

  @Override
  public void close() {
    progress.close();
  }

  CheckOutcome outcomeOf(CombinedResult result) {
    return new CheckOutcome(solution, result, last, metrics, hasEndedUnavailable);
  }

  private void begin(Series stage) {
    progress = new StageProgress(terminal, stage.name(), format("0 of %d done", stage.size()));
    validInStage = 0;
  }

  @Override
  public RunObserver observe(ScheduledRun scheduled) {
    return new LogPrinter(
        terminal, solution.flags(), "seed " + scheduled.spec().options().seed() + ": ");
  }

  @Override
  public void planned(List<Series> series) {
    stages = series;
  }

  @Override
  public void overruled(RunAttempt run, Ruling ruling) {
    // The next runtime announces a refusal.
    if (!run.mayBeDueToRefusal()) {
      solution.output(terminal).showOverruled(run, ruling);
    }
  }

  @Override
  public void finished(RunAttempt run) {
    last = run;
    hasEndedUnavailable |= run.run().filter(CheckProgress::endsUnavailable).isPresent();
    Series stage = stages.get(stageIndex);
    if (!stage.isExploratory()
        && (run.scheduled().index() == 0
            || run.preventsPass() && !stage.limits().equals(Limits.NONE))) {
      metrics = run.summary().metrics();
    }
    if (run.validityUnderLimits() == Validity.VALID) {
      validInStage++;
    }
    int done = run.scheduled().index() + 1;
    progress.update(format("%d of %d done", done, stage.size()));
    if (done == stage.size() || run.preventsPass()) {
      progress.close();
      printStage(stage, done);
      if (!run.preventsPass() && stage != stages.getLast()) {
        begin(stages.get(++stageIndex));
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
    return run.record().finalState().unresolved().isPresent()
        || run.verdict().anomalyCounts().containsKey("no-final-read")
        || lastTimeouts.values().stream().anyMatch(count -> count >= LAST_OPERATIONS);
  }

  /**
   * Prints the result of a stage, unless the headline is about to name it as the one that failed.
   */
  private void printStage(Series stage, int done) {
    boolean isReplay = last.scheduled().spec().plan().isPresent();
    boolean endsCheck =
        isReplay
            ? last.summary().validity().isFailure()
            : last.preventsPass() && !last.summary().isValid();
    if (printsStages && !endsCheck) {
      String undecided =
          isReplay && validInStage < done
              ? format(", %d without a verdict", done - validInStage)
              : "";
      // A stage begins as soon as a core is free, which may be before the previous one ends.
      String time = timing(last, Math.max(progress.seconds(), last.seconds()));
      terminal.println(
          format(
              "  %-13s %d of %d valid%s, %s",
              stage.name(), validInStage, stage.size(), undecided, time));
    }
  }

  /** Describes a duration, and whether the nodes of a run were simulated. */
  static String timing(RunAttempt run, double seconds) {
    return format(
        "%s in %.1f s",
        run.scheduled().spec().isSimulated() ? "simulated" : "as processes", seconds);
  }
}
