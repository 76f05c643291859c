package glomers.bench.checker.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import glomers.bench.checker.Anomaly;
import glomers.bench.checker.Verdict;
import glomers.bench.history.Operation;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Checks a small history for each anomaly, and valid histories that resemble anomalies. */
class KafkaCheckerTest {

  @Test
  void a_log_that_is_read_in_order_to_its_end_is_valid() {
    Verdict verdict =
        check(
            """
            0-1  p1 send k a -> 0
            1-2  p2 send k b -> 3
            2-3  p2 assign k -> k@0
            3-4  p2 poll k@0 -> k:0=a,3=b
            4-9  p1 send k c info
            5-6  p3 send l a -> 0
            6-7  p2 assign k l -> k@4 l@0
            7-8  p2 poll k@4 l@0 -> k:4=c l:0=a
            20-20 p2 crash info
            21-22 p4 final rewind k l -> k@0 l@0
            22-23 p4 final poll k@0 l@0 -> k:0=a,3=b,4=c l:0=a
            """);

    assertThat(verdict.anomalies()).isEmpty();
    assertThat(verdict.isValid()).isTrue();
    assertThat(verdict.figures())
        .containsEntry("key-count", 2L)
        .containsEntry("acknowledged-count", 3L)
        .containsEntry("indeterminate-count", 1L)
        .containsEntry("polled-count", 8L)
        .containsEntry("highest-offset", 4L)
        .containsEntry("unseen-count", 0L);
  }

  @Test
  void the_warning_about_huge_offsets_names_the_sum_over_all_keys() {
    Verdict verdict =
        check(
            """
            0-1  p1 send k a -> 90000000
            1-2  p1 send k b -> 120000000
            2-3  p1 send l a -> 130000000
            """);

    assertThat(verdict.warnings().get(KafkaChecker.HUGE_OFFSETS))
        .contains("add up to 250,000,000, which exceeds 200,000,000");
  }

  @Test
  void a_message_is_lost_if_polls_return_only_later_messages() {
    assertShows(
        """
        0-1  p1 send k a -> 0
        1-2  p1 send k b -> 1
        2-3  p2 assign k -> k@1
        3-4  p2 poll k@1 -> k:1=b
        """,
        "lost-write",
        "key k: message \"a\" was acknowledged at offset 0, but polls up to offset 1 lack it",
        0,
        3);
  }

  @Test
  void the_report_of_a_lost_message_starts_with_the_first_poll_that_skipped_it() {
    assertShows(
        """
        0-1  p1 send k a -> 0
        1-2  p1 send k b -> 1
        3-4  p2 poll k@0 -> k:1=b
        5-6  p1 send k c -> 2
        7-8  p2 poll k@2 -> k:2=c
        """,
        "lost-write",
        "key k: message \"a\" was acknowledged at offset 0, but polls up to offset 2 lack it; n0's"
            + " poll at 0.003 s was the first to miss it",
        2,
        0,
        4);
  }

  @Test
  void an_acknowledged_message_that_the_final_phase_never_reaches_is_unseen() {
    assertShowsOnly(
        """
        0-1  p1 send k a -> 0
        1-2  p1 send k b -> 1
        3-4  p2 final poll k@0 -> k:0=a
        """,
        "unseen",
        "key k: message \"b\" was acknowledged at offset 1, but no poll returned that message",
        1);
  }

  @Test
  void an_unseen_message_is_not_described_as_an_offset_that_no_poll_returned() {
    String history =
        """
        0-1  p1 send k a -> 0
        1-2  p1 send k b -> 1
        3-4  p2 final poll k@0 -> k:0=a,1=a
        """;

    assertThat(new KafkaChecker().check(HistoryText.parse(history)).anomalies())
        .extracting(Anomaly::description)
        .anyMatch(text -> text.contains("offset 1 holds different messages"))
        .anyMatch(text -> text.contains("; a poll returned message \"a\" at that offset"))
        .noneMatch(text -> text.contains("no poll returned that offset"));
  }

  @Test
  void without_a_final_phase_an_unseen_message_is_only_counted() {
    Verdict verdict =
        check(
            """
            0-1  p1 send k a -> 0
            1-2  p1 send k b -> 1
            3-4  p2 poll k@0 -> k:0=a
            """);

    assertThat(verdict.isValid()).isTrue();
    assertThat(verdict.figures()).containsEntry("unseen-count", 1L);
  }

  @Test
  void two_messages_at_one_offset_are_inconsistent_offsets() {
    assertShowsOnly(
        """
        0-1  p1 send k a -> 0
        0-1  p2 send k b -> 0
        """,
        "inconsistent-offsets",
        "key k: offset 0 holds different messages: \"a\" and \"b\"",
        0,
        1);
  }

  @Test
  void polls_that_disagree_about_an_offset_are_inconsistent_offsets() {
    assertShowsOnly(
        """
        0-9  p1 send k a info
        0-9  p2 send k b info
        2-3  p3 poll k@0 -> k:0=a
        3-4  p4 poll k@0 -> k:0=b
        """,
        "inconsistent-offsets",
        "key k: offset 0 holds different messages: \"a\" and \"b\"",
        2,
        3);
  }

  @Test
  void one_message_at_two_offsets_is_a_duplicate() {
    assertShowsOnly(
        """
        0-1  p1 send k a -> 0
        2-3  p2 poll k@0 -> k:0=a,1=a
        """,
        "duplicate",
        "key k: message \"a\" appears at more than one offset: 0 and 1",
        0,
        1);
  }

  @Test
  void a_poll_that_goes_backwards_is_internally_nonmonotonic() {
    assertShowsOnly(
        """
        0-1  p1 send k a -> 0
        1-2  p1 send k b -> 1
        2-3  p2 poll k@1 -> k:1=b,0=a
        """,
        "int-nonmonotonic-poll",
        "key k: one poll returned offset 1 and then offset 0",
        2);
  }

  @Test
  void a_poll_that_omits_a_message_is_an_internal_skip() {
    assertShowsOnly(
        """
        0-1  p1 send k a -> 0
        1-2  p1 send k b -> 1
        2-3  p1 send k c -> 2
        3-4  p2 poll k@0 -> k:0=a,1=b,2=c
        3-5  p3 poll k@0 -> k:0=a,2=c
        """,
        "int-poll-skip",
        "key k: one poll returned offset 0 and then offset 2, skipping message \"b\" at offset"
            + " 1",
        1,
        4,
        3);
  }

  @Test
  void a_poll_that_repeats_messages_from_the_previous_poll_is_nonmonotonic() {
    assertShows(
        """
        0-1  p1 send k a -> 0
        1-2  p1 send k b -> 1
        2-3  p2 poll k@0 -> k:0=a,1=b
        3-4  p2 poll k@2 -> k:1=b
        """,
        "nonmonotonic-poll",
        "key k: c2 had polled up to offset 1, but its next poll began at offset 1",
        2,
        3);
  }

  @Test
  void a_poll_that_begins_below_the_requested_offset_is_nonmonotonic() {
    assertShowsOnly(
        """
        0-1  p1 send k a -> 0
        1-2  p1 send k b -> 1
        2-3  p2 assign k -> k@1
        3-4  p2 poll k@1 -> k:0=a,1=b
        """,
        "nonmonotonic-poll",
        "key k: a poll requested offset 1 onward, but returned offset 0",
        3);
  }

  @Test
  void a_gap_between_consecutive_polls_is_a_skip() {
    assertShowsOnly(
        """
        0-1  p1 send k a -> 0
        1-2  p1 send k b -> 1
        2-3  p1 send k c -> 2
        2-3  p1 send k d -> 3
        3-4  p2 poll k@0 -> k:0=a
        3-9  p3 poll k@0 -> k:0=a,1=b,2=c,3=d
        4-5  p2 poll k@1 -> k:3=d
        """,
        "poll-skip",
        "key k: c2 had polled up to offset 0, but its next poll began at offset 3, skipping message \"b\""
            + " at offset 1 and 1 more",
        1,
        4,
        6,
        5);
  }

  @Test
  void a_first_poll_that_begins_past_the_requested_offset_is_a_skip() {
    assertShowsOnly(
        """
        0-1  p1 send k a -> 0
        1-2  p1 send k b -> 1
        3-4  p2 poll k@0 -> k:0=a,1=b
        3-9  p3 poll k@0 -> k:1=b
        """,
        "poll-skip",
        "key k: a poll requested offset 0 onward, but its reply began at offset 1, skipping message \"a\" at offset 0",
        0,
        3,
        2);
  }

  @Test
  void a_client_may_move_backward_or_forward_after_an_assignment_changes_its_position() {
    assertValid(
        """
        0-1  p1 send k a -> 0
        1-2  p1 send k b -> 1
        2-3  p1 send k c -> 2
        3-4  p2 poll k@0 -> k:0=a
        3-4  p3 poll k@0 -> k:0=a,1=b
        4-5  p2 assign k -> k@2
        5-6  p2 poll k@2 -> k:2=c
        6-7  p2 rewind k -> k@0
        7-8  p2 poll k@0 -> k:0=a
        """);
  }

  @Test
  void an_assignment_that_keeps_the_position_does_not_excuse_a_skip() {
    assertShowsOnly(
        """
        0-1  p1 send k a -> 0
        1-2  p1 send k b -> 1
        2-3  p1 send k c -> 2
        3-9  p3 poll k@0 -> k:0=a,1=b,2=c
        3-4  p2 poll k@0 -> k:0=a
        4-5  p2 assign k l -> k@1 l@0
        5-6  p2 poll k@1 l@0 -> k:2=c
        """,
        "poll-skip",
        "key k: c2 had polled up to offset 0, but its next poll began at offset 2, skipping message \"b\""
            + " at offset 1",
        1,
        4,
        6,
        3);
  }

  @Test
  void a_later_send_with_a_lower_offset_is_nonmonotonic() {
    assertShowsOnly(
        """
        0-1  p1 send k a -> 5
        1-2  p1 send k b -> 4
        """,
        "nonmonotonic-send",
        "key k: c1 sent message \"a\", which got offset 5, but its next message, \"b\", got offset 4",
        0,
        1);
  }

  @Test
  void a_send_of_unknown_outcome_is_checked_for_order_once_it_is_polled() {
    assertShowsOnly(
        """
        0-1  p1 send k a -> 5
        1-2  p1 send k b info
        3-4  p2 poll k@0 -> k:4=b,5=a
        """,
        "nonmonotonic-send",
        "key k: c1 sent message \"a\", which got offset 5, but its next message, \"b\", got offset 4",
        0,
        1);
  }

  @Test
  void interleaved_sends_from_other_clients_are_allowed_and_counted() {
    Verdict verdict =
        check(
            """
            0-1  p1 send k a -> 0
            1-2  p2 send k b -> 1
            2-3  p1 send k c -> 2
            """);

    assertThat(verdict.isValid()).isTrue();
    assertThat(verdict.figures()).containsEntry("send-skip-count", 1L);
  }

  @Test
  void a_polled_message_whose_send_failed_is_an_aborted_read() {
    assertShowsOnly(
        """
        0-1  p1 send k a fail
        2-3  p2 poll k@0 -> k:0=a
        """,
        "G1a",
        "key k: the send of message \"a\" failed, but a poll returned it at offset 0",
        0,
        1);
  }

  @Test
  void a_message_polled_before_its_send_began_is_circular_information_flow() {
    assertShowsOnly(
        """
        0-1  p2 poll k@0 -> k:0=a
        2-3  p1 send k a -> 0
        """,
        "G1c-realtime",
        "key k: a poll returned message \"a\" at offset 0 before it was sent",
        0,
        1);
  }

  @Test
  void a_polled_message_that_nobody_sent_is_a_phantom() {
    assertShowsOnly(
        """
        0-1  p1 send l a -> 0
        2-3  p2 poll k@0 -> k:0=a
        """,
        "phantom",
        "key k: a poll returned message \"a\" at offset 0, which no client sent",
        1);
  }

  @Test
  void polling_a_new_message_at_a_skipped_offset_is_a_late_appearance() {
    assertShows(
        """
        0-1  p1 send k a -> 0
        1-9  p3 send k b -> 1
        1-2  p1 send k c -> 2
        3-4  p2 poll k@0 -> k:0=a,2=c
        5-6  p4 poll k@0 -> k:0=a,1=b,2=c
        """,
        "late-appearance",
        "key k: message \"b\" appeared at offset 1 after a poll of offsets 0 to 2 had missed it",
        3,
        1,
        4);
  }

  @Test
  void sending_to_a_skipped_offset_is_a_late_appearance() {
    assertShows(
        """
        0-1  p1 send k c -> 2
        3-4  p2 poll k@0 -> k:2=c
        5-6  p3 send k b -> 1
        """,
        "late-appearance",
        "key k: message \"b\" appeared at offset 1 after a poll of offsets 0 to 2 had missed it",
        1,
        2);
  }

  @Test
  void a_message_below_the_requested_offset_is_not_a_late_appearance() {
    assertValid(
        """
        0-1  p1 send k a -> 0
        1-2  p1 send k b -> 1
        2-3  p1 send k c -> 2
        3-4  p3 poll k@0 -> k:0=a,1=b
        4-5  p2 assign k -> k@2
        5-6  p2 poll k@2 -> k:2=c
        7-8  p4 poll k@0 -> k:0=a,1=b,2=c
        """);
  }

  @Test
  void a_polled_message_that_the_final_polls_lack_has_vanished() {
    assertShows(
        """
        0-1  p1 send k a -> 0
        1-2  p1 send k b -> 1
        2-3  p2 poll k@0 -> k:0=a,1=b
        3-4  p5 final poll k@0 -> k:1=b
        """,
        "vanished-write",
        "key k: message \"a\" was polled at offset 0, but the final polls lack it",
        0,
        2,
        3);
  }

  @Test
  void a_committed_offset_beyond_every_polled_or_sent_offset_is_a_phantom() {
    assertShowsOnly(
        """
        0-1  p1 send k a -> 0
        1-2  p1 poll k@0 -> k:0=a
        2-3  p2 assign k -> k@5
        """,
        "phantom-commit",
        "key k: c2 received 5 as the committed offset, but the log ended at offset 0",
        2);
  }

  @Test
  void a_poll_without_a_reply_may_have_committed_a_send_of_unknown_outcome() {
    assertValid(
        """
        0-1  p1 send k a info
        1-2  p2 poll k@0 info
        2-3  p3 assign k -> k@5
        """);
  }

  @Test
  void missing_the_newest_messages_counts_as_lag_and_is_valid() {
    Verdict verdict =
        check(
            """
            0-1  p1 send k a -> 0
            1-2  p1 send k b -> 1
            5-6  p2 poll k@0 -> k:0=a
            9-10 p2 poll k@1 ->
            """);

    assertThat(verdict.isValid()).isTrue();
    assertThat(verdict.figures())
        .containsEntry("realtime-lag-millis", java.util.Map.of("0.5", 3.0, "1", 7.0));
  }

  @Test
  void final_polls_that_reread_the_log_in_pages_have_no_lag() {
    Verdict verdict =
        check(
            """
            0-1   p1 send k a -> 0
            1-2   p1 send k b -> 1
            50-51 p2 final poll k@0 -> k:0=a
            52-53 p2 final poll k@1 -> k:1=b
            """);

    assertThat(verdict.figures())
        .containsEntry("realtime-lag-millis", java.util.Map.of("0.5", 0.0, "1", 0.0));
  }

  @Test
  void the_metrics_count_all_anomalies_but_the_verdict_lists_only_the_first_eight() {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < 20; i++) {
      text.append(String.format(Locale.ROOT, "%d-%d p1 send k m%d fail\n", i, i, i));
    }
    for (int i = 19; i >= 0; i--) {
      text.append(
          String.format(
              Locale.ROOT, "%d-%d p%d poll k@%d -> k:%d=m%d\n", 50 - i, 50 - i, 100 + i, i, i, i));
    }

    Verdict verdict = check(text.toString());

    assertThat(verdict.anomalyCounts()).isEqualTo(Map.of("G1a", 20L));
    assertThat(verdict.anomalies())
        .extracting(anomaly -> anomaly.operations().getLast().index())
        .containsExactly(20, 21, 22, 23, 24, 25, 26, 27);
  }

  @Test
  void a_history_that_sends_a_message_twice_is_rejected() {
    assertThatThrownBy(() ->
            check(
                """
                0-1  p1 send k a -> 0
                1-2  p1 send k a -> 1
                """))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("sent twice");
  }

  private static Verdict check(String history) {
    return new KafkaChecker().check(HistoryText.parse(history));
  }

  private static void assertValid(String history) {
    Verdict verdict = check(history);
    assertThat(verdict.anomalies()).isEmpty();
    assertThat(verdict.isValid()).isTrue();
  }

  private static void assertShowsOnly(
      String history, String type, String description, Integer... operations) {
    assertThat(check(history).anomalies()).extracting(Anomaly::type).containsExactly(type);
    assertShows(history, type, description, operations);
  }

  private static void assertShows(
      String history, String type, String description, Integer... operations) {
    Verdict verdict = check(history);
    List<Anomaly> ofType =
        verdict.anomalies().stream().filter(anomaly -> anomaly.type().equals(type)).toList();
    assertThat(verdict.isValid()).isFalse();
    assertThat(ofType).as("%s among %s", type, verdict.anomalies()).hasSize(1);
    assertThat(ofType.getFirst().description()).startsWith(description + " (").endsWith(" s)");
    assertThat(ofType.getFirst().operations())
        .extracting(Operation::index)
        .containsExactly(operations);
  }
}
