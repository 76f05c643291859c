package glomers.bench.suite;

import static glomers.bench.flag.Flags.require;

import glomers.bench.run.RunFigures;
import glomers.bench.run.Validity;
import glomers.bench.search.SeedOutcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Aggregates the seeds of a sweep, either as they complete or from the files of its shards, in any
 * order. A duplicate seed counts once. Thread-safe.
 */
public final class SweepResults {

  /** Sorts a swarm's features by option, and then by numeric value. */
  private static final Comparator<String> FEATURE_ORDER =
      Comparator.comparing((String feature) -> feature.split(" ")[0])
          .thenComparing(String::length)
          .thenComparing(feature -> feature);

  /** The bench's path at the beginning of a sweep's name, which may differ between machines. */
  private static final Pattern PROGRAM =
      Pattern.compile("^(?:java -jar )?(?:'[^']*'|\\\\.|[^\\s'\\\\]++)+ (?=(?:test|swarm) )");

  /** The tests in order, each with its seeds by index. */
  private final SortedMap<SeedLine.Test, SortedMap<Integer, SeedLine>> tests =
      new TreeMap<>(Comparator.comparing(SeedLine.Test::order).thenComparing(SeedLine.Test::name));

  private String sweep = "";
  private int failed;
  private int repeated;

  /**
   * Adds a seed.
   *
   * @throws IllegalArgumentException if it belongs to a different sweep than the earlier seeds
   */
  public synchronized void add(SeedLine line) {
    SeedLine.Test test = line.test();
    sweep = sweep.isEmpty() ? test.sweep() : sweep;
    boolean isSame =
        PROGRAM
            .matcher(sweep)
            .replaceFirst("")
            .equals(PROGRAM.matcher(test.sweep()).replaceFirst(""));
    require(isSame, "the files are from different sweeps, '%s' and '%s'", sweep, test.sweep());
    if (tests.computeIfAbsent(test, _ -> new TreeMap<>()).putIfAbsent(line.place(), line) != null) {
      repeated++;
    } else if (!line.isGood()) {
      failed++;
    }
  }

  private Stream<SeedLine> all() {
    return tests.values().stream().flatMap(seeds -> seeds.values().stream());
  }

  public synchronized int seeds() {
    return tests.values().stream().mapToInt(Map::size).sum();
  }

  public synchronized int count(Predicate<SeedOutcome> kind) {
    return (int) all().map(SeedLine::outcome).filter(kind).count();
  }

  /** Counts the seeds that failed or exceeded a limit. */
  public synchronized int failed() {
    return failed;
  }

  public int count(Validity validity) {
    return count(outcome -> outcome.validity() == validity);
  }

  public Validity worst() {
    return Stream.of(Validity.INVALID, Validity.CRASHED, Validity.UNKNOWN)
        .filter(validity -> count(validity) > 0)
        .findFirst()
        .orElse(Validity.VALID);
  }

  public synchronized List<RunFigures> figures(SeedLine.Test test) {
    return tests.get(test).values().stream().map(seed -> seed.outcome().figures()).toList();
  }

  /** Formats the counts for a sweep's last line. */
  public String tally() {
    return tally(failed(), count(SeedOutcome::isUndecided));
  }

  /**
   * Formats the given counts for a sweep's last line.
   *
   * @param undecided the number of seeds without a verdict
   */
  public String tally(int failed, int undecided) {
    int seeds = seeds();
    return failed + undecided == 0
        ? "%,d of %,d seeds valid".formatted(seeds, seeds)
        : "%,d of %,d seeds failed".formatted(failed, seeds)
            + (undecided == 0 ? "" : ", %,d undecided".formatted(undecided));
  }

  /** Counts the sweep's seeds that no shard reported. */
  public synchronized int missing() {
    return tests.keySet().stream().mapToInt(this::missing).sum();
  }

  private int missing(SeedLine.Test test) {
    return Math.max(0, test.seeds() - tests.get(test).size());
  }

  /** Counts the duplicate lines. */
  public synchronized int repeated() {
    return repeated;
  }

  /**
   * Groups the failed seeds by kind of failure. Each group shows its size, and the reason and
   * command of its first seed.
   */
  public synchronized List<String> failures(boolean color) {
    List<String> lines = new ArrayList<>();
    var byKind =
        all()
            .filter(line -> !line.isGood())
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
    SeedOutcome outcome = line.outcome();
    Optional<String> finding = outcome.findings().stream().findFirst();
    return List.of(line.test().name(), outcome.validity(), finding, outcome.isRepeatable());
  }

  private static String describe(SeedLine line, int count, boolean color) {
    SeedOutcome first = line.outcome();
    boolean isOverLimit = first.isValid() && first.findings().isEmpty();
    // A swarm's seed fails if it is not reproducible, under either rule set.
    Validity validity = first.isValid() ? Validity.INVALID : first.validity();
    return "%s  %s, %s%d: %s"
        .formatted(
            validity.paint(isOverLimit ? "OVER LIMIT" : validity.word(), color),
            line.test().name(),
            count == 1 ? "seed " : "%,d seeds, first seed ".formatted(count),
            first.seed(),
            isOverLimit ? missedLimits(line) : first.reason());
  }

  private static String missedLimits(SeedLine seed) {
    return seed.test().limits().compare(seed.outcome().figures()).stream()
        .filter(row -> !row.isKept())
        .map(Figure.Row::words)
        .collect(Collectors.joining(", "));
  }

  /** Returns whether each seed has its own configuration. */
  public synchronized boolean isSwarm() {
    return all().anyMatch(line -> !line.features().isEmpty());
  }

  /** Returns a table of a swarm's seeds and failures by feature. */
  public synchronized List<String> coverage() {
    SortedMap<String, List<SeedLine>> byFeature = new TreeMap<>(FEATURE_ORDER);
    for (SeedLine line : all().toList()) {
      line.features()
          .forEach(one -> byFeature.computeIfAbsent(one, _ -> new ArrayList<>()).add(line));
    }
    List<List<String>> rows = new ArrayList<>();
    byFeature.forEach((feature, seeds) -> {
      long failures = seeds.stream().filter(line -> !line.isGood()).count();
      rows.add(List.of(feature, "" + seeds.size(), "" + failures));
    });
    return SuiteTable.aligned(List.of("feature", "  seeds", "failures"), 1, rows);
  }

  public synchronized List<SuiteTable.Row> rows() {
    return tests.keySet().stream().map(this::row).toList();
  }

  private SuiteTable.Row row(SeedLine.Test test) {
    double seconds = tests.get(test).values().stream().mapToDouble(SeedLine::seconds).sum();
    return SuiteTable.Row.ofSeeds(test.name(), figures(test), test.limits(), seconds);
  }

  /** Returns one line for each test that has missing seeds. */
  public synchronized List<String> gaps() {
    return tests.keySet().stream().filter(test -> missing(test) > 0).map(this::gap).toList();
  }

  private String gap(SeedLine.Test test) {
    long present = Stream.iterate(0, tests.get(test)::containsKey, place -> place + 1).count();
    return "%s: %,d of %,d seeds are missing, first number %,d"
        .formatted(test.name(), missing(test), test.seeds(), present + 1);
  }
}
