package glomers.web.instead.glomers.bench.seed;

import java.util.Iterator;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Simulates seeds sequentially, because a web worker has a single thread. */
public final class SeedPool {
  private SeedPool() {}

  public static int cores() {
    return 1;
  }

  public static <T> Stream<T> inOrder(Iterator<? extends Supplier<T>> seeds, int threads) {
    return inOrder(seeds);
  }

  /** Returns the results in order. Seeds are simulated lazily. */
  public static <T> Stream<T> inOrder(Iterator<? extends Supplier<T>> seeds) {
    return Stream.generate(
            () -> seeds.hasNext() ? Optional.of(seeds.next().get()) : Optional.<T>empty())
        .takeWhile(Optional::isPresent)
        .map(Optional::get);
  }
}
