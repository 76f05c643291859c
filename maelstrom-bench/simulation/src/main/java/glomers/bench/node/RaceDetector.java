package glomers.bench.node;

import glomers.bench.node.log.DataRace;
import java.util.List;
import java.util.function.Function;

/** Finds data races with a build of a program that checks its memory accesses. */
@FunctionalInterface
public interface RaceDetector {

  /**
   * Builds the program, and returns the races that occur in a run of it.
   *
   * @param run performs the run with the given build, and returns the races in the nodes' logs
   * @throws Guest.Unsupported if the program cannot be built or run in this way
   */
  List<DataRace> detect(Function<ProgramSource, List<DataRace>> run);
}
