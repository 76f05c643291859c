package glomers.bench.project;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A directory of Go files, as {@code go list} describes it.
 *
 * @param isLibrary whether Go has found it to be a package other than {@code main}
 * @param built the files that Go compiles on this machine
 * @param ignored the files that a build constraint excludes
 * @param imports the import paths in the built files; empty if there is no library to import
 */
record GoPackage(
    Path directory, boolean isLibrary, List<Path> built, List<Path> ignored, List<String> imports) {

  /** A package with a malformed file may be a program, whose build then reports the error. */
  private static final String COLUMNS =
      String.join(
          "\t",
          "{{and (ne .Name \"main\") (not .InvalidGoFiles)}}",
          "{{join .GoFiles \"/\"}}/{{join .CgoFiles \"/\"}}/{{join .InvalidGoFiles \"/\"}}",
          "{{join .IgnoredGoFiles \"/\"}}",
          "{{join .Imports \" \"}}",
          "{{.Dir}}");

  private static final Pattern MODULE_PATH = Pattern.compile("(?m)^\\s*module\\s+\"?([^\\s\"]+)");

  /**
   * Describes the directories of some Go files. If Go is not installed, every file counts as built,
   * and no import is known.
   */
  static List<GoPackage> list(List<Path> files, Builder builder) {
    Map<Path, List<Path>> directories =
        files.stream()
            .distinct()
            .collect(Collectors.groupingBy(Path::getParent, TreeMap::new, Collectors.toList()));
    Map<Path, GoPackage> packages = new TreeMap<>();
    directories.forEach((directory, sources) ->
        packages.put(directory, new GoPackage(directory, false, sources, List.of(), List.of())));

    Path top =
        SourceTree.ancestors(files.getFirst().getParent())
            .filter(parent -> files.stream().allMatch(file -> file.startsWith(parent)))
            .findFirst()
            .orElseThrow();
    // Loading the imports takes ten times as long, and -find skips it.
    List<String[]> rows = goList(top, List.of("-find"), directories.keySet(), builder);
    if (rows.stream().anyMatch(GoPackage::isLibrary)) {
      rows = goList(top, List.of(), directories.keySet(), builder);
    }
    for (String[] columns : rows) {
      Path directory = Path.of(columns[4]);
      List<Path> sources = directories.getOrDefault(directory, List.of());
      packages.replace(
          directory,
          new GoPackage(
              directory,
              isLibrary(columns),
              named(columns[1], sources),
              named(columns[2], sources),
              List.of(columns[3].split(" "))));
    }
    return List.copyOf(packages.values());
  }

  private static boolean isLibrary(String[] columns) {
    return columns[0].equals("true");
  }

  /** Returns the import paths in some files of this directory, whatever their constraints. */
  List<String> importsOf(List<Path> files, Builder builder) {
    return goList(directory, List.of(), files, builder).stream()
        .flatMap(columns -> Stream.of(columns[3].split(" ")))
        .toList();
  }

  private static List<String[]> goList(
      Path directory, List<String> options, Collection<Path> targets, Builder builder) {
    List<String> command = new ArrayList<>(List.of("go", "list", "-e", "-f", COLUMNS));
    command.addAll(options);
    targets.forEach(target -> command.add("./" + directory.relativize(target)));
    // Without modules, one command covers a whole repository, and downloads nothing. Go derives
    // the directories that it prints from PWD.
    Map<String, String> environment =
        Map.of("GO111MODULE", "off", "CGO_ENABLED", "1", "PWD", directory.toString());
    try {
      return builder
          .run(directory, command, environment, GoProgram.INSTALLATION)
          .lines()
          .map(line -> line.split("\t", 5))
          .filter(columns -> columns.length == 5)
          .toList();
    } catch (ProjectException e) {
      return List.of(); // building the program reports the problem
    }
  }

  private static List<Path> named(String names, List<Path> files) {
    List<String> wanted = List.of(names.split("/"));
    return files.stream().filter(file -> wanted.contains(file.getFileName().toString())).toList();
  }

  /** Returns the files of the libraries that some import paths lead to, directly or not. */
  List<Path> filesReachedBy(List<String> importPaths, List<GoPackage> libraries) {
    // Modules that were copied from each other often have the same path, so the nearest wins.
    Map<String, GoPackage> byImportPath = new HashMap<>();
    for (GoPackage library : libraries) {
      boolean isInOwnModule = moduleOf(library.directory).equals(moduleOf(directory));
      library
          .importPath()
          .filter(path -> isInOwnModule || !byImportPath.containsKey(path))
          .ifPresent(path -> byImportPath.put(path, library));
    }

    List<Path> files = new ArrayList<>();
    List<String> pending = new ArrayList<>(importPaths);
    while (!pending.isEmpty()) {
      if (byImportPath.remove(pending.removeFirst()) instanceof GoPackage library) {
        files.addAll(library.built);
        pending.addAll(library.imports);
      }
    }
    return files;
  }

  private Optional<String> importPath() {
    return moduleOf(directory)
        .flatMap(module ->
            MODULE_PATH
                .matcher(SourceTree.text(module.resolve("go.mod")))
                .results()
                .map(match -> Path.of(match.group(1)).resolve(module.relativize(directory)))
                .map(Path::toString)
                .findFirst());
  }

  /** Returns the directory with the {@code go.mod} that applies to a directory. */
  static Optional<Path> moduleOf(Path directory) {
    return SourceTree.nearestFile(directory, List.of("go.mod")).map(Path::getParent);
  }
}
