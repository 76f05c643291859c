package glomers.bench.cli.course;

import glomers.bench.project.SourceWatcher;
import glomers.bench.terminal.CommandText;
import glomers.bench.terminal.ShutdownHook;
import glomers.bench.terminal.Terminal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Repeats a command after every save. Each round runs in a separate process, so that a save can
 * cancel a running check together with its nodes.
 *
 * @param arguments the bench's command line for one round
 */
record WatchLoop(Terminal terminal, SourceWatcher sources, List<String> arguments) {

  private static final int POLL_MILLIS = 250;

  /** Runs until the process is terminated or the thread is interrupted. */
  int run() throws IOException {
    List<String> command = new ArrayList<>(CommandText.ownCommand());
    command.addAll(arguments);
    while (true) {
      Process round = terminal.start(new ProcessBuilder(command));
      Thread output = Thread.startVirtualThread(() -> terminal.relayOutput(round));
      try (var _ = ShutdownHook.of(() -> stop(round))) {
        awaitSave(() -> round.isAlive() || output.isAlive());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return 0;
      } finally {
        stop(round);
      }
      terminal.println("");
      terminal.println("A file was saved. Checking again.");
    }
  }

  private void awaitSave(BooleanSupplier isRunning) throws InterruptedException {
    boolean isWaiting = false;
    while (!sources.hasChanged()) {
      if (!isWaiting && !isRunning.getAsBoolean()) {
        terminal.println("Watching for changes. Press Ctrl-C to stop.");
        isWaiting = true;
      }
      Thread.sleep(POLL_MILLIS);
    }
    // Wait until the changes stop, because editors and formatters often write several times per
    // save.
    do {
      Thread.sleep(POLL_MILLIS);
    } while (sources.hasChanged());
  }

  private static void stop(Process round) {
    List<ProcessHandle> children = round.descendants().toList();
    round.toHandle().destroy(); // unlike Process.destroy, this keeps the output stream open
    round.onExit().join();
    children.forEach(ProcessHandle::destroy); // or a running compiler would outlive the round
  }
}
