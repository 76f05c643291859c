package glomers.bench.verdict;

import com.fasterxml.jackson.annotation.JsonValue;
import glomers.bench.checker.Verdict.Outcome;
import glomers.bench.text.PlainText;

/**
 * The verdict of a run, with Jepsen's exit status for it. The constants are ordered from best to
 * worst.
 */
public enum Validity {
  VALID(0, "VALID", "32"),
  UNKNOWN(2, "UNKNOWN", "33"),
  INVALID(1, "INVALID", "31"),
  /** The run was aborted, because a node died or did not start. */
  CRASHED(255, "ABORTED", "31");

  private final int exitStatus;
  private final String word;
  private final String colorCode;

  Validity(int exitStatus, String word, String colorCode) {
    this.exitStatus = exitStatus;
    this.word = word;
    this.colorCode = colorCode;
  }

  static Validity of(Outcome outcome) {
    return valueOf(outcome.name());
  }

  /** Returns whether the verdict blames the nodes. */
  public boolean isFailure() {
    return this == INVALID || this == CRASHED;
  }

  /** Returns the verdict's name in files. */
  @JsonValue
  public String label() {
    return PlainText.label(this);
  }

  public int exitStatus() {
    return exitStatus;
  }

  public String word() {
    return word;
  }

  /** Returns the verdict's word for the terminal, optionally in colour. */
  public String word(boolean color) {
    return paint(word, color);
  }

  /** Optionally colours a string green, yellow or red, according to the verdict. */
  public String paint(String text, boolean color) {
    return color ? "\u001b[1;" + colorCode + "m" + text + "\u001b[0m" : text;
  }
}
