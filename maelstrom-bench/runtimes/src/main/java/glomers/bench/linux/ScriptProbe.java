package glomers.bench.linux;

import glomers.bench.engine.EventLoop;
import glomers.bench.network.Packet;
import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.node.Guest;
import glomers.bench.run.ActiveRun;
import glomers.bench.run.RunObserver;
import java.nio.file.Path;
import java.util.function.Predicate;

/**
 * Observes a traced script until it has replied to {@code init} or has become an interpreter or a
 * JVM, to find out which programs it starts.
 */
public final class ScriptProbe implements RunObserver {

  private final Predicate<Path> isInterpreter;
  private EventLoop loop;
  private boolean runsInterpreter;
  private boolean changesFiles;

  ScriptProbe(Predicate<Path> isInterpreter) {
    this.isInterpreter = isInterpreter;
  }

  /**
   * Returns whether the node's main process is a known interpreter. An interpreter that only runs
   * as a helper does not count.
   */
  public boolean runsInterpreter() {
    return runsInterpreter;
  }

  /** Returns whether the script would change the host's files before it starts the node. */
  public boolean changesFiles() {
    return changesFiles;
  }

  @Override
  public void starts(ActiveRun run) {
    loop = run.loop();
  }

  @Override
  public void began(long loopNanos) {
    loop.stop();
  }

  @Override
  public void saw(Packet packet, Fate fate, long nowNanos) {}

  void beforeTurn(TracedNode node) {
    // Use STDIN to tell the node from its helpers: a shell redirects a background process's STDIN
    // to /dev/null.
    runsInterpreter =
        node.scheduler.threads.stream()
            .anyMatch(thread ->
                isInterpreter.test(thread.process.program)
                    && node.descriptor(thread, StandardStreams.STDIN).kind()
                        != Descriptor.Kind.MACHINE_FILE);
    if (!runsInterpreter) {
      changesFiles = node.overlay.hidesChangesToMachine();
    }
    // A JVM is always traced, and waiting for its reply would cost as much as starting a node.
    Path program = node.processes.getFirst().program;
    if (runsInterpreter ? isInterpreter.test(program) : program.endsWith("bin/java")) {
      throw new Guest.Breakdown("has finished its script");
    }
  }
}
