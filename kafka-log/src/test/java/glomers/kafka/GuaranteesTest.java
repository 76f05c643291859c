package glomers.kafka;

import static glomers.kafka.testing.Setup.raft;
import static glomers.kafka.testing.Setup.step;

import glomers.bench.junit.Seeds;
import glomers.bench.junit.Simulated;
import glomers.bench.options.TestOptions;
import glomers.core.node.NodeProgram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Each step is valid under the faults that it tolerates, and invalid under those that it does not.
 */
final class GuaranteesTest {

  private static final NodeProgram<?, ?> LIST = step("list").program();

  private static final Seeds ALONE = onNodes(1);
  private static final Seeds CALM = onNodes(3);
  private static final String RETRIES = "--retry 0.2";
  private static final Seeds NETWORK_FAULTS =
      CALM.with(
          "--loss 0.1 --duplicate 0.1 --reorder 0.1 --nemesis partition,pause --nemesis-interval 3");

  /** Uses longer and more runs, because a crash must hit a narrow window to lose a message. */
  private static final Seeds KILLED =
      CALM.first(5).with("--time-limit 30 --recovery 10 --nemesis kill --nemesis-interval 3");

  private static Seeds onNodes(int nodes) {
    return Seeds.of(TestOptions.defaults("kafka", nodes), /* seeds= */ 3)
        .with(
            "--concurrency 2n --time-limit 20 --rate 100 --latency 20 --latency-dist exponential");
  }

  @Tag("seeded")
  @Test
  void the_list_step_is_valid_on_one_node_and_assigns_duplicate_offsets_on_three() {
    ALONE.areValid(LIST);
    CALM.allShow("inconsistent-offsets", LIST);
  }

  @Tag("integration")
  @Test
  void of_the_simple_steps_that_store_messages_only_leader_tolerates_crashes_of_followers() {
    // A restarted leader finds that its followers have entries that it lacks, and exits.
    KILLED.show(Seeds.ENDED_ITSELF, step("leader").program());
    KILLED.with("--never-kill n0").areValid(step("leader").program());
    KILLED.show("lost-write", step("clocks").program());
    KILLED.show("inconsistent-offsets", step("owner").program());
  }

  @Tag("integration")
  @Test
  void a_log_in_lin_kv_tolerates_all_faults_except_client_retries() {
    NodeProgram<?, ?> program = step("lin-kv").program();
    NETWORK_FAULTS.with("--nemesis partition,pause,kill").areValid(program);
    CALM.with(RETRIES).allShow("duplicate", program);
  }

  @Tag("integration")
  @ParameterizedTest
  @ValueSource(strings = {"owner", "clocks", "leader"})
  void the_steps_that_deduplicate_tolerate_network_faults_pauses_and_retries(String step) {
    NETWORK_FAULTS.with(RETRIES).areValid(step(step).program());
  }

  @Tag("integration")
  @Simulated(
      "-w kafka --node-count 3 --concurrency 9 --rate 100"
          + " --nemesis kill,pause,partition --nemesis-interval 2 --loss 0.2 --duplicate 0.2"
          + " --reorder 0.2 --retry 0.2 --latency 20 --runs 8")
  void three_raft_nodes_neither_lose_nor_duplicate_messages(Seeds seeds) {
    seeds.areValid(KafkaProgram::main);
  }

  /** With two nodes, every crash loses half of the cluster's state. */
  @Tag("integration")
  @Simulated(
      "-w kafka --node-count 2 --concurrency 10 --rate 50 --nemesis kill --max-down 1"
          + " --nemesis-interval 2 --latency 20 --runs 20")
  void two_raft_nodes_neither_lose_nor_duplicate_messages(Seeds seeds) {
    seeds.areValid(KafkaProgram::main);
  }

  @Tag("integration")
  @Simulated(
      "-w kafka --node-count 4 --concurrency 8 --rate 100"
          + " --nemesis kill,pause,partition --nemesis-interval 1 --loss 0.2 --duplicate 0.2"
          + " --retry 0.2 --latency 20 --runs 6")
  void four_raft_nodes_neither_lose_nor_duplicate_messages(Seeds seeds) {
    seeds.areValid(KafkaProgram::main);
  }

  @Tag("integration")
  @Simulated(
      "-w kafka --node-count 5 --concurrency 10 --rate 100"
          + " --nemesis kill,pause,partition --nemesis-interval 1 --loss 0.2 --reorder 0.2"
          + " --retry 0.2 --latency 50 --runs 6")
  void five_raft_nodes_neither_lose_nor_duplicate_messages(Seeds seeds) {
    seeds.areValid(KafkaProgram::main);
  }

  @Tag("seeded")
  @Simulated(
      value =
          "-w kafka --node-count 3 --concurrency 6 --rate 100 --nemesis kill,partition"
              + " --nemesis-interval 2 --max-down 3 --latency 10 --runs 10",
      arguments = {"--data", "simulated"})
  void raft_with_disks_tolerates_the_crash_of_all_nodes(Seeds seeds) {
    seeds.areValid(KafkaProgram::main);
  }

  @Tag("integration")
  @Test
  void raft_has_bounded_staleness() {
    CALM.first(1).withBoundedStaleness().areValid(raft().program());
    // With this many clients, some poll a partitioned leader while others wait for it to commit.
    Seeds crowded = KILLED.first(1).with("--concurrency 30 --time-limit 60").withBoundedStaleness();
    crowded.with("--latency 100").areValid(raft().program());
    crowded.with("--latency 50 --nemesis partition").areValid(raft().program());
  }
}
