package glomers.bench.checker.kafka;

import static glomers.bench.fixture.Verdicts.findings;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.checker.Verdict;
import glomers.bench.history.Operation;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

/** Tests each rule of a log at its boundary. {@link KafkaMutantsTest} has a plain case of each. */
final class LogRulesTest {
  private static String check(String history) {
    return findings(new KafkaChecker().check(HistoryText.parse(history.replace(';', '\n'))));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # A polled message has a send that had begun, and did not fail.
          G1a                                    | 0-1 p1 send k a fail; 2-3 p2 poll k@0 -> k:0=a
          valid                                  | 0-1 p1 send k a info; 2-3 p2 poll k@0 -> k:0=a
          valid                                  | 0-2 p2 poll k@0 -> k:0=a; 2-3 p1 send k a -> 0
          G1c-realtime                           | 0-9 p2 poll k@0 -> k:0=a; 0-1 p3 poll k@0 -> k:0=a; 2-3 p1 send k a -> 0
          G1c-realtime                           | 0-1 p2 poll k@0 -> k:0=a; 0-9 p3 poll k@0 -> k:0=a; 2-3 p1 send k a -> 0
          # Only an acknowledged message must be polled.
          unseen                                 | 0-1 p1 send k a -> 0; 2-3 p2 final poll k@0 -> k:
          valid                                  | 0-1 p1 send k a info; 2-3 p2 final poll k@0 -> k:
          inconsistent-offsets lost-write        | 0-1 p1 send k a -> 0; 0-1 p3 send k b info; 2-3 p2 poll k@0 -> k:0=b
          # The offsets of one client and one key increase.
          inconsistent-offsets nonmonotonic-send | 0-1 p1 send k a -> 5; 2-3 p1 send k b -> 5
          valid                                  | 0-1 p1 send k a -> 5; 2-3 p2 send k b -> 4
          valid                                  | 0-1 p1 send k a -> 5; 2-3 p1 send l b -> 4
          nonmonotonic-send                      | 0-1 p1 send k a -> 3; 1-2 p1 send k b -> 5; 2-3 p1 send k c -> 4
          valid                                  | 0-1 p1 send k a -> 3; 1-2 p1 send k b -> 5; 2-3 p1 send k c -> 6
          # Maelstrom omits that check only if the client was assigned other keys between the sends.
          nonmonotonic-send*                     | 0-1 p1 send k a -> 5; 1-2 p1 assign l -> l@0; 2-3 p1 send k b -> 4
          nonmonotonic-send                      | 0-1 p1 send k a -> 5; 1-2 p1 assign k -> k@0; 2-3 p1 send k b -> 4
          nonmonotonic-send                      | 0-1 p1 send k a -> 5; 1-2 p1 assign l -> k@0; 2-3 p1 send k b -> 4
          nonmonotonic-send                      | 0-1 p1 send k a -> 5; 1-2 p2 assign l -> l@0; 2-3 p1 send k b -> 4
          nonmonotonic-send                      | 0-1 p1 send k a -> 5; 1-2 p1 assign l fail; 2-3 p1 send k b -> 4
          nonmonotonic-send                      | 0-1 p1 assign l -> l@0; 1-2 p1 send k a -> 5; 2-3 p1 send k b -> 4
          nonmonotonic-send                      | 0-1 p1 send k a -> 5; 1-2 p1 send k b -> 4; 2-3 p1 assign l -> l@0
          # A committed offset is at most one above the offsets that may exist by then.
          valid                                  | 0-1 p1 send k a -> 5; 2-3 p2 assign k -> k@6
          phantom-commit*                        | 0-1 p1 send k a -> 5; 2-3 p2 assign k -> k@7
          valid                                  | 0-2 p2 assign k -> k@1; 2-3 p1 send k a -> 0
          phantom-commit*                        | 0-1 p2 assign k -> k@1; 2-3 p1 send k a -> 0
          valid                                  | 0-1 p1 send k a info; 2-3 p3 poll k@0 -> k:5=a; 4-5 p2 assign k -> k@5
          int-nonmonotonic-poll                  | 0-1 p1 send k a info; 0-1 p4 send k b info; 2-3 p3 poll k@5 -> k:5=a,4=b; 4-5 p2 assign k -> k@6
          phantom-commit*                        | 0-1 p1 send k a info; 2-3 p2 assign k -> k@5; 4-5 p3 poll k@0 -> k:5=a
          valid                                  | 0-1 p1 send k a info; 2-3 p3 poll k@0 info; 4-5 p2 assign k -> k@5; 6-7 p4 poll k@0 info
          phantom-commit*                        | 0-1 p1 send k a fail; 2-3 p3 poll k@0 info; 4-5 p2 assign k -> k@5
          """)
  void a_history_has_exactly_the_findings_of_the_rules_that_it_breaks(
      String expected, String history) {
    assertThat(check(history)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          valid                       | 4-5 p2 poll k@0 -> k:0=a; 6-7 p2 poll k@1 -> k:2=b,3=c
          int-nonmonotonic-poll       | 4-5 p2 poll k@0 -> k:0=a,0=a
          int-nonmonotonic-poll       | 4-5 p2 poll k@3 -> k:3=c,2=b
          int-poll-skip               | 4-5 p2 poll k@0 -> k:0=a,3=c
          poll-skip                   | 4-5 p2 poll k@0 -> k:0=a; 6-7 p2 poll k@1 -> k:3=c
          poll-skip*                  | 4-5 p2 poll k@2 -> k:3=c
          nonmonotonic-poll           | 4-5 p2 poll k@0 -> k:0=a; 6-7 p2 poll k@1 -> k:0=a
          nonmonotonic-poll           | 4-5 p2 poll k@0 -> k:0=a; 5-6 p2 poll k@1 -> k:; 6-7 p2 poll k@1 -> k:0=a
          valid                       | 4-5 p2 poll k@0 -> k:0=a; 5-6 p2 poll k@1 -> k:; 6-7 p2 poll k@1 -> k:2=b
          nonmonotonic-poll*          | 4-5 p2 poll k@1 -> k:0=a
          valid                       | 4-5 p2 poll k@0 -> k:0=a; 5-6 p2 assign l -> l@0; 6-7 p2 poll k@0 -> k:0=a
          valid                       | 4-5 p2 poll k@0 -> k:0=a; 5-6 p2 rewind k -> k@0; 6-7 p2 poll k@0 -> k:0=a
          late-appearance* poll-skip* | 4-5 p2 poll k@2 -> k:3=c; 6-7 p3 poll k@2 -> k:2=b
          poll-skip*                  | 4-6 p2 poll k@2 -> k:3=c; 6-7 p3 poll k@2 -> k:2=b
          late-appearance* poll-skip* | 4-5 p2 poll k@0 -> k:3=c; 6-7 p3 poll k@2 -> k:2=b
          late-appearance* poll-skip* | 4-9 p2 poll k@2 -> k:3=c; 4-5 p4 poll k@2 -> k:3=c; 6-7 p3 poll k@2 -> k:2=b
          late-appearance* poll-skip* | 4-5 p2 poll k@2 -> k:3=c; 4-9 p4 poll k@2 -> k:3=c; 6-7 p3 poll k@2 -> k:2=b
          late-appearance* poll-skip* | 4-5 p2 poll k@2 -> k:3=c; 4-9 p4 poll k@2 -> k:2=b; 6-7 p3 poll k@2 -> k:2=b
          poll-skip*                  | 4-5 p2 poll k@2 -> k:3=c; 4-9 p4 poll k@2 -> k:2=b
          poll-skip                   | 4-5 p2 poll k@0 -> k:0=a; 6-7 p2 poll k@3 -> k:3=c; 8-9 p3 poll k@2 -> k:2=b
          poll-skip* vanished-write*  | 4-5 p2 final poll k@2 -> k:3=c
          valid                       | 4-5 p2 final poll k@2 -> k:2=b
          valid                       | 4-5 p2 final poll k@2 -> k:2=b; 6-7 p3 poll k@2 -> k:2=b
          # An imported history may lack the requested offsets.
          valid                       | 4-5 p2 poll -> k:2=b; 6-7 p2 poll -> k:3=c
          valid                       | 4-5 p2 poll -> k:2=b; 6-7 p2 final poll -> k:3=c
          """)
  void a_client_reads_a_sparse_log_in_order(String expected, String polls) {
    String log =
        "0-1 p1 send k a -> 0; 1-2 p1 send k b -> 2; 2-3 p1 send k c -> 3; 3-4 p1 poll k@0 -> k:0=a,2=b,3=c;";

    assertThat(check(log + polls)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          valid                                     | 2-3 p2 poll k@1 -> k:1=b
          valid                                     | 1-2 p4 send k c -> -1; 2-3 p2 poll k@1 -> k:1=b; 2-3 p5 poll k@-1 -> k:-1=c
          lost-write poll-skip*                     | 2-3 p2 poll k@0 -> k:1=b
          duplicate inconsistent-offsets lost-write | 2-3 p2 poll k@0 -> k:0=b
          """)
  void a_run_that_ends_early_loses_only_a_message_that_a_poll_has_passed(
      String expected, String poll) {
    List<Operation> history =
        HistoryText.parse("0-1 p1 send k a -> 0\n1-2 p3 send k b -> 1\n" + poll.replace(';', '\n'));

    assertThat(findings(new KafkaChecker().withoutConvergence().check(history)))
        .isEqualTo(expected);
    assertThat(findings(new KafkaChecker().check(history))).contains("lost-write");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # A message has vanished only if it may have been stored, and a poll had returned it.
          inconsistent-offsets vanished-write* | 0-1 p1 send k a info; 0-1 p2 send k b info; 2-3 p3 poll k@0 -> k:0=a; 4-5 p4 final poll k@0 -> k:0=b
          G1a inconsistent-offsets             | 0-1 p1 send k a fail; 0-1 p2 send k b info; 2-3 p3 poll k@0 -> k:0=a; 4-5 p4 final poll k@0 -> k:0=b
          # A failed send has no position among its client's sends.
          G1a                                  | 0-1 p1 send k a -> 5; 1-2 p1 send k b fail; 2-3 p2 poll k@0 -> k:4=b,5=a
          # An assignment that drops a key or rewinds it ends the client's sequence of polls.
          nonmonotonic-poll                    | 0-1 p1 send k a -> 0; 1-2 p2 poll k@0 -> k:0=a; 2-3 p2 assign k -> k@1; 3-4 p2 poll k@1 -> k:0=a
          valid                                | 0-1 p1 send k a -> 0; 1-2 p2 poll k@0 -> k:0=a; 2-3 p2 rewind k ->; 3-4 p2 poll k@0 -> k:0=a
          # Only a poll that had begun can have committed an offset.
          phantom-commit*                      | 0-1 p1 send k a info; 2-3 p2 assign k -> k@5; 4-5 p3 poll k@0 info
          """)
  void an_operation_counts_only_if_it_may_have_taken_effect(String expected, String history) {
    assertThat(check(history)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"false, nonmonotonic-poll", "true, valid"})
  void an_imported_assignment_without_offsets_keeps_the_position_unless_it_rewinds(
      boolean rewinds, String expected) {
    List<Operation> history =
        HistoryText.parse(
            "0-1 p1 send k a -> 0\n1-2 p2 poll -> k:0=a\n2-3 p2 assign k ->\n3-4 p2 poll -> k:0=a");
    ((ObjectNode) history.get(2).input()).put("seekToBeginning", rewinds);
    ((ObjectNode) history.get(2).output()).remove("offsets");

    assertThat(findings(new KafkaChecker().check(history))).isEqualTo(expected);
  }

  @Test
  void a_listed_offset_is_checked_although_the_client_starts_at_zero() {
    List<Operation> history = HistoryText.parse("0-1 p1 assign k -> k@0");
    ((ObjectNode) history.getFirst().output()).putObject("committed").put("k", 1);

    assertThat(findings(new KafkaChecker().check(history))).isEqualTo("phantom-commit*");
  }

  @Test
  void a_message_that_a_poll_returns_out_of_order_has_not_appeared_late() {
    String sends = "0-1 p1 send k a -> 0; 1-2 p1 send k b -> 1;";

    assertThat(check(sends + "2-3 p2 poll k@0 -> k:1=b,0=a; 4-5 p3 poll k@0 -> k:0=a"))
        .isEqualTo("int-nonmonotonic-poll poll-skip*");
  }

  @Test
  void null_for_an_empty_list_is_only_a_warning() {
    List<Operation> history = HistoryText.parse("0-1 p1 poll k@0 -> k:");
    assertThat(new KafkaChecker().check(history).warnings()).isEmpty();
    ((ObjectNode) history.getFirst().output()).putObject("msgs").putNull("k");

    Verdict verdict = new KafkaChecker().check(history);

    assertThat(findings(verdict)).isEqualTo("valid");
    assertThat(verdict.warnings()).containsOnlyKeys("null-for-list");
  }
}
