package glomers.bench.cli;

import static glomers.bench.terminal.UsageException.require;
import static glomers.bench.terminal.UsageException.requirePositive;

import glomers.bench.checker.stale.Freshness;
import glomers.bench.exchange.UserText;
import glomers.bench.flag.Flag;
import glomers.bench.flag.Flags;
import glomers.bench.history.Deaths;
import glomers.bench.launch.NodeOptions;
import glomers.bench.launch.Programs;
import glomers.bench.network.Services;
import glomers.bench.options.TestOptions;
import glomers.bench.options.TestOptions.NemesisKind;
import glomers.bench.run.NodeFaults;
import glomers.bench.terminal.UsageException;
import glomers.bench.text.PlainText;
import glomers.bench.workload.Padding;
import glomers.bench.workload.Workload;
import glomers.bench.workload.Workloads;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/**
 * The options of {@code test}, which other commands share. Maelstrom's options come first, followed
 * by the bench's additions. {@link TestOptions} defines the options that affect a run, and the
 * remaining options are fields of this class. {@code help.properties} documents all of them.
 */
final class TestFlags {

  /** Keeps random seeds short enough to type. */
  private static final long MAX_RANDOM_SEED = 1_000_000_000;

  /** The default time limit for shrinking a failed run. */
  static final int SHRINK_SECONDS = 20;

  /** The options that affect a run and that Maelstrom also supports. */
  private static final Set<String> MAELSTROMS =
      Set.of(
          "--workload",
          "--node-count",
          "--nodes",
          "--concurrency",
          "--time-limit",
          "--rate",
          "--latency",
          "--latency-dist",
          "--availability",
          "--consistency-models",
          "--key-count",
          "--max-txn-length",
          "--max-writes-per-key",
          "--nemesis",
          "--nemesis-interval",
          "--topology");

  @Option(names = "--bin", paramLabel = "FILE")
  Path bin;

  @Mixin CommandSpec maelstroms = specification(true);

  @Option(
      names = {"-n", "--node"},
      paramLabel = "NAME")
  List<String> node = new ArrayList<>();

  @Option(names = "--nodes-file", paramLabel = "FILE")
  Path nodesFile;

  @Option(names = "--test-count", paramLabel = "NUM", defaultValue = "1")
  int testCount;

  @Option(names = "--log-stderr")
  boolean logStderr;

  @Option(names = "--log-net-send")
  boolean logNetSend;

  @Option(names = "--log-net-recv")
  boolean logNetRecv;

  @Option(
      names = {"--no-ssh", "--leave-db-running", "--logging-json", "--strict-host-key-checking"},
      hidden = true)
  List<Boolean> ignoredFlags;

  @Option(
      names = {"--username", "--password", "--ssh-private-key"},
      hidden = true)
  List<String> ignoredValues;

  @Parameters(paramLabel = "ARG", arity = "0..*")
  List<String> arguments = new ArrayList<>();

  @Option(names = "--simulate")
  boolean simulate;

  @Option(names = "--seed", paramLabel = "NUM")
  Long seed;

  @Option(names = "--runs", paramLabel = "NUM")
  Integer runs;

  @Option(names = "--no-shrink")
  boolean noShrink;

  @Option(names = "--shrink-seconds", paramLabel = "SECONDS", defaultValue = "" + SHRINK_SECONDS)
  int shrinkSeconds;

  @Option(names = "--plan", paramLabel = "FILE")
  Path plan;

  @Mixin CommandSpec ours = specification(false);

  @Mixin NodeOptions wasm = new NodeOptions();

  @Option(names = "--store", paramLabel = "DIR", defaultValue = "store")
  Path store;

  @Option(names = "--no-store")
  boolean noStore;

  private static CommandSpec specification(boolean areMaelstroms) {
    CommandSpec specification = CommandSpec.create();
    for (Flag flag : TestOptions.flags()) {
      String name = Flags.name(flag);
      if (!name.equals("--seed") && MAELSTROMS.contains(name) == areMaelstroms) {
        specification.addOption(
            OptionSpec.builder(flag.value())
                .paramLabel(flag.label())
                .type(String.class)
                .defaultValue(flag.preset())
                .build());
      }
    }
    return specification;
  }

  /**
   * Parses {@code test} arguments that were read from a file.
   *
   * @param isTolerant whether to ignore unknown options, which may belong to another harness
   * @throws ParameterException if the arguments are invalid
   */
  static TestFlags parse(List<String> words, boolean isTolerant) {
    TestFlags flags = new TestFlags();
    new CommandLine(flags)
        .setUnmatchedArgumentsAllowed(isTolerant)
        .setCaseInsensitiveEnumValuesAllowed(true)
        .setOverwrittenOptionsAllowed(true)
        .parseArgs(words.toArray(String[]::new));
    return flags;
  }

  long seedOrNew() {
    return seed != null ? seed : ThreadLocalRandom.current().nextLong(MAX_RANDOM_SEED);
  }

  /** Returns the folder in which runs are saved, or empty with {@code --no-store}. */
  Optional<Path> store() {
    return noStore ? Optional.empty() : Optional.of(store);
  }

  boolean isShrinkWanted() {
    return !noShrink && plan == null;
  }

  /** Returns the {@link TestOptions} options that the user specified, with their values. */
  Map<String, String> given() {
    Map<String, String> given = new LinkedHashMap<>();
    Stream.of(maelstroms, ours)
        .flatMap(specification -> specification.options().stream())
        .filter(option -> !option.originalStringValues().isEmpty())
        .forEach(option ->
            given.put(option.longestName(), option.originalStringValues().getLast().strip()));
    return given;
  }

  /**
   * Reads the options of one test.
   *
   * @throws UsageException if the options are invalid
   */
  TestOptions read(long seed) {
    return read(seed, Map.of());
  }

  /** Reads the options of one test, overriding some of the default values. */
  TestOptions read(long seed, Map<String, String> defaults) {
    // One command on the course's website contains an en dash instead of two hyphens. Maelstrom
    // silently treats such an option as an argument of the node.
    for (String argument : arguments) {
      require(
          !argument.matches("(?s)[–—−‐‑].*"),
          "'" + argument + "' begins with a typographic dash. Replace it with two hyphens.");
    }
    require(bin != null, "--bin is missing. Set it to the node's program.");
    if (simulate) {
      Programs.requireExists(bin);
    } else {
      Programs.requireRunnable(bin);
    }
    requirePositive("--test-count", testCount);
    requirePositive("--runs", runs);
    boolean isSweep = runs != null && runs > 1;
    require(!isSweep || simulate, "--runs needs --simulate; with processes, use --test-count.");
    require(!isSweep || testCount == 1, "--runs and --test-count cannot be combined.");
    Map<String, String> given = given();
    defaults.forEach(given::putIfAbsent);
    if (!given.containsKey("--node-count") && (nodesFile != null || !node.isEmpty())) {
      given.put("--nodes", String.join(",", nodes(given)));
    }
    TestOptions options = read(given, seed);
    for (NemesisKind kind : NodeFaults.kinds()) {
      Optional<String> reason = NodeFaults.of(kind).whySimulationIsNeeded();
      require(
          simulate || reason.isEmpty() || !options.adversity().nemeses().contains(kind),
          "--nemesis %s needs --simulate, because %s.",
          PlainText.label(kind),
          reason.orElse(""));
    }
    return options;
  }

  /**
   * Parses and validates the given options.
   *
   * @throws UsageException if the options are invalid
   */
  static TestOptions read(Map<String, String> given, long seed) {
    requireWorkload(given.get("--workload"));
    try {
      TestOptions options = TestOptions.read(given).withSeed(seed);
      check(options);
      return options;
    } catch (IllegalArgumentException e) {
      throw new UsageException(e.getMessage() + ".");
    }
  }

  static void requireWorkload(String name) {
    String known = String.join(", ", Workloads.names());
    require(name != null, "--workload is missing. Choose one of: " + known + ".");
    boolean isKnown = Workloads.names().contains(name);
    require(isKnown, "--workload must be one of %s, not '%s'.", known, name);
  }

  /** Returns the node names from {@code --nodes-file}, {@code --node} and {@code --nodes}. */
  private List<String> nodes(Map<String, String> given) {
    List<String> names = new ArrayList<>();
    if (nodesFile != null) {
      try {
        UserText.lines(nodesFile).stream()
            .map(String::strip)
            .filter(line -> !line.isEmpty())
            .forEach(names::add);
      } catch (IOException e) {
        throw new UsageException(
            "Cannot read --nodes-file %s. It must be a text file with one name per line.",
            nodesFile);
      }
    }
    Optional.ofNullable(given.get("--nodes")).ifPresent(names::add);
    names.addAll(node);
    return names;
  }

  /** Validates the constraints that involve several options or the workload. */
  private static void check(TestOptions options) {
    for (String name : options.nodes()) {
      require(!name.isBlank(), "A node's name is empty. Is there an extra comma?");
      require(
          name.matches("[A-Za-z0-9_:-][A-Za-z0-9_.:-]*"),
          "'%s' is not a valid node name. Use letters, digits and _ . : - and do not begin with a dot."
              .formatted(name));
      require(
          !name.startsWith("c"),
          "A node's name must not begin with c, which is reserved for clients.");
      boolean isService = Services.NAMES.contains(name);
      require(!isService, "A node must not be called %s, because a service has that name.", name);
    }
    int nodes = options.nodes().size();
    require(Set.copyOf(options.nodes()).size() == nodes, "Two nodes have the same name.");
    int unit = Workloads.concurrencyUnit(options.workload(), nodes);
    require(
        options.data().generator() == TestOptions.Generator.STRICT
            || options.load().concurrency() % unit == 0,
        "--concurrency must be a multiple of 2n for %s, where 2n is %d in this test.",
        options.workload(),
        unit);
    int valueBytes = options.data().valueBytes();
    require(
        valueBytes == 0 || valueBytes >= Padding.MIN_BYTES,
        "--value-bytes must be 0 or at least " + Padding.MIN_BYTES + ".");
    Workload workload = Workloads.create(options);
    workload.setupCalls(); // rejects an unknown topology
    workload.checker(Deaths.NONE); // rejects unknown consistency models
    require(
        options.demands().maxStaleSeconds().isEmpty()
            || workload.staleChecker(Freshness.NOTHING).isPresent(),
        "--max-stale doesn't apply to " + options.workload() + ": its nodes don't replicate data.");
  }
}
