package glomers.bench.node;

import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Starts and kills the processes of nodes, and ensures that none outlives the bench. When the JVM
 * shuts down, for example after Ctrl-C, other threads may still be about to start clusters.
 */
final class NodeProcesses {

  private static final Set<Process> RUNNING = ConcurrentHashMap.newKeySet();

  private static boolean isShuttingDown;

  static {
    try {
      Runtime.getRuntime().addShutdownHook(new Thread(NodeProcesses::shutDown));
    } catch (IllegalStateException e) {
      isShuttingDown = true;
    }
  }

  private NodeProcesses() {}

  /** Starts a process, unless the JVM is shutting down. */
  static synchronized Process start(ProcessBuilder builder) throws IOException {
    if (isShuttingDown) {
      throw new IOException("the bench is shutting down");
    }
    Process process = builder.start();
    RUNNING.add(process);
    return process;
  }

  /** Sends SIGKILL to a process and its descendants, and leaves its streams open. */
  static void kill(Process process) {
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    // Process.destroyForcibly would close the streams and discard their unread output.
    process.toHandle().destroyForcibly();
    RUNNING.remove(process);
  }

  private static synchronized void shutDown() {
    isShuttingDown = true;
    RUNNING.forEach(NodeProcesses::kill);
  }
}
