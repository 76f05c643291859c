package glomers.bench.checker;

/** The rules that determine a run's verdict. */
public enum RuleSet {
  /** By all that there are: Maelstrom's and ours. */
  ALL,
  /** By those alone that the real Maelstrom has. */
  MAELSTROM
}
