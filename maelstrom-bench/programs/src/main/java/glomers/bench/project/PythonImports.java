package glomers.bench.project;

import static glomers.bench.text.PlainText.format;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Determines how to start a Python script so that it finds the other modules of its repository. */
record PythonImports(Path file) {

  private static final Pattern RELATIVE_IMPORT = Pattern.compile("(?m)^from\\s+(\\.+)");

  private static final Pattern ABSOLUTE_IMPORT =
      Pattern.compile("(?m)^\\s*(?:from\\s+(\\w+)[\\w.]*\\s+import\\b|import\\s+([\\w., ]+))");

  /** A Python program that prints those of its arguments that name no module. */
  private static final String PRINT_MISSING =
      "import importlib.util, sys; print(*(m for m in sys.argv[1:] if not importlib.util.find_spec(m)))";

  /** Returns the directory for {@code python -m}, if the script imports from its own package. */
  Optional<Path> packageRoot() {
    String source = SourceTree.text(file);
    // A package needs no __init__.py, but it must reach as far up as the relative imports.
    int levels =
        RELATIVE_IMPORT
            .matcher(source)
            .results()
            .mapToInt(it -> it.group(1).length())
            .max()
            .orElse(0);
    Path top = SourceTree.ancestors(file.getParent()).limit(Math.max(1, levels)).toList().getLast();
    while (top.getParent() != null && Files.exists(top.resolveSibling("__init__.py"))) {
      top = top.getParent();
    }
    String name = Pattern.quote(String.valueOf(top.getFileName()));
    boolean importsOwnPackage =
        Files.exists(file.resolveSibling("__init__.py"))
            && !Files.exists(file.resolveSibling(top.getFileName() + ".py"))
            && !source.contains("sys.path")
            && Pattern.compile("(?m)^(from|import)\\s+" + name + "\\b").matcher(source).find();
    return Optional.ofNullable(top.getParent()).filter(_ -> importsOwnPackage || levels > 0);
  }

  /**
   * Returns a value for {@code PYTHONPATH}, if the script imports modules that Python cannot find
   * although they are in a directory above the script.
   *
   * @param interpreter the command that starts Python
   */
  Optional<String> searchPath(
      List<String> interpreter, Map<String, String> environment, Builder builder) {
    List<Path> sources = Imports.reached(List.of(file), source -> Imports.of(source, List.of()));
    String text = SourceTree.text(sources);
    Map<String, Path> above = text.contains("sys.path") ? Map.of() : modulesAbove(text);
    if (above.isEmpty()) {
      return Optional.empty();
    }

    List<String> command = new ArrayList<>(interpreter);
    command.addAll(List.of("-c", PRINT_MISSING));
    command.addAll(above.keySet());
    String missing = builder.run(file.getParent(), command, environment, "https://www.python.org");
    List<String> directories =
        Stream.of(missing.split("\\s"))
            .filter(above::containsKey)
            .map(name -> above.get(name).toString())
            .distinct()
            .toList();
    Stream<String> inherited =
        Stream.ofNullable(environment.getOrDefault("PYTHONPATH", System.getenv("PYTHONPATH")));
    return Optional.of(
            Stream.concat(inherited, directories.stream()).collect(Collectors.joining(":")))
        .filter(_ -> !directories.isEmpty());
  }

  /** Returns the nearest directory in the repository that holds each of the imported modules. */
  private Map<String, Path> modulesAbove(String source) {
    Map<String, Path> directories = new TreeMap<>();
    ABSOLUTE_IMPORT
        .matcher(source)
        .results()
        .flatMap(match -> Stream.of(match.group(match.group(1) == null ? 2 : 1).split(",")))
        .map(name -> name.strip().replaceFirst("\\W.*", ""))
        .filter(name -> !name.isEmpty())
        .forEach(name ->
            directoryOf(name)
                .filter(directory -> !directory.equals(file.getParent()))
                .ifPresent(directory -> directories.put(name, directory)));
    return directories;
  }

  /** Returns the nearest directory in the repository that holds a top-level module. */
  private Optional<Path> directoryOf(String module) {
    Path own = file.getParent();
    Path root = Project.rootOf(own).orElse(own);
    return SourceTree.ancestors(own)
        .takeWhile(directory -> directory.startsWith(root))
        .filter(directory ->
            Files.exists(directory.resolve(module + ".py"))
                || Files.isDirectory(directory.resolve(module)))
        .findFirst();
  }

  /** Explains why Python did not find a module of the repository; empty for any other module. */
  Optional<String> explainMissing(String module) {
    Optional<Path> directory = directoryOf(module);
    if (directory.isEmpty()) {
      return Optional.empty();
    }
    if (!RELATIVE_IMPORT.matcher(SourceTree.text(file)).find()) {
      return Optional.of(
          format(
              "Your module %s is in %s, which is not on Python's search path. Set PYTHONPATH to that directory.",
              module, directory.get()));
    }
    return Optional.of(
        format(
            "%s has a relative import, so it was started with python -m, which does not find your module %s. Started as a file, as by Maelstrom, it would stop with \"attempted relative import with no known parent package\". Make that import absolute.",
            file.getFileName(), module));
  }
}
