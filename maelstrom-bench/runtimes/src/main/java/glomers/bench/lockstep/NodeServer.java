package glomers.bench.lockstep;

import glomers.bench.linux.ConfinedProcess;
import glomers.bench.program.Launch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A process that creates a node for each connection: an interpreter that has loaded the prelude and
 * a script, or the supervisor of a Go program. On Linux, Landlock confines it and its nodes to one
 * folder. Thread-safe.
 */
final class NodeServer implements AutoCloseable {

  private static final long MAX_START_NANOS = TimeUnit.MINUTES.toNanos(1);
  private static final int MAX_ASLEEP_SECONDS = 5;

  /** A process that uses less processor time than this per interval is considered idle. */
  private static final long ASLEEP_MILLIS = 50;

  private static final long LOOK_MILLIS = 2;

  /** A socket address has 104 bytes for its path on macOS, and 108 on Linux. */
  private static final int MAX_SOCKET_PATH_BYTES = 100;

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

  /** The process has exited before it listened on its socket. The message is its output. */
  static final class NotListening extends IOException {
    private static final long serialVersionUID = 1L;

    NotListening(String output) {
      super(output);
    }
  }

  private final Path folder;
  private final UnixDomainSocketAddress address;

  /** The control connection. The process exits when it is closed. */
  private final SocketChannel control;

  /**
   * Starts the process.
   *
   * @param arguments the program's arguments
   * @param variables the environment variables to set in addition to those of the bench
   * @param writable the only folder in which the process and its nodes may change files
   * @param folder an empty folder below that one, for the socket and the startup output
   * @param isKnownToStart whether the program has started before, in which case a slow start means
   *     a busy machine rather than a hang
   * @throws IOException if the process exits without connecting; the message includes its output
   */
  NodeServer(
      Launch launch,
      List<String> arguments,
      Map<String, String> variables,
      Path writable,
      Path folder,
      boolean isKnownToStart)
      throws IOException {
    this.folder = folder;
    address = UnixDomainSocketAddress.of(socketPath(folder));
    Process process = start(launch, arguments, variables, writable);
    control = openControlConnection(process, isKnownToStart);
    if (control == null) {
      String words = Files.readString(folder.resolve("output")).strip();
      if (process.exitValue() == UNTESTED_VERSION) {
        throw new NeedsTracing("runs on " + words + ", with which the prelude has not been tested");
      }
      throw new NotListening(words);
    }
  }

  /** Returns the path of the folder's socket, through a short link if it would be too long. */
  private static Path socketPath(Path folder) throws IOException {
    Path socket = folder.resolve("socket");
    if (socket.toString().getBytes(StandardCharsets.UTF_8).length <= MAX_SOCKET_PATH_BYTES) {
      return socket;
    }
    Path link = Path.of("/tmp", "maelstrom-bench-" + UUID.randomUUID());
    Files.createSymbolicLink(link, folder.toAbsolutePath()).toFile().deleteOnExit();
    return link.resolve(socket.getFileName());
  }

  private Process start(
      Launch launch, List<String> nodeArguments, Map<String, String> variables, Path writable)
      throws IOException {
    Path directory = Files.createDirectories(writable.resolve("start"));
    List<String> arguments =
        new ArrayList<>(
            List.of("-c", GATE, "sh", directory.toString(), folder.resolve("output").toString()));
    arguments.addAll(launch.words());
    arguments.addAll(nodeArguments);
    Map<String, String> environment = new HashMap<>(System.getenv());
    environment.putAll(variables);
    environment.put("LOCKSTEP", address.getPath().toString());
    environment.put("TZ", "UTC");
    if (ConfinedProcess.isAvailable()) {
      return ConfinedProcess.start(arguments, environment, writable);
    }
    arguments.addFirst("/bin/sh");
    var builder = new ProcessBuilder(arguments);
    builder.environment().putAll(environment);
    return builder.start();
  }

  /** Opens the control connection. Returns null if the process exits first. */
  private SocketChannel openControlConnection(Process process, boolean isKnownToStart)
      throws IOException {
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
          usedMillis = family(process).mapToLong(NodeServer::usedMillis).sum();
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
      control.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
