package glomers.bench.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.recording.RunRecord;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the replay of a shrunk plan in which n0 replies once, and then times out from 1 s to 6 s.
 */
final class TimeoutsTest {
  private final RecordBuilder run = new RecordBuilder();

  TimeoutsTest() {
    run.length = RunRecord.Length.TRUNCATED;
    run.events
        .succeeded(0, 0, "n0", "generate", "null", "1")
        .unanswered(1_000, 0, "n0", "generate", "null");
  }

  private String verdict() {
    return run.verdict("unique-ids", "--rules maelstrom");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # The fault, its start and end in milliseconds, and the messages that partitions dropped
          UNKNOWN | partition | 10   | 12   | 1
          VALID   | partition | 10   | 1000 | 1
          UNKNOWN | partition | 10   | 9000 | 0
          VALID   | partition | 2000 | 3000 | 1
          UNKNOWN | partition | 6000 | 9000 | 1
          UNKNOWN | pause     | 10   | 12   | 0
          VALID   | pause     | 10   | 9000 | 0
          UNKNOWN | kill      | 10   | 12   | 0
          VALID   | kill      | 1001 | 1003 | 0
          """)
  void only_a_fault_during_a_request_excuses_its_timeout(
      String expected, String fault, int start, int end, long dropped) {
    run.events.fault(start, fault, true, "", "n0").fault(end, fault, false, "", "n0");
    run.missed = Map.of(Fate.CUT, dropped);

    assertThat(verdict()).isEqualTo(expected);
  }

  @Test
  void the_restart_of_one_node_does_not_end_the_fault_of_another() {
    run.events
        .fault(10, "kill", true, "", "n0")
        .fault(11, "kill", true, "", "n1")
        .fault(12, "kill", false, "", "n1");

    assertThat(verdict()).isEqualTo("VALID");
  }

  @Test
  void a_lost_message_excuses_no_timeout_in_the_final_phase() {
    run.missed = Map.of(Fate.LOST, 1L);
    assertThat(verdict()).isEqualTo("VALID");

    run.inFinalRound(1);
    assertThat(verdict()).isEqualTo("UNKNOWN");
  }

  @Test
  void no_fault_excuses_a_load_without_any_reply() {
    run.missed = Map.of(Fate.LOST, 1L);
    run.events.history().removeFirst();

    assertThat(verdict()).isEqualTo("UNKNOWN");
  }

  @ParameterizedTest
  @CsvSource({"n0, VALID", "n1, UNKNOWN"})
  void only_a_later_reply_of_the_same_node_rules_out_a_deadlock(String node, String expected) {
    run.events.succeeded(7_000, 1, node, "generate", "null", "2");

    assertThat(verdict()).isEqualTo(expected);
  }

  @Test
  void a_complete_run_may_have_a_timeout() {
    run.length = RunRecord.Length.COMPLETE;

    assertThat(verdict()).isEqualTo("VALID");
  }
}
