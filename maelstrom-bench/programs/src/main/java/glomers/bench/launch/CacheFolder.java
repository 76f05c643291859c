package glomers.bench.launch;

import java.nio.file.Path;

/** Locates the folder in which the bench keeps compiled programs between commands. */
public final class CacheFolder {

  private CacheFolder() {}

  /** Returns the bench's cache folder, or a temporary folder if the user has no home directory. */
  public static Path path() {
    String wanted = System.getenv("XDG_CACHE_HOME");
    // The XDG specification says to ignore a relative path.
    Path caches =
        wanted == null || !wanted.startsWith("/")
            ? Path.of(System.getProperty("user.home"), ".cache")
            : Path.of(wanted);
    return caches.startsWith("?") ? TemporaryFolder.create() : caches.resolve("maelstrom-bench");
  }
}
