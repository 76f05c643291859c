package glomers.bench.engine;

import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * The randomness of a run: one seed, and an independent generator for each named purpose. Sampling
 * in one part of the bench therefore never affects another part.
 */
public record Chance(long seed) {

  /** Returns the generator for a purpose, which depends only on the seed and the name. */
  public RandomGenerator source(String purpose) {
    return new SplittableRandom(state(purpose));
  }

  /** Returns a series of generators for a recurring purpose, one per occurrence. */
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

  /**
   * Applies one step and the finalizer of SplitMix64 (Steele, Lea and Flood, "Fast Splittable
   * PRNGs", 2014).
   */
  private static long mix(long value) {
    return finalized(value + Series.GOLDEN_GAMMA);
  }

  private static long finalized(long value) {
    long z = value;
    z = (z ^ (z >>> 30)) * 0xbf58476d1ce4e5b9L;
    z = (z ^ (z >>> 27)) * 0x94d049bb133111ebL;
    return z ^ (z >>> 31);
  }

  /** An independent generator for each index. Sampling from one never affects another. */
  public record Series(long base) {
    private static final long GOLDEN_GAMMA = 0x9e3779b97f4a7c15L;

    /** Returns the generator for an index. */
    public RandomGenerator at(long number) {
      return new SplitMix(mix(base ^ mix(number)));
    }
  }

  /** A generator that is very cheap to create. */
  private static final class SplitMix implements RandomGenerator {
    private long state;

    SplitMix(long state) {
      this.state = state;
    }

    @Override
    public long nextLong() {
      state += Series.GOLDEN_GAMMA;
      return finalized(state);
    }
  }
}
