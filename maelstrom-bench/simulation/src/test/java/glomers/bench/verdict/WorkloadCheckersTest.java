package glomers.bench.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.checker.kafka.CommitChecker;
import glomers.bench.options.TestOptions;
import glomers.bench.recording.RunRecord;
import glomers.bench.workload.Workloads;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that each workload configures its checkers from the options of the run. */
final class WorkloadCheckersTest {
  private final RecordBuilder run = new RecordBuilder();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # The workload, its write and its final read, each with an input, and the read's output
          broadcast       | broadcast | 7           | read | null           | []
          g-counter       | add       | 7           | read | null           | 0
          txn-rw-register | txn       | [["w",1,7]] | txn  | [["r",1,null]] | [["r",1,null]]
          """)
  void full_and_brief_checks_excuse_a_lost_write_only_if_the_durability_allows_it(
      String workload, String write, String written, String read, String input, String output) {
    run.events
        .succeeded(0, 0, "n0", write, written, written)
        .fault(5, "kill", true, "", "n0")
        .finalOk(10, 1, "n0", read, input, output)
        .finalOk(10, 2, "n1", read, input, output);
    String options = "--rules all --consistency-models read-committed --nemesis kill --durability ";
    RunRecord excused = run.build(workload, options + "survivors");
    RunRecord unexcused = run.build(workload, options + "cluster");

    for (boolean isBrief : new boolean[] {false, true}) {
      assertThat(RunChecker.check(excused, isBrief, _ -> {}).validity()).isEqualTo(Validity.VALID);
      assertThat(RunChecker.check(unexcused, isBrief, _ -> {}).validity())
          .isEqualTo(Validity.INVALID);
    }
  }

  @ParameterizedTest
  @CsvSource({"g-counter, INVALID overcount", "pn-counter, VALID"})
  void only_a_grow_only_counter_has_a_bound_on_its_earlier_reads(String workload, String expected) {
    run.events
        .succeeded(0, 0, "n0", "add", "3", "3")
        .succeeded(10, 0, "n0", "add", "-2", "-2")
        .succeeded(20, 1, "n1", "read", "null", "4")
        .finalOk(30, 0, "n0", "read", "null", "1")
        .finalOk(30, 1, "n1", "read", "null", "1");

    assertThat(run.verdict(workload, "--rules all")).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "partition, INVALID acknowledged-not-stored",
    "pause, INVALID acknowledged-not-stored",
    "kill, VALID"
  })
  void only_a_fault_that_erases_memory_lets_a_node_forget_a_value_for_a_while(
      String fault, String expected) {
    run.events
        .succeeded(0, 0, "n0", "broadcast", "7", "7")
        .succeeded(10, 0, "n0", "read", "null", "[]")
        .succeeded(20, 0, "n0", "read", "null", "[7]");

    assertThat(run.verdict("broadcast", "--rules all --nemesis " + fault)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"1, 30, 0", "2, 1, 10", "2, 30, 30"})
  void a_commit_has_the_recovery_time_but_at_least_10_s_to_reach_another_node(
      int nodes, int recoverySeconds, int expectedSeconds) {
    TestOptions options =
        TestOptions.defaults("kafka", nodes).with("--recovery " + recoverySeconds);

    assertThat(Workloads.create(options).faultFreeChecker())
        .contains(new CommitChecker(TimeUnit.SECONDS.toNanos(expectedSeconds)));
  }
}
