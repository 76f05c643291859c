package glomers.bench.run;

import com.fasterxml.jackson.annotation.JsonValue;
import glomers.bench.checker.Verdict.Outcome;
import glomers.bench.text.PlainText;

/** What a run came to, best first: with Jepsen's exit status, and in a word that says it all. */
public enum Validity {
  VALID(0, "VALID", "32"),
  UNKNOWN(2, "UNKNOWN", "33"),
  INVALID(1, "INVALID", "31"),
  /** The run could not be carried out: a node died, or never got up. */
  CRASHED(255, "BROKEN OFF", "31");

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

  /** Its name in files. */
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

  /** The word for it, painted if colours may be used. */
  public String word(boolean color) {
    return paint(word, color);
  }

  /** Any text in the verdict's colour, green, yellow or red, if colours may be used. */
  public String paint(String text, boolean color) {
    return color ? "\u001b[1;" + colorCode + "m" + text + "\u001b[0m" : text;
  }
}
