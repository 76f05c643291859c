package glomers.bench.node;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;

/** Reads the source files of a program that is under test. */
public final class SourceFiles {

  private static final long MAX_BYTES = 2 << 20;

  private SourceFiles() {}

  /**
   * Returns a file's lines, or nothing if they may not be the lines that the nodes run.
   *
   * @param loadedMillis when the program was compiled or loaded, since 1970
   */
  public static List<String> read(String name, long loadedMillis) {
    try {
      Path file = Path.of(name);
      if (!Files.isRegularFile(file)
          || Files.size(file) > MAX_BYTES
          || Files.getLastModifiedTime(file).toMillis() > loadedMillis) {
        return List.of();
      }
      return new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
          .replace("\uFEFF", "")
          .lines()
          .toList();
    } catch (IOException | InvalidPathException e) {
      return List.of(); // a report then names the line without quoting it
    }
  }
}
