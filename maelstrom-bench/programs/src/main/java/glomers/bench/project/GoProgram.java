package glomers.bench.project;

import glomers.bench.launch.BuiltProgram;
import glomers.bench.node.Guest;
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

/**
 * A Go main package, or one of several files with a {@code main} function in the same directory.
 *
 * @param path the package's directory, or the file with the {@code main} function
 * @param isExcludedFromBuild whether {@code go list} ignores the file because of a build constraint
 */
record GoProgram(Path path, List<Path> sources, boolean isExcludedFromBuild) implements Program {

  private static final Pattern MAIN_PACKAGE = Pattern.compile("(?m)^\\uFEFF?package main\\b");
  private static final Pattern MAIN_FUNCTION = Pattern.compile("(?m)^func main\\s*\\(");
  private static final Pattern CONSTRAINT = Pattern.compile("(?m)^//(?:go:build| \\+build) (.*)");
  private static final Pattern PLATFORM =
      Pattern.compile("\\b(linux|darwin|windows|unix|\\w+bsd|js|wasm|wasip1|amd64|arm64)\\b");

  static final String INSTALLATION = "https://go.dev/dl";

  /** Finds the Go programs among the given files. */
  static List<Program> findAll(List<Path> files, Builder builder) {
    Map<Path, List<Path>> packages =
        files.stream()
            .filter(file -> isSource(file) && contains(file, MAIN_PACKAGE))
            .collect(Collectors.groupingBy(Path::getParent, TreeMap::new, Collectors.toList()));
    List<Program> programs = new ArrayList<>();
    packages.forEach(
        (directory, sources) -> programs.addAll(inDirectory(directory, sources, builder)));
    return programs;
  }

  /**
   * Returns the package itself if Go builds exactly one of its {@code main} functions. Every other
   * {@code main} is a program of its own, unless it is meant for another platform.
   */
  private static List<Program> inDirectory(Path directory, List<Path> sources, Builder builder) {
    List<Path> mains = sources.stream().filter(file -> contains(file, MAIN_FUNCTION)).toList();
    boolean isPlain = mains.size() < 2 && sources.stream().allMatch(it -> constraint(it).isEmpty());
    List<Path> built = isPlain ? sources : builtByDefault(directory, sources, builder);
    boolean isPackage = mains.stream().filter(built::contains).count() == 1;
    List<Program> programs = new ArrayList<>();
    for (Path main : mains) {
      String constraint = constraint(main);
      if (built.contains(main) && isPackage) {
        programs.add(new GoProgram(directory, built, false));
      } else if (built.contains(main)
          || !constraint.isEmpty() && !PLATFORM.matcher(constraint).find()) {
        Stream<Path> helpers =
            sources.stream()
                .filter(file -> !mains.contains(file))
                .filter(file ->
                    built.contains(file)
                        || constraint(file).equals(constraint) && !constraint.isEmpty());
        programs.add(
            new GoProgram(
                main, Stream.concat(Stream.of(main), helpers).toList(), !built.contains(main)));
      }
    }
    return programs;
  }

  /** Asks Go which files satisfy their build constraints on this machine. */
  private static List<Path> builtByDefault(Path directory, List<Path> sources, Builder builder) {
    List<String> command =
        List.of("go", "list", "-e", "-find", "-f", "{{join .IgnoredGoFiles \"\\n\"}}", ".");
    try {
      // Without modules, Go needs neither a go.mod nor the network.
      List<String> ignored =
          builder
              .run(directory, command, Map.of("GO111MODULE", "off"), INSTALLATION)
              .lines()
              .toList();
      return sources.stream().filter(it -> !ignored.contains(it.getFileName().toString())).toList();
    } catch (ProjectException e) {
      return sources; // building the program reports the problem
    }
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
    boolean isPackage = Files.isDirectory(path) || module(directory).isPresent();
    return findAll(files, builder).stream()
        .filter(program -> program.path().equals(path))
        .map(GoProgram.class::cast)
        .findFirst()
        .orElse(
            isPackage
                ? new GoProgram(directory, files, false)
                : new GoProgram(path, List.of(path), false));
  }

  static boolean isSource(Path file) {
    return file.toString().endsWith(".go") && !file.toString().endsWith("_test.go");
  }

  private static boolean contains(Path file, Pattern pattern) {
    return pattern.matcher(SourceTree.text(file)).find();
  }

  @Override
  public String kind() {
    return "Go";
  }

  /** Returns the files of the module's packages that this program imports, directly or not. */
  @Override
  public List<Path> librarySources() {
    return module()
        .map(module -> {
          List<Path> files = SourceTree.files(module).stream().filter(GoProgram::isSource).toList();
          return Imports.reached(
              sources,
              importer -> {
                String text = SourceTree.text(importer);
                return files.stream()
                    .filter(file -> text.contains(importSuffix(module, file.getParent())))
                    .toList();
              });
        })
        .orElse(sources);
  }

  /** Returns the suffix of a package's import path, including the closing quote. */
  private static String importSuffix(Path module, Path directory) {
    return "/"
        + (directory.equals(module) ? module.getFileName() : module.relativize(directory))
        + '"';
  }

  private Path directory() {
    return sources.getFirst().getParent();
  }

  private Optional<Path> module() {
    return module(directory());
  }

  private static Optional<Path> module(Path directory) {
    return SourceTree.nearestFile(directory, List.of("go.mod")).map(Path::getParent);
  }

  @Override
  public boolean hasLockstepBuild() {
    return true;
  }

  @Override
  public BuiltProgram build(Builder builder, Target target) {
    return build(builder, target, path);
  }

  /** Builds the program, and calls it by the given path in messages. */
  BuiltProgram build(Builder builder, Target target, Path name) {
    if (target.isOrdinaryProcess()) {
      return Staleness.recordBuild(this, BuiltProgram.executable(compile(builder)), builder);
    }
    try {
      return new GoLockstepBuild(this, name, builder).build();
    } catch (Guest.Unsupported refusal) {
      if (target != Target.SIMULATION_WITHOUT_TRACING) {
        throw refusal;
      }
      System.err.println(refusal.reason() + ", so the bench compiles it to WebAssembly.");
      return WasmSource.GO.build(name);
    }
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
    List<String> command =
        new ArrayList<>(List.of("go", "build", "-buildvcs=false", "-o", executable.toString()));
    command.addAll(targets());
    runGo(builder, command, environment);
    return executable;
  }

  /** Returns the arguments that name this program in a command of {@link #runGo}. */
  List<String> targets() {
    // Outside a module, Go needs the names of the files.
    List<Path> targets = module().isPresent() && path.equals(directory()) ? List.of(path) : sources;
    return targets.stream().map(target -> "./" + root().relativize(target)).toList();
  }

  /** Runs a command in the program's module, and returns its output. */
  String runGo(Builder builder, List<String> command, Map<String, String> environment) {
    return builder.run(root(), command, environment, INSTALLATION);
  }

  private Path root() {
    return module().orElse(directory());
  }
}
