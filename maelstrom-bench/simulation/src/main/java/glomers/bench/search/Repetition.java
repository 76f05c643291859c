package glomers.bench.search;

import glomers.bench.checker.RuleSet;
import glomers.bench.network.MessageJournal;
import glomers.bench.run.Judgement;
import glomers.bench.run.Validity;

/**
 * When a run is simulated a second time to check that it is reproducible. Otherwise, neither its
 * seed nor its verdict is useful for debugging.
 */
public enum Repetition {
  /** Never: its program cannot be loaded anew, or somebody repeats it anyway. */
  NEVER,

  /** If it is not valid, unless it was so long that nobody wants to wait for it twice. */
  OF_FAILURES,

  /** Whatever it came to. */
  ALWAYS;

  /** One of so many runs is repeated although nothing is wrong with it: the cost stays small. */
  private static final int SAMPLING_INTERVAL = 50;

  /** More than any of the fifteen scenarios has. */
  private static final int MAX_EVENTS = 1_000_000;

  /**
   * What holds for a run of a sweep: failures are repeated, and so is a sample of all others.
   *
   * @param place its place among the runs of its sweep, from 0 on
   */
  public static Repetition inSweep(int place) {
    return place % SAMPLING_INTERVAL == 0 ? ALWAYS : OF_FAILURES;
  }

  boolean isDue(Judgement judgement, MessageJournal messages) {
    boolean hasFailed = judgement.validity(RuleSet.ALL) != Validity.VALID;
    return this == ALWAYS
        || this == OF_FAILURES && hasFailed && messages.eventCount() <= MAX_EVENTS;
  }
}
