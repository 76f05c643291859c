package glomers.bench.launch;

import static glomers.bench.terminal.UsageException.require;

import glomers.bench.engine.Clock;
import glomers.bench.exchange.UserText;
import glomers.bench.linux.TracedProgram;
import glomers.bench.lockstep.LockstepGoProgram;
import glomers.bench.node.Guest;
import glomers.bench.node.LoadedProgram;
import glomers.bench.node.ProgramFile;
import glomers.bench.node.ProgramSource;
import glomers.bench.program.Launch;
import glomers.bench.project.Builder;
import glomers.bench.project.GoSource;
import glomers.bench.project.Jars;
import glomers.bench.project.JavaSource;
import glomers.bench.project.ProjectException;
import glomers.bench.project.Script;
import glomers.bench.project.Staleness;
import glomers.bench.project.WasmSource;
import glomers.bench.run.Plan;
import glomers.bench.run.PlanFile;
import glomers.bench.run.PlanFormatException;
import glomers.bench.run.SeedTest;
import glomers.bench.terminal.UsageException;
import glomers.bench.wasm.WasmProgram;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Validates, starts or loads a node's program. Every problem becomes a {@link UsageException}. */
public final class Programs {

  /** The compiled Java files that use {@code maelstrom-core}. Each depends on no other file. */
  private static final Map<SourceFile, JavaSource> COMPILED = new ConcurrentHashMap<>();

  private record SourceFile(Path name, ByteBuffer content) {}

  private Programs() {}

  /** Returns the bench's cache folder, or a temporary folder if the user has no home directory. */
  public static Path cacheFolder() {
    String wanted = System.getenv("XDG_CACHE_HOME");
    // The XDG specification says to ignore a relative path.
    Path caches =
        wanted == null || !wanted.startsWith("/")
            ? Path.of(System.getProperty("user.home"), ".cache")
            : Path.of(wanted);
    return caches.startsWith("?") ? TemporaryFolder.create() : caches.resolve("maelstrom-bench");
  }

  private static Builder builder() {
    return new Builder(cacheFolder().resolve("programs"), _ -> {});
  }

  /** Compiles a file, unless an earlier scenario or check has compiled the same text. */
  private static JavaSource compileOnce(Path source) throws IOException {
    return COMPILED.computeIfAbsent(
        new SourceFile(source.getFileName(), ByteBuffer.wrap(Files.readAllBytes(source))),
        _ -> JavaSource.compile(source, TemporaryFolder.create()));
  }

  public static Plan plan(Path file) {
    try {
      return PlanFile.read(String.join("\n", UserText.lines(file)));
    } catch (PlanFormatException e) {
      throw new UsageException(file + ", " + e.getMessage() + ".");
    } catch (NoSuchFileException e) {
      throw new UsageException("There is no plan " + file + ". Only failed runs save a plan.");
    } catch (IOException e) {
      throw new UsageException("Cannot read the plan " + file + ": " + e.getMessage() + ".");
    }
  }

  /** Throws a {@link UsageException} if the file does not exist. */
  public static void requireExists(Path bin) {
    if (Files.exists(bin)) {
      return;
    }
    // The user may have passed a whole command. Assume that its last file argument is the program.
    List<String> words = List.of(bin.toString().split(" +"));
    int place = words.size() - 1;
    while (place >= 0 && !Files.isRegularFile(Path.of(words.get(place)))) {
      place--;
    }
    require(
        words.size() > 1 && place >= 0, "There is no file %s. Build it, or correct --bin.", bin);
    String arguments = String.join(" ", words.subList(place + 1, words.size()));
    String script =
        " The file must be executable (chmod +x) and begin with the line #!/usr/bin/env %s.";
    throw new UsageException(
        "--bin takes a file, not a command. Write --bin %s%s.%s",
        words.get(place),
        arguments.isEmpty()
            ? ". Put the program's arguments at the end, after '--'"
            : ", and end the command with '-- " + arguments + "'",
        place == 0 ? "" : script.formatted(Path.of(words.getFirst()).getFileName()));
  }

  /** Returns the test that replays a plan, in virtual or real time as the plan specifies. */
  public static SeedTest replay(Plan plan, Path bin, NodeOptions node) throws IOException {
    boolean isSimulated = plan.clock() == Clock.VIRTUAL;
    return SeedTest.of(
        plan, isSimulated ? loadFor(plan, bin, plan.arguments(), node) : processes(bin));
  }

  /**
   * Loads a program for simulating a plan. Go sources run as WebAssembly unless the plan was
   * recorded in lockstep, because the two runtimes schedule goroutines differently.
   */
  public static ProgramSource loadFor(
      Plan plan, Path bin, List<String> arguments, NodeOptions node) {
    if (node.trace || GoSource.at(bin).isEmpty() || LockstepGoProgram.hasRecorded(plan)) {
      return load(bin, arguments, node);
    }
    requireExists(bin);
    System.err.printf(
        "This plan was not recorded in lockstep, so the bench compiles %s to WebAssembly. If it was recorded with tracing, add --trace.%n",
        bin);
    try {
      return webAssembly(bin, node);
    } catch (ProjectException e) {
      throw new UsageException(e.getMessage());
    }
  }

  /**
   * Returns a program whose nodes run as processes. A Java source file is compiled if necessary.
   */
  public static ProgramSource processes(Path bin) throws IOException {
    requireRunnable(bin);
    warnIfStale(bin);
    try {
      return ProgramSource.ofProcesses(describe(bin).words());
    } catch (ProjectException e) {
      throw new UsageException(e.getMessage());
    }
  }

  /**
   * Describes how to start a file. Processes, tracing and the preludes all use this description.
   */
  private static Launch describe(Path bin) throws IOException {
    Path file = bin.toRealPath(); // resolve links, as Maelstrom does
    if (JavaSource.isSource(bin)) {
      return JavaSource.launch(file, TemporaryFolder.create(), builder());
    }

    if (Jars.isJar(file) && !TracedProgram.isNative(file)) {
      return Jars.launch(file);
    }
    return Script.isScript(file) ? Script.launch(file, builder()) : Launch.of(file);
  }

  /** Warns if a reproduce line names a build of the bench that lacks the latest changes. */
  private static void warnIfStale(Path bin) {
    Staleness.changedSinceBuild(bin, builder())
        .ifPresent(source ->
            System.err.printf(
                "%s is older than %s. To rebuild it, check its challenge again: maelstrom-bench CHALLENGE%n",
                bin, source));
  }

  /**
   * Allows a program that the simulator has refused to run as processes, but only if this machine
   * has no tracing. Processes can change the user's files, so elsewhere the user must ask for them.
   *
   * @throws UsageException with the reason for the refusal, if the machine can trace programs
   */
  public static void requireProcessesAreOnlyWay(RuntimeException refusal) {
    if (!canTrace()) {
      return;
    }
    throw refusal instanceof Guest.Unsupported unsupported
        ? new UsageException(
            "%s. To run the nodes as processes, which can change your files, add --processes.",
            unsupported.reason())
        : refusal;
  }

  /** Returns whether this machine lets the bench trace programs. */
  public static boolean canTrace() {
    try {
      TracedProgram.requireTracing(TemporaryFolder.create());
      return true;
    } catch (Guest.Unsupported | IOException e) {
      return false;
    }
  }

  /** Throws a {@link UsageException} unless the file can be executed. */
  public static void requireExecutable(Path bin) {
    requireExists(bin);
    require(!isWasm(bin), bin + " is WebAssembly. Add --simulate, or use the native program.");
    require(
        WasmSource.of(bin).isEmpty() || Files.isExecutable(bin),
        bin + " is a source file. Add --simulate, or build it and use the program.");
    require(
        !Files.isDirectory(bin) || WasmSource.of(bin).isEmpty(),
        bin + " is a source folder. Add --simulate, or build it and use the program.");
    require(!Files.isDirectory(bin), bin + " is a folder. --bin must be a program.");
    Optional<String> obstacle = ProgramFile.obstacle(bin);
    require(obstacle.isEmpty(), obstacle.orElse(""));
    require(Files.isExecutable(bin), bin + " is not executable. Run: chmod +x " + bin);
  }

  /** Throws a {@link UsageException} unless the file can be started as a process. */
  public static void requireRunnable(Path bin) {
    if (JavaSource.isSource(bin)
        || Script.startsItself(bin)
        || Files.isRegularFile(bin) && Jars.mainClass(bin).isPresent()) {
      requireExists(bin);
    } else {
      requireExecutable(bin);
    }
  }

  /**
   * Loads a node program for simulation, using the same {@code main} method as a process would. The
   * program shares the bench's {@code maelstrom-core} classes, so that both use the same types.
   *
   * @param bin a jar, a class folder with a manifest, a source file, or a WebAssembly module
   * @param arguments the program's command line
   * @param node the options for its nodes
   */
  public static ProgramSource load(Path bin, List<String> arguments, NodeOptions node) {
    return load(bin, arguments, node, new HashMap<>());
  }

  /**
   * Loads one of several programs. Programs from the same file share their classes.
   *
   * @param loaded the cache of loaded programs by file, which this method updates
   */
  public static ProgramSource load(
      Path bin, List<String> arguments, NodeOptions node, Map<Path, LoadedProgram> loaded) {
    try {
      if (loaded.containsKey(bin)) {
        return loaded.get(bin).with(arguments);
      }
      requireExists(bin);
      warnIfStale(bin);
      if (GoSource.at(bin).orElse(null) instanceof GoSource source) {
        return node.trace
            ? trace(source.build(builder()), arguments, node)
            : new GoSimulation(source, node).inLockstepOrAsWebAssembly(builder());
      }
      boolean isJava = JavaSource.isSource(bin);
      if (!isJava && Script.isScript(bin)) {
        return new ScriptSimulation(bin, describe(bin), arguments, node).load();
      }
      if (node.trace
          || TracedProgram.isNative(bin)
          || (isJava ? !JavaSource.usesCore(bin) : Jars.needsOwnJvm(bin))) {
        return trace(bin, arguments, node);
      }
      if (isJava) {
        JavaSource compiled = compileOnce(bin);
        return LoadedProgram.load(compiled.classes(), compiled.className(), arguments);
      }
      if (WasmSource.of(bin).isPresent() || isWasm(bin)) {
        return webAssembly(bin, node);
      }
      loaded.put(bin, LoadedProgram.load(bin, mainClass(bin), arguments));
      return loaded.get(bin);
    } catch (ProjectException e) {
      throw new UsageException(e.getMessage());
    } catch (IOException e) {
      throw cannotSimulate(bin, e);
    } catch (IllegalArgumentException e) {
      throw new UsageException(bin + ": " + e.getMessage() + ".");
    } catch (InvocationTargetException e) {
      throw new UsageException("The main method of " + bin + " failed: " + e.getCause() + ".");
    } catch (ReflectiveOperationException | LinkageError e) {
      throw new UsageException(
          "Cannot load %s: %s. Rebuild it with the bench's version of maelstrom-core.",
          bin, e.getCause() == null ? e : e.getCause());
    }
  }

  /** Loads a WebAssembly module, or a source that it first compiles to one. */
  static ProgramSource webAssembly(Path bin, NodeOptions node) {
    Builder builder = new Builder(TemporaryFolder.create(), _ -> {});
    Path module = WasmSource.of(bin).map(it -> it.compile(bin, builder)).orElse(bin);
    int megabytes = node.memoryMegabytes();
    Path cache = cacheFolder().resolve("wasm");
    try {
      return WasmProgram.load(module, megabytes, cache, TemporaryFolder.create(), node.keepFiles);
    } catch (IOException e) {
      throw cannotSimulate(bin, e);
    }
  }

  private static Guest.Unsupported cannotSimulate(Path bin, IOException cause) {
    return new Guest.Unsupported(
        "Cannot simulate %s: %s".formatted(bin, cause.getMessage()),
        "It must be an executable, a script with a #! line, a jar, a source file, or WebAssembly. To run it as a process, leave out --simulate.");
  }

  private static TracedProgram trace(Path bin, List<String> arguments, NodeOptions node)
      throws IOException {
    require(
        !isWasm(bin) && WasmSource.of(bin).isEmpty(),
        "--trace needs an executable. Build %s for this machine, or leave out --trace.",
        bin);
    requireRunnable(bin);
    TracedProgram traced = traced(describe(bin), node);
    if (!TracedProgram.isNative(bin)) {
      traced.probe(arguments, _ -> false);
    }
    return traced;
  }

  static TracedProgram traced(Launch launch, NodeOptions node) throws IOException {
    return TracedProgram.load(launch, TemporaryFolder.create(), node.keepFiles, node.preemption);
  }

  private static boolean isWasm(Path bin) {
    return bin.toString().endsWith(".wasm");
  }

  private static String mainClass(Path bin) throws IOException {
    boolean hasClasses = Files.isDirectory(bin) || Jars.isJar(bin);
    return Jars.mainClass(bin)
        .orElseThrow(() ->
            new IOException(hasClasses ? "its manifest names no Main-Class" : "it is not a jar"));
  }
}
