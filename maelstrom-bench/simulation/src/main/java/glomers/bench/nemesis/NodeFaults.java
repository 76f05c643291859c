package glomers.bench.nemesis;

import glomers.bench.node.ClockError;
import glomers.bench.node.SimulatedDisk.State;
import glomers.bench.options.TestOptions.NemesisKind;
import java.lang.annotation.Target;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** The definitions of all faults that affect nodes. */
public final class NodeFaults {

  private NodeFaults() {}

  /**
   * Returns the definition of a fault.
   *
   * @throws IllegalArgumentException for a partition, which the network implements
   */
  public static NodeFault of(NemesisKind kind) {
    return switch (kind) {
      case KILL -> new Kill();
      case PAUSE -> new Pause();
      case DISK -> new Disk();
      case CLOCK -> new Clock();
      case PARTITION, ONE_WAY ->
          throw new IllegalArgumentException(kind + " is not a fault of nodes");
    };
  }

  /** Returns the kinds of fault that affect nodes. */
  public static List<NemesisKind> kinds() {
    return Stream.of(NemesisKind.values())
        .filter(kind -> kind.scheduled() != NemesisKind.PARTITION)
        .toList();
  }

  private record Kill() implements NodeFault {

    @Override
    public String apply(Target target, FaultSpan fault) {
      return target.kill();
    }

    @Override
    public void undo(Target target, Runnable onReady) {
      target.restart(onReady);
    }

    @Override
    public String describeStart(String nodes, FaultSpan fault) {
      return "kill " + nodes;
    }

    @Override
    public String describeEnd(String nodes) {
      return "restarted " + nodes;
    }

    @Override
    public Optional<String> effect(boolean isStart, String nodes) {
      return Optional.of(nodes + (isStart ? " killed" : " restarted with empty memory"));
    }

    @Override
    public String noun() {
      return "kill";
    }

    @Override
    public boolean isMaelstroms() {
      return true;
    }
  }

  private record Pause() implements NodeFault {

    @Override
    public String apply(Target target, FaultSpan fault) {
      target.node().pause();
      return "";
    }

    @Override
    public void undo(Target target, Runnable onReady) {
      target.node().resume();
      onReady.run();
    }

    @Override
    public String describeStart(String nodes, FaultSpan fault) {
      return "pause " + nodes;
    }

    @Override
    public String describeEnd(String nodes) {
      return "resumed " + nodes;
    }

    @Override
    public Optional<String> effect(boolean isStart, String nodes) {
      return Optional.of(nodes + (isStart ? " paused" : " resumed"));
    }

    @Override
    public String noun() {
      return "pause";
    }

    @Override
    public boolean isMaelstroms() {
      return true;
    }
  }

  /** A node with a full or failing disk keeps running until it has to write. */
  private record Disk() implements NodeFault {

    private static final String FULL = "full";

    @Override
    public String apply(Target target, FaultSpan fault) {
      State state = fault.label().equals(FULL) ? State.FULL : State.FAILING;
      target.node().setDisk(state, reason -> target.exit(fault.kind(), reason));
      return "";
    }

    @Override
    public void undo(Target target, Runnable onReady) {
      target.node().setDisk(State.WELL, _ -> {});
      if (target.node().isThere()) {
        onReady.run();
      } else {
        target.restart(onReady);
      }
    }

    @Override
    public String describeStart(String nodes, FaultSpan fault) {
      return "disk " + (fault.label().isEmpty() ? "" : fault.label() + ": ") + nodes;
    }

    @Override
    public String describeEnd(String nodes) {
      return "disk recovered: " + nodes;
    }

    @Override
    public String noun() {
      return "disk fault";
    }

    @Override
    public Optional<String> whySimulationIsNeeded() {
      return Optional.of("the bench cannot inject faults into a real disk");
    }

    @Override
    public String sampleLabel(RandomGenerator random) {
      return random.nextBoolean() ? FULL : "failing";
    }
  }

  private record Clock() implements NodeFault {

    private static final String OFFSET_MILLIS = "clockOffsetMillis";
    private static final String RATE = "clockRate";

    private static ClockError error(Map<String, Double> parameters) {
      return new ClockError(parameters.get(OFFSET_MILLIS).longValue(), parameters.get(RATE));
    }

    private static Map<String, Double> parameters(ClockError error) {
      return Map.of(OFFSET_MILLIS, (double) error.offsetMillis(), RATE, error.rate());
    }

    @Override
    public String apply(Target target, FaultSpan fault) {
      target.node().setClock(error(fault.parameters()));
      return "";
    }

    @Override
    public void undo(Target target, Runnable onReady) {
      target.node().setClock(ClockError.NONE);
      onReady.run();
    }

    @Override
    public String describeStart(String nodes, FaultSpan fault) {
      return "clock of " + nodes + " " + error(fault.parameters()).describe();
    }

    @Override
    public String describeEnd(String nodes) {
      return "clock corrected: " + nodes;
    }

    @Override
    public String noun() {
      return "clock fault";
    }

    @Override
    public Optional<String> whySimulationIsNeeded() {
      return Optional.of("processes use the system's clock");
    }

    @Override
    public Map<String, Double> sampleParameters(RandomGenerator random) {
      return parameters(ClockError.sample(random));
    }

    @Override
    public Map<String, Double> defaultParameters() {
      return parameters(ClockError.NONE);
    }

    @Override
    public Optional<String> flaw(Map<String, Double> parameters) {
      return error(parameters).isPlausible()
          ? Optional.empty()
          : Optional.of(
              "clockRate must be from 0.001 to 1000, and clockOffsetMillis within 50 years");
    }
  }
}
