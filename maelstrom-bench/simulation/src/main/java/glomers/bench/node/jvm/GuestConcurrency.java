package glomers.bench.node.jvm;

import glomers.core.node.Context;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.BaseStream;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The replacements for the JDK's futures and parallel streams in {@link InterceptedCalls}. They
 * turn the work of other threads into {@link BackgroundTasks}. Only a node's rewritten code calls
 * them.
 */
public final class GuestConcurrency {
  /** Longer than any run, and short enough not to overflow a clock. */
  private static final long MAX_DELAY_NANOS = TimeUnit.DAYS.toNanos(365);

  /** A task takes time to start, so that an endless chain of tasks does not stop virtual time. */
  static final long MIN_DELAY_NANOS = 10_000;

  private GuestConcurrency() {}

  public static Executor defaultExecutor() {
    return delayedExecutor(0, TimeUnit.NANOSECONDS);
  }

  public static Executor delayedExecutor(long delay, TimeUnit unit) {
    return task -> schedule(delay, unit, task);
  }

  public static Executor delayedExecutor(long delay, TimeUnit unit, Executor executor) {
    return task -> schedule(delay, unit, () -> executor.execute(task));
  }

  public static <T> CompletableFuture<T> orTimeout(
      CompletableFuture<T> future, long timeout, TimeUnit unit) {
    return onTimeout(
        future, timeout, unit, () -> future.completeExceptionally(new TimeoutException()));
  }

  public static <T> CompletableFuture<T> completeOnTimeout(
      CompletableFuture<T> future, T value, long timeout, TimeUnit unit) {
    return onTimeout(future, timeout, unit, () -> future.complete(value));
  }

  private static <T> CompletableFuture<T> onTimeout(
      CompletableFuture<T> future, long timeout, TimeUnit unit, Runnable action) {
    Context.Timer timer = schedule(timeout, unit, action);
    future.whenComplete((_, _) -> timer.cancel());
    return future;
  }

  private static Context.Timer schedule(long delay, TimeUnit unit, Runnable task) {
    JavaEnvironment node = GuestSystem.environment();
    long delayNanos = Math.clamp(unit.toNanos(delay), MIN_DELAY_NANOS, MAX_DELAY_NANOS);
    return node.background.schedule(node.nanoTime() + delayNanos, task);
  }

  public static void watch(CompletionStage<?> stage) {
    GuestSystem.environment().failedStages.watch(stage);
  }

  /**
   * Makes a parallel stream sequential, just before its terminal operation. The caller's thread
   * takes part in a parallel stream, so only the elements after the first count as the work of
   * other threads.
   */
  public static BaseStream<?, ?> sequential(BaseStream<?, ?> stream) {
    if (!stream.isParallel()) {
      return stream;
    }
    var workers = new Workers();
    // flatMap closes the inner stream however the terminal operation ends.
    return switch (stream.sequential().onClose(workers::stop)) {
      case Stream<?> objects ->
          Stream.of(objects.mapMulti((each, next) -> workers.startAfter(() -> next.accept(each))))
              .flatMap(inner -> inner);
      case IntStream ints ->
          Stream.of(ints.mapMulti((each, next) -> workers.startAfter(() -> next.accept(each))))
              .flatMapToInt(inner -> inner);
      case LongStream longs ->
          Stream.of(longs.mapMulti((each, next) -> workers.startAfter(() -> next.accept(each))))
              .flatMapToLong(inner -> inner);
      case DoubleStream doubles ->
          Stream.of(doubles.mapMulti((each, next) -> workers.startAfter(() -> next.accept(each))))
              .flatMapToDouble(inner -> inner);
      case BaseStream<?, ?> other -> other;
    };
  }

  /** The other threads of one parallel stream. */
  private static final class Workers {
    private final BackgroundTasks background = GuestSystem.environment().background;
    private boolean haveStarted;

    void startAfter(Runnable element) {
      element.run();
      if (!haveStarted) {
        haveStarted = true;
        background.enter();
      }
    }

    void stop() {
      if (haveStarted) {
        background.leave();
      }
    }
  }
}
