package glomers.bench.checker;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The result of a {@link Checker}.
 *
 * @param figures the metrics by name, in printing order; each is a number, a string, a boolean, or
 *     a list or map of these
 * @param anomalies the violations, at most {@link #MAX_ANOMALIES_SHOWN} of each type
 * @param anomalyCounts the total number of violations by type name, including unlisted ones
 * @param undecided what could not be decided, if anything
 * @param warnings the findings that do not affect the outcome, as one description per type name
 */
public record Verdict(
    Map<String, Object> figures,
    List<Anomaly> anomalies,
    Map<String, Long> anomalyCounts,
    Optional<Undecided> undecided,
    Map<String, String> warnings) {

  /**
   * The maximum number of anomalies that a verdict lists per type. The counts include all of them.
   */
  public static final int MAX_ANOMALIES_SHOWN = 8;

  public enum Outcome {
    /** The history satisfies the guarantees. */
    VALID,
    /** The check was inconclusive. */
    UNKNOWN,
    /** The history violates a guarantee. */
    INVALID;

    /** Returns the worse of the two outcomes. */
    public Outcome and(Outcome other) {
      return compareTo(other) >= 0 ? this : other;
    }
  }

  /**
   * A check that was inconclusive.
   *
   * @param reason a one-sentence explanation
   * @param rule {@link Rule#MAELSTROM} if Maelstrom's check would be inconclusive too
   */
  public record Undecided(String reason, Rule rule) {}

  public Verdict {
    anomalies = List.copyOf(anomalies);
    anomalyCounts = Collections.unmodifiableMap(new LinkedHashMap<>(anomalyCounts));
    warnings = Collections.unmodifiableMap(new LinkedHashMap<>(warnings));
  }

  /** Creates a verdict without warnings. */
  public Verdict(
      Map<String, Object> figures,
      List<Anomaly> anomalies,
      Map<String, Long> anomalyCounts,
      Optional<Undecided> undecided) {
    this(figures, anomalies, anomalyCounts, undecided, Map.of());
  }

  /** Creates the verdict of a checker that only collects metrics. */
  public static Verdict ofFigures(Map<String, Object> figures) {
    return new Verdict(figures, List.of(), Map.of(), Optional.empty());
  }

  public Verdict with(List<Anomaly> listed) {
    return new Verdict(figures, listed, anomalyCounts, undecided, warnings);
  }

  /** Returns a copy that only the anomalies decide. */
  public Verdict decided() {
    return new Verdict(figures, anomalies, anomalyCounts, Optional.empty(), warnings);
  }

  public boolean isValid() {
    return anomalies.isEmpty();
  }

  /** Returns the outcome under the given rules. */
  public Outcome outcome(RuleSet rules) {
    return switch (rules) {
      case ALL -> outcome(!anomalies.isEmpty(), undecided.isPresent());
      case MAELSTROM ->
          outcome(
              breaks(Rule.MAELSTROM),
              breaks(Rule.BREAKS_MAELSTROM)
                  || undecided.filter(one -> one.rule() == Rule.MAELSTROM).isPresent());
    };
  }

  private boolean breaks(Rule rule) {
    return anomalies.stream().anyMatch(anomaly -> anomaly.rule() == rule);
  }

  private static Outcome outcome(boolean isInvalid, boolean isUndecided) {
    return isInvalid ? Outcome.INVALID : isUndecided ? Outcome.UNKNOWN : Outcome.VALID;
  }
}
