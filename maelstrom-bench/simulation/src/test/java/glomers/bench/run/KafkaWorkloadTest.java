package glomers.bench.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import glomers.bench.fixture.KafkaFixtures;
import glomers.bench.fixture.RunAssertions;
import glomers.bench.history.Operation;
import glomers.bench.history.Operation.Outcome;
import glomers.bench.options.TestOptions;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("integration")
final class KafkaWorkloadTest {

  private static final TestOptions OPTIONS =
      TestOptions.defaults("kafka", 1).with("--concurrency 2 --time-limit 20 --rate 1000");

  private static final RunAssertions GOOD = RunAssertions.of(OPTIONS, KafkaFixtures.GOOD);

  private static double share(List<Operation> history, String function) {
    return (double) history.stream().filter(op -> op.function().equals(function)).count()
        / history.size();
  }

  @Test
  void an_in_memory_log_is_valid_and_fully_polled_at_the_end() {
    RunAssertions run = GOOD.assertValid();
    assertThat(run.verdict().results().get("workload")).containsEntry("unseen-count", 0L);
    assertThat((double) run.verdict().results().get("availability").get("ok-fraction"))
        .isBetween(0.998, 0.99999);
  }

  @Test
  void the_load_is_half_sends_and_half_polls_with_a_few_assigns_and_crashes() {
    List<Operation> history = GOOD.history();
    assertThat(share(history, "send")).isCloseTo(0.49, within(0.02));
    assertThat(share(history, "poll")).isCloseTo(0.49, within(0.02));
    assertThat(share(history, "assign")).isCloseTo(1 / 64.0, within(0.005));
    assertThat(history)
        .filteredOn(op -> op.function().equals("crash") && !op.isFinal())
        .hasSizeBetween(1, 8)
        .allMatch(op -> op.outcome() == Outcome.INFO);
    assertThat(history)
        .filteredOn(op -> op.function().equals("assign") && !op.isFinal())
        .anyMatch(op -> op.input().get("keys").size() > 1);
  }

  @Test
  void a_client_polls_from_its_own_position_and_a_new_client_starts_at_offset_0() {
    Map<Integer, Map<String, Long>> expected = new HashMap<>();
    Set<Long> committed = new HashSet<>();
    for (Operation operation : GOOD.history()) {
      Map<String, Long> offsets =
          expected.computeIfAbsent(operation.process(), unused -> new HashMap<>());
      if (operation.function().equals("poll") && operation.isOk()) {
        Map<String, Long> asked =
            operation.input().get("offsets").properties().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, entry -> entry.getValue().asLong()));
        assertThat(asked).isEqualTo(offsets);
        operation
            .output()
            .get("msgs")
            .properties()
            .forEach(entry ->
                entry
                    .getValue()
                    .forEach(pair -> offsets.put(entry.getKey(), pair.get(0).asLong() + 1)));
      } else if (operation.function().equals("assign")) {
        Map<String, Long> before = Map.copyOf(offsets);
        offsets.clear();
        operation
            .output()
            .get("offsets")
            .properties()
            .forEach(entry -> {
              long known = before.getOrDefault(entry.getKey(), 0L);
              assertThat(entry.getValue().asLong()).isIn(0L, known);
              offsets.put(entry.getKey(), entry.getValue().asLong());
            });
        operation.output().path("committed").forEach(offset -> committed.add(offset.asLong()));
      }
    }
    assertThat(expected.size()).isGreaterThan(2);
    assertThat(committed).anyMatch(offset -> offset > 0);
  }

  @Test
  void a_dropped_message_is_a_lost_write() {
    TestOptions brief = OPTIONS.with("--concurrency 2 --time-limit 2 --rate 1000 --recovery 10");
    RunAssertions run = RunAssertions.of(brief, KafkaFixtures.DROPS_SOME).assertInvalid();
    assertThat(run.reasons()).isNotEmpty();
  }
}
