package glomers.bench.search;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import glomers.bench.checker.Anomaly;
import glomers.bench.checker.RuleSet;
import glomers.bench.node.Guest;
import glomers.bench.run.Judgement;
import glomers.bench.run.Remark;
import glomers.bench.run.RunFigures;
import glomers.bench.run.RunObserver;
import glomers.bench.run.SeedTest;
import glomers.bench.run.Validity;
import glomers.bench.text.PlainText;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;

/**
 * The compact result of a {@link SeedRun}, small enough to keep for thousands of seeds.
 *
 * @param validity the verdict under the deciding rule set
 * @param isValidByOtherRules whether the run is valid under the other rule set
 * @param findings the violations of the deciding rule set, by type
 * @param reason the first reason for failure, and whether the run is not reproducible; empty if
 *     there is none
 */
public record SeedOutcome(
    long seed,
    @JsonProperty("verdict") Validity validity,
    @JsonProperty("validByOtherRules") boolean isValidByOtherRules,
    Set<String> findings,
    String reason,
    RunFigures figures) {

  /** Runs a test without the expensive metrics. An exception fails the seed. */
  public static SeedOutcome of(SeedTest test, Repetition repetition) {
    return of(test, repetition, RunObserver.NONE);
  }

  /** Runs a test like {@link #of(SeedTest, Repetition)}, and lets an observer watch. */
  public static SeedOutcome of(SeedTest test, Repetition repetition, RunObserver observer) {
    long seed = test.options().seed();
    try {
      return of(SeedRun.briefly(test, repetition, observer));
    } catch (CancellationException e) {
      return unjudged(seed, "out-of-time", e.getMessage());
    } catch (Guest.Unsupported e) {
      throw e; // it concerns the program, not this seed
    } catch (RuntimeException e) {
      return unjudged(seed, "broke-down", "the bench crashed: " + e);
    }
  }

  private static SeedOutcome of(SeedRun run) {
    Judgement checked = run.checked();
    RuleSet rules = checked.rules();
    RuleSet others = rules == RuleSet.ALL ? RuleSet.MAELSTROM : RuleSet.ALL;
    Judgement whole = run.judgement();
    Set<String> findings = new LinkedHashSet<>();
    if (run.result().failure().isPresent()) {
      findings.add(run.result().failure().get().type());
    } else if (checked.validity() == Validity.INVALID) {
      checked.anomalies().stream().map(Anomaly::type).forEach(findings::add);
    } else if (checked.validity() == Validity.UNKNOWN && !checked.has(Remark.Kind.UNDECIDED)) {
      findings.add("broke-down");
    }
    List<String> reasons = new ArrayList<>(checked.reasons().stream().limit(1).toList());
    run.difference()
        .map(Difference::toAnomaly)
        .ifPresent(anomaly -> {
          findings.add(anomaly.type());
          reasons.add(anomaly.reason());
        });
    return new SeedOutcome(
        run.options().seed(),
        whole.validity(),
        whole.validity(others) == Validity.VALID,
        findings,
        String.join("; ", reasons),
        RunFigures.of(whole.validity() == Validity.VALID, checked.results()));
  }

  /**
   * Creates the outcome of a seed that has no verdict.
   *
   * @param finding why, as a type
   * @param reason why, in a sentence
   */
  public static SeedOutcome unjudged(long seed, String finding, String reason) {
    return new SeedOutcome(
        seed, Validity.UNKNOWN, false, Set.of(finding), PlainText.line(reason), RunFigures.NONE);
  }

  /** Returns whether the run is valid under the deciding rule set. */
  @JsonIgnore
  public boolean isValid() {
    return validity == Validity.VALID;
  }

  /** Returns whether the run is reproducible, as far as that was checked. */
  public boolean isRepeatable() {
    return !findings.contains(Difference.NOT_REPEATABLE);
  }

  /** Returns whether the run's only problem is that it is not reproducible. */
  @JsonIgnore
  public boolean isOnlyNotRepeatable() {
    return findings.equals(Set.of(Difference.NOT_REPEATABLE));
  }

  /** Returns whether too little happened in the run for a verdict. */
  public boolean isUndecided() {
    return validity == Validity.UNKNOWN && (findings.isEmpty() || isOnlyNotRepeatable());
  }
}
