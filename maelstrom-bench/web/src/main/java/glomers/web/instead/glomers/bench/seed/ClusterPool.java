package glomers.web.instead.glomers.bench.seed;

import java.util.List;
import java.util.stream.Stream;

/** Replaces the pool for clusters of processes, because a browser cannot start processes. */
public final class ClusterPool {
  private ClusterPool() {}

  public static <T> Stream<T> inOrder(List<?> jobs) {
    throw new UnsupportedOperationException("a browser cannot start processes");
  }
}
