package glomers.bench.project;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Detects saved source files by polling. Java's {@code WatchService} needs seconds to notice a
 * change on macOS, and misses changes on network and container mounts.
 */
public final class SourceWatcher {

  /** Logs and lock files are left out, because a check or a build may write them. */
  private static final Pattern OTHER_INPUTS =
      Pattern.compile(
          ".*\\.(mod|work|toml|gradle|kts|sh|cabal|sbt|[cf]sproj)|pom\\.xml|Makefile|CMakeLists\\.txt|(package|tsconfig|deno)\\.json");

  private final Path directory;
  private final List<Path> others;
  private final boolean comparesContents;
  private Map<Path, Stamp> stamps;

  private record Stamp(long version, long bytes) {}

  /**
   * Watches the source files below a directory, and some other files or directories.
   *
   * @param comparesContents whether to ignore a file that is written again without a change, as a
   *     recorded build command may do in every check
   */
  SourceWatcher(Path directory, List<Path> others, boolean comparesContents) {
    this.comparesContents = comparesContents;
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
            .filter(this::isInput);
    Map<Path, Stamp> current = new HashMap<>();
    Stream.concat(sources, others.stream())
        .filter(Files::isRegularFile)
        .forEach(file -> current.put(file, stamp(file)));
    return current;
  }

  private boolean isInput(Path file) {
    if (SourceTree.extension(file).equals("jar")) {
      return !comparesContents; // a rebuilt jar differs in its timestamps
    }
    return SourceTree.isCompiledSource(file)
        || Script.hasExtension(file)
        || OTHER_INPUTS.matcher(file.getFileName().toString()).matches()
        || Script.shebang(file).isPresent();
  }

  private Stamp stamp(Path file) {
    long version =
        comparesContents ? SourceTree.text(file).hashCode() : file.toFile().lastModified();
    return new Stamp(version, file.toFile().length());
  }
}
