package glomers.bench.course;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.fixture.SmallNode;
import glomers.bench.fixture.SmallNode.Incoming;
import glomers.bench.node.ProgramSource;
import glomers.bench.options.Settings;
import glomers.bench.run.RunSpec;
import glomers.bench.seed.CheckedRun;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Tests that 5b's quick runs expose a poll that skips a message whose copy is still in transit. */
@Tag("integration")
final class UnevenReplicationTest {

  /**
   * Reserves each offset in {@code lin-kv}, and then copies the message to all nodes. One lock
   * guards the logs, and a send holds it until the offset is reserved.
   */
  private static final class CopyingLog {
    private final SmallNode node;
    private final boolean stopsAtGaps;
    private final Map<String, TreeMap<Long, JsonNode>> logs = new HashMap<>();

    /** The actions that need the lock. The first one holds it. */
    private final Queue<Runnable> lock = new ArrayDeque<>();

    CopyingLog(SmallNode node, boolean stopsAtGaps) {
      this.node = node;
      this.stopsAtGaps = stopsAtGaps;
      node.on("send", send -> acquire(() -> reserve(key(send), offset -> copy(send, offset))));
      node.on("copy", copy -> acquire(() -> store(copy)));
      node.on("poll", poll -> acquire(() -> poll(poll)));
      node.on("commit_offsets", Incoming::reply);
      node.on("list_committed_offsets", list -> list.reply("offsets", Map.of()));
    }

    private static String key(Incoming request) {
      return request.get("key").asString();
    }

    private TreeMap<Long, JsonNode> log(String key) {
      return logs.computeIfAbsent(key, _ -> new TreeMap<>());
    }

    private void acquire(Runnable action) {
      lock.add(action);
      if (lock.size() == 1) {
        action.run();
      }
    }

    private void release() {
      lock.remove();
      if (!lock.isEmpty()) {
        lock.element().run();
      }
    }

    private void reserve(String key, LongConsumer then) {
      node.ask(
          "lin-kv", read -> claim(key, read.path("value").asLong(0), then), "read", "key", key);
    }

    private void claim(String key, long offset, LongConsumer then) {
      node.ask(
          "lin-kv",
          reply -> {
            if (reply.has("code")) {
              reserve(key, then);
            } else {
              release();
              then.accept(offset);
            }
          },
          SmallNode.body("cas", "key", key, "from", offset, "to", offset + 1)
              .put("create_if_not_exists", true));
    }

    private void copy(Incoming send, long offset) {
      int[] missing = {node.all.size()};
      for (String dest : node.all) {
        node.ask(
            dest,
            _ -> {
              if (--missing[0] == 0) {
                send.reply("offset", offset);
              }
            },
            SmallNode.body("copy", "key", key(send), "offset", offset, "msg", send.get("msg")));
      }
    }

    private void store(Incoming copy) {
      log(key(copy)).put(copy.get("offset").asLong(), copy.get("msg"));
      copy.reply();
      release();
    }

    private void poll(Incoming poll) {
      Map<String, List<?>> messages = new HashMap<>();
      poll.get("offsets").forEachEntry((key, from) -> messages.put(key, read(key, from.asLong())));
      poll.reply("msgs", messages);
      release();
    }

    private List<?> read(String key, long from) {
      TreeMap<Long, JsonNode> log = log(key);
      long end = from;
      while (log.containsKey(end)) {
        end++;
      }
      return log.subMap(from, stopsAtGaps ? end : Long.MAX_VALUE).entrySet().stream()
          .map(entry -> List.of(entry.getKey(), entry.getValue()))
          .toList();
    }
  }

  /**
   * Returns the anomalies that the quick runs report. Skips the last run, because this node stores
   * no commits.
   */
  private static List<String> anomalies(boolean stopsAtGaps, long seed) {
    ProgramSource program = SmallNode.program(node -> new CopyingLog(node, stopsAtGaps));
    List<Settings> quick =
        Course.select("5b").getFirst().quickRunsOfSimulation(Settings.parse("--rules maelstrom"));
    return IntStream.range(0, quick.size() - 1)
        .mapToObj(index ->
            new RunSpec(quick.get(index).toOptions().withSeed(seed + index), program, List.of()))
        .flatMap(run -> CheckedRun.recorded(run).verdict().reasons().stream())
        .toList();
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 1, 101, 201, 301, 401, 501, 601, 701, 801, 901})
  void a_poll_that_ignores_a_gap_skips_a_message(long seed) {
    assertThat(anomalies(false, seed)).anyMatch(reason -> reason.contains("poll-skip"));
  }

  @Test
  void the_log_passes_if_a_poll_stops_at_a_gap() {
    assertThat(anomalies(true, 0)).isEmpty();
  }
}
