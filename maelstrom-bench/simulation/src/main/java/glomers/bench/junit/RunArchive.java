package glomers.bench.junit;

import glomers.bench.plan.Plan;
import glomers.bench.seed.CheckedRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Stores a failed run with its HTML report. JUnit tests find the implementation in {@code
 * maelstrom-bench} through {@link java.util.ServiceLoader}, if it is on their class path.
 */
public interface RunArchive {

  /**
   * Stores a failed run.
   *
   * @param folder the folder to create or overwrite. A shrunk run is stored within the original
   *     run's folder
   * @param command the command that reproduces the run; empty if none is known
   * @param plan the run's decisions
   * @param takenAway sentences that describe the result of shrinking, if the run was shrunk;
   *     otherwise empty
   * @return the path of the report
   * @throws IOException if the files cannot be written
   */
  Path keep(Path folder, String command, CheckedRun run, Plan plan, List<String> takenAway)
      throws IOException;
}
