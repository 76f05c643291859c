package glomers.bench.node;

import java.util.List;
import java.util.function.Consumer;

/** Finds data races with a build of a program that checks its memory accesses. */
@FunctionalInterface
public interface RaceDetector {

  /**
   * Builds the program, and returns the races that occur in some runs of it.
   *
   * @param runs performs the runs with the given build
   * @throws Guest.Unsupported if the program cannot be built or run in this way
   */
  List<DataRace> detect(Consumer<ProgramSource> runs);
}
