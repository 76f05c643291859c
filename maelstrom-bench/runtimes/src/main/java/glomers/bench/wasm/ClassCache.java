package glomers.bench.wasm;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.UUID;
import java.util.stream.Stream;
import run.endive.compiler.Cache;

/**
 * Caches the classes compiled from a module on disk, across runs of the bench. If the folder is not
 * writable, the module is compiled every time.
 */
final class ClassCache implements Cache {

  /** The cache keeps this many of the most recently used modules. */
  private static final int MAX_FILES = 24;

  private static final String SUFFIX = ".zip";

  /** The version of the cache format and of the compiler. */
  private static final String VERSION = "-5-endive-1.3.1" + SUFFIX;

  private final Path folder;
  private final Path file;

  /** Null until the classes are read or compiled. */
  private byte[] classes;

  ClassCache(Path folder, byte[] module) {
    this.folder = folder;
    this.file = folder.resolve(UUID.nameUUIDFromBytes(module) + VERSION);
  }

  /** Returns whether the module must be compiled. A machine crash may leave an empty file. */
  boolean isEmpty() {
    return classes == null && file.toFile().length() == 0;
  }

  @Override
  public byte[] get(String unused) throws IOException {
    if (!isEmpty() && classes == null) {
      file.toFile().setLastModified(System.currentTimeMillis()); // mark as recently used
      classes = Files.readAllBytes(file);
    }
    return classes;
  }

  @Override
  public void putIfAbsent(String unused, byte[] data) {
    classes = data;
    try {
      Files.createDirectories(folder);
      Path part = Files.createTempFile(folder, "part", ".tmp");
      Files.write(part, data);
      Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
      deleteOldest();
    } catch (IOException e) {
      // Caching is optional. The next run compiles the module again.
    }
  }

  private void deleteOldest() throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      files
          .map(Path::toFile)
          .filter(each -> each.getName().endsWith(SUFFIX))
          .sorted(Comparator.comparing(File::lastModified).reversed())
          .skip(MAX_FILES)
          .forEach(File::delete);
    }
  }
}
