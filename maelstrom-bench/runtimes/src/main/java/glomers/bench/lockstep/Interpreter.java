package glomers.bench.lockstep;

import glomers.bench.linux.ConfinedProcess;
import glomers.bench.program.Launch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * An interpreter process that has loaded a program, and creates a node for each connection. It is
 * started with the program's normal command, plus environment variables that make it load the
 * prelude first. On Linux, Landlock confines it to the folder of the preludes. Thread-safe.
 */
final class Interpreter implements AutoCloseable {

  private static final long MAX_START_NANOS = TimeUnit.MINUTES.toNanos(1);
  private static final int MAX_ASLEEP_SECONDS = 5;

  /** A process that uses less processor time than this per interval is considered idle. */
  private static final long ASLEEP_MILLIS = 50;

  private static final long LOOK_MILLIS = 2;

  /** The exit status of a prelude in an untested interpreter, whose version it has printed. */
  private static final int UNTESTED_VERSION = 78;

  /**
   * A shell script that takes a directory, an output file and a command. It disables address
   * randomization on Linux, because some programs order objects by address.
   */
  private static final String GATE =
      """
      cd "$1" && exec < /dev/null > "$2" 2>&1 && shift 2 || exit
      setarch -R true 2> /dev/null && exec setarch -R "$@"
      exec "$@"
      """;

  private final Path folder;
  private final UnixDomainSocketAddress address;

  /** The control connection. The process exits when it is closed. */
  private final SocketChannel bond;

  /**
   * How to start a program.
   *
   * @param arguments the program's arguments
   * @param salt the seed for Python's string hashes
   */
  record Start(List<String> arguments, int salt) {}

  /**
   * Starts an interpreter.
   *
   * @param preludes the folder that contains the preludes
   * @param folder an empty folder for the socket and the interpreter's startup output
   * @param isKnownToStart whether the program has started before, in which case a slow start means
   *     a busy machine rather than a hang
   * @throws IOException if the process exits without connecting; the message includes its output
   */
  Interpreter(Launch launch, Start start, Path preludes, Path folder, boolean isKnownToStart)
      throws IOException {
    this.folder = folder;
    address = UnixDomainSocketAddress.of(folder.resolve("socket"));
    Process process = start(launch, start, preludes);
    bond = bond(process, isKnownToStart);
    if (bond == null) {
      String words = Files.readString(folder.resolve("output")).strip();
      if (process.exitValue() == UNTESTED_VERSION) {
        throw new NeedsTracing("runs on " + words + ", with which the prelude has not been tested");
      }
      throw new IOException(
          "it starts neither Python nor Node.js, or replaces PYTHONPATH or NODE_OPTIONS"
              + (words.isEmpty() ? "" : ". Its output: " + words));
    }
  }

  private Process start(Launch launch, Start start, Path preludes) throws IOException {
    Path directory = Files.createDirectories(preludes.resolve("start"));
    List<String> arguments =
        new ArrayList<>(
            List.of("-c", GATE, "sh", directory.toString(), folder.resolve("output").toString()));
    arguments.addAll(launch.words());
    arguments.addAll(start.arguments);
    Map<String, String> environment = environment(start, preludes);
    if (!LockstepProgram.supports(launch)) {
      // Shells and package managers need temporary files, and may not write them anywhere else.
      environment.put("TMPDIR", folder.toString());
    }
    if (ConfinedProcess.isAvailable()) {
      return ConfinedProcess.start(arguments, environment, preludes);
    }
    arguments.addFirst("/bin/sh");
    var builder = new ProcessBuilder(arguments);
    builder.environment().putAll(environment);
    return builder.start();
  }

  private Map<String, String> environment(Start start, Path preludes) {
    Map<String, String> environment = new HashMap<>(System.getenv());
    environment.put("LOCKSTEP", address.getPath().toString());
    environment.merge(
        "PYTHONPATH", preludes.resolve("python").toString(), (old, own) -> own + ":" + old);
    environment.put("LOCKSTEP_USERBASE", environment.getOrDefault("PYTHONUSERBASE", ""));
    environment.put("PYTHONUSERBASE", preludes.resolve("python").toString());
    environment.merge(
        "NODE_OPTIONS",
        "--require=\"" + preludes.resolve("javascript/lockstep.js") + "\"",
        (old, own) -> old + " " + own);
    environment.put("PYTHONHASHSEED", "" + start.salt);
    environment.put("UV_THREADPOOL_SIZE", "1");
    environment.put("PYTHONDONTWRITEBYTECODE", "1");
    environment.put("TZ", "UTC");
    return environment;
  }

  /** Opens the control connection. Returns null if the process exits first. */
  private SocketChannel bond(Process process, boolean isKnownToStart) throws IOException {
    long begin = System.nanoTime();
    long awake = begin;
    long usedMillis = -ASLEEP_MILLIS; // so that the first check passes
    try {
      while (!process.waitFor(LOOK_MILLIS, TimeUnit.MILLISECONDS)) {
        try {
          return connect();
        } catch (IOException e) {
          // The prelude is not listening yet.
        }
        if (System.nanoTime() - awake > TimeUnit.SECONDS.toNanos(MAX_ASLEEP_SECONDS)) {
          long before = usedMillis;
          usedMillis = family(process).mapToLong(Interpreter::usedMillis).sum();
          awake = System.nanoTime();
          boolean isAsleep = !isKnownToStart && Math.abs(usedMillis - before) < ASLEEP_MILLIS;
          if (isAsleep || awake - begin > MAX_START_NANOS) {
            family(process).forEach(ProcessHandle::destroyForcibly);
            throw new IOException("it blocks during startup on something outside the simulation");
          }
        }
      }
      return null;
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
      throw new IOException("its startup was interrupted", e);
    }
  }

  private static Stream<ProcessHandle> family(Process process) {
    return Stream.concat(process.descendants(), Stream.of(process.toHandle()));
  }

  private static long usedMillis(ProcessHandle process) {
    return process.info().totalCpuDuration().orElse(Duration.ZERO).toMillis();
  }

  /** Starts an incarnation of a node, which lasts until the connection is closed. */
  SocketChannel connect() throws IOException {
    return SocketChannel.open(address);
  }

  /** Returns whether a node cannot start up without starting another process. */
  boolean needsChildProcess() throws IOException {
    try (SocketChannel socket = connect()) {
      return LockstepGuest.endsForWantOfProcess(socket, folder.resolve("files"));
    }
  }

  @Override
  public void close() {
    try {
      bond.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
