package glomers.bench.run;

import glomers.bench.network.Network;
import glomers.bench.node.ServerNode;
import glomers.bench.options.TestOptions.NemesisKind;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Defines a kind of fault that affects nodes. The nemesis schedules it under both random and
 * adaptive timing, and plans, traces, reports and the shrinker need nothing more than this
 * definition.
 */
public interface NodeFault {

  /** One node of the cluster, as a fault sees it. */
  interface Target {

    ServerNode node();

    /** Returns the network, for faults that affect the node's messages. */
    Network network();

    String name();

    /** Kills the node, and returns the disk data that it loses, as text to follow its name. */
    String kill();

    /** Kills the node because the fault has made it exit, and records that as a fault event. */
    void exit(NemesisKind cause, String reason);

    /** Restarts the killed node, and runs the action when it serves again. */
    void restart(Runnable onReady);
  }

  /** Applies the fault, and returns any side effects as text to follow the node's name. */
  String apply(Target target, FaultSpan fault);

  /** Starts the node's recovery, and runs the action when it serves again. */
  void undo(Target target, Runnable onReady);

  /** Describes the start of the fault at some nodes, such as {@code kill n1 n2}. */
  String describeStart(String nodes, FaultSpan fault);

  /** Describes the end of the fault at some nodes, such as {@code restarted n1 n2}. */
  String describeEnd(String nodes);

  /** Describes the start or end for a trace; empty to use the description. */
  default Optional<String> effect(boolean isStart, String nodes) {
    return Optional.empty();
  }

  /** Returns the name of one occurrence in statistics, such as {@code clock fault}. */
  String noun();

  /** Returns whether Maelstrom can also inject the fault. */
  default boolean isMaelstroms() {
    return false;
  }

  /** Returns why the fault cannot be injected into processes; empty if it can. */
  default Optional<String> whySimulationIsNeeded() {
    return Optional.empty();
  }

  /** Samples the variant of one occurrence, which becomes its label. */
  default String sampleLabel(RandomGenerator random) {
    return "";
  }

  /** Samples the parameters of one occurrence. Plans store them under the same names. */
  default Map<String, Double> sampleParameters(RandomGenerator random) {
    return Map.of();
  }

  /** Returns all parameters, with the values that apply if a plan omits them. */
  default Map<String, Double> defaultParameters() {
    return Map.of();
  }

  /** Returns what is wrong with the parameters in a plan, which a user may have edited. */
  default Optional<String> flaw(Map<String, Double> parameters) {
    return Optional.empty();
  }
}
