package glomers.bench.linux;

import glomers.bench.flag.Flags;
import glomers.bench.node.Guest;
import glomers.bench.node.NodeFiles;
import glomers.bench.node.ProgramSource;
import glomers.bench.node.ServerNode;
import glomers.bench.options.TestOptions;
import glomers.bench.program.Launch;
import glomers.bench.run.RunSpec;
import glomers.bench.text.PlainText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A Linux executable or script whose nodes are simulated by tracing them. Thread-safe.
 *
 * <p>A traced node differs from an ordinary process in these ways:
 *
 * <ul>
 *   <li>Computation takes almost no virtual time, and a sleep longer than 10 µs lasts at least 0.5
 *       ms. Clocks, {@code timerfd}, {@code timer_create}, {@code alarm} and {@code setitimer} use
 *       virtual time.
 *   <li>A polling thread is paused for up to 2 ms at a time.
 *   <li>Most of {@code /proc}, {@code /sys} and {@code /dev} is hidden.
 *   <li>System calls that are newer than Linux 5.0 and unknown to the bench fail with {@code
 *       ENOSYS}, as on an older kernel.
 *   <li>The node does not inherit terminal and login variables, such as {@code PWD}, {@code TERM}
 *       and {@code SSH_*}, so they do not affect a seed.
 * </ul>
 *
 * <p>On arm64, a program that reads the counter register {@code cntvct_el0} is reproducible only
 * from Linux 6.12 on. Go does not read that register.
 *
 * <p>Tracing requires {@code ptrace}, {@code seccomp}, {@code memfd_create} and {@code /proc}.
 * Docker denies two optional system calls. Without {@code pidfd_getfd}, the simulation is slower.
 * Without {@code personality}, memory addresses stay randomized.
 */
public final class TracedProgram implements ProgramSource {

  /** Advice to show on systems where tracing does not work. */
  static final String ALTERNATIVES =
      "Without tracing, you can simulate a Go package, or a Cargo project without threads as"
          + " WebAssembly (give its directory as --bin), or run the program as processes (leave out"
          + " --simulate).";

  private static final String SHELL = "/bin/sh";

  private final Launch launch;
  private final Path folder;
  private final boolean keepsFiles;
  private final PreemptionPolicy policy;
  private final Map<Path, Executable> executables = new ConcurrentHashMap<>();

  private TracedProgram(Launch launch, Path folder, boolean keepsFiles, PreemptionPolicy policy) {
    this.policy = policy;
    this.launch = launch;
    this.folder = folder;
    this.keepsFiles = keepsFiles;
  }

  /** Returns whether a file is a native program of any system: ELF, Mach-O or PE. */
  public static boolean isNative(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] start = in.readNBytes(Integer.BYTES);
      int magic =
          start.length < Integer.BYTES
              ? 0
              : ByteBuffer.wrap(start).order(ByteOrder.LITTLE_ENDIAN).getInt();
      return magic == ElfFile.MAGIC
          || magic == 0xfeed_facf
          || magic == 0xbeba_feca
          || (magic & 0xffff) == 0x5a4d;
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Checks that this machine can trace programs, and returns the program.
   *
   * @param folder an empty directory for the files of nodes
   * @param keepsFiles whether a node that was killed finds its files again
   * @throws Guest.Unsupported if the machine cannot trace programs
   */
  public static TracedProgram load(
      Launch launch, Path folder, boolean keepsFiles, PreemptionPolicy policy) throws IOException {
    requireTracing(folder);
    return new TracedProgram(launch, folder.toRealPath(), keepsFiles, policy);
  }

  /**
   * Traces a shell, to check that this machine can trace programs.
   *
   * @param folder a directory for the shell's files
   * @throws Guest.Unsupported if the machine cannot trace programs
   */
  public static void requireTracing(Path folder) throws IOException {
    requireSupportedSystem(System.getProperty("os.name"), System.getProperty("os.arch"));
    new TracedProgram(Launch.of(Path.of(SHELL)), folder.toRealPath(), false, PreemptionPolicy.NEVER)
        .probe(List.of("-c", ":"), _ -> false);
  }

  /** Returns whether this is a system on which programs can be traced. */
  public static boolean isSupported() {
    return isSupported(System.getProperty("os.name"), System.getProperty("os.arch"));
  }

  private static boolean isSupported(String system, String processor) {
    return system.equals("Linux") && List.of("amd64", "x86_64", "aarch64").contains(processor);
  }

  static void requireSupportedSystem(String system, String processor) {
    if (!isSupported(system, processor)) {
      String linux =
          system.startsWith("Windows")
              ? "Run the bench in WSL2. "
              : system.startsWith("Mac")
                  ? "The bench's dev container provides Linux; see docs/native.md. "
                  : "";
      throw new Guest.Unsupported(
          PlainText.format(
              "Simulating this program needs Linux on x86-64 or arm64, and this is %s on %s",
              system, processor),
          linux + ALTERNATIVES);
    }
  }

  /**
   * Starts one node of a script, and reports what it does until it has replied to {@code init}.
   *
   * @param isInterpreter recognizes the executables that can also be simulated without tracing
   * @throws Guest.Unsupported if the node makes an unsupported call
   */
  public ScriptProbe probe(List<String> arguments, Predicate<Path> isInterpreter) {
    ScriptProbe probe = new ScriptProbe(isInterpreter);
    TestOptions options = Flags.with(TestOptions.defaults("echo", 1), Map.of("--time-limit", 1));
    new RunSpec(options, cluster(arguments, probe::beforeTurn), arguments).run(probe);
    return probe;
  }

  private Executable executable(Path path) {
    // Do not cache files that a node has written, because they differ between runs.
    return path.startsWith(folder)
        ? Executable.read(path)
        : executables.computeIfAbsent(path, Executable::read);
  }

  @Override
  public Optional<String> diagnostic() {
    List<String> notices = new ArrayList<>();
    if (!Launcher.canFixAddresses(Kernel.ofThread())) {
      notices.add(
          "This system does not let the bench turn off address randomization (in Docker, add --security-opt"
              + " seccomp=unconfined). Runs are still reproducible unless the program's behavior depends on addresses.");
    }
    executable(
        launch.file()); // for a script, the probe has already read the programs that it starts
    boolean isJvm = executables.keySet().stream().anyMatch(path -> path.endsWith("bin/java"));
    if (policy != PreemptionPolicy.NEVER && isJvm) {
      notices.add("The bench preempts a JVM's threads only at system calls, so it may miss races.");
    } else if (policy != PreemptionPolicy.NEVER
        && executables.values().stream().allMatch(each -> each.lines().isEmpty())) {
      notices.add(
          PlainText.format(
                  "No source lines were found in %s, so the bench preempts threads only at system calls, and may miss races.",
                  launch.file().getFileName())
              + " If it is written in C, C++ or Rust, build it with debug information and without remapped paths.");
    }
    return notices.isEmpty() ? Optional.empty() : Optional.of(String.join("\n", notices));
  }

  @Override
  public boolean isCostlyToSimulate() {
    return true;
  }

  @Override
  public Optional<String> uncontrolledInputs() {
    return Optional.of(
        "The program uses something that the bench does not control, such as the RDRAND instruction,"
            + " file timestamps, or random addresses. "
            + Guest.Unsupported.USE_PROCESSES);
  }

  @Override
  public Function<Guest.World, Guest> starter(List<String> arguments) {
    return cluster(arguments, _ -> {}).starter(arguments);
  }

  @Override
  public ServerNode.Factory nodes(int count, List<String> arguments) {
    ServerNode.Factory nodes = cluster(arguments, _ -> {}).nodes(count, arguments);
    return (output, chance, decisions) -> {
      output.setProgram(launch.file());
      return nodes.create(output, chance, decisions);
    };
  }

  private TracedCluster cluster(List<String> arguments, Consumer<TracedNode> beforeTurn) {
    List<String> command = Stream.concat(launch.words().stream(), arguments.stream()).toList();
    return new TracedCluster(
        command, policy, this::executable, () -> new NodeFiles(folder, keepsFiles), beforeTurn);
  }
}
