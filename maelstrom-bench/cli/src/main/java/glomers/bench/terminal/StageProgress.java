package glomers.bench.terminal;

import glomers.bench.text.PlainText;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Shows that a long step is still running. It prints a line every second on a terminal, and only
 * once if the output is a pipe.
 */
public final class StageProgress implements AutoCloseable {

  private static final int PIPE_SECONDS = 5;

  private final long startNanos = System.nanoTime();
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().factory());
  private final Future<?> task;
  private volatile String state;

  public StageProgress(Terminal terminal, String name, String state) {
    this.state = state;
    Runnable show =
        () ->
            terminal.progress(
                PlainText.format("  %-13s %s, %.0f s so far", name, this.state, seconds()));
    task =
        terminal.isInteractive()
            ? timer.scheduleAtFixedRate(show, 1, 1, TimeUnit.SECONDS)
            : timer.schedule(show, PIPE_SECONDS, TimeUnit.SECONDS);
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
    task.cancel(false);
    timer.close();
  }
}
