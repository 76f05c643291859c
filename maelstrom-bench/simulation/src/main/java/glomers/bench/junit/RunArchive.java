package glomers.bench.junit;

import glomers.bench.run.Plan;
import glomers.bench.search.SeedRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Keeps a run's files and the page that shows it. The bench's program has one, which tests find by
 * {@link java.util.ServiceLoader} if it is on their class path.
 */
public interface RunArchive {

  /**
   * Keeps a run that failed.
   *
   * @param folder where; made if it is not there, and what it held is replaced. One that was made
   *     smaller is kept within the folder of the run that it was made from
   * @param command how to have the run again
   * @param plan all that was decided in it
   * @param takenAway of one that was made smaller what was taken away, a sentence each; else empty
   * @return the page
   * @throws IOException if that cannot be written
   */
  Path keep(Path folder, String command, SeedRun run, Plan plan, List<String> takenAway)
      throws IOException;
}
