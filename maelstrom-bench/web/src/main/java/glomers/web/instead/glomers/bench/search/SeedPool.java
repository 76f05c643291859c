package glomers.web.instead.glomers.bench.search;

import java.util.Iterator;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A page has one thread for each of its workers: one seed after the other. */
public final class SeedPool {
  private SeedPool() {}

  public static int cores() {
    return 1;
  }

  /** None is simulated before somebody wants to know what came of it. */
  public static <T> Stream<T> inOrder(Iterator<? extends Supplier<T>> seeds) {
    return Stream.generate(
            () -> seeds.hasNext() ? Optional.of(seeds.next().get()) : Optional.<T>empty())
        .takeWhile(Optional::isPresent)
        .map(Optional::get);
  }
}
