package glomers.bench.runner;

import static glomers.bench.text.PlainText.format;

import glomers.bench.checker.RuleSet;
import glomers.bench.node.log.LoggedExceptions;
import glomers.bench.runner.RunSummary.Requests;
import glomers.bench.text.PlainText;
import glomers.bench.verdict.CheckedModels;
import glomers.bench.verdict.Diagnostic;
import glomers.bench.verdict.HarshCondition;
import glomers.bench.verdict.Validity;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Combines the summaries of many runs into one verdict, which is the worst of their verdicts. The
 * order of the summaries does not matter. Not thread-safe.
 */
public final class Tally {

  /** A search with fewer valid seeds than this misses even frequent bugs. */
  private static final int FEW_SEEDS = 20;

  /** A sentence that one or more seeds reported, with the lowest of those seeds and their count. */
  private record Example(long seed, String sentence, int seeds) {

    Example and(Example other) {
      Example first = seed <= other.seed ? this : other;
      return new Example(first.seed, first.sentence, seeds + other.seeds);
    }
  }

  private int seeds;
  private int valid;
  private int invalid;
  private int aborted;
  private int undecided;
  private int unfinished;
  private int failedByOtherRules;
  private int notRepeatable;
  private boolean isInconclusive;
  private boolean mayFailOnMaelstrom;
  private boolean isSearch = true;
  private Requests requests = Requests.NONE;
  private final Set<List<String>> conditionsOfFailures = new HashSet<>();
  private final Map<String, Example> warnings = new TreeMap<>();
  private Optional<CheckedModels> models = Optional.empty();
  private Optional<LoggedExceptions> exceptions = Optional.empty();
  private long firstSeedWithExceptions = Long.MAX_VALUE;
  private int runsWithExceptions;

  /**
   * Adds a run.
   *
   * @param verdict its {@link Ruling#validityUnderLimits}
   * @param isExploratory see {@link Series#isExploratory}
   */
  public void add(RunSummary summary, Validity verdict, boolean isExploratory) {
    seeds++;
    isSearch &= isExploratory;
    if (verdict.isFailure()) {
      aborted += verdict == Validity.CRASHED ? 1 : 0;
      invalid += verdict == Validity.INVALID ? 1 : 0;
      conditionsOfFailures.add(summary.isValid() ? List.of() : summary.harshConditions());
    } else if (verdict == Validity.VALID) {
      valid++;
    } else {
      undecided += summary.isUndecided() ? 1 : 0;
      unfinished += summary.isUndecided() ? 0 : 1;
      isInconclusive |= !summary.isTolerated(isExploratory);
    }
    failedByOtherRules += summary.isValidByOtherRules() ? 0 : 1;
    notRepeatable += summary.isRepeatable() ? 0 : 1;
    summary.details().ifPresent(this::add);
    addWarnings(summary);
  }

  /** Adds only the warnings and exceptions of an attempt, which do not affect the verdict. */
  void addWarnings(RunSummary summary) {
    long seed = summary.seed();
    summary
        .details()
        .ifPresent(details -> {
          details
              .warnings()
              .forEach((type, sentence) ->
                  warnings.merge(type, new Example(seed, sentence, 1), Example::and));
          details.exceptions().ifPresent(more -> add(seed, more));
        });
  }

  /** Returns whether a run has a type of warning, and would become the example that is shown. */
  boolean wouldShow(String warning, RunSummary summary) {
    return summary.hasWarning(warning)
        && (!warnings.containsKey(warning) || summary.seed() < warnings.get(warning).seed);
  }

  private void add(long seed, LoggedExceptions more) {
    boolean isFirst = seed < firstSeedWithExceptions;
    exceptions =
        Optional.of(
            exceptions
                .map(known -> isFirst ? more.followedBy(known) : known.followedBy(more))
                .orElse(more));
    firstSeedWithExceptions = Math.min(firstSeedWithExceptions, seed);
    runsWithExceptions++;
  }

  private void add(RunSummary.Details details) {
    mayFailOnMaelstrom |= Diagnostic.mayFailOnMaelstrom(details.warnings().keySet());
    requests = requests.plus(details.requests());
    details.models().ifPresent(more -> models = Optional.of(models.map(more::and).orElse(more)));
  }

  public int seeds() {
    return seeds;
  }

  public int valid() {
    return valid;
  }

  /** Returns whether a counted run did something for which Maelstrom may fail the program. */
  public boolean mayFailOnMaelstrom() {
    return mayFailOnMaelstrom;
  }

  int aborted() {
    return aborted;
  }

  /** Counts the seeds that showed a bug or exceeded a limit. */
  public int failed() {
    return invalid + aborted;
  }

  /** Returns the verdict. Warnings never affect it. */
  public Validity validity() {
    if (failed() > 0) {
      return invalid > 0 ? Validity.INVALID : Validity.CRASHED;
    }
    return isInconclusive || valid <= unfinished ? Validity.UNKNOWN : Validity.VALID;
  }

  /**
   * Formats the seed counts for the verdict line, as in {@code 2 of 50 seeds failed}.
   *
   * @param otherRules the rule set that does not decide the verdict. If it is present, its count is
   *     also shown where it differs
   */
  public String counts(Optional<RuleSet> otherRules) {
    StringBuilder text =
        new StringBuilder(
            validity() == Validity.VALID
                ? format("%,d of %,d seeds valid", valid, seeds)
                : format("%,d of %,d seeds failed", failed(), seeds));

    text.append(undecided == 0 ? "" : format(", %,d undecided", undecided));
    text.append(unfinished == 0 ? "" : format(", %,d unfinished", unfinished));
    if (otherRules.isPresent() && failedByOtherRules != seeds - valid) {
      text.append(
          format(
              " (%d by %s rules)",
              failedByOtherRules, otherRules.get() == RuleSet.MAELSTROM ? "Maelstrom's" : "our"));
    }
    text.append(notRepeatable == 0 ? "" : format(", %,d not repeatable", notRepeatable));
    return text.toString();
  }

  /**
   * Describes the {@link HarshCondition}s under which seeds failed; empty if any seed failed
   * without such a condition.
   */
  public Optional<String> harshConditions() {
    if (conditionsOfFailures.isEmpty() || conditionsOfFailures.contains(List.of())) {
      return Optional.empty();
    }
    return Optional.of(
        conditionsOfFailures.stream()
            .filter(some ->
                conditionsOfFailures.stream()
                    .noneMatch(fewer -> fewer.size() < some.size() && some.containsAll(fewer)))
            .map(some -> String.join(" and ", some))
            .sorted()
            .collect(Collectors.joining(", or with ")));
  }

  /**
   * Returns the lines to print below the verdict: the limits of its evidence, the consistency model
   * and the warnings.
   */
  public List<String> notes() {
    List<String> lines = new ArrayList<>();
    if (isSearch
        && failed() == 0
        && !isInconclusive
        && (valid < FEW_SEEDS || valid <= unfinished)) {
      lines.add(
          format(
              "  evidence      %s. %s",
              valid == 0
                  ? "no seed reached a verdict"
                  : format("%,d valid seed%s little evidence", valid, valid == 1 ? " is" : "s are"),
              unfinished > 0
                  ? "Allow more time with --time and --seed-time, or lower --rate"
                  : "Search longer with --time or --runs"));
    }
    if (failed() == 0 && requests.timeouts() + requests.refusals() > 0) {
      lines.add(
          format(
              "  operations    %,d in total, %,d timed out, %,d refused",
              requests.operations(), requests.timeouts(), requests.refusals()));
    }
    models.ifPresent(known -> lines.add("  model         " + known.describe()));

    lines.addAll(warnings());
    return lines;
  }

  /** Returns one line for each type of warning, and one for the exceptions in the nodes' logs. */
  public List<String> warnings() {
    List<String> lines = new ArrayList<>();
    warnings.forEach((type, first) -> {
      if (exceptions.isEmpty() || !type.equals(LoggedExceptions.WARNING)) {
        lines.add(
            format(
                "  - %s (%s, first %d)",
                first.sentence, PlainText.count(first.seeds, "seed"), first.seed));
      }
    });
    exceptions.ifPresent(all -> lines.add(all.line(PlainText.count(runsWithExceptions, "run"))));
    return lines;
  }
}
