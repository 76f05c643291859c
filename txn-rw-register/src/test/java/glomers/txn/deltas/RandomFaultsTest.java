package glomers.txn.deltas;

import static glomers.txn.Txns.readTexts;
import static glomers.txn.Txns.run;
import static glomers.txn.Txns.w;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.junit.Seeds;
import glomers.bench.junit.Simulated;
import glomers.bench.script.ScriptedCluster;
import glomers.txn.TxnProgram;
import glomers.txn.Txns;
import java.time.Duration;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks atomicity, causal consistency, availability and convergence under random faults. A crash
 * without a disk can undo what a client has read, so runs with kills check a weaker model.
 */
@Tag("integration")
final class RandomFaultsTest {

  @Simulated(
      "-w txn-rw-register --node-count 3 --concurrency 6 --rate 150 --time-limit 2"
          + " --recovery 3 --nemesis partition --nemesis-interval 0.2 --loss 0.1"
          + " --duplicate 0.1 --latency 5 --consistency-models causal-cerone"
          + " --availability total --runs 8")
  void three_nodes_are_valid_under_faults(Seeds seeds) {
    seeds.areValid(TxnProgram::main);
  }

  @Simulated(
      value =
          "-w txn-rw-register --node-count 5 --concurrency 10 --rate 250 --time-limit 2"
              + " --recovery 3 --nemesis partition --nemesis-interval 0.2 --loss 0.1"
              + " --duplicate 0.1 --latency 5 --consistency-models causal-cerone"
              + " --availability total --runs 4",
      arguments = {"--step-millis", "3"})
  void five_nodes_are_valid_with_overlapping_transactions(Seeds seeds) {
    seeds.areValid(TxnProgram::main);
  }

  @Simulated(
      value =
          "-w txn-rw-register --node-count 3 --concurrency 6 --rate 150 --time-limit 2"
              + " --recovery 5 --nemesis partition --nemesis-interval 0.2 --loss 0.1"
              + " --duplicate 0.1 --latency 5 --consistency-models causal-cerone"
              + " --availability total --runs 5",
      arguments = {"--max-message-bytes", "2000"})
  void three_nodes_are_valid_with_paged_deltas(Seeds seeds) {
    seeds.areValid(TxnProgram::main);
  }

  @Simulated(
      value =
          "-w txn-rw-register --node-count 9 --concurrency 18 --rate 250 --time-limit 2"
              + " --recovery 5 --nemesis partition --nemesis-interval 0.2 --loss 0.1"
              + " --duplicate 0.1 --latency 5 --consistency-models causal-cerone"
              + " --availability total --runs 1",
      arguments = {"--max-message-bytes", "6000"})
  void nine_nodes_are_valid_with_paged_deltas(Seeds seeds) {
    seeds.areValid(TxnProgram::main);
  }

  @Simulated(
      value =
          "-w txn-rw-register --node-count 5 --concurrency 10 --rate 250 --time-limit 5"
              + " --recovery 5 --nemesis kill,partition --nemesis-interval 0.3 --max-down 4"
              + " --loss 0.2 --duplicate 0.2 --latency 5 --consistency-models read-committed"
              + " --runs 3",
      arguments = {"--max-message-bytes", "5000"})
  void five_nodes_are_valid_when_all_but_one_may_be_down(Seeds seeds) {
    seeds.allowingUnreplicatedLoss().areValid(TxnProgram::main);
  }

  @ParameterizedTest(name = "{0} nodes, messages of {1} bytes")
  @CsvSource({"2, 1048576", "3, 1048576", "5, 5000", "9, 1048576"})
  void nodes_converge_within_two_seconds_of_the_last_fault_and_then_stop_sending(
      int nodes, int maxMessageBytes) {
    for (long seed = 0; seed < Seeds.times(3); seed++) {
      ScriptedCluster cluster =
          ScriptedCluster.of(
                  Txns.deltas(), nodes, seed, "--max-message-bytes", "" + maxMessageBytes)
              .latency(Duration.ofMillis(5));
      writeUnderFaults(cluster, new Random(seed));
      cluster.run(Duration.ofSeconds(2));
      assertThat(cluster.names().stream().map(node -> readTexts(cluster, node, KEYS)).distinct())
          .as("states of seed %d", seed)
          .hasSize(1);

      cluster.takeTrace();
      cluster.run(Duration.ofSeconds(10));
      assertThat(cluster.takeTrace()).as("messages after seed %d", seed).isEmpty();
    }
  }

  private static final String[] KEYS =
      IntStream.range(0, 30).mapToObj(key -> "k" + key).toArray(String[]::new);

  private static void writeUnderFaults(ScriptedCluster cluster, Random random) {
    Set<String> dead = new HashSet<>();
    cluster.linkFaults(/* loss= */ 0.2, /* duplication= */ 0.2);
    for (int step = 0; step < 300; step++) {
      String node = cluster.names().get(random.nextInt(cluster.names().size()));
      switch (random.nextInt(20)) {
        case 0 -> cluster.isolate(node);
        case 1 -> cluster.heal();
        case 2 -> {
          if (dead.size() < cluster.names().size() - 1 && dead.add(node)) {
            cluster.crash(node);
          }
        }
        case 3, 4 -> {
          if (dead.remove(node)) {
            cluster.restart(node);
          }
        }
        default -> {
          if (!dead.contains(node)) {
            run(cluster, node, w(KEYS[step % KEYS.length], "" + step), w("k0", "" + step));
          }
        }
      }
      cluster.run(Duration.ofMillis(random.nextInt(20)));
    }
    dead.forEach(cluster::restart);
    cluster.linkFaults(/* loss= */ 0, /* duplication= */ 0);
    cluster.heal();
  }
}
