package glomers.bench.node;

import glomers.bench.engine.Clock;
import glomers.bench.engine.EventLoop;
import glomers.bench.engine.MachineLoad;
import glomers.bench.engine.RealTimeEventLoop;
import glomers.bench.engine.VirtualEventLoop;
import glomers.core.node.Journal;
import glomers.core.node.NodeProgram;
import glomers.core.node.Options;
import glomers.core.node.Promises;
import glomers.core.node.Tunable;
import glomers.core.runtime.MessageCodec;
import glomers.core.runtime.NodeHost;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Stream;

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
   * Returns the scheduler version that marks this runtime's plans. It is empty unless the same
   * program can also run on another runtime, where the plans would replay differently.
   */
  default OptionalLong schedulerVersion() {
    return OptionalLong.empty();
  }

  /** Returns a source whose nodes all share one program object. */
  static ProgramSource of(NodeProgram<?, ?> program) {
    MessageCodec codec = NodeHost.codecFor(program);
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

  /**
   * Returns a source that runs each node as a process.
   *
   * @param program the command, which must start with an absolute path
   */
  static ProgramSource ofProcesses(List<String> program) {
    return new ProgramSource() {
      @Override
      public Clock clock() {
        return Clock.REAL;
      }

      @Override
      public boolean hasCompetingLoad() {
        return MachineLoad.hasOtherLoad();
      }

      @Override
      public EventLoop newLoop() {
        return new RealTimeEventLoop();
      }

      @Override
      public Function<Guest.World, Guest> starter(List<String> arguments) {
        return ProcessGuest.starter(
            Stream.concat(program.stream(), withCleanFolder(arguments).stream()).toList());
      }
    };
  }

  /**
   * Changes the journal folder in the arguments to FOLDER-2, FOLDER-3 and so on if an earlier run
   * left journals in it, because each run must start with a new cluster.
   */
  private static List<String> withCleanFolder(List<String> arguments) {
    int place = arguments.indexOf(Journal.OPTION) + 1;
    List<String> clean = new ArrayList<>(arguments);
    for (int number = 2; place > 0 && place < clean.size(); number++) {
      Path folder = Path.of(System.getProperty("java.io.tmpdir")).resolve(clean.get(place));
      try (DirectoryStream<Path> journals = Files.newDirectoryStream(folder, "*.journal")) {
        if (!journals.iterator().hasNext()) {
          break;
        }
        clean.set(place, arguments.get(place) + "-" + number);
      } catch (IOException e) {
        break; // the folder does not exist, or the nodes will report the error
      }
    }
    return clean;
  }
}
