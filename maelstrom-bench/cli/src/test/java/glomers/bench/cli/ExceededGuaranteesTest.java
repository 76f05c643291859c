package glomers.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.flag.Flags;
import glomers.bench.node.ProgramSource;
import glomers.bench.options.Settings;
import glomers.bench.options.TestOptions;
import glomers.bench.swarm.Guarantees;
import glomers.broadcast.BroadcastProgram;
import glomers.core.runtime.Nodes;
import glomers.kafka.KafkaProgram;
import glomers.txn.TxnProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what a failure says if the test demands more than one of our steps guarantees. */
final class ExceededGuaranteesTest {

  private static final Map<String, Nodes.Main<RuntimeException>> PROGRAMS =
      Map.of(
          "broadcast",
          BroadcastProgram::main,
          "kafka",
          KafkaProgram::main,
          "txn-rw-register",
          TxnProgram::main);

  private static List<String> exceeded(String workload, String step, String flags) {
    String[] arguments = ("--step " + step).split(" ");
    var program = ProgramSource.of(Nodes.programOf(PROGRAMS.get(workload), arguments));
    TestOptions test =
        Settings.parse(Flags.split("--workload " + workload + " --seed 1 " + flags)).toOptions();
    return Guarantees.of(program, List.of(arguments)).exceededBy(test);
  }

  @ParameterizedTest
  @CsvSource({
    "kafka, raft, --node-count 5 --nemesis kill --max-down all, --max-down 2",
    "kafka, raft, --nemesis partition --availability total, Leave out --availability",
    "kafka, leader, --node-count 3 --nemesis kill, --never-kill n0",
    "broadcast, hub, --node-count 3 --nemesis kill, --durability survivors",
    "broadcast, hub, --max-stale 1, --max-stale 3",
    "broadcast, hub, --latency 3000, --latency 100",
    "broadcast, retry, --nemesis kill, does not tolerate --nemesis kill",
    "txn-rw-register, deltas, --consistency-models serializable, Use --consistency-models"
  })
  void an_excess_is_named_with_its_remedy(
      String workload, String step, String flags, String remedy) {
    assertThat(exceeded(workload, step, flags)).singleElement().asString().contains(remedy);
  }

  @ParameterizedTest
  @CsvSource({
    "kafka, raft, --node-count 5 --nemesis kill --max-stall 3",
    "kafka, raft --data d, --node-count 2 --nemesis kill",
    "broadcast, hub, --node-count 3 --nemesis kill --durability survivors --max-stale 3",
    "broadcast, flood, --nemesis kill",
    "txn-rw-register, deltas, --consistency-models read-uncommitted --availability total"
  })
  void nothing_is_said_within_the_guarantees_or_if_none_are_declared(
      String workload, String step, String flags) {
    assertThat(exceeded(workload, step, flags)).isEmpty();
  }

  @Tag("integration")
  @Test
  void a_log_that_loses_all_its_nodes_fails_with_the_advice_to_use_a_disk(@TempDir Path folder)
      throws IOException {
    BenchCli bench =
        BenchCli.run(
            "test -w kafka --simulate --no-store --seed 1 --node-count 1 --time-limit 5 --rate 5"
                + " --nemesis kill --nemesis-interval 1 --bin "
                + ProgramFolder.naming(KafkaProgram.class, folder));

    assertThat(bench.status()).as(bench.toString()).isOne();
    assertThat(bench.out())
        .contains("guarantee     The program tolerates the crash of 0 of 1 node", "DISK=1")
        .doesNotContain("topology");
  }
}
