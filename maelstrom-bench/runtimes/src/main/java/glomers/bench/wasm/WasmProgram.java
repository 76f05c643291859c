package glomers.bench.wasm;

import com.sun.management.HotSpotDiagnosticMXBean;
import glomers.bench.node.Guest;
import glomers.bench.node.NodeFiles;
import glomers.bench.node.ProgramSource;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A node program compiled to WebAssembly with WASI preview 1, loaded for simulation. Its node
 * instances share only the compiled code. Thread-safe.
 *
 * <p>Computation takes no virtual time, and each clock read advances the clock by at least one
 * microsecond. A Go node uses about 17 MB at startup. It can import {@code os/signal}, but never
 * receives a signal. WASI has no process IDs, so Go's {@code os.Getpid()} returns the same value on
 * every node.
 */
public final class WasmProgram implements ProgramSource {

  /** The default memory limit of a node, in megabytes. */
  public static final int DEFAULT_MEMORY_MEGABYTES = 64;

  /** The largest memory that a signed 32-bit address can cover, in megabytes. */
  public static final int MAX_MEMORY_MEGABYTES = 2_047;

  private final String name;
  private final CompiledModule module;
  private final Path folder;
  private final boolean keepsFiles;

  private WasmProgram(String name, CompiledModule module, Path folder, boolean keepsFiles) {
    this.name = name;
    this.module = module;
    this.folder = folder;
    this.keepsFiles = keepsFiles;
  }

  /**
   * Loads a program, and compiles it unless it is cached.
   *
   * @param cache the folder for compiled modules
   * @param folder an empty folder for the nodes' files
   * @param keepsFiles whether a node's files survive a kill
   * @throws IllegalArgumentException if the file is not a runnable WASI program
   */
  public static WasmProgram load(
      Path file, int memoryMegabytes, Path cache, Path folder, boolean keepsFiles)
      throws IOException {
    byte[] bytes = GoSignals.removeWaiting(Files.readAllBytes(file));
    var module = CompiledModule.of(bytes, memoryMegabytes, new ClassCache(cache, bytes));
    // A node cannot create files below a path that contains a link, such as /var on macOS.
    return new WasmProgram(file.getFileName().toString(), module, folder.toRealPath(), keepsFiles);
  }

  @Override
  public Optional<String> diagnostic() {
    return leavesHugeMethodsToTheInterpreter()
        ? Optional.of(
            "For faster simulations, start the bench as ./maelstrom-bench.jar, or pass the JVM option"
                + " -XX:-DontCompileHugeMethods.")
        : Optional.empty();
  }

  private static boolean leavesHugeMethodsToTheInterpreter() {
    try {
      var diagnostics = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
      return Boolean.parseBoolean(diagnostics.getVMOption("DontCompileHugeMethods").getValue());
    } catch (IllegalArgumentException e) {
      return false; // an unknown JVM
    }
  }

  @Override
  public Function<Guest.World, Guest> starter(List<String> arguments) {
    List<String> commandLine = Stream.concat(Stream.of(name), arguments.stream()).toList();
    var files = new NodeFiles(folder, keepsFiles);
    return world -> new WasmGuest(module, commandLine, files, world);
  }
}
