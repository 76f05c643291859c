package glomers.bench.node.process;

import glomers.bench.node.NodeOutput;
import glomers.bench.node.log.OutputLines;
import java.util.function.Supplier;

/**
 * Reports a process that prints a complete message and never ends the line. Some libraries, the
 * official Go library among them, write a message and its newline separately, so an unterminated
 * message is an error only if the same line is still open after a grace period. Runs on the loop's
 * thread.
 */
final class NewlineWatch {

  private final OutputLines stdout;
  private final NodeOutput output;
  private final Supplier<String> lastOutput;

  /** The number of the last line for which a check was scheduled. */
  private long watchedLine = -1;

  /** Counts pauses and resumptions, so it is odd while the node is paused. */
  private int pauseChanges;

  private boolean isStopped;

  NewlineWatch(OutputLines stdout, NodeOutput output, Supplier<String> lastOutput) {
    this.stdout = stdout;
    this.output = output;
    this.lastOutput = lastOutput;
  }

  /** Starts the grace period if the unterminated line contains a complete message. */
  void check() {
    long line = stdout.lineCount();
    if (line != watchedLine) {
      byte[] open = stdout.open();
      if (NodeOutput.holdsMessage(open)) {
        watchedLine = line;
        awaitNewline(line, open);
      }
    }
  }

  private void awaitNewline(long line, byte[] message) {
    int pauseChangesBefore = pauseChanges;
    output.loop.after(
        NodeOutput.NEWLINE_GRACE_NANOS,
        () -> {
          if (isStopped || stdout.lineCount() != line) {
            return;
          }
          if (pauseChanges == pauseChangesBefore && pauseChanges % 2 == 0) {
            output.takeOpen(message, lastOutput);
          } else {
            awaitNewline(line, message); // the node was paused, so restart the grace period
          }
        });
  }

  void setPaused(boolean isPaused) {
    if (isPaused != (pauseChanges % 2 == 1)) {
      pauseChanges++;
    }
  }

  /** Cancels the pending check, because the node was killed. */
  void stop() {
    isStopped = true;
  }
}
