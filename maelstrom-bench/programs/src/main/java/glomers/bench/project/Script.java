package glomers.bench.project;

import glomers.bench.file.UserText;
import glomers.bench.json.Json;
import glomers.bench.launch.BuiltProgram;
import glomers.bench.launch.BuiltProgram.Scripted;
import glomers.bench.program.Launch;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import tools.jackson.core.JacksonException;

/**
 * Decides which interpreter starts a script: the one in its {@code #!} line, or else the one that
 * its project uses. The project's own installation is preferred to the {@code PATH}.
 *
 * <p>Without a {@code #!} line, the first matching rule applies:
 *
 * <ul>
 *   <li>A {@code .py} file runs on {@code python3}, with {@code -m} if it imports from its own
 *       package. The directory of an imported module further up in the repository is added to
 *       {@code PYTHONPATH}.
 *   <li>JavaScript or TypeScript runs on Deno if it has a {@code deno.json}, or uses Deno's API or
 *       imports.
 *   <li>It runs on Bun if it uses Bun's API, or has Bun's lock file while Bun is installed.
 *   <li>A {@code .js}, {@code .mjs} or {@code .cjs} file runs on {@code node}.
 *   <li>A {@code .ts}, {@code .mts} or {@code .cts} file runs on {@code node} with tsx if tsx is
 *       installed, or with ts-node if ts-node is installed and named in {@code package.json}. The
 *       loader ts-node does not check types. With either loader, an ES module is traced.
 *   <li>Any other TypeScript file runs on {@code node} with the project's {@code typescript}
 *       package and {@code tsconfig.json}. Without that package, or with top-level {@code await} or
 *       {@code import.meta}, it needs Node.js 22.18 or later.
 *   <li>A {@code .rb} file runs on {@code ruby}.
 * </ul>
 */
final class Script {

  private static final Set<String> TYPESCRIPT = Set.of("ts", "mts", "cts");
  private static final Set<String> JAVASCRIPT = Set.of("js", "mjs", "cjs");
  private static final Map<String, String> OTHER_INTERPRETERS =
      Map.of("py", "python3", "rb", "ruby");

  private static final List<String> INSTALLATIONS = List.of(".venv/bin", "node_modules/.bin");
  private static final int MAX_FIRST_LINE_BYTES = 512;

  private static final Pattern USES_DENO =
      Pattern.compile("\\bDeno\\.[a-z]|\\bfrom\\s+['\"](jsr:|npm:|https://)");
  private static final Pattern USES_BUN = Pattern.compile("\\bBun\\.[a-z]|\\bfrom\\s+['\"]bun\\b");
  private static final Pattern TYPESCRIPT_LOADER =
      Pattern.compile("(?:npx (?:-y |--yes )?)?(tsx|ts-node)(?: -T| --transpile-only| --esm)*");

  private final Path file;
  private final Builder builder;
  private final List<Path> installations;
  private final Map<String, String> environment = new HashMap<>();

  private Script(Path file, Builder builder) {
    this.file = file;
    this.builder = builder;
    installations =
        SourceTree.ancestors(file.getParent())
            .flatMap(directory -> INSTALLATIONS.stream().map(directory::resolve))
            .filter(Files::isDirectory)
            .toList();
    if (!installations.isEmpty()) {
      environment.put("PATH", searchPath().map(Path::toString).collect(Collectors.joining(":")));
    }
  }

  /** Returns whether a file has a {@code #!} line or a script's extension, and is not a jar. */
  static boolean isScript(Path file) {
    return (hasExtension(file) && Files.isRegularFile(file) || shebang(file).isPresent())
        && !Jars.isJar(file);
  }

  /**
   * Returns whether a file is a script, but not an archive that a build produces and may be stale.
   */
  static boolean isSource(Path file) {
    if (!isScript(file)) {
      return false;
    }
    try (var _ = new ZipFile(file.toFile())) {
      return false;
    } catch (IOException e) {
      return true;
    }
  }

  static boolean hasExtension(Path file) {
    return isJavaScriptOrTypeScript(file)
        || OTHER_INTERPRETERS.containsKey(SourceTree.extension(file));
  }

  static boolean isJavaScriptOrTypeScript(Path file) {
    String extension = SourceTree.extension(file);
    return JAVASCRIPT.contains(extension) || TYPESCRIPT.contains(extension);
  }

  /** Returns whether a file is executable, and has a {@code #!} line that the kernel can read. */
  static boolean startsItself(Path file) {
    String start = new String(start(file), StandardCharsets.UTF_8);
    return Files.isExecutable(file) && start.matches("(?s)#![^\r\n]*(\n.*)?");
  }

  /** Returns what follows {@code #!} in a file's first line. */
  static Optional<String> shebang(Path file) {
    return UserText.source(start(file))
        .lines()
        .findFirst()
        .filter(line -> line.matches("#!\\s*[^\\[\\s].*")) // in Rust, #![ begins an attribute
        .map(line -> line.substring(2).strip());
  }

  private static byte[] start(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      return in.readNBytes(MAX_FIRST_LINE_BYTES);
    } catch (IOException e) {
      return new byte[0];
    }
  }

  /**
   * Describes how to start a script.
   *
   * @param file the script's real path
   * @throws ProjectException if its interpreter or its TypeScript compiler is not installed
   */
  static Launch launch(Path file, Builder builder) {
    return new Script(file, builder).launch();
  }

  /** Describes a script as a program. Only a script that starts by itself can be a process. */
  static BuiltProgram describe(Path file, Launch launch) {
    return new BuiltProgram(
        file, Optional.of(launch).filter(_ -> startsItself(file)), new Scripted(launch));
  }

  private Launch launch() {
    List<String> words = shebang(file).map(this::parse).orElseGet(this::projectInterpreter);
    String name = Path.of(words.getFirst()).getFileName().toString();
    List<String> command = new ArrayList<>();
    boolean needsLoader = words.size() == 1 && name.equals("node") && isTypeScript();
    if (words.size() == 1 && name.equals("tsx")
        || needsLoader && !isEsModule() && findPackage("tsx").isPresent()) {
      command.addAll(withTsx());
    } else if (words.size() == 1 && name.equals("ts-node")) {
      command.addAll(withTsNode());
    } else {
      command.add(locate(words.getFirst()));
      command.addAll(words.subList(1, words.size()));
      if (needsLoader) {
        environment.put(
            "TYPESCRIPT_FILES",
            Imports.reachedOnDisk(file).stream()
                .map(Path::toString)
                .collect(Collectors.joining("\n")));
        builder.resource("tsconfig.js"); // types.js loads it
        command.addAll(List.of("--require", builder.resource("types.js").toString()));
        List<String> loaderOnly =
            Stream.concat(command.stream(), Stream.of("--eval", "0")).toList();
        builder.run(file.getParent(), loaderOnly, environment, "https://nodejs.org");
      }
    }
    Optional<Path> packageRoot = Optional.empty();
    if (SourceTree.extension(file).equals("py")) {
      var imports = new PythonImports(file);
      packageRoot = imports.packageRoot();
      if (packageRoot.isEmpty() && name.matches("(python|pypy)[\\d.]*t?")) {
        imports
            .searchPath(command, environment, builder)
            .ifPresent(path -> environment.put("PYTHONPATH", path));
      }
    }
    command.addAll(packageRoot.map(this::asModule).orElse(List.of(file.toString())));
    return new Launch(file, command, packageRoot, environment);
  }

  /** Splits a {@code #!} line into words, and does the work of {@code env} and {@code npx}. */
  private List<String> parse(String line) {
    List<String> words = new ArrayList<>(List.of(line.split("\\s+")));
    if (words.size() > 1 && words.getFirst().matches("(.*/)?env")) {
      if (!line.matches("\\S+\\s+(-S\\s*)?[^-\\s][^'\"$\\\\]*")) {
        return List.of(line.split("\\s+", 2)); // only env itself understands this line
      }
      words = new ArrayList<>(List.of(line.replaceFirst("\\S+\\s+(-S\\s*)?", "").split("\\s+")));
      while (words.size() > 1 && words.getFirst().matches("\\w+=.*")) {
        String[] assignment = words.removeFirst().split("=", 2);
        environment.put(assignment[0], assignment[1]);
      }
    }
    Matcher loader = TYPESCRIPT_LOADER.matcher(String.join(" ", words));
    return loader.matches() ? List.of(loader.group(1)) : words;
  }

  private List<String> projectInterpreter() {
    if (!isJavaScriptOrTypeScript(file)) {
      return List.of(OTHER_INTERPRETERS.get(SourceTree.extension(file)));
    }
    List<Path> sources = Imports.reachedOnDisk(file);
    String manifest = nearest("package.json").map(SourceTree::text).orElse("");
    if (nearest("deno.json", "deno.jsonc").isPresent()
        || sources.stream().anyMatch(it -> SourceTree.hasCode(it, USES_DENO))) {
      return List.of("deno", "run", "--allow-all");
    }
    // A lock file alone may only mean that Bun installs the packages.
    if (sources.stream().anyMatch(it -> SourceTree.hasCode(it, USES_BUN))
        || nearest("bun.lock", "bun.lockb", "bunfig.toml").isPresent() && find("bun").isPresent()) {
      return List.of("bun");
    }
    if (!isTypeScript()) {
      return List.of("node");
    }
    return List.of(
        Stream.of("tsx", "ts-node")
            .filter(loader -> manifest.matches("(?s).*[\" ]" + loader + "[\" ].*"))
            .filter(loader -> findPackage(loader).isPresent())
            .findFirst()
            .orElse(findPackage("tsx").isPresent() ? "tsx" : "node"));
  }

  /**
   * Loads tsx into Node.js. The {@code tsx} command does the same in a second process, with which
   * it communicates through a socket that no simulation supports.
   */
  private List<String> withTsx() {
    Path tsx = findPackage("tsx").orElseThrow(() -> notInstalled("tsx"));
    environment.put("TSX_DISABLE_CACHE", "1");
    environment.put("ESBUILD_WORKER_THREADS", "0");
    nearest("tsconfig.json").ifPresent(it -> environment.put("TSX_TSCONFIG_PATH", it.toString()));
    return isEsModule()
        ? List.of(locate("node"), "--import", tsx.resolve("dist/loader.mjs").toUri().toString())
        : List.of(locate("node"), "--require", tsx.resolve("dist/cjs/index.cjs").toString());
  }

  /** Loads ts-node into Node.js, without the type check that would delay the start of each node. */
  private List<String> withTsNode() {
    Path tsNode = findPackage("ts-node").orElseThrow(() -> notInstalled("ts-node"));
    environment.put("TS_NODE_TRANSPILE_ONLY", "true");
    environment.put("TS_NODE_CWD", file.getParent().toString());
    return isEsModule()
        ? List.of(locate("node"), "--loader", tsNode.resolve("esm.mjs").toUri().toString())
        : List.of(locate("node"), "--require", tsNode.resolve("register/index.js").toString());
  }

  private boolean isTypeScript() {
    return TYPESCRIPT.contains(SourceTree.extension(file));
  }

  private boolean isEsModule() {
    String extension = SourceTree.extension(file);
    if (extension.matches("[mc][jt]s")) {
      return extension.startsWith("m");
    }
    try {
      return nearest("package.json")
          .filter(it -> Json.parse(SourceTree.text(it)).path("type").asString("").equals("module"))
          .isPresent();
    } catch (JacksonException | IllegalArgumentException e) {
      return false; // Node.js reports the error
    }
  }

  private List<String> asModule(Path root) {
    String path = root.relativize(file).toString();
    return List.of("-m", path.replaceFirst("\\.py$", "").replace('/', '.'));
  }

  private Optional<Path> nearest(String... names) {
    return SourceTree.nearestFile(file.getParent(), List.of(names));
  }

  /** Finds an npm package in the project, on {@code NODE_PATH}, or by its command. */
  private Optional<Path> findPackage(String name) {
    Stream<Path> byCommand =
        find(name).stream().map(SourceTree::real).flatMap(SourceTree::ancestors);
    return Stream.of(
            SourceTree.ancestors(file.getParent()).map(it -> it.resolve("node_modules/" + name)),
            directoriesIn("NODE_PATH").map(it -> it.resolve(name)),
            byCommand.filter(it -> it.endsWith(name)))
        .flatMap(directories -> directories)
        .filter(directory -> Files.exists(directory.resolve("package.json")))
        .findFirst()
        .map(SourceTree::real);
  }

  /** Returns an interpreter's path. A path from another machine is looked up by its last name. */
  private String locate(String interpreter) {
    Path path = Path.of(interpreter);
    if (path.isAbsolute() && Files.isExecutable(path)) {
      return interpreter;
    }
    String name = path.getFileName().toString();
    return find(name).orElseThrow(() -> notInstalled(name)).toString();
  }

  private Optional<Path> find(String command) {
    return findIn(searchPath(), command);
  }

  /** Finds a command on the {@code PATH}. */
  static Optional<Path> onPath(String command) {
    return findIn(directoriesIn("PATH"), command);
  }

  private static Optional<Path> findIn(Stream<Path> directories, String command) {
    return directories
        .map(directory -> directory.resolve(command))
        .filter(path -> Files.isExecutable(path) && !Files.isDirectory(path))
        .findFirst();
  }

  private Stream<Path> searchPath() {
    return Stream.concat(installations.stream(), directoriesIn("PATH"));
  }

  private static Stream<Path> directoriesIn(String variable) {
    return Stream.of(System.getenv().getOrDefault(variable, "").split(":"))
        .filter(directory -> !directory.isEmpty())
        .map(directory -> Path.of(directory).toAbsolutePath());
  }

  private ProjectException notInstalled(String interpreter) {
    return new ProjectException(
        "%s needs %s, which is not installed. Install it in your project or on your PATH.",
        file, interpreter);
  }
}
