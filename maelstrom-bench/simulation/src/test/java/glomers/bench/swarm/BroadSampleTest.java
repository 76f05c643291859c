package glomers.bench.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.node.Guest;
import glomers.bench.node.ProgramSource;
import glomers.bench.options.Setting;
import glomers.bench.options.Settings;
import glomers.core.node.Hardship;
import glomers.core.node.Promises;
import glomers.core.node.Promises.Down;
import glomers.core.node.Promises.Durability;
import glomers.core.node.Tunable;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("integration")
final class BroadSampleTest {

  /** A program stub that only declares guarantees and tunable options. */
  private record Promising(Promises promises, List<Tunable> tunables) implements ProgramSource {
    @Override
    public Function<Guest.World, Guest> starter(List<String> arguments) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Promises promises(List<String> arguments) {
      return promises;
    }
  }

  /** A program stub that survives the loss of all nodes only if it is given a disk. */
  private record Journaling() implements ProgramSource {
    @Override
    public Function<Guest.World, Guest> starter(List<String> arguments) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Promises promises(List<String> arguments) {
      return arguments.contains("--data")
          ? ALL.underKills(Down.ALL, Durability.CLUSTER)
          : ALL.underKills(Down.ALL_BUT_ONE, Durability.SURVIVORS);
    }

    @Override
    public List<Tunable> tunables() {
      return List.of(new Tunable.Number("--round-millis", 0, 2_000));
    }
  }

  private static final Promises ALL =
      Promises.DEFAULTS
          .toleratingStandardFaults()
          .alsoTolerating(Hardship.ONE_WAY)
          .underKills(Down.ALL, Durability.SURVIVORS);

  private static SearchSpace source(ProgramSource program, Map<String, String> given) {
    return new SearchSpace(
        program, Settings.parse(given).with(Setting.WORKLOAD, "broadcast"), List.of());
  }

  private static Stream<Configuration> drawn(Promises promises) {
    var source = source(new Promising(promises, List.of()), Map.of());
    return LongStream.range(0, 500).mapToObj(source::sampleBroad);
  }

  private static String option(Configuration configuration, String name) {
    return configuration.settings().texts().getOrDefault(name, "");
  }

  @Test
  void an_explicit_nemesis_delay_leaves_time_for_faults_afterwards() {
    var source = source(new Promising(ALL, List.of()), Map.of("--nemesis-delay", "7.5"));
    assertThat(LongStream.range(0, 500).mapToObj(source::sampleBroad))
        .allSatisfy(configuration -> {
          assertThat(Double.parseDouble(option(configuration, "--time-limit"))).isGreaterThan(7.5);
          String end = option(configuration, "--nemesis-end");
          assertThat(end.isEmpty() ? 60 : Double.parseDouble(end)).isGreaterThan(7.5);
        });
  }

  @Test
  void a_seed_always_samples_the_same_configuration_and_different_seeds_differ() {
    var program = new Journaling();
    List<Configuration> first =
        LongStream.range(0, 100).mapToObj(source(program, Map.of())::sampleBroad).toList();
    List<Configuration> backwards =
        LongStream.range(0, 100)
            .mapToObj(i -> source(program, Map.of()).sampleBroad(99 - i))
            .toList();
    assertThat(backwards.reversed()).isEqualTo(first);
    assertThat(first.stream().map(Configuration::settings).distinct().count()).isEqualTo(100);
  }

  @Test
  void an_explicit_option_is_not_sampled_and_does_not_affect_other_samples() {
    var program = new Journaling();
    for (long seed = 0; seed < 100; seed++) {
      Configuration free = source(program, Map.of()).sampleBroad(seed);
      Configuration bound = source(program, Map.of("--topology", "nonsense")).sampleBroad(seed);
      assertThat(bound.settings().texts()).containsEntry("--topology", "nonsense");
      assertThat(option(bound, "--rate")).isEqualTo(option(free, "--rate"));
      assertThat(option(bound, "--nemesis")).isEqualTo(option(free, "--nemesis"));
    }
  }

  @Test
  void a_fault_that_the_program_does_not_tolerate_is_never_sampled() {
    Promises none =
        ALL.toleratingStandardFaultsExcept(Hardship.values())
            .underKills(Down.MINORITY, Durability.CLUSTER);
    assertThat(drawn(none))
        .allSatisfy(configuration ->
            assertThat(configuration.settings().texts())
                .doesNotContainKeys(
                    "--nemesis",
                    "--loss",
                    "--duplicate",
                    "--reorder",
                    "--retry",
                    "--late-retries",
                    "--patience"));
  }

  @Test
  void a_fixed_leader_is_exempt_from_every_kill() {
    assertThat(drawn(ALL.underKills(Down.ALL_BUT_FIRST, Durability.CLUSTER)))
        .filteredOn(one -> option(one, "--nemesis").contains("kill"))
        .isNotEmpty()
        .allSatisfy(one -> assertThat(option(one, "--never-kill")).isEqualTo("n0"));
  }

  @Test
  void one_way_partitions_are_sampled_only_if_the_program_explicitly_tolerates_them() {
    assertThat(drawn(Promises.DEFAULTS.toleratingStandardFaults()))
        .noneSatisfy(one -> assertThat(option(one, "--nemesis")).contains("one-way"));
  }

  @Test
  void every_tolerated_fault_is_sampled_for_some_seed() {
    List<Configuration> all = drawn(ALL).toList();
    for (String option :
        List.of(
            "--nemesis",
            "--loss",
            "--duplicate",
            "--reorder",
            "--retry",
            "--late-retries",
            "--patience")) {
      assertThat(all).anySatisfy(one -> assertThat(one.settings().texts()).containsKey(option));
    }
    for (String fault : List.of("kill", "pause", "partition", "one-way")) {
      assertThat(all).anySatisfy(one -> assertThat(option(one, "--nemesis")).contains(fault));
    }
  }

  @Test
  void at_most_a_minority_is_down_if_the_program_tolerates_only_that() {
    assertThat(drawn(ALL.underKills(Down.MINORITY, Durability.CLUSTER)))
        .filteredOn(one -> one.settings().texts().containsKey("--max-down"))
        .isNotEmpty()
        .allSatisfy(one ->
            assertThat(2 * Integer.parseInt(option(one, "--max-down")))
                .isLessThan(Integer.parseInt(option(one, "--node-count"))));
  }

  @Test
  void kills_imply_survivor_durability_and_disable_client_retries() {
    assertThat(drawn(ALL))
        .filteredOn(one -> option(one, "--nemesis").contains("kill"))
        .isNotEmpty()
        .allSatisfy(one ->
            assertThat(one.settings().texts())
                .containsEntry("--durability", "survivors")
                .doesNotContainKeys("--retry", "--patience"));
  }

  @Test
  void total_availability_is_required_only_if_guaranteed_and_no_node_is_down() {
    assertThat(drawn(ALL.totallyAvailable()))
        .allSatisfy(one ->
            assertThat(option(one, "--availability"))
                .isEqualTo(option(one, "--nemesis").matches(".*(kill|pause).*") ? "" : "total"));
    assertThat(drawn(ALL))
        .allSatisfy(one -> assertThat(one.settings().texts()).doesNotContainKey("--availability"));
  }

  @Test
  void some_seeds_sustain_heavy_writes_for_longer_than_the_staleness_bound() {
    var program =
        new Promising(
            ALL.freshWithin(Duration.ofSeconds(3)),
            List.of(new Tunable.Number("--max-message-bytes", 50_000, 1_000_000)));
    var source =
        new SearchSpace(
            program, Settings.parse(Map.of()).with(Setting.WORKLOAD, "txn-rw-register"), List.of());
    assertThat(LongStream.range(0, 500).mapToObj(source::sampleBroad))
        .filteredOn(one -> one.nodeArguments().contains("50000"))
        .filteredOn(one -> !option(one, "--max-stale").isEmpty())
        .filteredOn(one -> seconds(one) > number(one, "--max-stale"))
        .filteredOn(one -> bytesPerRoundTrip(one) > 50_000)
        .hasSizeGreaterThan(5);
  }

  @Test
  void all_values_of_a_set_fit_in_one_read_for_any_explicit_load_option() {
    for (Map<String, String> given :
        List.of(
            Map.of("--rate", "100"),
            Map.of("--time-limit", "60"),
            Map.of("--rate", "100", "--time-limit", "60"))) {
      var source = source(new Journaling(), given);
      assertThat(LongStream.range(0, 500).mapToObj(source::sampleBroad))
          .filteredOn(one -> number(one, "--value-bytes") > 0)
          .isNotEmpty()
          .allMatch(one -> 2 * sends(one) * number(one, "--value-bytes") < 16 << 20);
    }
  }

  @Test
  void some_seeds_combine_quick_restarts_with_big_values() {
    var source = source(new Journaling(), Map.of());
    assertThat(
            LongStream.range(0, 5_000)
                .mapToObj(source::sampleBroad)
                .filter(one -> one.nodeArguments().contains("--data"))
                .anyMatch(one -> number(one, "--value-bytes") == 1_000_000))
        .isTrue();
  }

  private static double bytesPerRoundTrip(Configuration one) {
    double writesPerSecond = number(one, "--rate") / 2;
    return writesPerSecond * number(one, "--value-bytes") * 2 * number(one, "--latency") / 1_000;
  }

  private static double number(Configuration configuration, String name) {
    return Double.parseDouble(configuration.settings().texts().getOrDefault(name, "0"));
  }

  @Test
  void only_totally_available_programs_are_tested_above_their_declared_latency() {
    assertThat(drawn(ALL)).allMatch(one -> number(one, "--latency") <= 100);
    assertThat(drawn(ALL.totallyAvailable()))
        .anyMatch(one -> number(one, "--latency") > 700)
        .allMatch(one -> number(one, "--latency") <= 1_000);
  }

  @Test
  void a_disk_with_quick_restarts_and_retries_is_sampled_only_for_programs_that_use_one() {
    assertThat(drawn(ALL)).noneMatch(one -> one.nodeArguments().contains("--data"));
    var source = source(new Journaling(), Map.of());
    assertThat(LongStream.range(0, 200).mapToObj(source::sampleBroad))
        .filteredOn(one -> one.nodeArguments().contains("--data"))
        .isNotEmpty()
        .allSatisfy(one -> {
          assertThat(option(one, "--nemesis")).contains("kill");
          assertThat(number(one, "--nemesis-interval")).isLessThan(0.2);
          assertThat(number(one, "--retry")).isEqualTo(0.5);
        });
  }

  @Test
  void time_bounds_grow_with_the_latency() {
    assertThat(drawn(ALL.availableWithin(Duration.ofSeconds(3))))
        .filteredOn(one -> one.settings().texts().containsKey("--latency"))
        .isNotEmpty()
        .allSatisfy(one ->
            assertThat(Double.parseDouble(option(one, "--max-stall")))
                .isCloseTo(
                    3 + 0.03 * Double.parseDouble(option(one, "--latency")),
                    org.assertj.core.data.Offset.offset(0.01)));
  }

  @Test
  void some_seeds_combine_kills_with_logs_that_exceed_the_line_length_limit() {
    var source =
        new SearchSpace(
            new Promising(ALL, List.of()),
            Settings.parse(Map.of("--value-bytes", "1000000", "--node-count", "3"))
                .with(Setting.WORKLOAD, "kafka"),
            List.of());
    List<Configuration> all = LongStream.range(0, 100).mapToObj(source::sampleBroad).toList();
    assertThat(all)
        .filteredOn(one -> sends(one) > 17 && seconds(one) >= 5)
        .filteredOn(one -> option(one, "--nemesis").contains("kill"))
        .hasSizeGreaterThan(8);
    assertThat(all).allSatisfy(one -> assertThat(sends(one)).isLessThan(45));
  }

  /** Returns the expected number of sends, which are half of a log's operations. */
  private static double sends(Configuration configuration) {
    return Double.parseDouble(option(configuration, "--rate")) * seconds(configuration) / 2;
  }

  private static double seconds(Configuration configuration) {
    return Double.parseDouble(option(configuration, "--time-limit"));
  }

  @Test
  void tunable_node_options_are_sampled_within_their_ranges() {
    List<Tunable> tunables =
        List.of(
            new Tunable.Number("--batch", 2, 9), new Tunable.Choice("--level", List.of("a", "b")));
    var source = source(new Promising(ALL, tunables), Map.of());
    List<List<String>> arguments =
        LongStream.range(0, 300)
            .mapToObj(seed -> source.sampleBroad(seed).nodeArguments())
            .toList();
    assertThat(arguments).contains(List.of()).anySatisfy(each -> assertThat(each).hasSize(4));
    assertThat(arguments)
        .allSatisfy(each ->
            assertThat(String.join(" ", each)).matches("(--batch [2-9])? ?(--level [ab])?"));
  }
}
