package glomers.bench.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Copies stored runs, because commands write their output next to their input. */
final class Folders {

  private Folders() {}

  /** Copies the contents of a folder into another folder, and returns that folder. */
  static Path copy(Path source, Path target) throws IOException {
    Path root = source.toRealPath();
    Files.createDirectories(target);
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : files.skip(1).toList()) {
        Files.copy(file, target.resolve(root.relativize(file)));
      }
    }
    return target;
  }
}
