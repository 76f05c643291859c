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
 * What the seeds of a sweep came to, put together: while it runs, or from the files of its shards,
 * in any order. A seed that comes twice counts once. Thread-safe.
 */
public final class SweepResults {

  /** What a swarm drew: an option's values stand together, smaller numbers first. */
  private static final Comparator<String> FEATURE_ORDER =
      Comparator.comparing((String feature) -> feature.split(" ")[0])
          .thenComparing(String::length)
          .thenComparing(feature -> feature);

  /** The bench's path at the beginning of a sweep's name, which may differ between machines. */
  private static final Pattern PROGRAM =
      Pattern.compile("^(?:java -jar )?(?:'[^']*'|\\\\.|[^\\s'\\\\]++)+ (?=(?:test|swarm) )");

  /** The tests in their order, each with its seeds by their places. */
  private final SortedMap<SeedLine.Test, SortedMap<Integer, SeedLine>> tests =
      new TreeMap<>(Comparator.comparing(SeedLine.Test::order).thenComparing(SeedLine.Test::name));

  private String sweep = "";
  private int failed;
  private int repeated;

  /**
   * Adds a seed.
   *
   * @throws IllegalArgumentException if it belongs to another sweep than those before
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

  /** How many seeds failed, or missed a limit. */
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

  /** The last line of a sweep, without its verdict and its end. */
  public String tally() {
    return tally(failed(), count(SeedOutcome::isUndecided));
  }

  /**
   * The same for other counts.
   *
   * @param undecided how many seeds have no verdict
   */
  public String tally(int failed, int undecided) {
    int seeds = seeds();
    return failed + undecided == 0
        ? "%,d of %,d seeds valid".formatted(seeds, seeds)
        : "%,d of %,d seeds failed".formatted(failed, seeds)
            + (undecided == 0 ? "" : ", %,d undecided".formatted(undecided));
  }

  /** How many seeds of those that the sweep has are in no shard's lines. */
  public synchronized int missing() {
    return tests.keySet().stream().mapToInt(this::missing).sum();
  }

  private int missing(SeedLine.Test test) {
    return Math.max(0, test.seeds() - tests.get(test).size());
  }

  /** How many lines were of a seed that was there already. */
  public synchronized int repeated() {
    return repeated;
  }

  /**
   * The seeds that failed, told by the ways in which they did: for each way how many there are,
   * what is wrong with the first of them, and the command that repeats it.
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
      lines.add("  repeat with   " + alike.getFirst().command());
    }
    return lines;
  }

  /** Seeds fail alike if the first thing that is wrong with them is of the same type. */
  private static List<Object> kind(SeedLine line) {
    SeedOutcome outcome = line.outcome();
    Optional<String> finding = outcome.findings().stream().findFirst();
    return List.of(line.test().name(), outcome.validity(), finding, outcome.isRepeatable());
  }

  private static String describe(SeedLine line, int count, boolean color) {
    SeedOutcome first = line.outcome();
    boolean isOverLimit = first.isValid() && first.findings().isEmpty();
    // A swarm's seed has failed if it cannot be repeated, whichever rules it is judged by.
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

  /** Whether each seed has a configuration of its own. */
  public synchronized boolean isSwarm() {
    return all().anyMatch(line -> !line.features().isEmpty());
  }

  /** Seeds and failures of a swarm by what they had: a table, a line each. */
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

  /** A line for each test of which seeds are missing. */
  public synchronized List<String> gaps() {
    return tests.keySet().stream().filter(test -> missing(test) > 0).map(this::gap).toList();
  }

  private String gap(SeedLine.Test test) {
    long present = Stream.iterate(0, tests.get(test)::containsKey, place -> place + 1).count();
    return "%s: %,d of %,d seeds are missing, first number %,d"
        .formatted(test.name(), missing(test), test.seeds(), present + 1);
  }
}
