package glomers.bench.play;

import glomers.bench.node.Guest;
import glomers.bench.node.JavaGuest;
import glomers.bench.node.ProgramSource;
import glomers.core.log.RaftView;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Looks inside the nodes at given moments of a run. */
public interface Inspector {

  /** A guest whose program is not written in Java, but may describe its Raft state. */
  interface Inspectable {
    /** Returns the state, or nothing if the program does not describe it. */
    Optional<RaftView.State> raftState();
  }

  /**
   * Receives an incarnation of a node that had started by a moment. A node's latest incarnation
   * comes last.
   *
   * @param moment the moment's index in the list of times
   */
  void inspect(int moment, String node, Guest guest);

  /**
   * Returns a program whose nodes are passed to an inspector.
   *
   * @param loopNanos the moments, on the clock of the event loop
   */
  static ProgramSource attach(ProgramSource program, List<Long> loopNanos, Inspector inspector) {
    return arguments -> {
      Function<Guest.World, Guest> starter = program.starter(arguments);
      return world -> {
        Guest guest = starter.apply(world);
        for (int i = 0; i < loopNanos.size(); i++) {
          int moment = i;
          if (loopNanos.get(i) >= world.loop().nowNanos()) {
            world
                .loop()
                .at(
                    loopNanos.get(i),
                    () -> inspector.inspect(moment, world.output().name(), guest));
          }
        }
        return guest;
      };
    };
  }

  /** Returns a node's Raft state, if its program describes one. */
  static Optional<RaftView.State> raftState(Guest guest) {
    return switch (guest) {
      case Inspectable script -> script.raftState();
      case JavaGuest java when java.node().orElse(null) instanceof RaftView view ->
          Optional.of(view.raftState());
      default -> Optional.empty();
    };
  }
}
