package glomers.bench.search;

import glomers.bench.explain.Hints;
import glomers.bench.explain.Trace;
import glomers.bench.explain.Tracer;
import glomers.bench.network.MessageJournal;
import glomers.bench.node.Guest;
import glomers.bench.options.TestOptions;
import glomers.bench.run.Judge;
import glomers.bench.run.Judgement;
import glomers.bench.run.RunObserver;
import glomers.bench.run.RunResult;
import glomers.bench.run.SeedTest;
import java.util.Optional;

/**
 * The complete result of a test, on either clock. A sweep keeps only the {@link SeedOutcome}.
 *
 * @param checked the checkers' verdict
 * @param difference where a second run diverged, if there was one and it did
 */
public record SeedRun(
    TestOptions options, RunResult result, Judgement checked, Optional<Difference> difference) {

  /** Creates a run that was not repeated, with its hint. */
  public SeedRun(TestOptions options, RunResult result, Judgement judgement) {
    this(options, result, Hints.explained(judgement, result), Optional.empty());
  }

  /** Runs and checks a test, and repeats it if the policy requires. */
  public static SeedRun of(SeedTest test, Repetition repetition) {
    return of(test, repetition, RunObserver.NONE, false, false);
  }

  /** Runs and checks a test without the expensive metrics. */
  public static SeedRun briefly(SeedTest test, Repetition repetition) {
    return of(test, repetition, RunObserver.NONE, false, true);
  }

  /** Runs a test like {@link #briefly(SeedTest, Repetition)}. The observer sees no repetition. */
  static SeedRun briefly(SeedTest test, Repetition repetition, RunObserver observer) {
    return of(test, repetition, observer, false, true);
  }

  /** Runs a test once without the slow metrics, and keeps its messages if a hint needs them. */
  public static SeedRun briefly(SeedTest test, boolean hasMessages, RunObserver observer) {
    return of(test, Repetition.NEVER, observer, hasMessages, true);
  }

  /** Runs a test with its messages, all metrics and its hint. The observer sees no repetition. */
  public static SeedRun of(SeedTest test, Repetition repetition, RunObserver observer) {
    return of(test, repetition, observer, true, false);
  }

  private static SeedRun of(
      SeedTest test,
      Repetition repetition,
      RunObserver observer,
      boolean hasMessages,
      boolean isBrief) {
    MessageJournal messages = hasMessages ? new MessageJournal() : new MessageJournal(0);
    RunResult result = test.run(observer, messages);
    int operations = result.history().size();
    Judgement judgement =
        Judge.judge(
            test.options(), result, isBrief, checker -> observer.checks(checker, operations));

    return new SeedRun(
        test.options(),
        result,
        hasMessages && !isBrief ? Hints.explained(judgement, result) : judgement,
        repetition.isDue(judgement, messages) ? repeat(test, result, messages) : Optional.empty());
  }

  /** Simulates the test again with freshly loaded classes; empty if both runs are identical. */
  private static Optional<Difference> repeat(
      SeedTest test, RunResult first, MessageJournal firstMessages) {
    MessageJournal secondMessages = new MessageJournal();
    RunResult second = test.withFreshClasses().run(secondMessages::saw);
    Optional<Difference> difference =
        Difference.between(first, firstMessages, second, secondMessages);
    if (difference.isEmpty()) {
      return difference;
    }
    Optional<String> inputs = test.program().uncontrolledInputs();
    if (inputs.isPresent()) {
      throw new Guest.Unsupported(
          "Two runs of seed " + test.options().seed() + " differ. " + inputs.get());
    }
    // The first run may have kept only a hash of its messages. A third shows where they differ.
    MessageJournal thirdMessages = new MessageJournal();
    RunResult third = test.run(thirdMessages::saw);
    return Difference.between(third, thirdMessages, second, secondMessages).or(() -> difference);
  }

  /**
   * Returns the verdict. A run that is not reproducible is never valid, whatever the checkers say.
   */
  public Judgement judgement() {
    return difference.map(found -> checked.with(found.toAnomaly())).orElse(checked);
  }

  /** Returns the trace of the anomaly that decides the verdict, if any. */
  public Optional<Trace> trace() {
    return judgement().decisiveAnomaly().map(anomaly -> Tracer.of(anomaly, result));
  }
}
