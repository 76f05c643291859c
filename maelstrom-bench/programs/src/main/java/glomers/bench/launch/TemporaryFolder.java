package glomers.bench.launch;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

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
    try (Stream<Path> files = Files.walk(folder)) {
      files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
    } catch (UncheckedIOException e) {
      // A node that is still running removed a file during the walk.
      if (e.getCause() instanceof NoSuchFileException) {
        delete(folder);
      } else {
        System.err.println("Cannot delete " + folder + ": " + e.getCause());
      }
    } catch (IOException e) {
      System.err.println("Cannot delete " + folder + ": " + e);
    }
  }
}
