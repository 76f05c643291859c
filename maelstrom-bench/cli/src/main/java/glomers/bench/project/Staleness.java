package glomers.bench.project;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Detects that a built program is older than its source code. */
public final class Staleness {

  private static final List<String> BUILD_FILES =
      Stream.concat(SourceTree.MANIFESTS.stream(), Stream.of("Makefile", "CMakeLists.txt"))
          .toList();

  private Staleness() {}

  /** Returns a newer source file in the project that contains a jar or an executable. */
  static Optional<Path> newerSourceInProject(Path built) {
    List<Path> files =
        SourceTree.nearestFile(built.getParent(), BUILD_FILES)
            .map(buildFile -> SourceTree.filesIfFew(buildFile.getParent()))
            .orElse(List.of());
    return newer(files.stream().filter(SourceTree::isCompiledSource), modifiedMillis(built));
  }

  /** Records the sources from which the bench has just built an executable, and returns it. */
  static Path recordBuild(Program program, Path executable, Builder builder) {
    String sources =
        Stream.concat(program.sources().stream(), program.librarySources().stream())
            .map(Path::toString)
            .collect(Collectors.joining("\n"));
    builder.write(record(executable, builder), sources.getBytes(StandardCharsets.UTF_8));
    return executable;
  }

  /** Returns a source file that has changed since the bench built an executable. */
  public static Optional<Path> changedSinceBuild(Path executable, Builder builder) {
    Path record = record(executable, builder);
    return newer(
        SourceTree.text(record).lines().map(Path::of),
        Math.max(modifiedMillis(record), modifiedMillis(executable)));
  }

  private static Path record(Path executable, Builder builder) {
    return builder.directoryFor(executable.toAbsolutePath().normalize()).resolve("sources");
  }

  private static Optional<Path> newer(Stream<Path> sources, long builtMillis) {
    return sources.filter(source -> modifiedMillis(source) > builtMillis).findFirst();
  }

  private static long modifiedMillis(Path file) {
    return file.toFile().lastModified();
  }
}
