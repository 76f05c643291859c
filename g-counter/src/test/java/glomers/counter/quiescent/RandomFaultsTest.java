package glomers.counter.quiescent;

import static glomers.counter.Counters.readAll;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.junit.Seeds;
import glomers.bench.script.ScriptedCluster;
import glomers.core.message.CounterVerbs.Add;
import glomers.core.message.CounterVerbs.AddOk;
import glomers.counter.Counters;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs 1 to 6 nodes under partitions, loss, duplication and delays, with clients that retry. After
 * the network heals, every node must read the exact sum and then stop sending.
 */
class RandomFaultsTest {

  private static final int SEEDS = 25;
  private static final int STEPS = 120;

  @Tag("seeded")
  @Test
  void every_final_read_is_exact() {
    for (long seed = 0; seed < Seeds.times(SEEDS); seed++) {
      var random = new SplittableRandom(seed);
      ScriptedCluster cluster =
          ScriptedCluster.of(Counters.quiescent(), 1 + random.nextInt(6), seed);
      long added = addUnderFaults(cluster, random);
      cluster.heal();
      cluster.linkFaults(/* loss= */ 0, /* duplication= */ 0);
      // Wait as long as Maelstrom does before its final reads.
      cluster.run(Duration.ofSeconds(10));
      assertThat(readAll(cluster)).as("seed %d", seed).containsOnly(added);

      cluster.run(Duration.ofSeconds(20));
      cluster.takeTrace();
      cluster.run(Duration.ofSeconds(60));
      assertThat(cluster.takeTrace()).as("messages when idle, seed %d", seed).isEmpty();
    }
  }

  private static long addUnderFaults(ScriptedCluster cluster, SplittableRandom random) {
    List<String> names = cluster.names();
    cluster.latency(Duration.ofMillis(random.nextInt(300)));
    long added = 0;
    long msgId = 1_000_000;
    for (int step = 0; step < STEPS; step++) {
      switch (random.nextInt(12)) {
        case 0 -> cluster.linkFaults(random.nextDouble(0.8), random.nextDouble(0.5));
        case 1 -> cutAtRandom(cluster, random);
        case 2 -> cluster.heal();
        default -> {
          String node = names.get(random.nextInt(names.size()));
          String client = "c" + random.nextInt(3);
          long delta = random.nextLong(6);
          for (int attempt = random.nextInt(3); attempt >= 0; attempt--) {
            cluster.ask(client, msgId, node, new Add(delta), AddOk.class).reply();
          }
          msgId++;
          added += delta;
        }
      }
      cluster.run(Duration.ofMillis(random.nextInt(random.nextInt(10) == 0 ? 5_000 : 200)));
    }
    return added;
  }

  private static void cutAtRandom(ScriptedCluster cluster, SplittableRandom random) {
    List<String> some = cluster.names().stream().filter(name -> random.nextBoolean()).toList();
    List<String> others = cluster.names().stream().filter(name -> random.nextBoolean()).toList();
    cluster.partition(some, others);
  }
}
