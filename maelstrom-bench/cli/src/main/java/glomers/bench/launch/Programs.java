package glomers.bench.launch;

import static glomers.bench.terminal.UsageException.require;

import glomers.bench.engine.Clock;
import glomers.bench.exchange.UserText;
import glomers.bench.linux.ScriptProbe;
import glomers.bench.linux.TracedProgram;
import glomers.bench.lockstep.LockstepProgram;
import glomers.bench.node.Guest;
import glomers.bench.node.LoadedProgram;
import glomers.bench.node.ProgramFile;
import glomers.bench.node.ProgramSource;
import glomers.bench.run.Plan;
import glomers.bench.run.PlanFile;
import glomers.bench.run.PlanFormatException;
import glomers.bench.run.SeedTest;
import glomers.bench.terminal.UsageException;
import glomers.bench.wasm.WasmProgram;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.zip.ZipException;

/** Validates, starts or loads a node's program. Every problem becomes a {@link UsageException}. */
public final class Programs {

  private Programs() {}

  /** Returns the bench's cache folder, or a temporary folder if the user has no home directory. */
  public static Path cacheFolder() {
    String wanted = System.getenv("XDG_CACHE_HOME");
    Path caches =
        wanted == null || wanted.isBlank()
            ? Path.of(System.getProperty("user.home"), ".cache")
            : Path.of(wanted);
    return caches.startsWith("?") ? TemporaryFolder.create() : caches.resolve("maelstrom-bench");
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
    return SeedTest.of(plan, isSimulated ? load(bin, plan.arguments(), node) : processes(bin));
  }

  /**
   * Returns a program whose nodes run as processes. A Java source file is compiled if necessary.
   */
  public static ProgramSource processes(Path bin) throws IOException {
    requireRunnable(bin);
    return ProgramSource.ofProcesses(
        SourceProgram.isSource(bin)
            ? LauncherLine.command(bin).orElseGet(() -> SourceProgram.compile(bin).command())
            : List.of(bin.toRealPath().toString())); // resolve links, as Maelstrom does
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
        bin
            + " is a source folder. Build it and use the program, or add --simulate to run it as WebAssembly.");
    require(!Files.isDirectory(bin), bin + " is a folder. --bin must be a program.");
    Optional<String> obstacle = ProgramFile.obstacle(bin);
    require(obstacle.isEmpty(), obstacle.orElse(""));
    require(Files.isExecutable(bin), bin + " is not executable. Run: chmod +x " + bin);
  }

  /** Throws a {@link UsageException} unless the file is executable or a Java source file. */
  public static void requireRunnable(Path bin) {
    if (SourceProgram.isSource(bin)) {
      requireExists(bin);
    } else {
      requireExecutable(bin);
    }
  }

  /**
   * Loads a node program for simulation, using the same {@code main} method as a process would. The
   * program shares the bench's {@code maelstrom-core} classes, so that both use the same types.
   *
   * @param bin a jar, a class folder with a manifest, a Java source file, or a WebAssembly module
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
      if (node.trace || TracedProgram.isNative(bin)) {
        return trace(bin, arguments, node);
      }
      if (SourceProgram.isSource(bin)) {
        SourceProgram compiled = SourceProgram.compile(bin);
        return LoadedProgram.load(compiled.classes(), compiled.className(), arguments);
      }
      if (LockstepProgram.isScript(bin)) {
        return script(bin, arguments, node);
      }
      if (WasmSource.of(bin).isPresent() || isWasm(bin)) {
        Path module = WasmSource.of(bin).map(language -> language.compile(bin)).orElse(bin);
        int megabytes = node.memoryMegabytes();
        Path folder = TemporaryFolder.create();
        Path cache = cacheFolder().resolve("wasm");
        return WasmProgram.load(module, megabytes, cache, folder, node.keepFiles);
      }
      loaded.put(bin, LoadedProgram.load(bin, mainClass(bin), arguments));
      return loaded.get(bin);
    } catch (IOException e) {
      throw new Guest.Unsupported(
          "Cannot simulate %s: %s"
              .formatted(bin, e instanceof ZipException ? "it is not a jar" : e.getMessage()),
          "It must be an executable, a script with a #! line, a program built on maelstrom-core, or WebAssembly. To run it as a process, leave out --simulate.");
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

  private static TracedProgram trace(Path bin, List<String> arguments, NodeOptions node)
      throws IOException {
    require(
        !isWasm(bin) && WasmSource.of(bin).isEmpty(),
        "--trace needs an executable. Build %s for this machine, or leave out --trace.",
        bin);
    requireExecutable(bin);
    TracedProgram traced =
        TracedProgram.load(bin, TemporaryFolder.create(), node.keepFiles, node.preemption);
    if (!TracedProgram.isNative(bin)) {
      traced.probe(arguments, _ -> false);
    }
    return traced;
  }

  /**
   * Loads a script. Python and Node.js programs are simulated through their preludes, even if a
   * wrapper script starts them, so that a seed gives the same run on every system. A wrapper that
   * changes files is traced instead, because a prelude cannot protect the user's files from the
   * wrapper.
   */
  private static ProgramSource script(Path bin, List<String> arguments, NodeOptions node)
      throws IOException {
    if (LockstepProgram.namesKnownInterpreter(bin)) {
      return LockstepProgram.start(bin, arguments, TemporaryFolder.create(), node.keepFiles);
    }
    TracedProgram traced;
    try {
      traced = TracedProgram.load(bin, TemporaryFolder.create(), node.keepFiles, node.preemption);
    } catch (Guest.Unsupported noTracing) {
      try {
        return untracedWrapper(bin, arguments, node, "cannot be traced on this system");
      } catch (IOException e) {
        throw noTracing;
      }
    }
    requireExecutable(bin);
    ScriptProbe probe = traced.probe(arguments, LockstepProgram::isKnownInterpreter);
    if (!probe.runsInterpreter()) {
      return traced;
    }
    if (probe.changesFiles()) {
      System.err.println(
          bin
              + " changes files before it starts its interpreter. To protect them, the bench traces it, as with --trace. Seeds and plans from runs without tracing will differ.");
      return traced;
    }
    try {
      return untracedWrapper(
          bin, arguments, node, "starts Python or Node.js, and --trace was not given");
    } catch (IOException e) {
      return traced; // the script prevents the prelude from loading
    }
  }

  /** Warns that a wrapper script will run without tracing, and starts it. */
  private static ProgramSource untracedWrapper(
      Path bin, List<String> arguments, NodeOptions node, String reason) throws IOException {
    System.err.printf(
        "%s %s. Its own commands therefore run as ordinary processes, and can change your files.%n",
        bin, reason);
    return LockstepProgram.start(bin, arguments, TemporaryFolder.create(), node.keepFiles);
  }

  private static boolean isWasm(Path bin) {
    return bin.toString().endsWith(".wasm");
  }

  private static String mainClass(Path bin) throws IOException {
    return Optional.ofNullable(manifest(bin))
        .map(manifest -> manifest.getMainAttributes().getValue("Main-Class"))
        .orElseThrow(() -> new IOException("its manifest names no Main-Class"));
  }

  private static Manifest manifest(Path bin) throws IOException {
    if (Files.isDirectory(bin)) {
      try (InputStream in = Files.newInputStream(bin.resolve(JarFile.MANIFEST_NAME))) {
        return new Manifest(in);
      }
    }
    try (JarFile jar = new JarFile(bin.toFile())) {
      return jar.getManifest();
    }
  }
}
