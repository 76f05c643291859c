package glomers.bench.course;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.fixture.SmallNode;
import glomers.bench.node.ProgramSource;
import glomers.bench.options.Settings;
import glomers.bench.run.RunSpec;
import glomers.bench.seed.CheckedRun;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that challenge 4's quick runs expose a rare race for a key of {@code seq-kv}. */
@Tag("integration")
final class SlowServiceTest {

  private static final int TIMER_MILLIS = 5_000;

  private static void read(SmallNode node, String key, LongConsumer then) {
    node.ask("seq-kv", reply -> then.accept(reply.path("value").asLong(0)), "read", "key", key);
  }

  private static void write(SmallNode node, String key, Object value, Runnable then) {
    node.ask("seq-kv", _ -> then.run(), "write", "key", key, "value", value);
  }

  private static void sum(SmallNode node, int index, long total, LongConsumer then) {
    if (index == node.all.size()) {
      then.accept(total);
    } else {
      read(node, node.all.get(index), value -> sum(node, index + 1, total + value, then));
    }
  }

  /** Keeps each node's sum under a key of its own. A write makes the reads after it current. */
  private static void counter(SmallNode node) {
    node.on(
        "add",
        add ->
            read(
                node,
                node.name,
                old -> write(node, node.name, old + add.get("delta").asLong(), add::reply)));
    node.on(
        "read",
        request ->
            write(
                node,
                "stamp",
                node.random().nextLong(),
                () -> sum(node, 0, 0, total -> request.reply("value", total))));
  }

  /** Adds a timer that writes back what it has read from the keys of the other nodes. */
  private static void overwritingCounter(SmallNode node) {
    counter(node);
    node.every(
        TIMER_MILLIS,
        () -> node.others.forEach(key -> read(node, key, old -> write(node, key, old, () -> {}))));
  }

  private static List<String> anomalies(ProgramSource program, long seed) {
    Challenge challenge =
        Course.ALL.stream().filter(one -> one.id().equals("4")).findFirst().orElseThrow();
    List<Settings> quick = challenge.quickRunsOfSimulation(Settings.parse("--rules maelstrom"));
    return IntStream.range(0, quick.size())
        .mapToObj(index ->
            new RunSpec(quick.get(index).toOptions().withSeed(seed + index), program, List.of()))
        .flatMap(run -> CheckedRun.recorded(run).verdict().reasons().stream())
        .toList();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 101, 201, 301, 401})
  void a_rare_timer_that_overwrites_a_peers_key_loses_an_addition(long seed) {
    assertThat(anomalies(SmallNode.program(SlowServiceTest::overwritingCounter), seed))
        .anyMatch(reason -> reason.startsWith("wrong-sum"));
  }

  @Test
  void the_counter_passes_without_that_timer() {
    assertThat(anomalies(SmallNode.program(SlowServiceTest::counter), 1)).isEmpty();
  }
}
