package glomers.bench.project;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Follows the imports of a source file to the other files of its repository. */
final class Imports {

  private static final Pattern QUOTED =
      Pattern.compile(
          "\\b(?:from|import|require|require_relative)\\s*\\(?\\s*['\"]([\\w./@ -]+)['\"]");

  private static final Pattern PYTHON =
      Pattern.compile("(?m)^\\s*(?:from\\s+\\.*([\\w.]*)\\s+)?import\\s+\\(?([\\w., *]*)");

  private static final Pattern RUST =
      Pattern.compile("\\bmod\\s+(?:r#)?(\\w+)\\s*;|[\"/]([\\w-]+)(?:/mod)?\\.rs\"");
  private static final Pattern PYTHON_INTERPRETER = Pattern.compile("\\b(python|pypy|uv run)");

  private static final List<String> SUFFIXES =
      List.of("", ".js", ".ts", ".mjs", ".cjs", ".mts", ".rb", "/index.js", "/index.ts");

  private Imports() {}

  /** Returns the files that a script imports directly. */
  static List<Path> of(Path script, List<Path> files) {
    boolean isPython =
        SourceTree.extension(script).equals("py")
            || Script.shebang(script).filter(PYTHON_INTERPRETER.asPredicate()).isPresent();
    return (isPython ? python(script, files) : quoted(script))
        .filter(file -> !file.equals(script))
        .toList();
  }

  /** Returns a JavaScript or TypeScript file, and the files that it imports directly or not. */
  static List<Path> reachedOnDisk(Path script) {
    return reached(List.of(script), file -> quoted(file).toList());
  }

  /** Returns the given files, followed by all files that they refer to, directly or not. */
  static List<Path> reached(List<Path> start, Function<Path, List<Path>> references) {
    List<Path> reached = new ArrayList<>(start);
    Set<Path> seen = new HashSet<>(start);
    for (int i = 0; i < reached.size(); i++) {
      references.apply(reached.get(i)).stream().filter(seen::add).forEachOrdered(reached::add);
    }
    return reached;
  }

  /** Returns the files that a Rust file declares as modules, or includes by their paths. */
  static List<Path> ofRust(Path source, List<Path> files) {
    List<String> names =
        RUST.matcher(UnitTests.removedFrom(Comments.removedFrom(source)))
            .results()
            .map(match -> match.group(1) == null ? match.group(2) : match.group(1))
            .toList();
    return files.stream().filter(file -> names.contains(moduleName(file))).toList();
  }

  /** Returns the name by which other code refers to a file. */
  static String moduleName(Path file) {
    String stem = SourceTree.stem(file);
    return stem.matches("mod|index|__init__") ? SourceTree.stem(file.getParent()) : stem;
  }

  private static Stream<Path> quoted(Path script) {
    boolean isJavaScript = Script.isJavaScriptOrTypeScript(script);
    return QUOTED
        .matcher(SourceTree.text(script))
        .results()
        .map(match -> match.group(1))
        .filter(name -> name.startsWith(".") || !isJavaScript)
        .flatMap(name ->
            // TypeScript imports a file by the name that it has after compilation.
            Stream.concat(
                    SUFFIXES.stream().map(name::concat), Stream.of(name.replaceFirst("js$", "ts")))
                .map(each -> script.resolveSibling(each).normalize())
                .filter(Files::isRegularFile)
                .limit(1));
  }

  /** Looks beside the script first, and then anywhere, because a script can change its path. */
  private static Stream<Path> python(Path script, List<Path> files) {
    return PYTHON
        .matcher(SourceTree.text(script))
        .results()
        .flatMap(match -> {
          String from = match.group(1) == null ? "" : match.group(1);
          Stream<String> names =
              Stream.of(match.group(2).split(",")).map(name -> name.strip().split(" ")[0]);
          return Stream.concat(
              Stream.of(from), names.map(name -> from.isEmpty() ? name : from + "." + name));
        })
        .filter(module -> module.matches("\\w[\\w.]*"))
        .map(module -> module.replace('.', '/'))
        .flatMap(module -> Stream.of(module + ".py", module + "/__init__.py"))
        .flatMap(name ->
            Files.exists(script.resolveSibling(name))
                ? Stream.of(script.resolveSibling(name))
                : files.stream().filter(file -> file.endsWith(name)));
  }
}
