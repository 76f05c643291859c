package glomers.bench.seed;

import java.util.Collections;
import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Simulates seeds on all cores, and returns the results in input order. An exception in a seed is
 * thrown when the stream reaches that seed.
 */
public final class SeedPool<T> {

  private final ExecutorService threads =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("seed ", 0).factory());

  /** The pending and completed results in seed order. An empty result marks the end. */
  private final BlockingQueue<Future<Optional<T>>> begun = new LinkedBlockingQueue<>();

  private Iterator<? extends Supplier<T>> seeds;

  private SeedPool(Iterator<? extends Supplier<T>> seeds) {
    this.seeds = seeds;
  }

  public static int cores() {
    return Runtime.getRuntime().availableProcessors();
  }

  /**
   * Simulates seeds.
   *
   * @param seeds the task for each seed; the next one is requested when a core is free
   * @return the results; close the stream if it is not fully consumed
   */
  public static <T> Stream<T> inOrder(Iterator<? extends Supplier<T>> seeds) {
    return inOrder(seeds, cores());
  }

  /** Runs seeds on the given number of threads. */
  public static <T> Stream<T> inOrder(Iterator<? extends Supplier<T>> seeds, int threads) {
    SeedPool<T> pool = new SeedPool<>(seeds);
    for (int i = 0; i < threads; i++) {
      pool.threads.execute(pool::work);
    }
    pool.threads.shutdown(); // queued tasks still run
    return Stream.generate(pool::next)
        .takeWhile(Optional::isPresent)
        .map(Optional::get)
        .onClose(pool::stop);
  }

  private void work() {
    while (begin() instanceof FutureTask<?> seed) {
      seed.run();
    }
  }

  private synchronized Future<Optional<T>> begin() {
    Future<Optional<T>> seed;
    try {
      if (seeds.hasNext()) {
        Supplier<T> next = seeds.next();
        seed = new FutureTask<>(() -> Optional.of(next.get()));
      } else {
        seed = CompletableFuture.completedFuture(Optional.empty());
      }
    } catch (RuntimeException e) {
      seed = CompletableFuture.failedFuture(e);
    }
    begun.add(seed);
    return seed;
  }

  private Optional<T> next() {
    try {
      return begun.take().get();
    } catch (InterruptedException e) {
      stop();
      Thread.currentThread().interrupt();
      throw new CancellationException("the sweep was cancelled");
    } catch (ExecutionException e) {
      switch (e.getCause()) {
        case Error error -> throw error;
        case RuntimeException exception -> throw exception;
        default -> throw new IllegalStateException(e);
      }
    }
  }

  /** Cancels the running simulations, and starts no more. */
  private synchronized void stop() {
    seeds = Collections.emptyIterator();
    threads.shutdownNow();
  }
}
