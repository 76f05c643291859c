package glomers.bench.hint;

import glomers.bench.checker.Anomaly;
import glomers.bench.run.RunResult;
import glomers.bench.verdict.Judgement;
import glomers.bench.verdict.Validity;
import java.util.List;
import java.util.Optional;

/** All hints, the surest first: the first that a run shows is told as the cause of its failure. */
public final class Hints {

  private static final List<Hint> ALL =
      List.of(
          Talking::misdirected,
          Talking::noType,
          Talking::lastBeforeItsEnd,
          Logs::beginsElsewhere,
          Identifiers::rounded,
          Identifiers::madeTwice,
          Talking::doneTwice,
          Repeats::afterTheAnswer,
          Silence::locked,
          Repeats::storm,
          Silence::hanging,
          Flow::nothingShown,
          Talking::refusal,
          Talking::sameNumber,
          Counters::lostUpdate,
          Counters.ofWrongSum(Counters::staleRead),
          Counters::unbalanced,
          Logs::sameOffset,
          Values::noTalk,
          Values::lacked,
          Counters.ofWrongSum(Counters::diedWithIt),
          Counters.ofWrongSum(Counters::toldSums),
          Counters.ofWrongSum(Counters::heardNoMore),
          Logs::unasked);

  private Hints() {}

  /** Adds to a judgement the known mistake that the run shows, if it shows one. */
  public static Judgement explained(Judgement judgement, RunResult result) {
    FailedRun run = new FailedRun(result, judgement.anomalies());
    if (judgement.validity() == Validity.VALID) {
      return ofWaste(run)
          .map(waste -> judgement.because(waste, Optional.empty()))
          .orElse(judgement);
    }
    return shownBy(run)
        .map(hint -> judgement.because(hint.in(run).orElseThrow(), anomalyOf(hint, run)))
        .orElse(judgement);
  }

  /** The first hint that a run shows. */
  public static Optional<Hint> shownBy(FailedRun run) {
    return ALL.stream().filter(hint -> hint.in(run).isPresent()).findFirst();
  }

  /** The anomaly that a hint speaks of: the first that makes it say the same by itself. */
  static Optional<Anomaly> anomalyOf(Hint hint, FailedRun run) {
    Optional<String> said = hint.in(run);
    return run.anomalies.stream()
        .filter(anomaly -> hint.in(run.with(anomaly)).equals(said))
        .findFirst();
  }

  /** What a valid run may show: it works, and sends far too much. */
  public static Optional<String> ofWaste(FailedRun run) {
    return Repeats.afterTheAnswer(run)
        .or(() -> Repeats.storm(run))
        .or(() -> Way.tooLong(run))
        .or(() -> Logs.unasked(run));
  }
}
