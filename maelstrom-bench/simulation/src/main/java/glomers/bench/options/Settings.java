package glomers.bench.options;

import static glomers.bench.options.Setting.AVAILABILITY;
import static glomers.bench.options.Setting.CONCURRENCY;
import static glomers.bench.options.Setting.MAX_DOWN;
import static glomers.bench.options.Setting.NEMESIS;
import static glomers.bench.options.Setting.NODES;
import static glomers.bench.options.Setting.NODE_COUNT;
import static glomers.bench.options.Setting.WORKLOAD;

import glomers.bench.flag.Flags;
import glomers.bench.options.Setting.Count;
import glomers.bench.options.TestOptions.NemesisKind;
import glomers.bench.options.TestOptions.NodeCount;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Some of a test's options, with typed values: those that a user gave, that a challenge prescribes,
 * or that a search sampled. This class is the only one that converts between options and words.
 *
 * @param values the values by option name, in the order in which they were set
 */
public record Settings(Map<String, Object> values) {

  public static final Settings NONE = new Settings(Map.of());

  /** The value of {@code --availability} that requires every operation to succeed. */
  private static final String TOTAL = "total";

  /** The value of {@code --max-down} that lets every node be down. */
  private static final String ALL = "all";

  /**
   * Parses options as users write them, by name.
   *
   * @throws IllegalArgumentException if an option is unknown, or its value has the wrong type
   */
  public static Settings parse(Map<String, String> words) {
    boolean isPerNode = words.getOrDefault(CONCURRENCY.name(), "").matches("\\d{1,6}n");
    boolean areAllDown = ALL.equals(words.get(MAX_DOWN.name()));
    Map<String, String> plain = new LinkedHashMap<>(words);
    plain.computeIfPresent(
        CONCURRENCY.name(), (_, text) -> isPerNode ? text.replace("n", "") : text);
    plain.computeIfPresent(MAX_DOWN.name(), (_, text) -> areAllDown ? "1" : text);
    plain.computeIfPresent(AVAILABILITY.name(), (_, text) -> text.equals(TOTAL) ? "1" : text);
    Map<String, Object> values = Flags.parse(plain, NodeCount.class, TestOptions.class);
    values.computeIfPresent(CONCURRENCY.name(), (_, value) -> count(value, isPerNode));
    values.computeIfPresent(MAX_DOWN.name(), (_, value) -> count(value, areAllDown));
    return new Settings(values);
  }

  /** Parses a string such as {@code -w echo --rate 5}. */
  public static Settings parse(String text) {
    return parse(Flags.split(text));
  }

  private static Object count(Object value, boolean isPerNode) {
    return value instanceof Number number ? new Count(number, isPerNode) : value;
  }

  /** Returns the workload, the cluster, and the other options that differ from their defaults. */
  public static Settings of(TestOptions options) {
    int nodes = options.nodes().size();
    int clients = options.load().concurrency();
    Settings cluster = NONE.with(WORKLOAD, options.workload());
    cluster =
        options.nodes().equals(numberedNodes(nodes))
            ? cluster.with(NODE_COUNT, nodes)
            : cluster.with(NODES, options.nodes());
    Map<String, Object> defaults = Flags.values(cluster.toOptions());
    Map<String, Object> changed = Flags.values(options);
    changed.entrySet().removeIf(option -> option.getValue().equals(defaults.get(option.getKey())));
    changed.computeIfPresent(
        CONCURRENCY.name(),
        (_, _) -> clients % nodes == 0 ? Count.perNode(clients / nodes) : Count.of(clients));
    changed.computeIfPresent(MAX_DOWN.name(), (_, value) -> count(value, false));
    return cluster.overriddenBy(new Settings(changed));
  }

  private static List<String> numberedNodes(int count) {
    return IntStream.range(0, count).mapToObj(index -> "n" + index).toList();
  }

  public boolean has(Setting<?> setting) {
    return values.containsKey(setting.name());
  }

  @SuppressWarnings("unchecked") // a value has the type of its setting
  public <T> Optional<T> get(Setting<T> setting) {
    return Optional.ofNullable((T) values.get(setting.name())).filter(value -> !value.equals(""));
  }

  /** Returns the value of a numeric option, or 0 if it is not set. */
  public double number(Setting<Number> setting) {
    return get(setting).map(Number::doubleValue).orElse(0.0);
  }

  /** Returns whether the settings enable a fault that has the given property. */
  public boolean hasFault(Predicate<NemesisKind> property) {
    return get(NEMESIS).orElse(Set.of()).stream().anyMatch(property);
  }

  public <T> Settings with(Setting<T> setting, T value) {
    return overriddenBy(new Settings(Map.of(setting.name(), value)));
  }

  /** Returns a copy with the given value, unless the option is already set. */
  public <T> Settings withDefault(Setting<T> setting, T value) {
    return has(setting) ? this : with(setting, value);
  }

  public Settings without(Setting<?> setting) {
    Map<String, Object> fewer = new LinkedHashMap<>(values);
    fewer.remove(setting.name());
    return new Settings(fewer);
  }

  public Settings overriddenBy(Settings others) {
    Map<String, Object> both = new LinkedHashMap<>(values);
    both.putAll(others.values);
    return new Settings(both);
  }

  /**
   * Returns the complete options, with Maelstrom's defaults for those that are not set.
   *
   * @throws IllegalArgumentException if a value is out of range, or options contradict each other
   */
  public TestOptions toOptions() {
    TestOptions defaults = Flags.build(TestOptions.class, Map.of(CONCURRENCY.name(), 1));
    TestOptions options = withDefault(CONCURRENCY, Count.perNode(1)).applyTo(defaults);
    options.check();
    return options;
  }

  /**
   * Returns a copy of the options with these settings.
   *
   * @throws IllegalArgumentException if a value is out of range
   */
  public TestOptions applyTo(TestOptions options) {
    List<String> nodes =
        has(NODE_COUNT)
            ? numberedNodes(Flags.build(NodeCount.class, values).nodes())
            : get(NODES).orElse(options.nodes());
    Map<String, Object> resolved = new HashMap<>(with(NODES, nodes).values);
    resolved.replaceAll(
        (_, value) -> value instanceof Count count ? count.among(nodes.size()) : value);
    return Flags.with(options, resolved);
  }

  /** Returns each option's value as a user would write it, by name. */
  public Map<String, String> texts() {
    Map<String, String> texts = new LinkedHashMap<>();
    values.forEach((name, value) -> texts.put(name, text(name, value)));
    texts.replace(AVAILABILITY.name(), "1", TOTAL);
    return texts;
  }

  private static String text(String name, Object value) {
    if (!(value instanceof Count count)) {
      return Flags.text(value);
    }
    String number = Flags.text(count.value());
    return !count.isPerNode() ? number : name.equals(MAX_DOWN.name()) ? ALL : number + "n";
  }

  /** Returns the options as words of a command line. */
  public List<String> words() {
    List<String> words = new ArrayList<>();
    texts()
        .forEach((name, text) ->
            Collections.addAll(words, name.equals(WORKLOAD.name()) ? "-w" : name, text));
    return words;
  }
}
