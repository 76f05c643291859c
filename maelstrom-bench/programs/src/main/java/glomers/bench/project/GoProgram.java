package glomers.bench.project;

import static java.util.function.Predicate.not;

import glomers.bench.launch.BuiltProgram;
import glomers.bench.node.Guest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A Go main package, or one of several files with a {@code main} function in the same directory.
 *
 * @param path the package's directory, or the file with the {@code main} function
 * @param librarySources its sources, and the files of the repository's packages that it imports
 * @param isExcludedFromBuild whether {@code go list} ignores the file because of a build constraint
 */
record GoProgram(
    Path path, List<Path> sources, List<Path> librarySources, boolean isExcludedFromBuild)
    implements Program {

  // Go reports neither the functions of a file nor the constraint that excludes it.
  private static final Pattern MAIN_FUNCTION = Pattern.compile("(?m)^func main\\s*\\(");
  private static final Pattern INIT_FUNCTION = Pattern.compile("^func init\\s*\\(");
  private static final Pattern CONSTRAINT = Pattern.compile("(?m)^//(?:go:build| \\+build) (.*)");
  private static final Pattern PLATFORM =
      Pattern.compile("\\b(linux|darwin|windows|unix|\\w+bsd|js|wasm|wasip1|amd64|arm64)\\b");

  static final List<Target> SIMULATIONS =
      List.of(Target.SIMULATION, Target.TRACING, Target.WEBASSEMBLY);

  static final String INSTALLATION = "https://go.dev/dl";

  /** Finds the Go programs among the given files. */
  static List<Program> findAll(List<Path> files, Builder builder) {
    List<Path> sources = files.stream().filter(GoProgram::isSource).toList();
    List<Path> mains =
        sources.stream().filter(it -> MAIN_FUNCTION.matcher(SourceTree.text(it)).find()).toList();
    if (mains.isEmpty()) {
      return List.of();
    }
    // A program may import packages from anywhere in its module.
    Stream<Path> inModules =
        mains.stream()
            .flatMap(main -> GoPackage.moduleOf(main.getParent()).stream())
            .distinct()
            .flatMap(module -> SourceTree.filesIfFew(module).stream())
            .filter(GoProgram::isSource);
    List<GoPackage> packages =
        GoPackage.list(Stream.concat(sources.stream(), inModules).toList(), builder);
    List<GoPackage> libraries = packages.stream().filter(GoPackage::isLibrary).toList();
    return packages.stream()
        .flatMap(it -> inPackage(it, mains, libraries, builder).stream())
        .toList();
  }

  /**
   * Returns the package itself if Go builds exactly one of its {@code main} functions. Every other
   * {@code main} is a program of its own, unless it is meant for another platform.
   */
  private static List<Program> inPackage(
      GoPackage own, List<Path> mains, List<GoPackage> libraries, Builder builder) {
    List<Path> built = own.isLibrary() ? List.of() : own.built();
    boolean isOneProgram = built.stream().filter(mains::contains).count() == 1;
    List<Program> programs = new ArrayList<>();
    for (Path main : mains) {
      boolean isBuilt = built.contains(main);
      if (isBuilt && isOneProgram) {
        List<Path> imported = own.filesReachedBy(own.imports(), libraries);
        programs.add(new GoProgram(own.directory(), built, concat(built, imported), false));
      } else if (isBuilt || own.ignored().contains(main) && hasOwnTag(main)) {
        List<Path> sameTag =
            own.ignored().stream()
                .filter(file -> !isBuilt && constraint(file).equals(constraint(main)))
                .toList();
        List<Path> helpers = concat(built, sameTag).stream().filter(not(mains::contains)).toList();
        List<Path> sources = concat(List.of(main), helpers);
        List<Path> imported =
            libraries.isEmpty()
                ? List.of()
                : own.filesReachedBy(own.importsOf(sources, builder), libraries);
        programs.add(new GoProgram(main, sources, concat(sources, imported), !isBuilt));
      }
    }
    return programs;
  }

  private static List<Path> concat(List<Path> first, List<Path> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  /** Returns whether a file needs a build tag that does not name a platform. */
  private static boolean hasOwnTag(Path file) {
    return !constraint(file).isEmpty() && !PLATFORM.matcher(constraint(file)).find();
  }

  private static String constraint(Path file) {
    return CONSTRAINT
        .matcher(SourceTree.text(file))
        .results()
        .map(it -> it.group(1).strip())
        .findFirst()
        .orElse("");
  }

  /** Returns the program for a directory or a file. A module's file stands for its package. */
  static GoProgram at(Path path, Builder builder) {
    Path directory = Files.isDirectory(path) ? path : path.getParent();
    List<Path> files = SourceTree.entries(directory).stream().filter(GoProgram::isSource).toList();
    List<Program> found = findAll(files, builder);
    boolean isPackage = Files.isDirectory(path) || GoPackage.moduleOf(directory).isPresent();
    Path wanted = isPackage ? directory : path;
    List<Path> sources = isPackage ? files : List.of(path);
    return Stream.of(path, wanted)
        .flatMap(name -> found.stream().filter(program -> program.path().equals(name)))
        .map(GoProgram.class::cast)
        .findFirst()
        .orElse(new GoProgram(wanted, sources, sources, false));
  }

  static boolean isSource(Path file) {
    return file.toString().endsWith(".go") && !file.toString().endsWith("_test.go");
  }

  /**
   * Rules out a package without an {@code init} function that is imported only as {@code _}. Go
   * rejects an unused import, so authors rename it when they comment out its last use.
   */
  @Override
  public boolean mayRun(Path importedSource) {
    Path directory = importedSource.getParent();
    String name = Pattern.quote(SourceTree.stem(directory));
    Pattern importSpec = Pattern.compile("(\\b_\\s*)?\"[^\"\\s]+/" + name + "\"");
    List<MatchResult> imports =
        librarySources.stream()
            .flatMap(file -> importSpec.matcher(Comments.removedFrom(file)).results())
            .toList();
    return imports.isEmpty()
        || imports.stream().anyMatch(spec -> spec.group(1) == null)
        || librarySources.stream()
            .filter(file -> file.getParent().equals(directory))
            .anyMatch(file -> SourceTree.hasCode(file, INIT_FUNCTION));
  }

  @Override
  public String kind() {
    return "Go";
  }

  @Override
  public List<Target> simulations() {
    return SIMULATIONS;
  }

  @Override
  public BuiltProgram build(Builder builder, Target target) {
    return build(builder, target, path);
  }

  /** Builds the program, and calls it by the given path in messages. */
  BuiltProgram build(Builder builder, Target target, Path name) {
    if (target.isOrdinaryProcess()) {
      return BuiltProgram.executable(compile(builder));
    }
    return target == Target.WEBASSEMBLY
        ? WasmSource.GO.build(name, builder)
        : GoLockstepBuild.of(this, name, builder).build();
  }

  @Override
  public Optional<Supplier<BuiltProgram>> withRaceDetector(Builder builder) {
    return Optional.of(() -> {
      Path executable = Path.of(builder.output(path) + "-race-process");
      try {
        runGo(
            builder,
            List.of(
                "go",
                "build",
                "-race",
                "-buildvcs=false",
                "-trimpath=false",
                "-o",
                executable.toString()),
            // The detector needs cgo everywhere but on macOS.
            System.getProperty("os.name").startsWith("Mac")
                ? Map.of()
                : Map.of("CGO_ENABLED", "1"));
      } catch (ProjectException e) {
        throw raceBuildFailure(e);
      }
      return BuiltProgram.executable(executable);
    });
  }

  /** Reduces the output of a failed build with the race detector to its first error. */
  static Guest.Unsupported raceBuildFailure(Exception failure) {
    List<String> lines =
        failure.getMessage().lines().filter(line -> !line.startsWith("#")).toList();
    return new Guest.Unsupported(
        "go build -race failed: " + lines.get(Math.min(1, lines.size() - 1)));
  }

  Path compile(Builder builder) {
    return compile(builder, builder.output(path), Map.of());
  }

  Path compileForWasi(Builder builder) {
    return compile(
        builder,
        Path.of(builder.output(path) + ".wasm"),
        Map.of("GOOS", "wasip1", "GOARCH", "wasm"));
  }

  private Path compile(Builder builder, Path executable, Map<String, String> environment) {
    runGo(
        builder,
        List.of("go", "build", "-buildvcs=false", "-o", executable.toString()),
        environment);
    return executable;
  }

  /** Runs a command of Go on this program, in the program's module, and returns its output. */
  String runGo(Builder builder, List<String> command, Map<String, String> environment) {
    Path directory = sources.getFirst().getParent();
    Optional<Path> module = GoPackage.moduleOf(directory);
    Path root = module.orElse(directory);
    // Outside a module, Go needs the names of the files.
    List<Path> targets = module.isPresent() && path.equals(directory) ? List.of(path) : sources;
    List<String> words = new ArrayList<>(command);
    targets.forEach(target -> words.add("./" + root.relativize(target)));
    return builder.run(root, words, environment, INSTALLATION);
  }

  /** Returns the command {@code go}, as it runs in this program's directory. */
  GoToolchain.Go go(Builder builder) {
    return (environment, arguments) -> {
      List<String> command = new ArrayList<>(List.of("go"));
      command.addAll(List.of(arguments));
      return builder.run(sources.getFirst().getParent(), command, environment, INSTALLATION);
    };
  }
}
