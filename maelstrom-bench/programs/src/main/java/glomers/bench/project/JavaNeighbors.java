package glomers.bench.project;

import com.sun.source.tree.ClassTree;
import com.sun.source.util.JavacTask;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.Diagnostic;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;

/**
 * Finds a type that is declared in a file of another name, such as {@code Messages.java}. The
 * compiler looks up types only by file name. Compiling the whole folder is no alternative, because
 * it may hold other solutions that are unfinished or use the same names.
 */
final class JavaNeighbors {
  private static final Pattern MAIN = Pattern.compile("\\bvoid\\s+main\\s*\\(");

  private JavaNeighbors() {}

  /**
   * Returns a further file that declares a name which the compiler could not resolve. A file
   * without a {@code main} is preferred.
   */
  static Optional<Path> declaringUnresolved(
      List<Diagnostic<? extends JavaFileObject>> errors, JavaCompiler compiler, JavaFiles files)
      throws IOException {
    Map<Path, Set<String>> namesByFolder = new LinkedHashMap<>();
    for (Diagnostic<? extends JavaFileObject> error : errors) {
      if (error.getCode().matches("compiler\\.err\\.(cant\\.resolve.*|doesnt\\.exist)")
          && error.getEndPosition() != Diagnostic.NOPOS) {
        String source = error.getSource().getCharContent(true).toString();
        String name =
            source.substring((int) error.getStartPosition(), (int) error.getEndPosition());
        List<String> parts = List.of(name.split("\\P{javaJavaIdentifierPart}+"));
        // The compiler takes the unknown first part of a qualified name for a package.
        boolean isPackage = error.getCode().endsWith("exist");
        namesByFolder
            .computeIfAbsent(Path.of(error.getSource().toUri()).getParent(), _ -> new HashSet<>())
            .add(isPackage ? parts.getFirst() : parts.getLast());
      }
    }
    for (Path folder : namesByFolder.keySet()) {
      for (Path file : candidates(folder, files)) {
        if (topLevelTypes(file, compiler, files).anyMatch(namesByFolder.get(folder)::contains)) {
          return Optional.of(file);
        }
      }
    }
    return Optional.empty();
  }

  private static List<Path> candidates(Path folder, JavaFiles files) throws IOException {
    try (Stream<Path> entries = Files.list(folder)) {
      return entries
          .filter(file -> JavaSource.isSource(file) && Files.isReadable(file) && files.canAdd(file))
          .sorted(
              Comparator.comparing((Path file) -> SourceTree.hasCode(file, MAIN))
                  .thenComparing(Path::toString))
          .toList();
    }
  }

  private static Stream<String> topLevelTypes(Path file, JavaCompiler compiler, JavaFiles files)
      throws IOException {
    var task =
        (JavacTask)
            compiler.getTask(
                Writer.nullWriter(), files, null, List.of("-proc:none"), null, files.open(file));
    return task.parse().iterator().next().getTypeDecls().stream()
        .filter(ClassTree.class::isInstance)
        .map(type -> ((ClassTree) type).getSimpleName().toString());
  }
}
