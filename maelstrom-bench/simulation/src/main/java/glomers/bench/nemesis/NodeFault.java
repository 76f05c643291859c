package glomers.bench.nemesis;

import glomers.bench.node.ServerNode;
import glomers.bench.options.TestOptions.NemesisKind;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Defines a kind of fault that affects nodes. The nemesis schedules it under both random and
 * adaptive timing. Plans, traces, reports and the shrinker support every such fault without further
 * code.
 */
public interface NodeFault {

  /** A node that is the target of a fault. */
  interface Target {

    ServerNode node();

    /**
     * Kills the node, and returns a description of what its disk keeps and loses, which is printed
     * after the node's name.
     */
    String kill();

    /** Kills the node because the fault has made it exit, and records that as a fault event. */
    void exit(NemesisKind cause, String reason);

    /** Restarts the killed node, and runs {@code onReady} once the node can serve requests. */
    void restart(Runnable onReady);
  }

  /**
   * Applies the fault, and returns a description of any side effects, which is printed after the
   * node's name.
   */
  String apply(Target target, FaultSpan fault);

  /** Heals the fault, and runs {@code onReady} once the node can serve requests. */
  void undo(Target target, Runnable onReady);

  /** Describes the start of the fault at some nodes, such as {@code kill n1 n2}. */
  String describeStart(String nodes, FaultSpan fault);

  /** Describes the end of the fault at some nodes, such as {@code restarted n1 n2}. */
  String describeEnd(String nodes);

  /**
   * Describes the fault's start or end for a trace. If the result is empty, the trace uses {@link
   * #describeStart} or {@link #describeEnd}.
   */
  default Optional<String> effect(boolean isStart, String nodes) {
    return Optional.empty();
  }

  /** Returns the singular noun for this fault in statistics, such as {@code clock fault}. */
  String noun();

  /** Returns whether Maelstrom can also inject the fault. */
  default boolean isMaelstroms() {
    return false;
  }

  /** Returns why the fault cannot be injected into processes; empty if it can. */
  default Optional<String> whySimulationIsNeeded() {
    return Optional.empty();
  }

  /** Samples the variant of a new fault. The variant becomes the fault's label. */
  default String sampleLabel(RandomGenerator random) {
    return "";
  }

  /** Samples the parameters of a new fault, by the names under which plans store them. */
  default Map<String, Double> sampleParameters(RandomGenerator random) {
    return Map.of();
  }

  /** Returns all parameters, with the values that apply if a plan omits them. */
  default Map<String, Double> defaultParameters() {
    return Map.of();
  }

  /**
   * Validates the parameters in a plan, which a user may have edited. Returns the problem, if any.
   */
  default Optional<String> flaw(Map<String, Double> parameters) {
    return Optional.empty();
  }
}
