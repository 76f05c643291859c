package glomers;

import glomers.bench.play.Lessons;
import glomers.broadcast.BroadcastProgram;
import glomers.core.node.NodeProgram;
import glomers.core.runtime.Nodes;
import glomers.counter.CounterProgram;
import glomers.echo.EchoProgram;
import glomers.kafka.KafkaProgram;
import glomers.txn.TxnProgram;
import glomers.uniqueids.UniqueIdsProgram;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * One step of a challenge.
 *
 * @param step the step's name; empty if the challenge has only one solution
 */
record Solution(String workload, Nodes.Main<RuntimeException> main, String step) {

  /** Returns every step that the six programs register. */
  static Stream<Solution> all() {
    return Stream.of(
            new Solution("echo", EchoProgram::main, ""),
            new Solution("unique-ids", UniqueIdsProgram::main, ""),
            new Solution("broadcast", BroadcastProgram::main, ""),
            new Solution("g-counter", CounterProgram::main, ""),
            new Solution("kafka", KafkaProgram::main, ""),
            new Solution("txn-rw-register", TxnProgram::main, ""))
        .flatMap(Solution::steps);
  }

  private Stream<Solution> steps() {
    List<String> names = program().steps();
    return names.isEmpty()
        ? Stream.of(this)
        : names.stream().map(name -> new Solution(workload, main, name));
  }

  NodeProgram<?, ?> program() {
    return step.isEmpty() ? Nodes.programOf(main) : Nodes.programOf(main, "--step", step);
  }

  Path module() {
    return Path.of("../..", Lessons.FOLDERS.get(workload));
  }

  @Override
  public String toString() {
    return workload + " " + step;
  }
}
