package glomers.bench.seed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class SeedPoolTest {

  @Test
  void results_are_returned_in_seed_order_regardless_of_completion_order() {
    List<Supplier<Integer>> seeds =
        IntStream.range(0, 200)
            .<Supplier<Integer>>mapToObj(place ->
                () -> {
                  Thread.yield();
                  return place;
                })
            .toList();
    try (Stream<Integer> results = SeedPool.inOrder(seeds.iterator())) {
      assertThat(results).containsExactlyElementsOf(IntStream.range(0, 200).boxed().toList());
    }
  }

  @Test
  void the_exception_of_a_seed_is_thrown_at_its_position_in_the_results() {
    List<Supplier<String>> seeds =
        List.of(
            () -> "whole",
            () -> {
              throw new IllegalStateException("broken");
            });
    try (Stream<String> results = SeedPool.inOrder(seeds.iterator())) {
      var inOrder = results.iterator();
      assertThat(inOrder.next()).isEqualTo("whole");
      assertThatThrownBy(inOrder::next).hasMessage("broken");
    }
  }

  @Test
  void closing_the_stream_interrupts_running_seeds_and_starts_no_more()
      throws InterruptedException {
    int others = SeedPool.cores() - 1;
    var begun = new AtomicInteger();
    var asleep = new CountDownLatch(others);
    var woken = new CountDownLatch(others);
    Supplier<String> sleeping =
        () -> {
          asleep.countDown();
          await(new CountDownLatch(1));
          woken.countDown();
          return "woken";
        };
    Supplier<String> first =
        () -> {
          await(asleep);
          return "enough";
        };
    Stream<Supplier<String>> endless =
        Stream.generate(() -> begun.getAndIncrement() == 0 ? first : sleeping);
    try (Stream<String> results = SeedPool.inOrder(endless.iterator())) {
      assertThat(results.findFirst()).contains("enough");
    }
    woken.await();
    // The first seed's thread may have started one more seed.
    assertThat(begun.get()).isBetween(others + 1, others + 2);
  }

  /** Waits for the latch, or until the thread is interrupted. */
  private static void await(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      // The interrupt is expected.
    }
  }
}
