package glomers.core.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReplicatedLogTest {

  /** A log whose entries consist only of their term. */
  private final ReplicatedLog<Long> log =
      new ReplicatedLog<>(new MemoryLog<>(_ -> Optional.empty(), 1), term -> term);

  @Test
  void entries_keep_their_indexes_when_they_are_applied() {
    List<String> applied = new ArrayList<>();
    log.addListener((offset, term) -> applied.add(term + " at " + offset));
    List.of(1L, 1L, 2L, 3L).forEach(log::append);
    IntStream.range(0, 3).forEach(i -> log.applyNext());

    assertThat(applied).containsExactly("1 at 0", "1 at 1", "2 at 2");
    assertThat(log.entriesFrom(2, 3, term -> 1)).containsExactly(1L, 2L, 3L);
    assertThat(log.end()).isEqualTo(new Position(3, 4));
    assertThat(log.hasEntry(3, 2)).isTrue();
    assertThat(log.hasEntry(3, 1)).isFalse();
  }

  @Test
  void a_later_term_is_more_up_to_date_than_a_longer_log() {
    assertThat(new Position(2, 3)).isGreaterThan(new Position(1, 9));
    assertThat(new Position(2, 5)).isGreaterThan(new Position(2, 3));
  }

  @Test
  void only_unapplied_entries_can_be_truncated() {
    List.of(1L, 2L, 2L).forEach(log::append);
    log.applyNext();
    log.truncateFrom(2);

    assertThat(log.lastIndex()).isEqualTo(1);
    assertThatThrownBy(() -> log.truncateFrom(1)).hasMessageContaining("committed entries");
    assertThatThrownBy(log::applyNext).hasMessageContaining("beyond the last index");
  }

  @Test
  void listeners_see_every_entry_that_is_appended_or_truncated() {
    List<Long> unapplied = new ArrayList<>();
    log.addListener(
        new ReplicatedLog.Listener<>() {
          @Override
          public void onAppended(Long entry) {
            unapplied.add(entry);
          }

          @Override
          public void onTruncated(Long entry) {
            unapplied.remove(entry);
          }

          @Override
          public void onApplied(long offset, Long entry) {
            unapplied.remove(entry);
          }
        });
    List.of(1L, 2L, 3L, 4L).forEach(log::append);

    log.applyNext();
    log.truncateFrom(3);

    assertThat(unapplied).containsExactly(2L);
  }

  @Test
  void a_slice_ends_with_the_log_or_with_the_entry_that_reaches_the_size() {
    List.of(1L, 2L, 3L, 4L).forEach(log::append);
    log.applyNext();

    assertThat(log.entriesFrom(1, /* maxBytes= */ 20, _ -> 10)).containsExactly(1L, 2L);
    assertThat(log.entriesFrom(1, /* maxBytes= */ 21, _ -> 10)).containsExactly(1L, 2L, 3L);
    assertThat(log.entriesFrom(3, Long.MAX_VALUE, _ -> 10)).containsExactly(3L, 4L);
  }

  @Test
  void a_log_has_index_0_and_no_index_beyond_its_end() {
    log.append(5L);
    log.applyNext();

    assertThat(log.hasEntry(0, /* term= */ 0)).isTrue();
    assertThat(log.hasEntry(1, /* term= */ 5)).isTrue();
    assertThat(log.hasEntry(2, /* term= */ 5)).isFalse();
  }

  @Test
  void a_restored_log_continues_after_its_checkpoint() {
    log.startAfter(/* lastIncludedIndex= */ 7, /* lastIncludedTerm= */ 3);
    log.append(4L);

    assertThat(log.lastApplied()).isEqualTo(7);
    assertThat(log.termAt(7)).isEqualTo(3);
    assertThat(log.end()).isEqualTo(new Position(/* term= */ 4, /* offset= */ 8));
  }
}
