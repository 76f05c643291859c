package glomers.bench.node;

import glomers.bench.engine.Clock;
import glomers.bench.engine.EventLoop;
import glomers.bench.engine.VirtualEventLoop;
import glomers.core.node.NodeProgram;
import glomers.core.node.Options;
import glomers.core.node.Promises;
import glomers.core.node.Tunable;
import glomers.core.runtime.wire.MessageCodec;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/** A program under test, from which nodes are created. Thread-safe. */
public interface ProgramSource {

  /**
   * Returns a factory for the successive incarnations of one node in one run. An incarnation does
   * not run until {@link Guest#start} is called. The factory holds the state that survives a kill,
   * such as files.
   */
  Function<Guest.World, Guest> starter(List<String> arguments);

  /** Returns the clock that the nodes run on. */
  default Clock clock() {
    return Clock.VIRTUAL;
  }

  /** Returns whether other programs compete with the nodes. Call it while no nodes are running. */
  default boolean hasCompetingLoad() {
    return false;
  }

  /**
   * Performs one run with a copy of this source whose nodes share no working directory with the
   * nodes of other runs. Simulated nodes never share one.
   */
  default <T> T isolated(Function<ProgramSource, T> run) {
    return run.apply(this);
  }

  /** Returns the limit that applies in addition to the bench's detection of message storms. */
  default WorkLimit workLimit() {
    return WorkLimit.NONE;
  }

  /** Creates the event loop for a run. */
  default EventLoop newLoop() {
    return new VirtualEventLoop();
  }

  /**
   * Returns the factory for a run's nodes.
   *
   * @param count the number of nodes that share the simulated machine; 0 for nodes that react
   *     instantly
   */
  default ServerNode.Factory nodes(int count, List<String> arguments) {
    ReactionTime reactionTime = new ReactionTime(clock() == Clock.VIRTUAL ? count : 0);
    return (output, chance, decisions) ->
        new ServerNode(starter(arguments), reactionTime, output, chance, decisions);
  }

  /**
   * Returns a copy with freshly loaded classes, as after a restart of the bench, or this source if
   * that would make no difference.
   */
  default ProgramSource withFreshClasses() {
    return this;
  }

  /** Returns the program object of a Java node; empty for other languages. */
  default Optional<NodeProgram<?, ?>> program() {
    return Optional.empty();
  }

  /** Returns the guarantees that the program claims. */
  default Promises promises(List<String> arguments) {
    return program().map(one -> one.promises(Options.parse(arguments))).orElse(Promises.DEFAULTS);
  }

  /** Returns the program's options that a swarm may vary, with their values. */
  default List<Tunable> tunables() {
    return program().map(NodeProgram::tunables).orElse(List.of());
  }

  /** Returns the names of the program's steps in order; empty if it has no steps. */
  default List<String> steps() {
    return program().map(NodeProgram::steps).orElse(List.of());
  }

  /** Returns a notice to show before the program is simulated. */
  default Optional<String> diagnostic() {
    return Optional.empty();
  }

  /**
   * Describes the sources of nondeterminism that are not bugs in the program. If there are any, a
   * seed whose two runs differ gets no verdict.
   */
  default Optional<String> uncontrolledInputs() {
    return Optional.empty();
  }

  /**
   * Returns whether simulating a run costs far more than recording its messages and decisions. If
   * so, the bench records every run, to avoid simulating a failed run a second time.
   */
  default boolean isCostlyToSimulate() {
    return false;
  }

  /**
   * Returns the scheduler version that marks this runtime's new plans. It is empty if the runtime
   * leaves its plans unmarked.
   */
  default OptionalLong schedulerVersion() {
    return OptionalLong.empty();
  }

  /** Returns whether the nodes can record the {@code Origin} of their messages. */
  default boolean recordsOrigins() {
    return false;
  }

  /**
   * Returns the lines of a file that an {@code Origin} names; nothing if they are not available.
   */
  default List<String> sourceLines(String file) {
    return List.of();
  }

  /** Returns the race detector of the program's toolchain, if it can run in this simulation. */
  default Optional<RaceDetector> raceDetector() {
    return Optional.empty();
  }

  /** Returns a source whose nodes all share one program object. */
  static ProgramSource of(NodeProgram<?, ?> program) {
    MessageCodec codec = MessageCodec.forProgram(program);
    return new ProgramSource() {
      @Override
      public Function<Guest.World, Guest> starter(List<String> arguments) {
        return world -> new JavaGuest(program, codec, arguments, world);
      }

      @Override
      public Optional<NodeProgram<?, ?>> program() {
        return Optional.of(program);
      }
    };
  }
}
