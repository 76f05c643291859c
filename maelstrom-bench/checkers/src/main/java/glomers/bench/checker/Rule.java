package glomers.bench.checker;

/** Classifies a finding by how the real Maelstrom treats it. */
public enum Rule {
  /** Maelstrom's: its own checkers find it, too, and its run is invalid. */
  MAELSTROM(""),
  /**
   * Ours, and more than Maelstrom's checker can take: it throws, so that its verdict is unknown,
   * whatever else it would have found.
   */
  BREAKS_MAELSTROM("Maelstrom's checker crashes on it"),
  /** Ours alone: Maelstrom passes it. */
  OURS("stricter than Maelstrom");

  private final String difference;

  Rule(String difference) {
    this.difference = difference;
  }

  /**
   * What differs from Maelstrom, in words that stand behind the finding's name; empty if nothing.
   */
  public String difference() {
    return difference;
  }

  /**
   * Whose it is.
   *
   * @deprecated {@link #difference} says it in the words that are shown.
   */
  @Deprecated
  public String owner() {
    return this == MAELSTROM ? "Maelstrom's" : "ours";
  }
}
