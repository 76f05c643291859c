package glomers.bench.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class EvidenceTest {

  private final Evidence evidence =
      new Evidence(
          List.of(),
          List.of(),
          List.of(),
          List.of(
              List.of("fact"),
              List.of("table", "a", "b", "c"),
              List.of(),
              List.of("log", "x", "y")));

  @Test
  void the_sections_share_the_available_lines() {
    assertThat(evidence.lines(7)).containsExactly("fact", "table", "a", "b", "log", "x", "y");
    assertThat(evidence.lines(100)).isEqualTo(evidence.lines());
  }

  @Test
  void a_heading_is_never_shown_alone() {
    assertThat(evidence.lines(4)).containsExactly("fact", "table", "a", "b");
    assertThat(evidence.lines(2)).containsExactly("fact");
    assertThat(evidence.lines(0)).isEmpty();
  }
}
