package glomers.bench.cli.options;

import static glomers.bench.options.Setting.NODES;
import static glomers.bench.options.Setting.NODE_COUNT;
import static glomers.bench.options.Setting.SEED;
import static glomers.bench.options.Setting.WORKLOAD;
import static glomers.bench.terminal.UsageException.require;
import static glomers.bench.terminal.UsageException.requirePositive;

import glomers.bench.checker.stale.Freshness;
import glomers.bench.engine.Clock;
import glomers.bench.file.UserText;
import glomers.bench.flag.Flag;
import glomers.bench.flag.Flags;
import glomers.bench.history.Deaths;
import glomers.bench.launch.NodeOptions;
import glomers.bench.nemesis.NodeFaults;
import glomers.bench.network.Services;
import glomers.bench.options.Settings;
import glomers.bench.options.TestOptions;
import glomers.bench.options.TestOptions.NemesisKind;
import glomers.bench.project.NamedFile;
import glomers.bench.project.Runtimes;
import glomers.bench.runner.Policy;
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
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * The options of {@code test}, which other commands share. {@link TestOptions} defines the options
 * that affect a run, and the remaining options are fields of this class. {@code help.properties}
 * documents all of them.
 */
public final class TestFlags {

  /** Keeps random seeds short enough to type. */
  private static final long MAX_RANDOM_SEED = 1_000_000_000;

  @Option(names = "--bin", paramLabel = "FILE")
  public Path bin;

  @Mixin CommandSpec testOptions = specification();

  @Option(
      names = {"-n", "--node"},
      paramLabel = "NAME")
  List<String> node = new ArrayList<>();

  @Option(names = "--nodes-file", paramLabel = "FILE")
  Path nodesFile;

  @Option(names = "--test-count", paramLabel = "NUM", defaultValue = "1")
  public int testCount;

  @Option(names = "--log-stderr")
  public boolean logStderr;

  @Option(names = "--log-net-send")
  public boolean logNetSend;

  @Option(names = "--log-net-recv")
  public boolean logNetRecv;

  @Option(
      names = {"--no-ssh", "--leave-db-running", "--logging-json", "--strict-host-key-checking"},
      hidden = true)
  List<Boolean> ignoredFlags;

  @Option(
      names = {"--username", "--password", "--ssh-private-key"},
      hidden = true)
  List<String> ignoredValues;

  @Parameters(paramLabel = "ARG", arity = "0..*")
  public List<String> arguments = new ArrayList<>();

  @Option(names = "--simulate")
  public boolean simulate;

  @Option(names = "--seed", paramLabel = "NUM")
  public Long seed;

  @Option(names = "--runs", paramLabel = "NUM")
  public Integer runs;

  @Option(names = "--no-shrink")
  boolean noShrink;

  @Option(names = "--shrink-seconds", paramLabel = "SECONDS")
  Integer shrinkSeconds;

  @Option(names = "--plan", paramLabel = "FILE")
  public Path plan;

  @Spec CommandSpec spec;

  @Mixin NodeFlags nodeFlags = new NodeFlags();

  @Option(names = "--store", paramLabel = "DIR", defaultValue = "store")
  public Path store;

  @Option(names = "--no-store")
  public boolean noStore;

  private static CommandSpec specification() {
    CommandSpec specification = CommandSpec.create();
    for (Flag flag : TestOptions.flags()) {
      if (!Flags.name(flag).equals(SEED.name())) {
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
  public static TestFlags parse(List<String> words, boolean isTolerant) {
    TestFlags flags = new TestFlags();
    new CommandLine(flags)
        .setUnmatchedArgumentsAllowed(isTolerant)
        .setCaseInsensitiveEnumValuesAllowed(true)
        .setOverwrittenOptionsAllowed(true)
        .setExpandAtFiles(false)
        .parseArgs(words.toArray(String[]::new));
    return flags;
  }

  public long seedOrNew() {
    return seed != null ? seed : ThreadLocalRandom.current().nextLong(MAX_RANDOM_SEED);
  }

  /** Returns the folder in which runs are saved, or empty with {@code --no-store}. */
  public Optional<Path> store() {
    return noStore ? Optional.empty() : Optional.of(store);
  }

  /** Returns the time limit for shrinking; empty if failures are not to be shrunk. */
  public OptionalInt shrinkSeconds(Clock clock) {
    return noShrink || plan != null
        ? OptionalInt.empty()
        : OptionalInt.of(
            shrinkSeconds == null ? Policy.defaultShrinkSeconds(clock) : shrinkSeconds);
  }

  public NodeOptions nodeOptions() {
    return nodeFlags.options();
  }

  /** Returns the runtimes of {@code --bin} that {@code --simulate} selects. */
  public Runtimes runtimes() {
    return Programs.runtimes(
        bin,
        arguments,
        nodeOptions(),
        simulate ? Runtimes.Mode.SIMULATION : Runtimes.Mode.PROCESSES);
  }

  public boolean isGiven(String name) {
    return !spec.findOption(name).originalStringValues().isEmpty();
  }

  /** Copies the values that the user gave in other flags, except those of {@link #given}. */
  public void overrideWith(TestFlags other) {
    for (OptionSpec option : spec.options()) {
      if (other.isGiven(option.longestName())) {
        option.setValue(other.spec.findOption(option.longestName()).getValue());
      }
    }
  }

  /**
   * Returns the {@link TestOptions} that the user gave.
   *
   * @throws UsageException if a value has the wrong type
   */
  public Settings given() {
    Map<String, String> words = new LinkedHashMap<>();
    testOptions.options().stream()
        .filter(option -> !option.originalStringValues().isEmpty())
        .forEach(option ->
            words.put(option.longestName(), option.originalStringValues().getLast().strip()));
    Settings given = valid(() -> Settings.parse(words));
    return given.has(NODE_COUNT) || nodesFile == null && node.isEmpty()
        ? given
        : given.with(NODES, nodes(given));
  }

  /** Rejects a mistyped option that has ended up among a node's arguments. */
  public static void validateArguments(List<String> arguments) {
    // One command on the course's website contains an en dash instead of two hyphens. Maelstrom
    // silently treats such an option as an argument of the node.
    for (String argument : arguments) {
      require(
          !argument.matches("(?s)[–—−‐‑].*"),
          "'" + argument + "' begins with a typographic dash. Replace it with two hyphens.");
    }
  }

  /** Checks the program, and the options that do not belong to {@link TestOptions}. */
  public void validate() {
    validateArguments(arguments);
    require(bin != null, "--bin is missing. Set it to the node's program.");
    if (simulate) {
      NamedFile.requireExists(bin);
    } else {
      NamedFile.requireRunnable(bin);
    }
    requirePositive("--test-count", testCount);
    requirePositive("--runs", runs);
    boolean isSweep = runs != null && runs > 1;
    require(!isSweep || simulate, "--runs needs --simulate; with processes, use --test-count.");
    require(!isSweep || testCount == 1, "--runs and --test-count cannot be combined.");
  }

  /**
   * Reads the options of one test.
   *
   * @throws UsageException if the options are invalid
   */
  public TestOptions read(long seed) {
    validate();
    return resolve(given(), simulate).withSeed(seed);
  }

  /**
   * Completes and validates the options of a test.
   *
   * @throws UsageException if the options are invalid
   */
  public static TestOptions resolve(Settings settings, boolean isSimulated) {
    requireWorkload(settings.get(WORKLOAD).orElse(null));
    TestOptions options = valid(() -> checked(settings.toOptions()));
    for (NemesisKind kind : NodeFaults.kinds()) {
      Optional<String> reason = NodeFaults.of(kind).whySimulationIsNeeded();
      require(
          isSimulated || reason.isEmpty() || !options.adversity().nemeses().contains(kind),
          "--nemesis %s needs --simulate, because %s.",
          PlainText.label(kind),
          reason.orElse(""));
    }
    return options;
  }

  /** Returns a value, and reports an invalid option as a {@link UsageException}. */
  public static <T> T valid(Supplier<T> value) {
    try {
      return value.get();
    } catch (IllegalArgumentException e) {
      throw new UsageException(e.getMessage() + ".");
    }
  }

  public static void requireWorkload(String name) {
    String known = String.join(", ", Workloads.names());
    require(name != null, "--workload is missing. Choose one of: " + known + ".");
    boolean isKnown = Workloads.names().contains(name);
    require(isKnown, "--workload must be one of %s, not '%s'.", known, name);
  }

  /** Returns the node names from {@code --nodes-file}, {@code --node} and {@code --nodes}. */
  private List<String> nodes(Settings given) {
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
    given.get(NODES).ifPresent(names::addAll);
    names.addAll(node);
    return List.of(String.join(",", names).split("\\s*,\\s*", -1));
  }

  /** Validates the constraints that involve several options or the workload. */
  private static TestOptions checked(TestOptions options) {
    require(
        options.nodes().size() <= TestOptions.MAX_NODES,
        "A cluster can have at most %,d nodes.",
        TestOptions.MAX_NODES);
    for (String name : options.nodes()) {
      require(!name.isBlank(), "A node's name is empty. Is there an extra comma?");
      require(
          name.matches("[A-Za-z0-9_:-][A-Za-z0-9_.:-]*"),
          PlainText.format(
              "'%s' is not a valid node name. Use letters, digits and _ . : - and do not begin with a dot.",
              name));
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
    return options;
  }
}
