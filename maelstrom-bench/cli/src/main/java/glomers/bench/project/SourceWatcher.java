package glomers.bench.project;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Detects saved source files by polling. Java's {@code WatchService} needs seconds to notice a
 * change on macOS, and misses changes on network and container mounts.
 */
public final class SourceWatcher {

  /** Logs and lock files are left out, because a check or a build may write them. */
  private static final Set<String> EXTENSIONS =
      Set.of(
          "go", "mod", "work", "rs", "toml", "py", "js", "mjs", "cjs", "ts", "rb", "sh", "java",
          "jar");

  private final Path directory;
  private final List<Path> others;
  private Map<Path, Stamp> stamps;

  private record Stamp(long modifiedMillis, long bytes) {}

  /** Watches the source files below a directory, and some other files or directories. */
  SourceWatcher(Path directory, List<Path> others) {
    this.directory = directory;
    this.others = others;
    this.stamps = read();
  }

  /** Returns whether a file was saved, created or deleted since the previous call. */
  public boolean hasChanged() {
    Map<Path, Stamp> previous = stamps;
    stamps = read();
    return !stamps.equals(previous);
  }

  private Map<Path, Stamp> read() {
    Stream<Path> sources =
        Stream.concat(Stream.of(directory), others.stream())
            .flatMap(each -> SourceTree.files(each).stream())
            .filter(file -> EXTENSIONS.contains(SourceTree.extension(file)));
    Map<Path, Stamp> current = new HashMap<>();
    Stream.concat(sources, others.stream())
        .map(Path::toFile)
        .filter(file -> file.isFile())
        .forEach(file -> current.put(file.toPath(), new Stamp(file.lastModified(), file.length())));
    return current;
  }
}
