package glomers.bench.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.fixture.BuggyNodes;
import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.network.Traffic;
import glomers.bench.recording.RunRecord;
import glomers.bench.run.RunSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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
    if (dropped > 0) {
      run.dropped(Fate.CUT, start, start);
    }

    assertThat(verdict()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"CUT, random, UNKNOWN", "LOST, random, VALID", "CUT, adaptive, VALID"})
  void between_two_partitions_only_random_loss_or_an_adaptive_nemesis_excuses_a_timeout(
      Fate fate, String timing, String expected) {
    for (int start : List.of(10, 8_000)) {
      run.events.fault(start, "partition", true, "", "n0");
      run.events.fault(start + 2, "partition", false, "", "n0");
    }
    run.dropped(fate, 10, 8_000);
    String options = "--rules maelstrom --nemesis partition --nemesis-timing " + timing;

    assertThat(run.verdict("unique-ids", options)).isEqualTo(expected);
  }

  @Test
  void the_restart_of_one_node_does_not_end_the_fault_of_another() {
    run.events
        .fault(10, "kill", true, "", "n0")
        .fault(11, "kill", true, "", "n1")
        .fault(12, "kill", false, "", "n1");

    assertThat(verdict()).isEqualTo("VALID");
  }

  @ParameterizedTest
  @CsvSource({"kill, UNKNOWN", "clock, VALID"})
  void a_restart_does_not_end_a_fault_of_another_kind(String fault, String expected) {
    run.events
        .fault(10, fault, true, "", "n0")
        .fault(11, "kill", true, "", "n0")
        .fault(12, "kill", false, "", "n0");

    assertThat(verdict()).isEqualTo(expected);
  }

  @Test
  void a_loss_at_an_unknown_time_excuses_no_timeout_in_the_final_phase() {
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
  @CsvSource({"n0, generate, VALID", "n1, generate, UNKNOWN", "n0, read, UNKNOWN"})
  void only_a_later_reply_of_the_same_node_and_type_rules_out_a_deadlock(
      String node, String function, String expected) {
    run.events.succeeded(7_000, 1, node, function, "null", "2");

    assertThat(verdict()).isEqualTo(expected);
  }

  @Test
  void a_complete_run_may_have_a_timeout() {
    run.length = RunRecord.Length.COMPLETE;

    assertThat(verdict()).isEqualTo("VALID");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # The first and the last drop, in milliseconds
          UNKNOWN | LOST | 2    | 999
          VALID   | LOST | 2    | 1000
          VALID   | LOST | 5999 | 7000
          UNKNOWN | LOST | 6000 | 7000
          UNKNOWN | CUT  | 2    | 999
          VALID   | CUT  | 1001 | 1001
          """)
  void drops_without_a_fault_event_excuse_only_a_request_of_their_period(
      String expected, Fate fate, int first, int last) {
    run.setupMillis = 300;
    run.dropped(fate, first, last);

    assertThat(verdict()).isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(strings = {"--loss 0.5", "--nemesis partition --nemesis-interval 0.1"})
  void a_run_records_its_first_and_last_drop(String faults) {
    RunSpec test =
        BuggyNodes.test(
            "unique-ids",
            3,
            faults,
            node -> node.every(50, () -> node.others.forEach(peer -> node.send(peer, "ping"))));
    List<Long> times = new ArrayList<>();

    RunRecord record =
        test.run((_, fate, nanos) -> {
          if (fate == Fate.LOST || fate == Fate.CUT) {
            times.add(nanos);
          }
        });

    assertThat(record.network().drops())
        .contains(new Traffic.DropPeriod(times.getFirst(), times.getLast()));
  }

  @ParameterizedTest
  @CsvSource({"0, VALID", "1, UNKNOWN"})
  void a_fault_excuses_a_type_without_any_reply_only_during_the_load(
      int finalRound, String expected) {
    run.events.fault(10, "pause", true, "", "n0").unanswered(1_000, 1, "n0", "read", "null");
    run.inFinalRound(finalRound);

    assertThat(verdict()).isEqualTo(expected);
  }

  @Test
  void an_answered_final_read_does_not_excuse_a_load_without_any_reply() {
    run.events.fault(10, "pause", true, "", "n0").succeeded(7_000, 1, "n1", "read", "null", "2");
    run.inFinalRound(1);
    assertThat(verdict()).isEqualTo("VALID");

    run.events.history().removeFirst();
    assertThat(verdict()).isEqualTo("UNKNOWN");
  }
}
