package glomers.bench.launch;

import glomers.bench.file.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Creates temporary folders for compiler output. */
public final class TemporaryFolder {

  private TemporaryFolder() {}

  /**
   * Creates a folder that is deleted on exit.
   *
   * @throws LaunchException if the folder cannot be created
   */
  public static Path create() {
    try {
      Path folder = Files.createTempDirectory("maelstrom-bench-");
      Runtime.getRuntime().addShutdownHook(new Thread(() -> delete(folder)));
      return folder;
    } catch (IOException e) {
      throw new LaunchException("Cannot create a folder for compiled files: " + e);
    }
  }

  private static void delete(Path folder) {
    try {
      FileTree.delete(folder);
    } catch (IOException e) {
      System.err.println("Cannot delete " + folder + ": " + e);
    }
  }
}
