package glomers.bench.node;

import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Recognizes the caches of language runtimes. A runtime writes them without the program's
 * knowledge, and expects other processes to share them.
 */
final class Caches {

  /** The conventional folders of Linux and macOS, and those of Bun, npm and Python. */
  private static final Set<String> FOLDERS =
      Set.of(".cache", "Caches", ".bun", ".npm", "__pycache__");

  /** The environment variables that move a cache. */
  private static final Set<String> VARIABLES = Set.of("XDG_CACHE_HOME", "DENO_DIR");

  private Caches() {}

  /** Returns whether a cache contains a file, whose path is relative to the root directory. */
  static boolean contain(Path file) {
    String path = "/" + file;
    Stream<String> moved = VARIABLES.stream().map(System::getenv).filter(Caches::isSet);
    return FOLDERS.stream().anyMatch(folder -> path.contains("/" + folder + "/"))
        || moved.anyMatch(Path.of(path)::startsWith);
  }

  private static boolean isSet(String variable) {
    return variable != null && !variable.isEmpty();
  }
}
