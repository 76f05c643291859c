package glomers.bench.node;

import glomers.core.node.Context;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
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
  private static final long MIN_DELAY_NANOS = 10_000;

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
   * Makes a parallel stream sequential. The caller's thread takes part in a parallel stream, so
   * only the elements after the first count as the work of other threads.
   */
  public static BaseStream<?, ?> sequential(BaseStream<?, ?> stream) {
    if (!stream.isParallel()) {
      return stream;
    }
    var isFirst = new AtomicBoolean(true);
    Executor workers =
        task -> {
          if (isFirst.getAndSet(false)) {
            task.run();
          } else {
            GuestSystem.environment().background.run(task);
          }
        };
    return switch (stream.sequential()) {
      case Stream<?> objects ->
          objects.mapMulti((each, next) -> workers.execute(() -> next.accept(each)));
      case IntStream ints ->
          ints.mapMulti((each, next) -> workers.execute(() -> next.accept(each)));
      case LongStream longs ->
          longs.mapMulti((each, next) -> workers.execute(() -> next.accept(each)));
      case DoubleStream doubles ->
          doubles.mapMulti((each, next) -> workers.execute(() -> next.accept(each)));
      case BaseStream<?, ?> other -> other;
    };
  }
}
