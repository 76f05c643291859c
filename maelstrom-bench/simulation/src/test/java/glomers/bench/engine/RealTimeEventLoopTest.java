package glomers.bench.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("integration")
final class RealTimeEventLoopTest {

  private final RealTimeEventLoop loop = new RealTimeEventLoop();

  @Test
  void actions_never_run_before_their_time() {
    List<Long> latenesses = new ArrayList<>();
    for (int i = 1; i <= 5; i++) {
      long dueNanos = TimeUnit.MILLISECONDS.toNanos(5L * i);
      loop.at(dueNanos, () -> latenesses.add(loop.nowNanos() - dueNanos));
    }
    loop.at(TimeUnit.MILLISECONDS.toNanos(30), loop::stop);
    loop.run();
    assertThat(latenesses).hasSize(5).allMatch(lateness -> lateness >= 0);
  }

  @Test
  void a_stall_does_not_expire_a_timeout_whose_reply_is_waiting() {
    var wallNanos = new AtomicLong();
    var stalling = new RealTimeEventLoop(wallNanos::get);
    List<String> events = new ArrayList<>();
    stalling.at(TimeUnit.SECONDS.toNanos(5), () -> events.add("timeout"));
    stalling.post(() -> wallNanos.addAndGet(TimeUnit.SECONDS.toNanos(60)));
    stalling.post(() -> events.add("reply"));
    stalling.post(stalling::stop);

    stalling.run();

    assertThat(events).containsExactly("reply");
    assertThat(stalling.nowNanos()).isEqualTo(TimeUnit.MILLISECONDS.toNanos(500));
  }

  @Test
  void an_interrupt_cancels_the_loop() {
    loop.post(Thread.currentThread()::interrupt);
    assertThatThrownBy(loop::run).isInstanceOf(CancellationException.class);
    assertThat(Thread.interrupted()).isTrue();
  }

  @Test
  void actions_posted_by_other_threads_run_on_the_loop_thread() {
    List<Thread> ranOn = new ArrayList<>();
    Thread.ofPlatform()
        .start(() ->
            loop.post(() -> {
              ranOn.add(Thread.currentThread());
              loop.stop();
            }));
    loop.run();
    assertThat(ranOn).containsExactly(Thread.currentThread());
  }
}
