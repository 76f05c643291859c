package glomers.bench.node.process;

import glomers.bench.file.FileTree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Starts and kills the processes of nodes, and ensures that neither they nor their temporary
 * working directories outlive the bench. When the JVM shuts down, for example after Ctrl-C, other
 * threads may still be about to start clusters.
 */
final class NodeProcesses {

  private static final Set<Process> RUNNING = ConcurrentHashMap.newKeySet();
  private static final Set<Path> DIRECTORIES = ConcurrentHashMap.newKeySet();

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

  /** Creates a temporary working directory for one cluster. */
  static synchronized Path createDirectory(Path parent) {
    try {
      Path directory = Files.createTempDirectory(parent, "maelstrom-cluster-");
      DIRECTORIES.add(directory);
      if (isShuttingDown) {
        deleteDirectory(directory); // no node will start in it
      }
      return directory;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot create a working directory in " + parent, e);
    }
  }

  /** Deletes a directory from {@link #createDirectory}, without following symbolic links. */
  static void deleteDirectory(Path directory) {
    try {
      FileTree.delete(directory);
    } catch (IOException e) {
      // A temporary file that is left behind does not affect the verdict.
    }
    DIRECTORIES.remove(directory);
  }

  private static synchronized void shutDown() {
    isShuttingDown = true;
    RUNNING.forEach(NodeProcesses::kill);
    DIRECTORIES.forEach(NodeProcesses::deleteDirectory);
  }
}
