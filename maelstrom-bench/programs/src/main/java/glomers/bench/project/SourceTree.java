package glomers.bench.project;

import glomers.bench.file.UserText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists and reads the files that a learner wrote, excluding dependencies, tests and build output.
 */
final class SourceTree {

  /** The files that mark the root of a project for the build tools that the bench runs. */
  static final List<String> MANIFESTS =
      List.of(
          "go.mod",
          "Cargo.toml",
          "pom.xml",
          "settings.gradle",
          "settings.gradle.kts",
          "build.gradle",
          "build.gradle.kts");

  private static final int MAX_DEPTH = 16;
  private static final int MAX_LINKS = 2;
  private static final int MAX_FILES = 50_000;
  private static final int MAX_SOURCE_BYTES = 1_000_000;

  private static final String EDITOR_FILE = ".*[~#]";

  private static final Set<String> SKIPPED =
      Set.of(
          "node_modules",
          "vendor",
          "venv",
          "__pycache__",
          "testdata",
          "tests",
          "test",
          "_build",
          "_opam",
          "CMakeFiles",
          "dist-newstyle",
          "zig-cache");

  private static final Pattern PROTOCOL =
      Pattern.compile(
          "(?i)in_reply_to|(init|echo|generate|broadcast|add|poll|txn)_?ok\\b|\\bglomers\\.\\w+\\.|maelstrom/demo/go|\\bmaelstrom::");

  private static final Pattern JVM_PACKAGE = Pattern.compile("/src/main/(java|kotlin|scala)/");

  private static final Pattern RUN_FOLDER = Pattern.compile("\\d{8}T\\d{6}");

  private static final Pattern COMMENT = Pattern.compile("^\\s*(//|/?\\*|-- |[#%;])");

  private SourceTree() {}

  /**
   * Returns the files below a directory, sorted by path. In an output directory, only jars are
   * included, and only if the bench cannot rebuild them with Maven or Gradle.
   */
  static List<Path> files(Path directory) {
    List<Path> files = new ArrayList<>();
    collect(directory, 0, files);
    return files;
  }

  /** Returns every visible file below a directory, whatever its folder is called. */
  static List<Path> allFiles(Path directory) {
    return allFiles(directory, /* links= */ 0).toList();
  }

  private static Stream<Path> allFiles(Path path, int links) {
    if (Files.isRegularFile(path)) {
      return Stream.of(path).filter(file -> !file.toString().matches(EDITOR_FILE));
    }
    int followed = Files.isSymbolicLink(path) ? links + 1 : links;
    return followed > MAX_LINKS
        ? Stream.empty()
        : entries(path).stream().flatMap(entry -> allFiles(entry, followed));
  }

  /** Returns the files below a directory, or none if there are too many to search. */
  static List<Path> filesIfFew(Path directory) {
    try {
      return files(directory);
    } catch (ProjectException e) {
      return List.of();
    }
  }

  private static void collect(Path directory, int depth, List<Path> files) {
    if (files.size() > MAX_FILES) {
      throw new ProjectException(
          "There are more than %,d files here. Run the command in the repository of your solutions.",
          MAX_FILES);
    }
    for (Path entry : entries(directory)) {
      if (Files.isRegularFile(entry)) {
        files.add(entry);
      } else if (isJvmPackage(entry)) {
        collect(entry, depth, files); // a package may be called "test" or "build"
      } else if (entry.endsWith("target") || entry.endsWith("build")) {
        Stream.of(entry, entry.resolve("libs"))
            .flatMap(output -> entries(output).stream())
            .filter(file -> extension(file).equals("jar") && JvmBuildTool.of(directory).isEmpty())
            .forEach(files::add);
      } else if (depth < MAX_DEPTH && holdsSources(entry)) {
        collect(entry, depth + 1, files);
      }
    }
  }

  private static boolean isJvmPackage(Path entry) {
    return JVM_PACKAGE.matcher(entry.toString()).find()
        && Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS);
  }

  private static boolean holdsSources(Path directory) {
    // Skip the runs but not their store, which may also be a package of the learner.
    boolean isRun = RUN_FOLDER.matcher(directory.getFileName().toString()).lookingAt();
    // Skip Maelstrom's demo nodes, because many learners unpack Maelstrom into their repository.
    boolean isMaelstrom =
        (directory.endsWith("demo") || directory.endsWith("doc"))
            && Files.isDirectory(directory.resolveSibling("demo/ruby"));
    boolean isCompiledTypeScript =
        (directory.endsWith("dist") || directory.endsWith("out"))
            && Files.exists(directory.resolveSibling("tsconfig.json"));
    boolean isDependenciesOfMix =
        directory.endsWith("deps") && Files.exists(directory.resolveSibling("mix.exs"));
    return Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)
        && !SKIPPED.contains(directory.getFileName().toString())
        && !isRun
        && !isMaelstrom
        && !isCompiledTypeScript
        && !isDependenciesOfMix;
  }

  /** Returns a directory's visible entries; none if it cannot be read. */
  static List<Path> entries(Path directory) {
    return Stream.ofNullable(directory.toFile().list())
        .flatMap(Stream::of)
        .filter(name -> !name.startsWith("."))
        .sorted()
        .map(directory::resolve)
        .toList();
  }

  /** Returns a file's text; empty if the file is unreadable or too large to be source code. */
  static String text(Path file) {
    try {
      return Files.size(file) > MAX_SOURCE_BYTES ? "" : UserText.source(Files.readAllBytes(file));
    } catch (IOException e) {
      return "";
    }
  }

  /** Returns a file's text without the lines that are comments. */
  static String code(Path file) {
    return text(file)
        .lines()
        .filter(COMMENT.asPredicate().negate())
        .collect(Collectors.joining("\n"));
  }

  /** Returns whether a pattern occurs in a line of a file that is not a comment. */
  static boolean hasCode(Path file, Pattern pattern) {
    return code(file).lines().anyMatch(pattern.asPredicate());
  }

  /** Returns the concatenated text of several files. */
  static String text(List<Path> files) {
    return files.stream().map(SourceTree::text).collect(Collectors.joining("\n"));
  }

  /** Returns a path, followed by the directories that contain it. */
  static Stream<Path> ancestors(Path path) {
    return Stream.iterate(path, parent -> parent != null, Path::getParent);
  }

  /** Returns the nearest file with one of the given names, searching upwards from a directory. */
  static Optional<Path> nearestFile(Path directory, List<String> names) {
    return ancestors(directory)
        .flatMap(parent -> names.stream().map(parent::resolve))
        .filter(Files::exists)
        .findFirst();
  }

  /** Returns the existing path that differs from an absolute path only in letter case. */
  static Optional<Path> ignoringCase(Path path) {
    if (Files.exists(path)) {
      return Optional.of(path);
    }
    return ignoringCase(path.getParent()).stream()
        .flatMap(parent -> entries(parent).stream())
        .filter(it -> it.getFileName().toString().equalsIgnoreCase(path.getFileName().toString()))
        .findFirst();
  }

  static Path real(Path path) {
    try {
      return path.toRealPath();
    } catch (IOException e) {
      throw new ProjectException(
          "There is no file or directory %s. Correct the path.", path.normalize());
    }
  }

  static boolean isManifest(Path file) {
    return MANIFESTS.stream().anyMatch(file::endsWith);
  }

  /** Returns whether a file is source code in a language that needs a build. */
  static boolean isCompiledSource(Path file) {
    return extension(file).matches("go|rs|java|h|hpp") || UnbuiltProgram.isSource(file);
  }

  /** Returns a file's name without its extension. */
  static String stem(Path file) {
    return String.valueOf(file.getFileName()).replaceFirst("\\.\\w+$", "");
  }

  /** Returns whether a file mentions Maelstrom's protocol, or a library that implements it. */
  static boolean mentionsProtocol(Path file) {
    return PROTOCOL.matcher(text(file)).find();
  }

  /** Returns the file's extension without the dot, or an empty string if it has none. */
  static String extension(Path file) {
    String name = file.getFileName().toString();
    return name.contains(".") ? name.substring(name.lastIndexOf('.') + 1) : "";
  }
}
