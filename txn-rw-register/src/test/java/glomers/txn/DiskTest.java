package glomers.txn;

import static glomers.bench.options.TestOptions.NemesisKind.KILL;
import static glomers.bench.options.TestOptions.NemesisKind.PARTITION;

import glomers.bench.junit.Seeds;
import glomers.bench.junit.Simulated;
import org.junit.jupiter.api.Tag;

/** With a disk, all nodes may crash at once. */
final class DiskTest {

  @Tag("seeded")
  @Simulated(
      workload = "txn-rw-register",
      nodes = 3,
      concurrency = 6,
      rate = 100,
      consistencyModels = "causal-cerone",
      faults = {KILL, PARTITION},
      nemesisInterval = 2,
      maxDown = Integer.MAX_VALUE,
      latency = 10,
      seeds = 10,
      arguments = {"--data", "simulated"})
  void acknowledged_writes_survive_a_crash_of_all_nodes(Seeds seeds) {
    seeds.areValid(TxnProgram::main);
  }
}
