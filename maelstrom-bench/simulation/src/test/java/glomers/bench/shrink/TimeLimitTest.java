package glomers.bench.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class TimeLimitTest {

  private final TimeLimit limit = new TimeLimit(100, 20);

  @Test
  void a_large_run_is_shrunk_until_the_deadline_even_without_gains() {
    assertThat(limit.isUp(119)).isFalse();
    assertThat(limit.isUp(120)).isTrue();
  }

  @Test
  void a_small_run_is_given_up_after_a_quarter_of_the_time_without_a_gain() {
    limit.expectLittleGain(102);
    assertThat(limit.isUp(106)).isFalse();
    limit.gained(106);
    limit.expectLittleGain(109);
    assertThat(limit.isUp(110)).isFalse();
    assertThat(limit.isUp(111)).isTrue();
  }

  @Test
  void a_late_gain_does_not_resume_shrinking() {
    limit.expectLittleGain(100);
    assertThat(limit.isUp(105)).isTrue();
    limit.gained(106);
    assertThat(limit.isUp(106)).isTrue();
  }
}
