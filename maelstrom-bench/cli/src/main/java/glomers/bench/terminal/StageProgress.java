package glomers.bench.terminal;

import glomers.bench.text.PlainText;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Shows that a long step is still running. It prints a line every second on a terminal, and less
 * often if the output is a pipe.
 */
public final class StageProgress implements AutoCloseable {

  private static final int PIPE_SECONDS = 5;

  private final long startNanos = System.nanoTime();
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().factory());
  private volatile String state;

  public StageProgress(Terminal terminal, String name, String state) {
    this.state = state;
    int period = terminal.isInteractive() ? 1 : PIPE_SECONDS;
    timer.scheduleAtFixedRate(
        () ->
            terminal.progress(
                PlainText.format("  %-13s %s, %.0f s so far", name, this.state, seconds())),
        period,
        period,
        TimeUnit.SECONDS);
  }

  /** Changes the text of the next line. Any thread may call this method. */
  public void update(String state) {
    this.state = state;
  }

  public double seconds() {
    return (System.nanoTime() - startNanos) / 1e9;
  }

  @Override
  public void close() {
    timer.close();
  }
}
