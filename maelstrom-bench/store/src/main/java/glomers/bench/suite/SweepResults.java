package glomers.bench.suite;

import static glomers.bench.flag.Flags.require;

import glomers.bench.checker.RuleSet;
import glomers.bench.runner.RunSummary;
import glomers.bench.runner.Tally;
import glomers.bench.swarm.FaultCoverage;
import glomers.bench.text.PlainText;
import glomers.bench.verdict.Diagnostic;
import glomers.bench.verdict.RunMetrics;
import glomers.bench.verdict.Validity;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Aggregates the seeds of a sweep for its tables and lists of failures, either as they complete or
 * from the files of its shards, in any order. A duplicate seed counts once. Thread-safe.
 */
public final class SweepResults {

  /** Sorts a swarm's features by option, and then by numeric value. */
  private static final Comparator<String> FEATURE_ORDER =
      Comparator.comparing((String feature) -> feature.split(" ")[0])
          .thenComparing(String::length)
          .thenComparing(feature -> feature);

  /** The bench's path at the beginning of a sweep's name, which may differ between machines. */
  private static final Pattern PROGRAM =
      Pattern.compile(
          "^(?:java -jar )?(?:'[^']*'|\"'\"|\\\\.|[^\\s'\"\\\\]++)+ (?=(?:test|swarm) )");

  private final SortedMap<SeedLine.Test, Seeds> tests =
      new TreeMap<>(Comparator.comparing(SeedLine.Test::order).thenComparing(SeedLine.Test::name));

  /** For each feature of a swarm: how many seeds had it, and how many of those failed. */
  private final Map<String, long[]> countsByFeature = new HashMap<>();

  private FaultCoverage faultCoverage = FaultCoverage.NONE;

  private String sweep = "";

  private int repeated;

  /**
   * The seeds of one test.
   *
   * @param places the indexes of the seeds that have been added
   * @param lines the seeds' lines. Valid seeds of a swarm are omitted, because there may be
   *     millions
   */
  private record Seeds(BitSet places, SortedMap<Integer, SeedLine> lines) {}

  /**
   * Adds a seed, and returns false if it is a duplicate.
   *
   * @throws IllegalArgumentException if it belongs to a different sweep than the earlier seeds
   */
  public synchronized boolean add(SeedLine line) {
    SeedLine.Test test = line.test();
    if (tests.isEmpty()) {
      sweep = test.sweep();
    }
    boolean isSame =
        sweep.equals(test.sweep())
            || PROGRAM
                .matcher(sweep)
                .replaceFirst("")
                .equals(PROGRAM.matcher(test.sweep()).replaceFirst(""));
    require(isSame, "the files are from different sweeps, '%s' and '%s'", sweep, test.sweep());
    Seeds seeds = tests.computeIfAbsent(test, _ -> new Seeds(new BitSet(), new TreeMap<>()));
    if (seeds.places.get(line.place())) {
      repeated++;
      return false;
    }
    seeds.places.set(line.place());
    int failures = line.verdict().isFailure() ? 1 : 0;
    for (String feature : line.features()) {
      long[] counts = countsByFeature.computeIfAbsent(feature, _ -> new long[2]);
      counts[0]++;
      counts[1] += failures;
    }
    faultCoverage = line.coverage().map(faultCoverage::plus).orElse(faultCoverage);
    if (!line.isSampled() || !line.outcome().isValid()) {
      seeds.lines.put(line.place(), line);
    }
    return true;
  }

  private Stream<SeedLine> all() {
    return tests.values().stream().flatMap(seeds -> seeds.lines.values().stream());
  }

  public synchronized List<RunMetrics> metrics(SeedLine.Test test) {
    return tests.get(test).lines.values().stream().map(seed -> seed.outcome().metrics()).toList();
  }

  /**
   * Returns the verdict's line, followed by what the seeds covered and any warnings.
   *
   * @param otherRules the rule set that was not used for the verdict, if its count should also be
   *     shown
   * @param suffix the end of the first line, such as the elapsed time
   */
  public synchronized List<String> verdict(
      Validity validity, Tally tally, Optional<RuleSet> otherRules, String suffix, boolean color) {
    List<String> lines = new ArrayList<>();
    String harsh =
        tally
            .harshConditions()
            .map(conditions -> ", each with " + conditions + " (harsher than Maelstrom)")
            .orElse("");
    String risk =
        validity == Validity.VALID && tally.mayFailOnMaelstrom()
            ? Diagnostic.MAELSTROM_MAY_FAIL
            : "";
    lines.add(validity.word(color) + "  " + tally.counts(otherRules) + harsh + suffix + risk);
    lines.addAll(tests.size() > 1 ? notesByTest() : tally.notes());
    if (faultCoverage != FaultCoverage.NONE) {
      lines.addAll(faultCoverage.describe());
    }
    return lines;
  }

  /** Returns the notes for each test of a suite: its consistency model and its warnings. */
  public synchronized List<String> notesByTest() {
    List<String> lines = new ArrayList<>();
    for (SeedLine.Test test : tests.keySet()) {
      tally(test).notes().forEach(note -> lines.add(test.name() + ":" + note));
    }
    return lines;
  }

  private Tally tally(SeedLine.Test test) {
    Tally own = new Tally();
    tests.get(test).lines.values().forEach(line -> own.add(line.outcome(), line.verdict(), false));
    return own;
  }

  /** Counts the sweep's seeds that no shard reported. */
  public synchronized int missing() {
    return tests.keySet().stream().mapToInt(this::missing).sum();
  }

  private int missing(SeedLine.Test test) {
    return Math.max(0, test.seeds() - tests.get(test).places.cardinality());
  }

  /** Counts the duplicate lines. */
  public synchronized int repeated() {
    return repeated;
  }

  /**
   * Groups the failed seeds by kind of failure. Each group shows its size, and the reason and
   * command of its first seed. Failures that occurred under the mildest conditions come first.
   *
   * @param isUnknown whether the sweep has no verdict. Only then does a swarm list its inconclusive
   *     seeds
   */
  public synchronized List<String> failures(boolean isUnknown, boolean color) {
    List<String> lines = new ArrayList<>();
    boolean listsUnknown = isUnknown || !isSwarm();
    var byKind =
        all()
            .filter(line -> line.verdict().isFailure() || listsUnknown && !line.outcome().isValid())
            .sorted(Comparator.comparingInt(line -> line.outcome().harshConditions().size()))
            .collect(
                Collectors.groupingBy(SweepResults::kind, LinkedHashMap::new, Collectors.toList()));
    for (List<SeedLine> alike : byKind.values()) {
      lines.addAll(describe(alike.getFirst(), alike.size(), color).lines().toList());
      lines.add("  reproduce     " + alike.getFirst().command());
    }
    return lines;
  }

  /** Returns the key that groups failures, based on the type of the first problem. */
  private static List<Object> kind(SeedLine line) {
    RunSummary outcome = line.outcome();
    Optional<String> finding = outcome.findings().stream().findFirst();
    return List.of(line.test().name(), outcome.validity(), finding, outcome.isRepeatable());
  }

  private static String describe(SeedLine line, int count, boolean color) {
    RunSummary first = line.outcome();
    boolean isOverLimit = first.isValid();
    Validity validity = line.verdict();

    return PlainText.format(
        "%s  %s, %s%d: %s",
        validity.word(color),
        line.test().name(),
        count == 1 ? "seed " : PlainText.format("%,d seeds, first seed ", count),
        first.seed(),
        isOverLimit ? line.test().limits().describeMissed(first.metrics()) : first.reason());
  }

  /** Returns whether each seed has its own configuration. */
  public synchronized boolean isSwarm() {
    return !countsByFeature.isEmpty();
  }

  /** Returns a table of a swarm's seeds and failures by feature. */
  public synchronized List<String> coverage() {
    List<List<String>> rows =
        countsByFeature.entrySet().stream()
            .sorted(Map.Entry.comparingByKey(FEATURE_ORDER))
            .map(each -> List.of(each.getKey(), "" + each.getValue()[0], "" + each.getValue()[1]))
            .toList();
    return SuiteTable.aligned(List.of("feature", "  seeds", "failures"), 1, rows);
  }

  public synchronized List<SuiteTable.Row> rows() {
    return tests.keySet().stream().map(this::row).toList();
  }

  private SuiteTable.Row row(SeedLine.Test test) {
    double seconds = tests.get(test).lines.values().stream().mapToDouble(SeedLine::seconds).sum();
    return SuiteTable.Row.ofSeeds(
        test.name(), tally(test).validity(), metrics(test), test.limits(), seconds);
  }

  /** Returns one line for each test that has missing seeds. */
  public synchronized List<String> gaps() {
    return tests.keySet().stream().filter(test -> missing(test) > 0).map(this::gap).toList();
  }

  private String gap(SeedLine.Test test) {
    int present = tests.get(test).places.nextClearBit(0);
    return PlainText.format(
        "%s: %,d of %,d seeds are missing; the first is at position %,d",
        test.name(), missing(test), test.seeds(), present + 1);
  }
}
