package glomers.counter;

import glomers.bench.script.ScriptedCluster;
import glomers.core.message.CounterVerbs.Add;
import glomers.core.message.CounterVerbs.AddOk;
import glomers.core.message.CounterVerbs.Read;
import glomers.core.message.CounterVerbs.ReadOk;
import glomers.core.message.CounterVerbs.Request;
import glomers.core.node.NodeProgram;
import glomers.core.runtime.Nodes;
import glomers.core.testing.NodeDriver;
import glomers.counter.quiescent.QuiescentNode;
import java.util.List;

/** Helpers for counter tests. */
public final class Counters {

  private Counters() {}

  /** Adds at a node, which must acknowledge at once. */
  public static void add(ScriptedCluster cluster, String node, long delta) {
    cluster.askNow(node, new Add(delta), AddOk.class);
  }

  /** Returns the counter's value at a node. */
  public static long read(ScriptedCluster cluster, String node) {
    return cluster.askNow(node, new Read(), ReadOk.class).value();
  }

  /** Returns the counter's value at every node, in the order of their names. */
  public static List<Long> readAll(ScriptedCluster cluster) {
    return cluster.names().stream().map(node -> read(cluster, node)).toList();
  }

  /** Returns the step with the given name. */
  public static NodeProgram<?, ?> step(String name) {
    return Nodes.programOf(CounterProgram::main, "--step", name);
  }

  /** Returns the step {@code quiescent} with its message types, for tests that wrap its node. */
  public static NodeProgram<Request, QuiescentNode.Gossip> quiescent() {
    return Wiring.quiescent(QuiescentNode::new);
  }

  /** Starts a cluster of a step, with a fixed seed and without latency. */
  public static ScriptedCluster clusterOf(String step, int nodes, String... options) {
    return ScriptedCluster.of(step(step), nodes, /* seed= */ 1, options);
  }

  /** Starts one node of a step, whose peers the test plays. */
  public static NodeDriver driverOf(String step, String self, int nodes, String... options) {
    return new NodeDriver(step(step), self, nodes, options);
  }
}
