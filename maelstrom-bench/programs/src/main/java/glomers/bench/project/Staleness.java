package glomers.bench.project;

import glomers.bench.launch.BuiltProgram;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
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

  /** Records the sources from which the bench has just built a program, and returns the build. */
  static BuiltProgram recordBuild(Program program, BuiltProgram built, Builder builder) {
    String sources =
        Stream.concat(program.sources().stream(), program.librarySources().stream())
            .map(Path::toString)
            .collect(Collectors.joining("\n"));
    builder.write(record(built.file(), builder), sources.getBytes(StandardCharsets.UTF_8));
    return built;
  }

  /** Warns if a reproduce line names a build of the bench that lacks the latest changes. */
  public static void warnIfStale(Path bin, Builder builder) {
    changedSinceBuild(bin, builder)
        .ifPresent(source ->
            System.err.printf(
                Locale.ROOT,
                "%s is older than %s. To rebuild it, check its challenge again: maelstrom-bench CHALLENGE%n",
                bin,
                source));
  }

  /** Returns a source file that has changed since the bench built an executable. */
  static Optional<Path> changedSinceBuild(Path executable, Builder builder) {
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
