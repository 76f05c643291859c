package glomers.bench.swarm;

import static glomers.bench.options.Setting.CONCURRENCY;
import static glomers.bench.options.Setting.NEMESIS;
import static glomers.bench.options.Setting.NODE_COUNT;
import static glomers.bench.options.Setting.RATE;
import static glomers.bench.options.Setting.TIME_LIMIT;

import glomers.bench.node.ProgramSource;
import glomers.bench.options.Setting;
import glomers.bench.options.Settings;
import glomers.bench.options.TestOptions.NemesisKind;
import glomers.bench.run.RunSpec;
import glomers.bench.verdict.HarshCondition;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One test that a search has sampled.
 *
 * @param seed the seed of all its randomness
 * @param nodeArguments the node's own options, each followed by its value
 */
public record Configuration(long seed, Settings settings, List<String> nodeArguments) {

  /**
   * The options that every test has. The coverage table reports ranges of their values, not whether
   * they are set.
   */
  private static final Set<Setting<?>> ALWAYS_SET =
      Set.of(NODE_COUNT, CONCURRENCY, RATE, TIME_LIMIT);

  public RunSpec toSpec(ProgramSource program) {
    return new RunSpec(settings.toOptions().withSeed(seed), program, nodeArguments);
  }

  /** Returns a copy in which the given condition is disabled. */
  public Configuration without(HarshCondition condition) {
    Set<NemesisKind> otherFaults = new LinkedHashSet<>(settings.get(NEMESIS).orElse(Set.of()));
    condition.fault().ifPresent(otherFaults::remove);
    Settings milder =
        condition.fault().isPresent() && !otherFaults.isEmpty()
            ? settings.with(NEMESIS, otherFaults)
            : settings.without(condition.option());
    return new Configuration(seed, milder, nodeArguments);
  }

  /**
   * Returns the configuration's features for the coverage table, such as {@code --node-count 2 to
   * 9}.
   */
  public List<String> features() {
    List<String> features = new ArrayList<>();
    settings
        .texts()
        .forEach((name, value) ->
            Stream.of(value.split(",")).map(part -> feature(name, part)).forEach(features::add));
    nodeArguments.stream().filter(word -> word.startsWith("--")).forEach(features::add);
    return features;
  }

  private static String feature(String name, String value) {
    if (!value.chars().allMatch(digit -> digit == '.' || Character.isDigit(digit))) {
      return name + " " + value;
    }
    if (!ALWAYS_SET.contains(new Setting<>(name))) {
      return name;
    }
    String whole = value.split("\\.", 2)[0];
    int digits = whole.length();
    String least = digits == 1 ? "2" : "1" + "0".repeat(digits - 1);
    return name
        + (whole.equals("0") || whole.equals("1")
            ? " 1"
            : " " + least + " to " + "9".repeat(digits));
  }
}
