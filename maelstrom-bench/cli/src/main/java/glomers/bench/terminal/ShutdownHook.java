package glomers.bench.terminal;

import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * Runs an action if the process is terminated, for example by Ctrl-C, while this hook is still
 * open.
 */
public record ShutdownHook(Thread thread) implements AutoCloseable {

  private static final int MAX_ROUNDS = 50;
  private static final long ROUND_MILLIS = 20;

  public static ShutdownHook of(Runnable action) {
    Thread thread = new Thread(action);
    try {
      Runtime.getRuntime().addShutdownHook(thread);
    } catch (IllegalStateException e) {
      awaitHalt();
    }
    return new ShutdownHook(thread);
  }

  /**
   * Blocks forever if the process is being terminated. The shutdown hooks kill the nodes and delete
   * their files, and the resulting failures must not be reported as a verdict or a crash.
   */
  public static void blockIfTerminating() {
    of(() -> {}).close();
  }

  private static void awaitHalt() {
    while (true) {
      LockSupport.park();
    }
  }

  /** Kills all descendant processes, including those that are still being started. */
  public static void killDescendants() {
    int quietRounds = 0;
    for (int round = 0; round < MAX_ROUNDS && quietRounds < 2; round++) {
      List<ProcessHandle> descendants = ProcessHandle.current().descendants().toList();
      descendants.forEach(ProcessHandle::destroyForcibly);
      quietRounds = descendants.isEmpty() ? quietRounds + 1 : 0;
      try {
        Thread.sleep(ROUND_MILLIS);
      } catch (InterruptedException e) {
        return;
      }
    }
  }

  @Override
  public void close() {
    try {
      Runtime.getRuntime().removeShutdownHook(thread);
    } catch (IllegalStateException e) {
      awaitHalt(); // see blockIfTerminating
    }
  }
}
