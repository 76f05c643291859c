package glomers.core.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.core.node.Context;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class TimerQueueTest {

  private final TimerQueue timers = new TimerQueue();
  private final List<String> done = new ArrayList<>();

  @Test
  void timers_run_in_time_order_and_ties_run_in_insertion_order() {
    timers.add(5, () -> done.add("b"));
    timers.add(3, () -> done.add("a"));
    timers.add(5, () -> done.add("c"));

    timers.runDue(4);
    assertThat(done).containsExactly("a");
    assertThat(timers.nextTimeNanos()).isEqualTo(5);
    timers.runDue(5);
    assertThat(done).containsExactly("a", "b", "c");
    assertThat(timers.nextTimeNanos()).isEqualTo(Long.MAX_VALUE);
  }

  @Test
  void a_timer_added_by_a_running_timer_waits_for_the_next_pass() {
    timers.add(1, () -> timers.add(1, () -> done.add("again")));

    timers.runDue(1);
    assertThat(done).isEmpty();
    timers.runDue(1);
    assertThat(done).containsExactly("again");
  }

  @Test
  void cancelled_timers_are_removed_immediately_and_the_rest_keep_their_order() {
    Random random = new Random(1);
    List<Long> left = new ArrayList<>();
    List<Long> run = new ArrayList<>();
    List<Context.Timer> cancelled = new ArrayList<>();
    for (int i = 0; i < 2_000; i++) {
      long time = random.nextInt(300);
      Context.Timer timer = timers.add(time, () -> run.add(time));
      if (random.nextBoolean()) {
        cancelled.add(timer);
      } else {
        left.add(time);
      }
      if (i % 3 == 0 && !cancelled.isEmpty()) {
        cancelled.remove(random.nextInt(cancelled.size())).cancel();
      }
    }
    cancelled.forEach(Context.Timer::cancel);
    cancelled.forEach(Context.Timer::cancel);

    left.sort(Comparator.naturalOrder());
    timers.add(-1, () -> run.add(-1L)).cancel();
    assertThat(timers.nextTimeNanos()).isEqualTo(left.getFirst());
    timers.runDue(300);
    assertThat(run).isEqualTo(left);
  }
}
