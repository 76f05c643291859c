package glomers.bench.project;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.JavaFileObject.Kind;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;

/** The files that the compiler reads and writes for a {@link JavaSource}. */
final class JavaFiles extends ForwardingJavaFileManager<StandardJavaFileManager> {
  /**
   * Matches the top-level {@code main} of a compact source file, to which no other file can refer.
   */
  private static final Pattern COMPACT_MAIN = Pattern.compile("(?m)^void main\\(");

  private final Path source;
  private final Path classes;
  private final List<Path> inputs = new ArrayList<>();
  private final Set<String> classesOfMainFile = new TreeSet<>();

  JavaFiles(StandardJavaFileManager files, Path source, Path classes) throws IOException {
    super(files);
    this.source = source;
    this.classes = classes;
    inputs.add(source);
    files.setLocationFromPaths(StandardLocation.CLASS_OUTPUT, List.of(classes));
    files.setLocationFromPaths(StandardLocation.SOURCE_PATH, List.of());
  }

  /** Returns the main file, and the neighbors that the compiler would not find by itself. */
  Iterable<? extends JavaFileObject> inputs() {
    return fileManager.getJavaFileObjectsFromPaths(inputs);
  }

  Iterable<? extends JavaFileObject> open(Path file) {
    return fileManager.getJavaFileObjects(file);
  }

  boolean canAdd(Path neighbor) {
    return !inputs.contains(neighbor) && !SourceTree.hasCode(neighbor, COMPACT_MAIN);
  }

  void add(Path neighbor) {
    inputs.add(neighbor);
  }

  /** Lets the compiler look up classes below the directory of the unnamed package. */
  void addNeighbors(Path root) throws IOException {
    fileManager.setLocationFromPaths(StandardLocation.SOURCE_PATH, List.of(root));
  }

  Set<String> classesOfMainFile() {
    return classesOfMainFile;
  }

  /**
   * Hides other solutions, and the sources of core, which a practice folder links to for the IDE.
   */
  @Override
  public Iterable<JavaFileObject> list(
      Location location, String packageName, Set<Kind> kinds, boolean recurse) throws IOException {
    List<JavaFileObject> found = new ArrayList<>();
    super.list(location, packageName, kinds, recurse).forEach(found::add);
    if (location == StandardLocation.SOURCE_PATH) {
      found.removeIf(file ->
          packageName.startsWith("glomers.core")
              || SourceTree.hasCode(fileManager.asPath(file), COMPACT_MAIN));
    }
    return found;
  }

  /** Also keeps a copy of the class's source, which a report quotes. */
  @Override
  public JavaFileObject getJavaFileForOutput(
      Location location, String className, Kind kind, FileObject origin) throws IOException {
    Path file = fileManager.asPath(origin);
    if (Files.isSameFile(file, source)) {
      classesOfMainFile.add(className);
    }
    Path copy = classes.resolve(className.replace('.', '/')).resolveSibling(file.getFileName());
    if (Files.notExists(copy)) {
      Files.createDirectories(copy.getParent());
      Files.write(copy, Files.readAllBytes(file));
      // A source that is newer than the classes would count as edited.
      Files.setLastModifiedTime(copy, FileTime.fromMillis(0));
    }
    return super.getJavaFileForOutput(location, className, kind, origin);
  }
}
