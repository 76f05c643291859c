package glomers.bench.linux;

import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;

/**
 * An untraced process that {@link Landlock} confines to one folder. It shares the bench's standard
 * streams.
 *
 * <p>A {@link ProcessBuilder} cannot start such a process. It would start pooled threads from the
 * restricted thread, and those would keep the restrictions while they do other work for the bench.
 */
public final class ConfinedProcess extends Process {

  /** CLOSE_RANGE_UNSHARE and CLOSE_RANGE_CLOEXEC; see close_range(2). */
  private static final int CLOSE_OWN_COPIES_ON_EXEC = 2 | 4;

  /**
   * The C library creates named semaphores here, such as those of Python's multiprocessing locks.
   */
  private static final Path SEMAPHORES = Path.of("/dev/shm");

  private final ProcessHandle handle;
  private final CompletableFuture<Integer> status = new CompletableFuture<>();

  private ConfinedProcess(int pid) {
    handle = ProcessHandle.of(pid).orElseThrow(); // it exists until it is reaped
    Thread.ofPlatform()
        .daemon()
        .name("reaper")
        .start(() -> status.complete(exitStatus(Kernel.ofThread().await(pid))));
  }

  private static int exitStatus(Stop end) {
    int signal = end.status() & 0x7f;
    return signal == 0 ? end.status() >> 8 & 0xff : 128 + signal;
  }

  /** Returns whether the kernel can stop a process from writing the host's files. */
  public static boolean isAvailable() {
    return TracedProgram.isSupported() && Landlock.protectsFiles(Kernel.ofThread());
  }

  /** Returns whether the kernel can also stop it from truncating files and sending signals. */
  public static boolean isComplete() {
    return TracedProgram.isSupported() && Landlock.protectsProcesses(Kernel.ofThread());
  }

  /**
   * Starts a shell.
   *
   * @param arguments the arguments of {@code sh}
   * @param folder the only directory in which the process may change files, apart from shared
   *     memory
   */
  public static Process start(
      List<String> arguments, Map<String, String> environment, Path folder) {
    CompletableFuture<Integer> pid =
        CompletableFuture.supplyAsync(
            () -> {
              Kernel kernel = Kernel.ofThread();
              Kernel.require(
                  kernel.call(Syscall.CLOSE_RANGE, 3, Integer.MAX_VALUE, CLOSE_OWN_COPIES_ON_EXEC),
                  "close its descriptors in a child process");
              Landlock.restrictThread(
                  kernel, Stream.of(folder, SEMAPHORES).filter(Files::isDirectory).toList());
              return Launcher.spawnShell(kernel, arguments, environment, List.of());
            },
            Thread.ofPlatform().daemon().name("launcher")::start);
    try {
      return new ConfinedProcess(pid.join());
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  @Override
  public ProcessHandle toHandle() {
    return handle;
  }

  @Override
  public int waitFor() {
    return status.join();
  }

  @Override
  public int exitValue() {
    if (!status.isDone()) {
      throw new IllegalThreadStateException("the process has not exited");
    }
    return status.join();
  }

  @Override
  public void destroy() {
    handle.destroyForcibly();
  }

  @Override
  public OutputStream getOutputStream() {
    return OutputStream.nullOutputStream();
  }

  @Override
  public InputStream getInputStream() {
    return InputStream.nullInputStream();
  }

  @Override
  public InputStream getErrorStream() {
    return InputStream.nullInputStream();
  }
}
