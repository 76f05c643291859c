package glomers.bench.run;

import glomers.bench.text.PlainText;

/**
 * A finding about a run that is not an anomaly.
 *
 * @param sentence the text to show
 */
public record Remark(Kind kind, String sentence) {

  /** Makes the text printable, because it may quote a node's output. */
  public Remark {
    sentence = PlainText.lines(sentence);
  }

  public enum Kind {
    /** A known bug in the nodes. In a failed run, it is the cause. */
    HINT,
    /** The run was aborted. */
    BROKEN_OFF,
    /** A checker could not decide something. */
    UNDECIDED,
    /** A checker crashed, which is a bug in the bench. */
    CHECKER_BROKE_DOWN,
    /** The nodes did something that this bench tolerates, but Maelstrom may not. */
    RISKY_ON_MAELSTROM,
    /** The machine was overloaded, so the nodes are not to blame for late replies. */
    SMALL_MACHINE,
    /** In a run on Maelstrom, one of its checkers failed. */
    MAELSTROMS_CHECKER
  }
}
