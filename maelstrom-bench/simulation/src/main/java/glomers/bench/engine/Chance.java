package glomers.bench.engine;

import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * Where a run's random numbers come from: one seed, and an independent source for each purpose that
 * has a name. So what one part of the bench draws never shifts what another one gets.
 */
public record Chance(long seed) {

  /** The source for the given purpose: always the same for the same seed and name. */
  public RandomGenerator source(String purpose) {
    return new SplittableRandom(state(purpose));
  }

  /** Sources for a purpose that comes up again and again, one for each time. */
  public Series series(String purpose) {
    return new Series(state(purpose));
  }

  private long state(String purpose) {
    long state = seed;
    for (int i = 0; i < purpose.length(); i++) {
      state = mix(state + purpose.charAt(i));
    }
    return mix(state);
  }

  /** Scatters numbers that are alike: one step of SplitMix64. */
  private static long mix(long value) {
    return new SplittableRandom(value).nextLong();
  }

  /**
   * A source of its own for each number: what was drawn for one of them, and how much, never shifts
   * what another one gets.
   */
  public record Series(long base) {

    /** The source for a number. */
    public RandomGenerator at(long number) {
      // Only its longs: its own way to draw an int would change the run of every seed.
      return new SplittableRandom(mix(base ^ mix(number)))::nextLong;
    }
  }
}
