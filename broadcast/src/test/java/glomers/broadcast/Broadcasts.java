package glomers.broadcast;

import glomers.bench.script.ScriptedCluster;
import glomers.broadcast.hub.HubMessage;
import glomers.broadcast.hub.HubNode;
import glomers.core.message.BroadcastVerbs.Broadcast;
import glomers.core.message.BroadcastVerbs.BroadcastOk;
import glomers.core.message.BroadcastVerbs.Read;
import glomers.core.message.BroadcastVerbs.ReadOk;
import glomers.core.message.BroadcastVerbs.Request;
import glomers.core.node.NodeProgram;
import glomers.core.runtime.Nodes;
import glomers.core.testing.NodeDriver;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.IntNode;

/** Helpers for broadcast tests. */
public final class Broadcasts {

  private Broadcasts() {}

  /** Returns the step with the given name. */
  public static NodeProgram<?, ?> step(String name) {
    return Nodes.programOf(BroadcastProgram::main, "--step", name);
  }

  /** Returns the step {@code hub} with its message types, for tests that wrap or call its node. */
  public static NodeProgram<Request, HubMessage> hub() {
    return Wiring.hub(HubNode::new);
  }

  /** Broadcasts a value at a node, which must reply before any time passes. */
  public static void broadcast(ScriptedCluster cluster, String node, int value) {
    cluster.askNow(node, new Broadcast(IntNode.valueOf(value)), BroadcastOk.class);
  }

  /** Returns a node's values, which must be integers, in ascending order. */
  public static List<Integer> read(ScriptedCluster cluster, String node) {
    return cluster.askNow(node, new Read(), ReadOk.class).messages().stream()
        .map(value -> value.intValue())
        .sorted()
        .toList();
  }

  /** Starts a cluster of a step, with a fixed seed and without latency. */
  public static ScriptedCluster clusterOf(String step, int nodes, String... options) {
    return ScriptedCluster.of(step(step), nodes, /* seed= */ 1, options);
  }

  /** Starts one node of a step, whose peers the test plays. */
  public static NodeDriver driverOf(String step, String self, int nodes, String... options) {
    return new NodeDriver(step(step), self, nodes, options);
  }

  /** Returns the values of a node that the test drives. */
  public static List<JsonNode> valuesAt(NodeDriver node) {
    return List.copyOf(((ReadOk) node.ask(new Read())).messages());
  }
}
