package glomers.bench.shrink;

/** How often a plan reproduced its failure with processes, whose timing differs between runs. */
public record Replays(int failed, int total) {

  /** Returns whether the plan fails so often that a variant which always passes is evidence. */
  boolean areReliable() {
    return 2 * failed > total;
  }

  @Override
  public String toString() {
    return "it failed in " + failed + " of " + total + " replays";
  }
}
