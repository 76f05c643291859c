package glomers.bench.run;

import glomers.bench.text.PlainText;

/**
 * What there is to say about a run besides its anomalies.
 *
 * @param sentence the same for people
 */
public record Remark(Kind kind, String sentence) {

  /** One that can be shown, whatever nodes said. */
  public Remark {
    sentence = PlainText.lines(sentence);
  }

  public enum Kind {
    /** A known slip of the nodes. Of a failure it is the cause. */
    HINT,
    /** The run did not get to its end. */
    BROKEN_OFF,
    /** A checker could not decide something. */
    UNDECIDED,
    /** A checker of this bench broke down, which is the bench's own fault. */
    CHECKER_BROKE_DOWN,
    /** Nodes did what may break a run of Maelstrom's, and breaks none of this bench. */
    RISKY_ON_MAELSTROM,
    /** The machine had too little time for the nodes: what they did late is not their fault. */
    SMALL_MACHINE,
    /** One of Maelstrom's checkers was not satisfied with a run of its own. */
    MAELSTROMS_CHECKER
  }
}
