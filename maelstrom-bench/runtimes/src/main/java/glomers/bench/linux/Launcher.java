package glomers.bench.linux;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import glomers.bench.node.Guest;
import glomers.bench.text.PlainText;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.regex.Pattern;

/**
 * Starts a node's first process, and attaches the calling thread to it as its tracer.
 *
 * <p>{@link Landlock} restrictions cannot be lifted, so each node is spawned from a dedicated
 * thread, which restricts itself first. That thread must live as long as the node, because the node
 * can open the bench's descriptors in {@code /proc} only through a thread that has the same
 * restrictions.
 */
final class Launcher {

  /**
   * A shell script that signals that it has started, waits for the bench to attach, and then
   * executes the program. It is needed because {@code posix_spawn} cannot request tracing, and the
   * JVM cannot fork.
   */
  private static final String GATE = "echo; read _ && unset PWD OLDPWD && exec \"$0\" \"$@\"";

  /**
   * PTRACE_O_TRACESYSGOOD, TRACEFORK, TRACEVFORK, TRACECLONE, TRACEEXEC, TRACEEXIT, TRACESECCOMP.
   */
  private static final int TRACE_EVENTS = 0xdf;

  /**
   * PTRACE_O_EXITKILL: the kernel kills all traced processes when the bench ends, even by a crash.
   */
  private static final int KILL_ON_EXIT = 1 << 20;

  /**
   * POSIX_SPAWN_SETPGROUP, SETSIGDEF and SETSIGMASK. The node gets its own process group, so that
   * Ctrl-C reaches only the bench.
   */
  private static final int OWN_GROUP_AND_DEFAULT_SIGNALS = 2 | 4 | 8;

  private static final int ADDR_NO_RANDOMIZE = 0x4_0000;
  private static final long QUERY_PERSONALITY = 0xffff_ffffL;
  private static final int OPAQUE_STRUCT_BYTES = 512;

  /**
   * Matches the environment variables that differ between terminals, logins or CI jobs. Nodes do
   * not inherit them, because even the size of the environment can change a run, which would make
   * seeds irreproducible in another terminal.
   */
  private static final Pattern SESSION_VARIABLES =
      Pattern.compile(
          "_|PWD|OLDPWD|SHLVL|TMPDIR|COLUMNS|LINES|COLORTERM|LS_COLORS|DISPLAY|WINDOWID|STY|MFLAGS|INVOCATION_ID"
              + "|JOURNAL_STREAM|SESSION_MANAGER|XAUTHORITY|WSL_INTEROP|(TERM|TMUX|MAKE).*"
              + "|(SSH|XDG_SESSION|DBUS|GNOME|KONSOLE|KITTY|ALACRITTY|WEZTERM|VTE|WAYLAND|VSCODE|WT|SYSTEMD|GITHUB|RUNNER|ACTIONS)_.*");

  private static final Map<String, String> ENVIRONMENT = environment();

  private final Kernel kernel;
  private final CompletableFuture<Void> closed = new CompletableFuture<>();

  /** The directory of the restricted thread in {@code /proc}. */
  private String threadDirectory;

  Launcher(Kernel kernel) {
    this.kernel = kernel;
  }

  private static Map<String, String> environment() {
    Map<String, String> variables = new TreeMap<>(System.getenv());
    variables.keySet().removeIf(SESSION_VARIABLES.asMatchPredicate());
    variables.put("PYTHONDONTWRITEBYTECODE", "1"); // the cache would not survive anyway
    variables.put("DOTNET_EnableDiagnostics", "0"); // .NET would listen on a socket for debuggers
    return variables;
  }

  /** Returns whether the system allows disabling address space randomization. */
  static boolean canFixAddresses(Kernel kernel) {
    long personality = kernel.call(Syscall.PERSONALITY, QUERY_PERSONALITY, 0, 0);
    boolean isAllowed =
        kernel.call(Syscall.PERSONALITY, personality | ADDR_NO_RANDOMIZE, 0, 0) >= 0;
    kernel.call(Syscall.PERSONALITY, personality, 0, 0);
    return isAllowed;
  }

  /**
   * Returns the ID of a traced process that is about to execute the command.
   *
   * @param folder the only directory in which the process may change files
   */
  int start(List<String> command, StandardStreams streams, Path folder) {
    int pid = spawnRestricted(command, streams, folder);
    disableCoreFiles(pid);
    kernel.read(streams.stdout.readFd());
    long attached = kernel.ptrace(Kernel.PTRACE_SEIZE, pid, 0, TRACE_EVENTS | KILL_ON_EXIT);
    if (attached < 0) {
      kernel.call(Syscall.KILL, pid, Signals.SIGKILL, 0);
      kernel.await(pid);
      throw new Guest.Unsupported(
          PlainText.format(
              "The system does not let the bench trace its child processes with ptrace (errno %d)",
              -attached),
          whyTracingIsDenied() + " " + TracedProgram.ALTERNATIVES);
    }
    streams.stopBlocking();
    kernel.write(streams.stdin.writeFd(), ByteBuffer.wrap(new byte[] {'\n'}));
    return pid;
  }

  private int spawnRestricted(List<String> command, StandardStreams streams, Path folder) {
    CompletableFuture<Integer> pid = new CompletableFuture<>();
    // The new thread can safely use the tracer's Kernel instance, because the tracer waits until
    // the process is spawned.
    Runnable spawn =
        () -> {
          try {
            threadDirectory =
                "/proc/"
                    + ProcessHandle.current().pid()
                    + "/task/"
                    + kernel.call(Syscall.GETTID, 0, 0, 0);
            long personality = kernel.call(Syscall.PERSONALITY, QUERY_PERSONALITY, 0, 0);
            kernel.call(Syscall.PERSONALITY, personality | ADDR_NO_RANDOMIZE, 0, 0);
            Landlock.restrictThread(kernel, List.of(folder));
            pid.complete(spawnGate(kernel, command, streams));
            closed.join();
          } catch (RuntimeException | Error e) {
            pid.completeExceptionally(e);
          }
        };
    Thread.ofPlatform().daemon().name("launcher").start(spawn);
    try {
      return pid.join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw (RuntimeException) e.getCause();
    }
  }

  /**
   * Disables core dumps. Tries a limit of 1 byte first, because that value also disables crash
   * reporters, which ignore a limit of 0.
   */
  private void disableCoreFiles(int pid) {
    for (long bytes = 1; bytes >= 0; bytes--) {
      kernel.buffer.setAtIndex(JAVA_LONG, 0, bytes);
      kernel.buffer.setAtIndex(JAVA_LONG, 1, bytes);
      if (kernel.call(Syscall.PRLIMIT64, pid, GuardedCalls.RLIMIT_CORE, kernel.buffer.address())
          == 0) {
        return;
      }
    }
  }

  /** Returns a path through which the node can open one of the bench's descriptors. */
  String pathOf(int fd) {
    return threadDirectory + "/fd/" + fd;
  }

  /** Ends the restricted thread, after the node's processes have ended. */
  void close() {
    closed.complete(null);
  }

  private static String whyTracingIsDenied() {
    String scope;
    try {
      scope = Files.readString(Path.of("/proc/sys/kernel/yama/ptrace_scope")).strip();
    } catch (IOException e) {
      scope = "0"; // the kernel has no Yama
    }
    return switch (scope) {
      case "2" -> "To allow it, run: sudo sysctl kernel.yama.ptrace_scope=1.";
      case "3" -> "The setting kernel.yama.ptrace_scope=3 forbids it until the next reboot.";
      default ->
          "The usual causes are a container's seccomp profile (in Docker, add --cap-add SYS_PTRACE),"
              + " a processor emulator, and a debugger that already traces the bench.";
    };
  }

  private static int spawnGate(Kernel kernel, List<String> command, StandardStreams streams) {
    List<String> arguments = new ArrayList<>(List.of("-c", GATE));
    arguments.addAll(command);
    List<Integer> descriptors =
        List.of(streams.stdin.readFd(), streams.stdout.writeFd(), streams.stderr.writeFd());
    return spawnShell(kernel, arguments, ENVIRONMENT, descriptors);
  }

  /**
   * Starts {@code sh} as a child of the calling thread, and returns its process ID.
   *
   * @param descriptors the bench's descriptors that become the child's descriptors 0, 1 and so on
   */
  static int spawnShell(
      Kernel kernel,
      List<String> arguments,
      Map<String, String> environment,
      List<Integer> descriptors) {
    try (Arena arena = Arena.ofConfined()) {
      long actions = arena.allocate(OPAQUE_STRUCT_BYTES, Long.BYTES).address();
      kernel.libc("posix_spawn_file_actions_init", actions);
      for (int target = 0; target < descriptors.size(); target++) {
        kernel.libc("posix_spawn_file_actions_adddup2", actions, descriptors.get(target), target);
      }
      long attributes = arena.allocate(OPAQUE_STRUCT_BYTES, Long.BYTES).address();
      long allSignals = arena.allocate(OPAQUE_STRUCT_BYTES, Long.BYTES).fill((byte) -1).address();
      kernel.libc("posix_spawnattr_init", attributes);
      kernel.libc("posix_spawnattr_setsigdefault", attributes, allSignals);
      kernel.libc("posix_spawnattr_setflags", attributes, OWN_GROUP_AND_DEFAULT_SIGNALS);
      List<String> words = new ArrayList<>(List.of("sh"));
      words.addAll(arguments);
      List<String> variables =
          environment.entrySet().stream().map(it -> it.getKey() + "=" + it.getValue()).toList();
      MemorySegment pid = arena.allocate(JAVA_INT);
      long shell = arena.allocateFrom("/bin/sh").address();
      int error =
          kernel.libc(
              "posix_spawn",
              pid.address(),
              shell,
              actions,
              attributes,
              strings(arena, words),
              strings(arena, variables));
      kernel.libc("posix_spawn_file_actions_destroy", actions);
      Kernel.require(-error, "start /bin/sh");
      return pid.get(JAVA_INT, 0);
    }
  }

  /** Returns the address of a null-terminated array of C strings. */
  private static long strings(Arena arena, List<String> strings) {
    MemorySegment array = arena.allocate(JAVA_LONG, strings.size() + 1);
    for (int i = 0; i < strings.size(); i++) {
      array.setAtIndex(JAVA_LONG, i, arena.allocateFrom(strings.get(i)).address());
    }
    return array.address();
  }
}
