package glomers.bench.project;

import glomers.bench.json.Json;
import glomers.bench.launch.BuiltProgram;
import glomers.bench.launch.BuiltProgram.WebAssembly;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * A binary or example target of a Cargo package.
 *
 * @param directory the package's directory
 * @param packageId the package's name and version, as Cargo selects it
 * @param targetKind {@code bin} or {@code example}
 * @param main the file with the {@code main} function
 * @param features the features that the target requires
 * @param isDefaultRun whether the package's {@code default-run} names this target
 */
record CargoProgram(
    Path directory,
    String packageId,
    String targetKind,
    String name,
    Path main,
    List<String> features,
    boolean isDefaultRun)
    implements Program {

  static final String INSTALLATION = "https://rustup.rs";

  private static final Pattern THREADS =
      Pattern.compile(
          "\\bspawn\\s*\\(|\\bthread::(scope|Builder)|name = \"(tokio|async-std|smol|rayon|actix|threadpool|timer)\"");

  /**
   * Asks Cargo for the targets of the manifests among the given files.
   *
   * @param problems receives the error for each manifest that Cargo cannot read
   */
  static List<Program> findAll(List<Path> files, Builder builder, List<ProjectException> problems) {
    List<Program> programs = new ArrayList<>();
    Set<Path> described = new HashSet<>();
    List<Path> manifests =
        files.stream()
            .filter(file -> file.endsWith("Cargo.toml"))
            .sorted(Comparator.comparingInt(Path::getNameCount))
            .toList();
    for (Path manifest : manifests) {
      if (described.contains(manifest)) {
        continue; // a workspace member that Cargo has already described
      }
      try {
        for (JsonNode member : metadata(manifest.getParent(), builder).path("packages")) {
          Path path = Path.of(member.path("manifest_path").asString());
          if (described.add(path)) {
            programs.addAll(targets(path.getParent(), member));
          }
        }
      } catch (ProjectException e) {
        problems.add(e);
      }
    }
    return programs;
  }

  /** Returns Cargo's description of the workspace that a directory belongs to. */
  static JsonNode metadata(Path directory, Builder builder) {
    List<String> command = List.of("cargo", "metadata", "--no-deps", "--format-version=1");
    return Json.parse(builder.run(directory, command, Map.of(), INSTALLATION));
  }

  /** Returns the target that has the given {@link #path} or main file, if Cargo knows one. */
  static Optional<CargoProgram> at(Path path, Builder builder) {
    return around(path, builder)
        .filter(target -> target.path().equals(path) || target.main.equals(path))
        .findFirst();
  }

  /** Returns the targets of a path's workspace. Only a directory needs a readable manifest. */
  static Stream<CargoProgram> around(Path path, Builder builder) {
    List<Path> manifest = SourceTree.nearestFile(path, List.of("Cargo.toml")).stream().toList();
    List<ProjectException> problems = new ArrayList<>();
    List<Program> targets = findAll(manifest, builder, problems);
    if (Files.isDirectory(path) && !problems.isEmpty()) {
      throw problems.getFirst();
    }
    return targets.stream().map(CargoProgram.class::cast);
  }

  private static List<Program> targets(Path directory, JsonNode member) {
    String id = member.path("name").asString() + ":" + member.path("version").asString();
    List<Program> programs = new ArrayList<>();
    for (JsonNode target : member.path("targets")) {
      String kind = target.path("kind").path(0).asString();
      if (kind.equals("bin") || kind.equals("example")) {
        Path main = Path.of(target.path("src_path").asString()).normalize();
        List<String> features =
            target.path("required-features").valueStream().map(JsonNode::asString).toList();
        String name = target.path("name").asString();
        boolean isDefaultRun =
            kind.equals("bin") && name.equals(member.path("default_run").asString(""));
        programs.add(new CargoProgram(directory, id, kind, name, main, features, isDefaultRun));
      }
    }
    return programs;
  }

  private boolean isDefaultBinary() {
    return main.equals(directory.resolve("src/main.rs"));
  }

  @Override
  public Path path() {
    return isDefaultBinary() ? directory : main;
  }

  @Override
  public String kind() {
    return "Rust";
  }

  @Override
  public Optional<String> declaredName() {
    return Optional.of(name);
  }

  @Override
  public boolean yieldsTo(Program other) {
    return !isDefaultRun
        && other instanceof CargoProgram sibling
        && sibling.isDefaultRun
        && sibling.directory.equals(directory);
  }

  @Override
  public List<Path> sources() {
    return main.endsWith("main.rs") ? modulesIn(main.getParent()) : List.of(main);
  }

  @Override
  public List<Path> librarySources() {
    return modulesIn(directory.resolve("src"));
  }

  /** Follows the module declarations of the target and of its package's library. */
  @Override
  public List<Path> importedSources() {
    List<Path> library = librarySources();
    List<Path> roots = List.of(main, directory.resolve("src/lib.rs"));
    return Imports.reached(roots, file -> Imports.ofRust(file, library)).stream()
        .filter(library::contains)
        .toList();
  }

  private static List<Path> modulesIn(Path directory) {
    return SourceTree.files(directory).stream()
        .filter(file -> file.toString().endsWith(".rs"))
        .filter(file -> !file.startsWith(directory.resolve("bin")) && !UnitTests.isRustModule(file))
        .toList();
  }

  @Override
  public List<Target> simulations() {
    return List.of(Target.TRACING, Target.WEBASSEMBLY);
  }

  /** Builds with the debug profile, whose symbols let the simulator find races. */
  @Override
  public BuiltProgram build(Builder builder, Target target) {
    if (target == Target.WEBASSEMBLY) {
      Path module = buildWebAssembly(builder);
      return BuiltProgram.simulatedOnly(module, new WebAssembly(module));
    }
    return BuiltProgram.executable(CargoBuild.run(this, List.of(), builder));
  }

  /** Looks for threads in the workspace's sources, and for libraries that start threads. */
  @Override
  public boolean suitsWebAssembly() {
    Path workspace =
        SourceTree.nearestFile(directory, List.of("Cargo.lock"))
            .map(Path::getParent)
            .orElse(directory);
    return Stream.concat(
            Stream.of(workspace.resolve("Cargo.lock")),
            SourceTree.files(workspace).stream().filter(file -> file.toString().endsWith(".rs")))
        .noneMatch(file -> SourceTree.hasCode(file, THREADS));
  }

  private Path buildWebAssembly(Builder builder) {
    try {
      return buildForWasi(builder);
    } catch (ProjectException e) {
      throw new ProjectException(
          "%s\nOn this system, simulation needs WebAssembly (rustup target add wasm32-wasip1), which has no threads and no tokio. To run the nodes as processes, leave out --simulate and --deep.",
          e.getMessage());
    }
  }

  Path buildForWasi(Builder builder) {
    return CargoBuild.run(
        this, List.of("--release", "--target", wasiTarget(directory, builder)), builder);
  }

  /** Returns the installed Rust target for WASI preview 1, preferring the newer name. */
  static String wasiTarget(Path directory, Builder builder) {
    List<String> command = List.of("rustc", "--print", "sysroot");
    Path targets = Path.of(builder.run(directory, command, Map.of(), INSTALLATION), "lib/rustlib");
    boolean isOld = Files.isDirectory(targets.resolve("wasm32-wasi"));
    boolean isNew = Files.isDirectory(targets.resolve("wasm32-wasip1"));
    return isOld && !isNew ? "wasm32-wasi" : "wasm32-wasip1";
  }
}
