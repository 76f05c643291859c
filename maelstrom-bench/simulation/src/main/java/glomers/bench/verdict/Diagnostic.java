package glomers.bench.verdict;

import glomers.bench.checker.UniqueIdsChecker;
import glomers.bench.checker.kafka.KafkaChecker;
import glomers.bench.network.NetworkStatistics.ProtocolError;
import glomers.bench.text.PlainText;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A finding about a run that is not an anomaly.
 *
 * @param sentence the text to show
 * @param type the name of a warning, such as {@code null-for-list}, or of a risk on Maelstrom that
 *     the nodes could avoid; otherwise empty
 */
public record Diagnostic(Kind kind, String sentence, String type) {

  /** Qualifies the headline of a pass; see {@link #mayFailOnMaelstrom}. */
  public static final String MAELSTROM_MAY_FAIL = ", but Maelstrom may fail this program";

  /** The type of the warning about a client's request that got no reply in time. */
  public static final String NO_REPLY = "no-reply";

  /** The type of the warning about requests between nodes that are resent and never answered. */
  public static final String UNANSWERED_CALL = "unanswered-call";

  /** Makes the text printable, because it may quote a node's output. */
  public Diagnostic {
    sentence = PlainText.lines(sentence);
  }

  public Diagnostic(Kind kind, String sentence) {
    this(kind, sentence, "");
  }

  static Diagnostic warning(String type, String description) {
    return new Diagnostic(Kind.WARNING, type + " (warning): " + PlainText.line(description), type);
  }

  static String typeOfRisk(ProtocolError.Kind kind) {
    return "maelstrom-" + PlainText.label(kind);
  }

  /**
   * Returns whether one of the types is a reply to a closed client, after which Maelstrom stops
   * reading a node, or a value on which its checker fails. A message during {@code init} is only
   * remarked on, because Maelstrom has usually started its receiver by then.
   */
  public static boolean mayFailOnMaelstrom(Set<String> types) {
    return Stream.of(
            typeOfRisk(ProtocolError.Kind.LATE),
            typeOfRisk(ProtocolError.Kind.TWICE),
            KafkaChecker.HUGE_OFFSETS,
            UniqueIdsChecker.INCOMPARABLE_IDS)
        .anyMatch(types::contains);
  }

  public enum Kind {
    /** An {@link Explanation} without which the run passes. */
    CAUSE,
    /** An {@link Explanation} that states what a failed run recorded. */
    ONSET,
    /** Suspicious or wasteful behavior in a valid run. */
    HINT,

    /** The run was aborted. */
    ABORTED,
    /** A checker could not reach a verdict. */
    UNDECIDED,
    /** A checker crashed, which is a bug in the bench. */
    CHECKER_CRASHED,
    /** The failed run had conditions that Maelstrom never produces. */
    HARSHER_THAN_MAELSTROM,
    /** The nodes did something that this bench tolerates, but Maelstrom may not. */
    RISKY_ON_MAELSTROM,
    /** The machine was overloaded, so the nodes are not to blame for late replies. */
    SMALL_MACHINE,
    /** In a run on Maelstrom, one of its checkers failed. */
    MAELSTROMS_CHECKER,
    /** The nodes did something questionable that breaks no guarantee. */
    WARNING,
    /** Where to read about this kind of failure. It is not a reason for the verdict. */
    ADVICE;

    /** Returns the name under which {@code results.json} stores this kind. */
    public String label() {
      return switch (this) {
        case ABORTED -> "broken-off";
        case CHECKER_CRASHED -> "checker-broke-down";
        default -> PlainText.label(this);
      };
    }
  }
}
