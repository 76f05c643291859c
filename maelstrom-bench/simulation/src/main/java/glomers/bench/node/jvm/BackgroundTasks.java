package glomers.bench.node.jvm;

import glomers.core.node.Context;
import glomers.core.runtime.TimerQueue;

/**
 * The work that the JDK would give to threads of its own, such as an asynchronous stage or a
 * future's timeout. A simulated node runs it between its handlers, or while a handler waits. Not
 * thread-safe.
 */
final class BackgroundTasks {
  private final TimerQueue tasks = new TimerQueue();
  private int depth;

  /** Schedules a task for a time on the node's monotonic clock. */
  Context.Timer schedule(long timeNanos, Runnable task) {
    return tasks.add(timeNanos, () -> run(task));
  }

  /** Returns when the next task is due, or {@code Long.MAX_VALUE} if there is none. */
  long nextTimeNanos() {
    return tasks.nextTimeNanos();
  }

  void runDue(long nowNanos) {
    tasks.runDue(nowNanos);
  }

  private void run(Runnable task) {
    enter();
    try {
      task.run();
    } catch (RuntimeException e) {
      // As in a thread pool, the exception only goes to the node's log.
      e.printStackTrace();
    } finally {
      leave();
    }
  }

  /** Marks the code that runs until {@link #leave} as the work of another thread. */
  void enter() {
    depth++;
  }

  void leave() {
    depth--;
  }

  /** Returns whether a process would run the current code on another thread than the node's. */
  boolean isRunning() {
    return depth > 0;
  }
}
