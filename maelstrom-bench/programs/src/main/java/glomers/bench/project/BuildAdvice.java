package glomers.bench.project;

import static glomers.bench.project.ChoiceFile.quote;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the line for the choice file that builds and starts a program in a toolchain that the
 * bench does not run by itself.
 *
 * @param root the directory of the choice file, in which the line's commands run
 * @param tested the file that the repository's own test command names
 */
record BuildAdvice(Path root, String challenge, Optional<Path> tested) {

  private static final Pattern LINKED_FILE = Pattern.compile("\\s-o\\s*([\\w./-]+)");
  private static final Pattern ASSEMBLY = Pattern.compile("<AssemblyName>([\\w.-]+)<");
  private static final Pattern MIX_APPLICATION = Pattern.compile("\\bapp: :(\\w+)");
  private static final Pattern CABAL_EXECUTABLE = Pattern.compile("^executable\\s+([\\w-]+)");
  private static final Pattern CMAKE_EXECUTABLE =
      Pattern.compile("add_executable\\(\\s*([\\w.-]+)([^)]*)");

  /**
   * The columns of a line.
   *
   * @param start a program's path, or {@code run:} with a command
   */
  private record Commands(String build, String start) {}

  /** Returns the sentence that asks for a program's commands, followed by the line. */
  String forProgram(UnbuiltProgram program, String usualBuild, Builder builder) {
    Optional<Commands> commands =
        fromBuildFiles(program.path(), builder)
            .or(() -> fromCompiler(program))
            .or(() -> tested.map(file -> new Commands(usualBuild, path(file))));
    // A start script may set up an environment or pass arguments.
    return sentence(
        commands.map(it ->
            tested
                .filter(Script::isScript)
                .map(script -> new Commands(it.build, path(script)))
                .orElse(it)),
        usualBuild);
  }

  /** Returns the same for a directory in which the bench has found no program. */
  String forUnknownLanguage(Path directory, Builder builder) {
    return sentence(fromMakefile(directory, "", builder), "make");
  }

  private String sentence(Optional<Commands> commands, String usualBuild) {
    Path file = ChoiceFile.in(root).path();
    return commands
        .map(it ->
            "To build and start your program, add this line to %s:\n  %s | build: %s | %s"
                .formatted(file, challenge, it.build, it.start))
        .orElse(
            "Add a line like this to %s, with your build command and the command that starts a node:\n  %s | build: %s | run: PATH/TO/EXECUTABLE"
                .formatted(file, challenge, usualBuild));
  }

  /** Uses the nearest build file that says which executable it produces. */
  private Optional<Commands> fromBuildFiles(Path main, Builder builder) {
    return SourceTree.ancestors(main.getParent())
        .takeWhile(directory -> directory.startsWith(root))
        .flatMap(directory ->
            SourceTree.entries(directory).stream()
                .flatMap(file -> fromManifest(file, main).stream())
                .findFirst()
                .or(() -> fromMakefile(directory, SourceTree.stem(main), builder))
                .stream())
        .findFirst();
  }

  private Optional<Commands> fromManifest(Path file, Path main) {
    Path directory = file.getParent();
    if (SourceTree.extension(file).matches("[cf]sproj")) {
      Path output = directory.resolve("bin/node");
      String assembly = firstGroup(ASSEMBLY, SourceTree.text(file)).orElse(SourceTree.stem(file));
      return Optional.of(
          new Commands(
              "dotnet build %s -o %s".formatted(path(file), path(output)),
              "run: dotnet " + path(output.resolve(assembly + ".dll"))));
    }
    return switch (file.getFileName().toString()) {
      case "mix.exs" ->
          firstGroup(MIX_APPLICATION, SourceTree.text(file))
              .filter(_ -> SourceTree.text(file).contains("escript:"))
              .map(name -> commands(directory, "mix deps.get && mix escript.build", name));
      case "dune-project" ->
          Optional.of(
              commands(
                  directory,
                  "dune build",
                  "_build/default/"
                      + directory.relativize(main.resolveSibling(SourceTree.stem(main) + ".exe"))));
      case "CMakeLists.txt" -> fromCmake(file, main);
      default ->
          SourceTree.extension(file).equals("cabal") ? fromCabal(file, main) : Optional.empty();
    };
  }

  /** Builds one target from the top directory, whose layout CMake repeats in its output. */
  private Optional<Commands> fromCmake(Path file, Path main) {
    Path directory = file.getParent();
    Path top =
        SourceTree.ancestors(directory)
            .takeWhile(it -> it.startsWith(root))
            .filter(it -> SourceTree.text(it.resolve(file.getFileName())).contains("project("))
            .reduce((_, outer) -> outer)
            .orElse(directory);
    return CMAKE_EXECUTABLE
        .matcher(SourceTree.code(file))
        .results()
        .filter(target -> target.group(2).contains(directory.relativize(main).toString()))
        .map(target -> target.group(1))
        .findFirst()
        .map(name ->
            commands(
                top,
                "cmake -B build && cmake --build build --target " + name,
                Path.of("build").resolve(top.relativize(directory)).resolve(name).toString()));
  }

  private Optional<Commands> fromCabal(Path file, Path main) {
    String sources = Pattern.quote(file.getParent().relativize(main.getParent()).toString());
    Pattern ownSources = Pattern.compile("hs-source-dirs:.*(?<![\\w/-])" + sources + "(?![\\w/-])");
    return Stream.of(SourceTree.code(file).split("\n(?=\\S)"))
        .filter(ownSources.asPredicate())
        .flatMap(section -> firstGroup(CABAL_EXECUTABLE, section).stream())
        .findFirst()
        .map(name ->
            commands(
                file.getParent(),
                "cabal install exe:%s --installdir=bin --overwrite-policy=always".formatted(name),
                "bin/" + name));
  }

  /** Asks Make, in a dry run, how it produces the tested file, or else what it links. */
  private Optional<Commands> fromMakefile(Path directory, String sourceName, Builder builder) {
    if (Stream.of("Makefile", "makefile", "GNUmakefile")
        .map(directory::resolve)
        .noneMatch(Files::exists)) {
      return Optional.empty();
    }
    Optional<String> goal = tested.map(file -> directory.relativize(file).toString());
    if (goal.isPresent() && !outputs(dryRun(directory, builder, goal.get())).isEmpty()) {
      return Optional.of(commands(directory, "make " + quote(goal.get()), goal.get()));
    }
    List<String> lines = dryRun(directory, builder);
    Pattern source = Pattern.compile("\\b" + Pattern.quote(sourceName) + "\\.\\w");
    List<String> own = outputs(lines.stream().filter(source.asPredicate()).toList());
    return Stream.of(own, outputs(lines))
        .filter(files -> files.size() == 1)
        .map(List::getFirst)
        .findFirst()
        .or(() -> goal)
        .map(file -> commands(directory, "make", file));
  }

  private static List<String> dryRun(Path directory, Builder builder, String... goals) {
    List<String> command = new ArrayList<>(List.of("make", "--dry-run", "--always-make", "--"));
    command.addAll(List.of(goals));
    try {
      return builder.run(directory, command, Map.of(), "your system's packages").lines().toList();
    } catch (ProjectException e) {
      return List.of(); // the Makefile has no such goal
    }
  }

  /** Returns the executables that some compiler commands write. */
  private static List<String> outputs(List<String> commands) {
    return commands.stream()
        .flatMap(command -> firstGroup(LINKED_FILE, command).stream())
        .filter(file -> !file.matches(".*\\.(o|a|so|dylib)"))
        .distinct()
        .toList();
  }

  /** Compiles a C or C++ program that has no build file, with the sources that have no main. */
  private Optional<Commands> fromCompiler(UnbuiltProgram program) {
    Path executable = program.path().resolveSibling(SourceTree.stem(program.path()) + ".out");
    String sources =
        Stream.concat(Stream.of(program.path()), program.librarySources().stream())
            .distinct()
            .map(this::path)
            .collect(Collectors.joining(" "));
    return Optional.ofNullable(Map.of("C", "cc", "C++", "c++ -std=c++20").get(program.kind()))
        .map(compiler ->
            new Commands(
                "%s -g -pthread -o %s %s".formatted(compiler, path(executable), sources),
                path(executable)));
  }

  /** Returns a build command that runs in a directory, and the file that it produces there. */
  private Commands commands(Path directory, String build, String output) {
    return new Commands(
        directory.equals(root) ? build : "cd " + path(directory) + " && " + build,
        path(directory.resolve(output).normalize()));
  }

  private String path(Path file) {
    return quote(root.relativize(file).toString());
  }

  private static Optional<String> firstGroup(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(match -> match.group(1)).findFirst();
  }
}
