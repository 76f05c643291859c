package glomers.bench.lockstep;

import glomers.bench.engine.SchedulerVersion;
import glomers.bench.linux.PreemptionPolicy;
import glomers.bench.node.Guest;
import glomers.bench.node.NodeFiles;
import glomers.bench.node.ProgramSource;
import glomers.bench.node.RaceDetector;
import glomers.bench.node.ServerNode;
import glomers.bench.node.log.DataRace;
import glomers.bench.node.log.RaceFinder;
import glomers.bench.node.origin.SourceFiles;
import glomers.bench.plan.Plan;
import glomers.bench.program.Launch;
import glomers.bench.text.PlainText;
import java.io.IOException;
import java.lang.ref.Cleaner;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A Go program that has been built with the {@link GoOverlay}. Thread-safe.
 *
 * <p>A node differs from an ordinary process in these ways:
 *
 * <ul>
 *   <li>Each clock reading takes 1 µs, and a sleep above zero lasts at least 0.5 ms. A busy loop is
 *       paused for 2 ms at a time.
 *   <li>The data of {@code /dev/urandom} derives from the seed. The order of a map whose keys are
 *       pointers does not: it depends on the memory layout, which an unrelated edit, the node's
 *       files or its environment can change.
 *   <li>The working directory, {@code /tmp/maelstrom-node}, starts empty. The node changes only
 *       private copies of files. Once it has changed a directory, a listing shows only its own
 *       files. The bench does not see a write or a sync through {@code golang.org/x/sys/unix}.
 *   <li>All nodes see the same two simulated network interfaces.
 *   <li>The node can call {@code signal.Notify}, but it never receives a signal.
 * </ul>
 */
public final class LockstepGoProgram implements ProgramSource {

  private static final int FIRST_PROCESS = 100;

  /**
   * Makes one thread run all goroutines, and leaves garbage collection to the overlay, except in a
   * turn that exhausts the memory limit.
   */
  private static final Map<String, String> ENVIRONMENT =
      Map.of("GOMAXPROCS", "1", "GOGC", "off", "GOMEMLIMIT", "2GiB");

  private static final Cleaner CLEANER = Cleaner.create();

  private final GoBuild build;
  private final Launch launch;
  private final Path folder;
  private final boolean keepsFiles;
  private final long loadedMillis = System.currentTimeMillis();
  private final PreemptionPolicy policy;
  private final AtomicInteger started = new AtomicInteger();
  private final Map<List<String>, NodeServer> supervisors = new ConcurrentHashMap<>();

  /**
   * Creates the program. Its supervisor starts with the first node.
   *
   * @param folder an empty folder, which is deleted on exit
   * @param keepsFiles whether a node's files survive a kill
   */
  public LockstepGoProgram(
      GoBuild build, Path folder, boolean keepsFiles, PreemptionPolicy policy) {
    this.build = build;
    this.launch = build.supervisor();
    this.folder = folder;
    this.keepsFiles = keepsFiles;
    this.policy = policy;
    Map<?, NodeServer> running = supervisors;
    CLEANER.register(this, () -> running.values().forEach(NodeServer::close));
  }

  /** Returns whether a plan was recorded with this runtime. */
  public static boolean hasRecorded(Plan plan) {
    return plan.hasSchedulerVersion(SchedulerVersion.GO_INTERFACES)
        || plan.hasSchedulerVersion(SchedulerVersion.GO_IN_LOCKSTEP);
  }

  @Override
  public OptionalLong schedulerVersion() {
    return OptionalLong.of(SchedulerVersion.GO_INTERFACES);
  }

  private NodeServer supervisor(List<String> arguments) {
    return supervisors.computeIfAbsent(
        arguments,
        _ -> {
          try {
            Path own = Files.createDirectory(folder.resolve("" + started.incrementAndGet()));
            return new NodeServer(launch, arguments, ENVIRONMENT, folder, own, true);
          } catch (IOException e) {
            throw new Guest.Unsupported(
                PlainText.format("Cannot start the nodes of %s: %s", launch.file(), e.getMessage()),
                Guest.Unsupported.ALTERNATIVES);
          }
        });
  }

  /** Starts the nodes of one run, with consecutive process IDs as on a single machine. */
  private final class Run implements ProgramSource {
    private int nextProcess = FIRST_PROCESS;
    private double preemptionShare;
    private boolean hasInterfaces = true;

    @Override
    public ServerNode.Factory nodes(int count, List<String> arguments) {
      ServerNode.Factory nodes = ProgramSource.super.nodes(count, arguments);
      return (output, chance, decisions) -> {
        preemptionShare = policy.sharePerNode(chance.seed(), count);
        hasInterfaces = decisions.schedulerVersion() != SchedulerVersion.GO_IN_LOCKSTEP;
        return nodes.create(output, chance, decisions);
      };
    }

    @Override
    public Function<Guest.World, Guest> starter(List<String> arguments) {
      var files = new NodeFiles(folder, keepsFiles);
      var starts = new AtomicInteger();
      return world -> {
        // As under tracing, later incarnations sample fewer preemption points.
        var machine =
            new LockstepGuest.Machine(
                PollingBackoff.Mode.NONE,
                preemptionShare / starts.incrementAndGet(),
                hasInterfaces,
                true);
        return new LockstepGuest(
            supervisor(arguments), launch.file(), files, nextProcess++, machine, world);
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

  @Override
  public boolean isCostlyToSimulate() {
    return true;
  }

  @Override
  public Optional<String> uncontrolledInputs() {
    return Optional.of(
        "The program uses something that the bench does not control, such as file timestamps,"
            + " memory addresses or its own memory statistics. "
            + Guest.Unsupported.ALTERNATIVES);
  }

  @Override
  public boolean recordsOrigins() {
    return true;
  }

  @Override
  public List<String> sourceLines(String file) {
    return SourceFiles.read(file, loadedMillis);
  }

  @Override
  public Optional<RaceDetector> raceDetector() {
    return Optional.of(this::detectRaces);
  }

  /**
   * Collects the reports in files, because the detector bypasses the simulated STDERR. Preemptions
   * make handlers overlap.
   */
  private List<DataRace> detectRaces(Function<ProgramSource, List<DataRace>> run) {
    Launch built = build.withRaceDetector().get();
    try {
      Path own = Files.createDirectory(folder.resolve("" + started.incrementAndGet()));
      Path reports = Files.createDirectory(own.resolve("races"));
      Map<String, String> options =
          Map.of("GORACE", "atexit_sleep_ms=0 log_path=\"" + reports.resolve("node") + "\"");
      var reporting = new Launch(built.file(), built.command(), built.directory(), options);
      var program =
          new LockstepGoProgram(
              new GoBuild(reporting, () -> built, Optional.empty()),
              own,
              keepsFiles,
              PreemptionPolicy.ALWAYS);
      try {
        run.apply(program);
      } finally {
        program.supervisors.values().forEach(NodeServer::close);
      }
      var finder = new RaceFinder();
      try (Stream<Path> files = Files.list(reports)) {
        for (Path file : files.toList()) {
          Files.readAllLines(file).forEach(finder::look);
        }
      }
      return DataRace.distinct(finder.races());
    } catch (IOException e) {
      throw new Guest.Unsupported("cannot read the detector's reports: " + e.getMessage());
    }
  }
}
