package glomers.core.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;

final class VersionVectorTest {

  @Test
  void a_counter_never_decreases() {
    VersionVector vector = vector(Map.of("a", 2L));
    vector.raise("a", 1);

    assertThat(vector.get("a")).isEqualTo(2);
  }

  @Test
  void merging_takes_the_maximum_of_each_counter() {
    VersionVector vector = vector(Map.of("a", 2L, "b", 1L));
    vector.merge(vector(Map.of("a", 1L, "b", 3L, "c", 4L)));

    assertThat(vector.counts()).isEqualTo(Map.of("a", 2L, "b", 3L, "c", 4L));
  }

  @Test
  void a_copy_does_not_change_with_its_original() {
    VersionVector original = vector(Map.of("a", 1L));
    VersionVector copy = original.copy();
    original.raise("a", 2);

    assertThat(copy).isEqualTo(vector(Map.of("a", 1L)));
  }

  @Test
  void vectors_are_equal_if_their_positive_counters_are() {
    VersionVector same = vector(Map.of("a", 1L, "b", 0L));

    assertThat(vector(Map.of("a", 1L)))
        .isEqualTo(same)
        .hasSameHashCodeAs(same)
        .isNotEqualTo(vector(Map.of("a", 2L)))
        .isNotEqualTo(Map.of("a", 1L));
  }

  @Test
  void a_vector_covers_another_if_no_counter_is_smaller() {
    assertThat(vector(Map.of("a", 2L, "b", 1L)).covers(vector(Map.of("a", 2L)))).isTrue();
    assertThat(vector(Map.of("a", 2L)).covers(vector(Map.of("b", 1L)))).isFalse();
    assertThat(vector(Map.of()).covers(vector(Map.of("a", 0L)))).isTrue();
  }

  @Test
  void a_negative_counter_is_rejected() {
    assertThatThrownBy(() -> vector(Map.of("a", -1L)))
        .hasMessage("the counter of log a is negative: -1");
  }

  private static VersionVector vector(Map<String, Long> counts) {
    return new VersionVector(counts);
  }
}
