package glomers.bench.checker;

/** Classifies a finding by how the real Maelstrom treats it. */
public enum Rule {
  /** Maelstrom's checkers also report the finding, and the run is invalid there too. */
  MAELSTROM(""),
  /**
   * Only the bench reports the finding. Maelstrom's checker throws an exception on such a history,
   * so the verdict by its rules is unknown, unless the history also breaks one of those rules.
   */
  BREAKS_MAELSTROM("Maelstrom's checker crashes on it"),
  /** Only the bench reports the finding. Maelstrom accepts the history. */
  OURS("stricter than Maelstrom");

  private final String difference;

  Rule(String difference) {
    this.difference = difference;
  }

  /**
   * Returns the note that follows a finding's name if Maelstrom treats it differently; otherwise an
   * empty string.
   */
  public String difference() {
    return difference;
  }
}
