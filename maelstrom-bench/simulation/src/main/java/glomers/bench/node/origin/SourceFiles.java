package glomers.bench.node.origin;

import glomers.bench.file.UserText;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.nio.file.FileSystemNotFoundException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the source files of a program that is under test. */
public final class SourceFiles {

  private static final long MAX_BYTES = 2 << 20;
  private static final List<String> JAVA_ROOTS =
      List.of("", "src/main/java", "src/test/java", "src/main/kotlin");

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
      return UserText.source(Files.readAllBytes(file)).lines().toList();
    } catch (IOException | InvalidPathException e) {
      return List.of(); // a report then names the line without quoting it
    }
  }

  /**
   * Returns the lines of a Java source file. The bench keeps a file that it compiles beside its
   * classes, and a project has the usual layout of Maven and Gradle.
   *
   * @param name the file's path below its source root
   * @param classFile the location of one of the program's classes, in a folder or a jar
   */
  public static List<String> readJava(String name, URL classFile) {
    try {
      Path compiled = Path.of(URI.create(classFile.toString().replaceAll("^jar:|!/.*", "")));
      long compiledMillis = Files.getLastModifiedTime(compiled).toMillis();
      return javaRoot(name, compiled)
          .map(root -> read(root.resolve(name).toString(), compiledMillis))
          .orElse(List.of());
    } catch (IOException | IllegalArgumentException | FileSystemNotFoundException e) {
      return List.of();
    }
  }

  /** Returns the source root that has a Java file, and is nearest to a compiled class or a jar. */
  public static Optional<Path> javaRoot(String name, Path compiled) {
    return Stream.iterate(compiled.getParent(), Objects::nonNull, Path::getParent)
        .flatMap(folder -> JAVA_ROOTS.stream().map(folder::resolve))
        .filter(root -> Files.exists(root.resolve(name)))
        .findFirst();
  }
}
