package glomers.bench.seed;

import glomers.bench.checker.RuleSet;
import glomers.bench.network.MessageJournal;
import glomers.bench.verdict.RunVerdict;
import glomers.bench.verdict.Validity;

/**
 * Determines when a run is simulated a second time to check that it is reproducible. The seed and
 * the verdict of an irreproducible run are of no use for debugging.
 *
 * <p>A sweep repeats the first of every 50 seeds, and every failing seed with up to a million
 * events. A check of a challenge does not repeat its passing runs, and a hang is never repeated.
 * For a Go or traced program, only the first 200 message events are repeated. A failure that
 * differs is shown as it was recorded. The iteration order of {@code Set.of} and {@code Map.of} is
 * constant within one JVM, so a repetition cannot expose it.
 */
public enum Repetition {
  /** Never, because the program cannot be reloaded or the caller repeats the run anyway. */
  NEVER,

  /** If the run is not valid, unless it is too long to simulate twice. */
  OF_FAILURES,

  /** Regardless of the verdict. */
  ALWAYS;

  /** One in this many passing runs is repeated, which keeps the cost low. */
  private static final int SAMPLING_INTERVAL = 50;

  /**
   * The most events that a repeated run may have. Each of the course's fifteen scenarios has fewer.
   */
  private static final int MAX_EVENTS = 1_000_000;

  /**
   * Returns the policy for a run in a sweep, which repeats failures and a sample of the other runs.
   *
   * @param place the run's index in its sweep, from 0
   */
  public static Repetition inSweep(int place) {
    return place % SAMPLING_INTERVAL == 0 ? ALWAYS : OF_FAILURES;
  }

  boolean isDue(RunVerdict verdict, MessageJournal messages) {
    boolean hasFailed = verdict.validity(RuleSet.ALL) != Validity.VALID;
    return this == ALWAYS
        || this == OF_FAILURES && hasFailed && messages.eventCount() <= MAX_EVENTS;
  }
}
