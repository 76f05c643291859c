package glomers.bench.seed;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.seed.ClusterPool.Job;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(120)
final class ClusterPoolTest {

  private final AtomicInteger running = new AtomicInteger();

  /** Returns a job that waits for a latch, and returns how many jobs were running at its start. */
  private Job<Integer> job(int nodes, long startMillis, boolean isAlone, CountDownLatch latch) {
    return new Job<>(
        nodes,
        0,
        isAlone,
        observer -> {
          int count = running.incrementAndGet();
          observer.began(TimeUnit.MILLISECONDS.toNanos(startMillis));
          latch.countDown();
          try {
            latch.await();
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
          running.decrementAndGet();
          return count;
        });
  }

  /** The first jobs end only when as many are running as are expected to fit. */
  @ParameterizedTest
  @CsvSource({"10, false, 19", "10, true, 9", "1500, false, 2"})
  void as_many_clusters_run_at_once_as_their_weight_and_the_load_allow(
      int startMillis, boolean isBusy, int expected) {
    var latch = new CountDownLatch(expected);
    List<Job<Integer>> jobs = Collections.nCopies(30, job(5, startMillis, false, latch));
    try (Stream<Integer> counts = new ClusterPool(1, () -> isBusy).perform(jobs)) {
      assertThat(Collections.max(counts.toList())).isEqualTo(expected);
    }
  }

  @Test
  void a_cluster_that_must_run_alone_or_exceeds_the_capacity_waits_for_the_others() {
    var open = new CountDownLatch(0);
    List<Job<Integer>> jobs = new ArrayList<>();
    jobs.addAll(Collections.nCopies(3, job(1, 1, false, new CountDownLatch(3))));
    jobs.addAll(List.of(job(1, 1, true, open), job(1, 1, false, open), job(999, 1, false, open)));
    try (Stream<Integer> counts = new ClusterPool(1, () -> true).perform(jobs)) {
      assertThat(counts.toList()).containsExactly(1, 2, 3, 1, 1, 1);
    }
  }

  @Test
  void closing_the_results_cancels_the_other_clusters_and_waits_for_them() {
    List<Job<Integer>> jobs = new ArrayList<>(List.of(job(1, 1, false, new CountDownLatch(0))));
    jobs.addAll(Collections.nCopies(20, job(25, 1, false, new CountDownLatch(99))));
    try (Stream<Integer> counts = new ClusterPool(1, () -> false).perform(jobs)) {
      assertThat(counts.iterator().next()).isOne();
      while (running.get() < 3) {
        assertThat(Thread.interrupted()).as("interrupted by JUnit's timeout").isFalse();
        Thread.yield();
      }
    }
    assertThat(running).hasValue(0);
  }
}
