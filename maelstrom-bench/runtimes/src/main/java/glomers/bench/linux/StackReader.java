package glomers.bench.linux;

import glomers.bench.node.origin.BlockedThread;
import java.util.List;

/** Finds out where the threads of a program are blocked. Implementations are thread-safe. */
interface StackReader {

  StackReader NONE = (_, _) -> List.of();

  /**
   * Reads the stacks of a stopped process.
   *
   * @throws RuntimeException if the memory or the debug information is not as expected
   */
  List<BlockedThread> blockedThreads(TracedProcess process, List<TracedThread> threads);
}
