package glomers.bench.workload;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.client.Invocation;
import glomers.bench.fixture.SmallNode;
import glomers.bench.json.Json;
import glomers.bench.node.ProgramSource;
import glomers.bench.options.TestOptions;
import glomers.bench.recording.RunRecord;
import glomers.bench.run.RunObserver;
import glomers.bench.run.RunSpec;
import glomers.bench.verdict.RunChecker;
import glomers.bench.verdict.Validity;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StrictGeneratorTest {

  private static TestOptions options(String workload, String generator) {
    return TestOptions.defaults(workload, 1)
        .with("--time-limit 5 --rate 50 --generator " + generator);
  }

  private static List<Invocation> invocations(String workload) {
    Workload generator = Workloads.create(options(workload, "strict"));
    RandomGenerator random = new SplittableRandom(1);
    return Stream.generate(() -> generator.next(0, 0, random)).limit(400).toList();
  }

  @ParameterizedTest
  @CsvSource({"maelstrom, VALID", "strict, INVALID"})
  void only_the_strict_generator_detects_a_node_that_returns_positions_instead_of_values(
      String generator, Validity expected) {
    ProgramSource program =
        SmallNode.program(node -> {
          List<Integer> positions = new ArrayList<>();
          node.on(
              "broadcast",
              request -> {
                positions.add(positions.size());
                request.reply();
              });
          node.on("read", request -> request.reply("messages", Json.tree(positions)));
        });
    TestOptions options = options("broadcast", generator);
    RunRecord run = new RunSpec(options, program, List.of()).run(RunObserver.NONE);
    assertThat(RunChecker.check(run).validity()).isEqualTo(expected);
  }

  @Test
  void values_stay_distinct_after_the_initial_range_is_exhausted() {
    StrictValues values = new StrictValues();
    BitSet seen = new BitSet();
    for (int i = 0; i < 2_500_000; i++) {
      seen.set((int) values.next());
    }
    assertThat(seen.cardinality()).isEqualTo(2_500_000);
    assertThat(seen.get(0)).isFalse();
  }

  @Test
  void no_lin_kv_key_is_written_twice_even_if_no_write_is_acknowledged() {
    assertThat(invocations("lin-kv"))
        .allMatch(one -> one.function().equals("write"))
        .extracting(one -> one.input().get(0))
        .doesNotHaveDuplicates();
  }

  @Test
  void no_addition_to_a_counter_is_zero() {
    assertThat(invocations("g-counter"))
        .filteredOn(one -> one.function().equals("add"))
        .isNotEmpty()
        .allMatch(one -> one.input().asInt() > 0);
  }

  @Test
  void written_values_are_unique_across_keys_and_most_writes_follow_a_read() {
    List<Invocation> transactions = invocations("txn-rw-register");
    assertThat(
            transactions.stream()
                .flatMap(one -> one.input().valueStream())
                .map(access -> access.get(2))
                .filter(value -> !value.isNull()))
        .doesNotHaveDuplicates();
    long blind =
        transactions.stream()
            .filter(one -> one.input().get(0).get(0).asString().equals("w"))
            .count();
    assertThat(blind).isBetween(1L, transactions.size() / 4L);
  }
}
