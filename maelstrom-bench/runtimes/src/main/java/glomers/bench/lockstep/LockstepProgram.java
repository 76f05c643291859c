package glomers.bench.lockstep;

import glomers.bench.engine.SchedulerVersion;
import glomers.bench.node.Guest;
import glomers.bench.node.NodeFiles;
import glomers.bench.node.ProgramSource;
import glomers.bench.node.ServerNode;
import glomers.bench.node.origin.SourceFiles;
import glomers.bench.program.Launch;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.ref.Cleaner;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * A Python, JavaScript or TypeScript program, simulated on the same interpreter that runs it as a
 * process. Thread-safe.
 *
 * <p>A simulated node differs from a process in these ways:
 *
 * <ul>
 *   <li>The operations of the thread pool of Node.js (file I/O, hashing, compression) take no
 *       virtual time, except for {@code fsync} with {@code --keep-files}. They finish before any
 *       input arrives.
 *   <li>Threads may switch just before {@code with lock:}, which CPython 3.11 does only while
 *       another thread holds that lock.
 *   <li>Python's {@code id()} can return the same value on several nodes.
 *   <li>File timestamps use real time rather than virtual time. So do {@code os.uptime} and {@code
 *       Intl.DateTimeFormat} in Node.js.
 *   <li>C code that opens a file directly bypasses the private copies, and only Landlock keeps it
 *       from changing the host's files.
 *   <li>Python's {@code sqlite3.Connection} constructor cannot open one of the host's files for
 *       writing, but {@code sqlite3.connect} can.
 *   <li>If a Python node changes a file through a symbolic link to one of the host's directories,
 *       the change is visible only through that same path.
 *   <li>If a node deletes one of the host's files, the file reappears after the node is killed,
 *       even with {@code --keep-files}.
 *   <li>After a node has written to one of the host's directories, {@code fs.opendir} and {@code
 *       fs.cp} see only that node's files there.
 *   <li>If a node patches a built-in Node.js module such as {@code fs}, nodes that start later may
 *       see the patch.
 * </ul>
 */
public final class LockstepProgram implements ProgramSource {

  private static final List<String> PRELUDES =
      List.of(
          "python/sitecustomize.py",
          "python/user/lockstep.pth",
          "python/lockstep/__init__.py",
          "python/lockstep/bench.py",
          "python/lockstep/blocked.py",
          "python/lockstep/chance.py",
          "python/lockstep/clock.py",
          "python/lockstep/files.py",
          "python/lockstep/guard.py",
          "python/lockstep/origins.py",
          "python/lockstep/spinning.py",
          "python/lockstep/stacks.py",
          "python/lockstep/threads.py",
          "javascript/lockstep.js",
          "javascript/life.js",
          "javascript/bench.js",
          "javascript/chance.js",
          "javascript/clock.js",
          "javascript/deliver.js",
          "javascript/files.js",
          "javascript/jobs.js",
          "javascript/origins.js",
          "javascript/own.js",
          "javascript/pool.js",
          "javascript/preload.js",
          "javascript/stacks.js",
          "javascript/streams.js",
          "javascript/version.js");

  /**
   * Matches the options with which Python ignores the prelude, and those with which Node.js loads
   * modules on a thread that the prelude does not control.
   */
  private static final Pattern UNSUPPORTED_OPTION =
      Pattern.compile("-[a-zA-Z]*[IES][a-zA-Z]*|--(import|(experimental-)?loader)(=.*)?");

  /**
   * The number of distinct hash seeds. Real Python processes each pick a random seed for string
   * hashes, so simulated nodes must not all share one seed either.
   */
  private static final int SALTS = 5;

  private static final long SCHEDULER_VERSION = SchedulerVersion.NON_BLOCKING_STDIN;
  private static final int FIRST_PROCESS = 100;
  private static final int NEWEST_PYTHON_MINOR = 20;

  private static final Cleaner CLEANER = Cleaner.create();
  private static final AtomicInteger STARTED = new AtomicInteger();

  /**
   * How an interpreter was started.
   *
   * @param salt the seed for Python's string hashes
   */
  private record Start(List<String> arguments, int salt) {}

  private final Launch launch;
  private final Path folder;
  private final boolean keepsFiles;
  private final long loadedMillis = System.currentTimeMillis();

  private final Map<Start, NodeServer> interpreters = new ConcurrentHashMap<>();

  /** A copy of this program with separate interpreter processes; null until it is needed. */
  private LockstepProgram twin;

  private volatile boolean hasStarted;

  private LockstepProgram(Launch launch, Path folder, boolean keepsFiles) {
    this.launch = launch;
    this.folder = folder;
    this.keepsFiles = keepsFiles;
    Map<?, NodeServer> started = interpreters;
    CLEANER.register(this, () -> started.values().forEach(NodeServer::close));
  }

  /**
   * Returns whether a command starts Python or Node.js directly, in a way that a prelude supports.
   */
  public static boolean supports(Launch launch) {
    return isKnownInterpreter(Path.of(launch.executableName()))
        && launch.command().stream().noneMatch(UNSUPPORTED_OPTION.asMatchPredicate());
  }

  /** Returns whether the bench has a prelude for an interpreter executable. */
  public static boolean isKnownInterpreter(Path executable) {
    return executable.toString().matches("(.*/)?(python[\\d.]*t?|pypy[\\d.]*|node|nodejs)");
  }

  /**
   * Starts a program.
   *
   * @param folder an empty folder, which is deleted on exit
   * @param keepsFiles whether a node's files survive a kill
   * @throws NeedsTracing if the interpreter is untested, or the node needs a child process
   * @throws IOException if the program cannot be started
   */
  public static LockstepProgram start(
      Launch launch, List<String> arguments, Path folder, boolean keepsFiles) throws IOException {
    for (String name : PRELUDES) {
      Path copy = folder.resolve(name);
      Files.createDirectories(copy.getParent());
      try (InputStream in = LockstepProgram.class.getResourceAsStream(name)) {
        Files.copy(in, copy);
      }
    }
    for (int minor = 8; minor <= NEWEST_PYTHON_MINOR; minor++) {
      Path version = Files.createDirectories(folder.resolve("python/lib/python3." + minor));
      Files.createSymbolicLink(version.resolve("site-packages"), Path.of("../../user"));
    }
    try {
      // The Python prelude compares this folder with working directories, which contain no links.
      var started = new LockstepProgram(launch, folder.toRealPath(), keepsFiles);
      if (started.interpreter(arguments, 0).needsChildProcess()) {
        throw new NeedsTracing("starts another process");
      }
      return started;
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  @Override
  public OptionalLong schedulerVersion() {
    return OptionalLong.of(SCHEDULER_VERSION);
  }

  /** Returns the interpreter for a node. Nodes with adjacent numbers get different hash seeds. */
  private NodeServer interpreter(List<String> arguments, int number) {
    int salt = launch.executableName().startsWith("node") ? 0 : number % SALTS;
    return interpreters.computeIfAbsent(
        new Start(arguments, salt),
        _ -> {
          try {
            Path own = Files.createDirectory(folder.resolve("" + STARTED.incrementAndGet()));
            var interpreter =
                new NodeServer(
                    withoutPythonPath(), arguments, variables(salt, own), folder, own, hasStarted);
            hasStarted = true;
            return interpreter;
          } catch (NodeServer.NotListening e) {
            throw new UncheckedIOException(
                new IOException(
                    "it starts neither Python nor Node.js, or replaces PYTHONPATH or NODE_OPTIONS"
                        + (e.getMessage().isEmpty() ? "" : ". Its output: " + e.getMessage())));
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
  }

  /** Returns the environment variables that make an interpreter load the prelude first. */
  private Map<String, String> variables(int salt, Path own) {
    Map<String, String> variables = new HashMap<>();
    variables.put(
        "PYTHONPATH",
        folder.resolve("python") + inherited("PYTHONPATH").map(":"::concat).orElse(""));
    variables.put("LOCKSTEP_USERBASE", inherited("PYTHONUSERBASE").orElse(""));
    variables.put("PYTHONUSERBASE", folder.resolve("python").toString());
    String prelude = "--require=\"" + folder.resolve("javascript/lockstep.js") + "\"";
    variables.put(
        "NODE_OPTIONS", inherited("NODE_OPTIONS").map(old -> old + " " + prelude).orElse(prelude));
    variables.put("PYTHONHASHSEED", "" + salt);
    variables.put("UV_THREADPOOL_SIZE", "1");
    variables.put("PYTHONDONTWRITEBYTECODE", "1");
    if (!supports(launch)) {
      // Shells and package managers need temporary files, and may not write them anywhere else.
      variables.put("TMPDIR", own.toString());
    }
    return variables;
  }

  /** Returns the launch without its {@code PYTHONPATH}, which must follow that of the prelude. */
  private Launch withoutPythonPath() {
    Map<String, String> environment = new HashMap<>(launch.environment());
    environment.remove("PYTHONPATH");
    return new Launch(launch.file(), launch.command(), launch.directory(), environment);
  }

  private Optional<String> inherited(String variable) {
    return Optional.ofNullable(
        launch.environment().getOrDefault(variable, System.getenv(variable)));
  }

  private static LockstepGuest.Machine machineOf(long schedulerVersion) {
    return new LockstepGuest.Machine(
        PollingBackoff.Mode.of(schedulerVersion),
        0,
        false,
        schedulerVersion >= SchedulerVersion.NON_BLOCKING_STDIN);
  }

  /** Starts the nodes of one run, with consecutive process IDs as on a single machine. */
  private final class Run implements ProgramSource {
    private int started;
    private int firstSalt;
    private LockstepGuest.Machine machine = machineOf(SCHEDULER_VERSION);

    @Override
    public ServerNode.Factory nodes(int count, List<String> arguments) {
      ServerNode.Factory nodes = ProgramSource.super.nodes(count, arguments);
      return (output, chance, decisions) -> {
        machine = machineOf(decisions.schedulerVersion(SCHEDULER_VERSION));
        return nodes.create(output, chance, decisions);
      };
    }

    @Override
    public Function<Guest.World, Guest> starter(List<String> arguments) {
      var files = new NodeFiles(folder, keepsFiles);
      return world -> {
        if (started == 0) {
          firstSalt = (int) (world.nanoTime() % SALTS); // varies by seed without using the RNG
        }
        try {
          NodeServer interpreter = interpreter(arguments, firstSalt + started);
          return new LockstepGuest(
              interpreter, launch.file(), files, FIRST_PROCESS + started++, machine, world);
        } catch (UncheckedIOException e) {
          throw new Guest.Breakdown("could not be started (" + e.getCause().getMessage() + ")");
        }
      };
    }
  }

  @Override
  public Function<Guest.World, Guest> starter(List<String> arguments) {
    return new Run().starter(arguments);
  }

  @Override
  public ServerNode.Factory nodes(int count, List<String> arguments) {
    return new Run().nodes(count, arguments);
  }

  /**
   * Returns a copy that uses new interpreter processes. Comparing their runs reveals any dependence
   * on memory addresses.
   */
  @Override
  public synchronized ProgramSource withFreshClasses() {
    if (twin == null) {
      twin = new LockstepProgram(launch, folder, keepsFiles);
      twin.hasStarted = hasStarted;
    }
    return twin;
  }

  @Override
  public boolean recordsOrigins() {
    return true;
  }

  @Override
  public List<String> sourceLines(String file) {
    return SourceFiles.read(file, loadedMillis);
  }
}
