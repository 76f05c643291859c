import static glomers.bench.options.TestOptions.NemesisKind.PARTITION;

import foreign.Flood;
import glomers.bench.checker.Verdict;
import glomers.bench.checker.linear.*;
import glomers.bench.history.History;
import glomers.bench.junit.Seeds;
import glomers.bench.junit.Simulated;
import glomers.bench.options.TestOptions;
import glomers.bench.script.ScriptedCluster;
import glomers.core.message.BroadcastVerbs.*;
import glomers.core.node.NodeProgram;
import java.time.Duration;
import java.util.*;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.IntNode;

final class FloodTest {

  @Simulated("-w broadcast --node-count 5 --rate 10 --nemesis partition --runs 200")
  void what_was_acknowledged_reaches_everybody(Seeds seeds) {
    seeds.areValid(Flood::main);
  }
}

void main() {
  Seeds seeds = Seeds.of(TestOptions.defaults("broadcast", 3), 2);
  seeds.areValid(Flood::main);
  seeds.with(Seeds.exponential(10), Seeds.LOSSY, 5, PARTITION).show("lost", Flood::main);

  NodeProgram<?, ?> program = NodeProgram.of(Request.class, Flood.Told.class, Flood::new);
  JsonNode value = IntNode.valueOf(7);
  ScriptedCluster cluster = ScriptedCluster.of(program, 3, 1).latency(Duration.ofMillis(50));
  cluster.isolate("n2");
  cluster.askNow("n0", new Broadcast(value), BroadcastOk.class);
  cluster.run(Duration.ofSeconds(1));
  cluster.heal();
  for (String node : cluster.names()) {
    IO.println(node + " " + cluster.askNow(node, new Read(), ReadOk.class).messages());
  }

  History history = new History();
  history.ok(1, "enqueue", "a", null, 0, 10);
  history.ok(2, "dequeue", null, "b", 20, 30);
  Verdict verdict = new LinearizabilityChecker(Models.queue()).check(history.operations());
  verdict.anomalies().forEach(anomaly -> IO.println(anomaly.type()));

  Model<List<JsonNode>> stack =
      new Model<>() {
        public List<JsonNode> initial() {
          return List.of();
        }

        public Optional<List<JsonNode>> step(List<JsonNode> state, Action action) {
          if (action.function().equals("push")) {
            return Optional.of(Stream.concat(Stream.of(action.input()), state.stream()).toList());
          }
          boolean fits = action.output().isEmpty() // nobody knows what was answered
              || !state.isEmpty() && action.output().get().equals(state.getFirst());
          return !state.isEmpty() && fits
              ? Optional.of(state.subList(1, state.size()))
              : Optional.empty();
        }
      };
  History pushed = new History();
  pushed.ok(1, "push", "a", null, 0, 10);
  pushed.ok(1, "push", "b", null, 20, 30);
  pushed.ok(2, "pop", null, "b", 40, 50);
  switch (new LinearizabilityChecker(stack).decide(pushed.operations())) {
    case Decision.Linearizable linearizable -> IO.println(linearizable.order().size() + " in order");
    case Decision.Refused refused -> IO.println(refused.unplaced());
    case Decision.GaveUp gaveUp -> IO.println(gaveUp.reason());
  }
}
