package glomers.bench.project;

import glomers.bench.json.Json;
import glomers.bench.project.IncrementalBuild.OwnPackage;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Compiles one target of a Cargo package, and the packages that it depends on. */
final class CargoBuild implements IncrementalBuild.Tool {

  private final CargoProgram program;
  private final List<String> options;
  private final Builder builder;

  /** The directories and IDs of the program's package and of its path dependencies. */
  private final Map<Path, String> ownPackages = new LinkedHashMap<>();

  private final Path targetDirectory;

  /** Cargo cannot clean an optional dependency that is disabled, but does not build it either. */
  private final Map<Path, ProjectException> failedCleans = new HashMap<>();

  /** Cargo's messages about the targets of the last build. */
  private List<JsonNode> artifacts = List.of();

  /**
   * Builds a program, and returns its executable.
   *
   * @param options select the profile and the platform
   */
  static Path run(CargoProgram program, List<String> options, Builder builder) {
    var build = new CargoBuild(program, options, builder);
    IncrementalBuild.run(build.targetDirectory, build, builder);
    return build
        .executable()
        .orElseThrow(
            () -> new ProjectException("Cargo built no executable for %s.", program.main()));
  }

  private CargoBuild(CargoProgram program, List<String> options, Builder builder) {
    this.program = program;
    this.options = options;
    this.builder = builder;
    Map<Path, JsonNode> described = new HashMap<>();
    this.targetDirectory = pathOf(describe(program.directory(), described), "target_directory");
    addOwnPackage(program.directory(), described);
  }

  /** Returns the metadata of a directory's workspace, and adds its members to the given map. */
  private JsonNode describe(Path directory, Map<Path, JsonNode> described) {
    JsonNode metadata = CargoProgram.metadata(directory, builder);
    for (JsonNode member : metadata.path("packages")) {
      described.put(SourceTree.real(pathOf(member, "manifest_path").getParent()), member);
    }
    return metadata;
  }

  private void addOwnPackage(Path path, Map<Path, JsonNode> described) {
    Path directory;
    try {
      directory = SourceTree.real(path);
      if (!described.containsKey(directory)) {
        describe(directory, described);
      }
    } catch (ProjectException _) {
      return; // the build reports the error if it needs this package
    }
    JsonNode member = described.get(directory);
    if (member == null || ownPackages.putIfAbsent(directory, CargoProgram.idOf(member)) != null) {
      return;
    }
    for (JsonNode dependency : member.path("dependencies")) {
      if (dependency.has("path") && isCompiledFor(dependency, member)) {
        addOwnPackage(pathOf(dependency, "path"), described);
      }
    }
  }

  private boolean isCompiledFor(JsonNode dependency, JsonNode member) {
    return !dependency.path("kind").asString("").equals("dev")
        || program.targetKind().equals("example")
            && CargoProgram.idOf(member).equals(program.packageId());
  }

  @Override
  public void run() {
    List<String> command =
        new ArrayList<>(List.of("cargo", "build", "--" + program.targetKind(), program.name()));
    // A workspace's default members may not include the package.
    command.add("--package=" + program.packageId());
    command.add("--message-format=json-render-diagnostics");
    program.features().forEach(feature -> command.add("--features=" + feature));
    artifacts =
        cargo(command)
            .lines()
            .filter(line -> line.startsWith("{"))
            .map(Json::parse)
            .filter(message -> message.has("filenames"))
            .toList();
    failedCleans.forEach((directory, failure) -> {
      if (!outputsOf(directory).isEmpty()) {
        throw failure;
      }
    });
  }

  private String cargo(List<String> command) {
    List<String> words = Stream.concat(command.stream(), options.stream()).toList();
    return builder.run(program.directory(), words, Map.of(), CargoProgram.INSTALLATION);
  }

  private Optional<Path> executable() {
    return artifacts.stream()
        .filter(artifact -> artifact.path("executable").isString())
        .map(artifact -> pathOf(artifact, "executable"))
        .findFirst();
  }

  @Override
  public List<OwnPackage> packages() {
    List<OwnPackage> packages = new ArrayList<>();
    ownPackages
        .keySet()
        .forEach(directory ->
            packages.add(
                new OwnPackage(
                    "Cargo " + directory + " in " + targetDirectory + options,
                    sourcesOf(directory),
                    _ -> true,
                    outputsOf(directory),
                    () -> clean(directory))));
    return packages;
  }

  private void clean(Path directory) {
    try {
      cargo(List.of("cargo", "clean", "--package=" + ownPackages.get(directory)));
    } catch (ProjectException e) {
      failedCleans.put(directory, e);
    }
  }

  private List<Path> sourcesOf(Path directory) {
    Stream<Path> modules =
        Stream.of(SourceTree.allFiles(directory.resolve("src")), SourceTree.filesIfFew(directory))
            .flatMap(List::stream)
            .filter(file -> SourceTree.extension(file).equals("rs"));
    return Stream.concat(modules, compiledFiles())
        .filter(file -> !file.startsWith(targetDirectory) && belongsTo(file, directory))
        .toList();
  }

  /** A file outside all packages may have been compiled into any of them. */
  private boolean belongsTo(Path file, Path directory) {
    return SourceTree.ancestors(file)
        .filter(ownPackages::containsKey)
        .findFirst()
        .map(directory::equals)
        .orElse(true);
  }

  /**
   * Returns the local files in Cargo's dep-info file, which also has those that {@code
   * include_str!} or {@code #[path]} names.
   */
  private Stream<Path> compiledFiles() {
    return executable().stream()
        .map(file -> SourceTree.text(file.resolveSibling(program.name() + ".d")).strip())
        .flatMap(rule -> Stream.of(rule.split("(?<!\\\\)\\s+")).skip(1))
        .map(word -> Path.of(word.replace("\\ ", " ")).normalize())
        .filter(Path::isAbsolute);
  }

  private List<Path> outputsOf(Path directory) {
    return artifacts.stream()
        .filter(artifact -> artifact.has("manifest_path"))
        .filter(artifact -> isManifestOf(pathOf(artifact, "manifest_path"), directory))
        .flatMap(artifact -> artifact.path("filenames").valueStream())
        .map(file -> Path.of(file.asString()))
        .toList();
  }

  private static boolean isManifestOf(Path manifest, Path directory) {
    return SourceTree.real(manifest.getParent()).equals(directory);
  }

  private static Path pathOf(JsonNode json, String key) {
    return Path.of(json.path(key).asString());
  }
}
