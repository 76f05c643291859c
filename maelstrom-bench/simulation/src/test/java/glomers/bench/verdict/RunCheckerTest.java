package glomers.bench.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.checker.Anomaly;
import glomers.bench.checker.AnomalyType;
import glomers.bench.checker.Checker;
import glomers.bench.checker.RuleSet;
import glomers.bench.checker.Subject;
import glomers.bench.checker.UniqueIdsChecker;
import glomers.bench.client.Attempt;
import glomers.bench.client.Invocation;
import glomers.bench.fixture.BuggyNodes;
import glomers.bench.history.ConnectedPeriod;
import glomers.bench.history.Deaths;
import glomers.bench.history.Operation;
import glomers.bench.json.Json;
import glomers.bench.nemesis.FaultEvent;
import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.options.TestOptions;
import glomers.bench.recording.RunRecord;
import glomers.bench.run.RunObserver;
import glomers.bench.runner.RunSummary;
import glomers.bench.seed.CheckedRun;
import glomers.bench.workload.Workload;
import glomers.bench.workload.Workloads;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests each rule by which a run's record becomes its verdict. */
final class RunCheckerTest {
  private static final String IDS = "unique-ids";
  private static final String ALL_RULES = "--rules all";
  private static final String MAELSTROM_RULES = "--rules maelstrom";
  private static final String WITHOUT_PROBES = "ids-without-probes";

  static {
    Workloads.register(WITHOUT_PROBES, _ -> new WithoutProbes(), "generate");
  }

  private final RecordBuilder run = new RecordBuilder();

  private static final class WithoutProbes implements Workload {
    @Override
    public void invoke(Invocation invocation, Attempt attempt) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Invocation next(long elapsedNanos, int worker, RandomGenerator random) {
      return new Invocation("generate", Json.nothing());
    }

    @Override
    public Checker checker(Deaths excuses) {
      return new UniqueIdsChecker();
    }
  }

  /** Adds requests for IDs. Each result is an ID, {@code timeout} or the name of an error. */
  private void generate(String results) {
    for (String result : results.split(" ")) {
      int millis = 10 * run.events.history().size();
      if (result.equals("timeout")) {
        run.events.unanswered(millis, 0, "n0", "generate", "null");
      } else if (result.matches("\\d+")) {
        run.events.succeeded(millis, 0, "n0", "generate", "null", result);
      } else {
        run.events.refused(millis, 0, "n0", "generate", "null", result + ": no");
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          VALID                | 1 2               | COMPLETE  | --rules all
          INVALID duplicate-id | 1 1               | COMPLETE  | --rules maelstrom
          INVALID duplicate-id | 1 1 timeout       | TRUNCATED | --rules maelstrom
          INVALID never-ok     | abort             | COMPLETE  | --rules all
          VALID                | abort             | TRUNCATED | --rules all
          INVALID never-ok     | not-supported     | TRUNCATED | --rules all
          INVALID never-ok     | malformed-request | TRUNCATED | --rules all
          VALID                | abort             | COMPLETE  | --rules all --availability 0
          INVALID never-ok     | abort             | COMPLETE  | --rules maelstrom --availability 0
          VALID                | abort             | COMPLETE  | --recovery-deadline 5
          INVALID unavailable  | 1 abort           | COMPLETE  | --availability 0.9
          VALID                | 1 abort           | TRUNCATED | --availability 0.9
          INVALID unavailable  | 1 abort           | TRUNCATED | --availability total
          """)
  void the_length_and_the_options_decide_which_requests_must_succeed(
      String expected, String results, RunRecord.Length length, String options) {
    generate(results);
    run.length = length;

    assertThat(run.verdict(IDS, options)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "1 abort, true, INVALID no-recovery",
    "abort abort, true, INVALID no-recovery",
    "abort abort, false, INVALID never-ok"
  })
  void a_probe_must_succeed_before_the_deadline(
      String results, boolean hasEverSucceeded, String expected) {
    generate(results);
    run.unresolved = Optional.of(new RunRecord.Unresolved(1, hasEverSucceeded));

    assertThat(run.verdict(IDS, "--recovery-deadline 5")).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          CRASHED              | 1 2     | true  |
          INVALID              | 1 2     | false |
          INVALID              | 1 2     | false | GROWTH
          UNKNOWN              | 1 2     | false | STORM
          UNKNOWN never-ok     | timeout | false | STORM
          INVALID duplicate-id | 1 1     | false | STORM
          """)
  void an_abort_fails_a_run_unless_it_is_a_storm_without_a_wrong_reply(
      String expected, String results, boolean isCrash, RunRecord.Runaway runaway) {
    generate(results);
    run.failure =
        Optional.of(
            new RunRecord.Failure(
                isCrash, "aborted", "", Optional.ofNullable(runaway), Optional.empty()));

    assertThat(run.verdict(IDS, ALL_RULES)).isEqualTo(expected);
    assertThat(run.verdict(IDS, MAELSTROM_RULES)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          UNKNOWN never-ok     | timeout | 0.85 | 5000
          INVALID never-ok     | timeout | 0.84 | 5000
          INVALID never-ok     | timeout | 0.85 | 4999
          INVALID duplicate-id | 1 1     | 0.85 | 5000
          VALID                | 1 2     | 0.85 | 5000
          """)
  void an_overloaded_machine_withholds_only_a_failure_that_slowness_explains(
      String expected, String results, double busyPart, long setupMillis) {
    generate(results);
    run.busyPart = OptionalDouble.of(busyPart);
    run.setupMillis = setupMillis;

    assertThat(run.verdict(IDS, ALL_RULES)).isEqualTo(expected);
    assertThat(run.verdict(IDS, MAELSTROM_RULES)).isEqualTo(expected);
  }

  /** Slowness explains the timeout, and only the stricter rules forbid the invented value 8. */
  @ParameterizedTest
  @CsvSource({"[7], UNKNOWN", "'[7,8]', INVALID"})
  void an_overloaded_machine_excuses_a_rule_set_only_if_slowness_explains_all_its_anomalies(
      String values, Validity byAllRules) {
    run.events
        .unanswered(0, 0, "n0", "broadcast", "7")
        .succeeded(10, 1, "n1", "read", "null", values);
    run.busyPart = OptionalDouble.of(1);
    run.setupMillis = 9_000;

    for (String rules : List.of(ALL_RULES, MAELSTROM_RULES)) {
      assertThat(RunChecker.check(run.build("broadcast", rules)).validities())
          .as(rules)
          .isEqualTo(Map.of(RuleSet.MAELSTROM, Validity.UNKNOWN, RuleSet.ALL, byAllRules));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void an_overloaded_machine_never_excuses_an_exit(boolean haveClientsBegun) {
    if (haveClientsBegun) {
      generate("timeout");
    }
    run.busyPart = OptionalDouble.of(1);
    run.setupMillis = 9_000;
    run.failure = Optional.of(new RunRecord.Failure(true, "n0 exited", "n0"));

    assertThat(run.verdict(IDS, ALL_RULES)).startsWith("CRASHED");
  }

  @ParameterizedTest
  @CsvSource({"timeout, true", "abort, true", "1 timeout, false", "1 1 timeout, false"})
  void slowness_may_explain_only_a_failure_without_a_wrong_reply(String results, boolean expected) {
    generate(results);
    RunRecord record = run.build(IDS, ALL_RULES);

    assertThat(SmallMachine.mayExplain(record, RunChecker.check(record), RuleSet.ALL))
        .isEqualTo(expected);
  }

  @Test
  void an_exception_explains_a_timeout_only_without_faults() {
    generate("1 timeout");
    run.exceptions = Map.of("n0", "KeyError");
    assertThat(run.verdict(IDS, ALL_RULES)).isEqualTo("INVALID exception");
    assertThat(run.verdict(IDS, "--exceptions warn")).isEqualTo("VALID");
    assertThat(run.verdict(IDS, "--nemesis partition --nemesis-timing adaptive"))
        .isEqualTo("VALID");

    run.missed = Map.of(Fate.LOST, 1L);
    assertThat(run.verdict(IDS, ALL_RULES)).isEqualTo("VALID");
  }

  @Test
  void pending_work_breaks_only_the_stricter_rules() {
    generate("1");
    run.waiting = Map.of("n0", "an acknowledgement");

    assertThat(run.verdict(IDS, ALL_RULES)).isEqualTo("INVALID still-waiting");
    assertThat(run.verdict(IDS, MAELSTROM_RULES)).startsWith("VALID");
  }

  @Test
  void every_observed_violation_counts_except_nondeterminism() {
    generate("1");
    RunRecord differing =
        run.build(IDS, ALL_RULES)
            .with(new RunRecord.Violation(RunRecord.Violation.NOT_REPEATABLE, "", List.of()));
    RunRecord failed =
        differing.with(new RunRecord.Violation(RunRecord.Violation.FAILED_RETRY, "", List.of(0)));

    assertThat(RunChecker.check(differing).validity()).isEqualTo(Validity.VALID);
    assertThat(RunChecker.check(failed).anomalyCounts()).containsOnlyKeys("failed-retry");
  }

  @ParameterizedTest
  @CsvSource({"COMPLETE, INVALID lost", "TRUNCATED, INVALID lost", "WITHOUT_FINAL_PHASE, VALID"})
  void nodes_must_converge_only_in_a_run_with_a_final_phase(
      RunRecord.Length length, String expected) {
    run.events
        .succeeded(0, 0, "n0", "broadcast", "7", "7")
        .succeeded(10, 1, "n1", "read", "null", "[]");
    run.length = length;

    assertThat(run.verdict("broadcast", ALL_RULES)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"cluster, INVALID lost", "survivors, VALID"})
  void the_durability_decides_whether_a_crash_may_lose_a_value(String durability, String expected) {
    run.events
        .succeeded(0, 0, "n0", "broadcast", "7", "7")
        .fault(5, "kill", true, "", "n0")
        .succeeded(10, 1, "n1", "read", "null", "[]");

    assertThat(run.verdict("broadcast", "--nemesis kill --durability " + durability))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"COMPLETE, 7, UNKNOWN", "TRUNCATED, 7, VALID", "TRUNCATED, 1.5, UNKNOWN"})
  void only_a_truncated_run_that_can_be_checked_needs_no_read(
      RunRecord.Length length, String delta, String expected) {
    run.events.succeeded(0, 0, "n0", "add", delta, "null");
    run.length = length;

    assertThat(run.verdict("g-counter", ALL_RULES)).isEqualTo(expected);
  }

  @Test
  void a_stricter_wrong_reply_before_a_storm_fails_only_the_stricter_rules() {
    run.events.succeeded(0, 0, "n0", "read", "null", "[7]");
    run.failure =
        Optional.of(
            new RunRecord.Failure(
                false, "aborted", "", Optional.of(RunRecord.Runaway.STORM), Optional.empty()));

    assertThat(run.verdict("broadcast", ALL_RULES)).isEqualTo("INVALID invented");
    assertThat(run.verdict("broadcast", MAELSTROM_RULES)).startsWith("UNKNOWN");
  }

  @ParameterizedTest
  @CsvSource({"0, 3", "1, 3", "2, 6"})
  void messages_are_counted_per_operation_that_maelstrom_would_invoke(int round, double expected) {
    run.events.succeeded(0, 0, "n0", "add", "1", "1").succeeded(10, 0, "n0", "read", "null", "1");
    run.inFinalRound(round);

    assertThat(RunChecker.check(run.build("g-counter", ALL_RULES)).metrics().messagesPerOperation())
        .hasValue(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # The latencies of 49 replies, whether a message was lost, and the number of timeouts
          UNKNOWN | 500 | 500  | false | 1
          INVALID | 499 | 499  | false | 1
          INVALID | 500 | 500  | false | 0
          UNKNOWN | 1   | 1100 | false | 1
          INVALID | 1   | 1100 | true  | 1
          UNKNOWN | 500 | 500  | true  | 1
          """)
  void a_busy_machine_is_overloaded_if_requests_time_out_and_typical_replies_are_late(
      String expected, int fasterHalfMillis, int slowerHalfMillis, boolean hasLoss, int timeouts) {
    for (int id = 0; id < 49; id++) {
      replyAfter(id % 2 == 0 ? fasterHalfMillis : slowerHalfMillis);
    }
    generate(timeouts == 0 ? "abort" : "timeout");
    run.busyPart = OptionalDouble.of(1);
    run.missed = Map.of(Fate.LOST, hasLoss ? 1L : 0L);

    assertThat(run.verdict(IDS, "--availability total")).startsWith(expected);

    replyAfter(slowerHalfMillis); // fewer than 2 % of the requests have now timed out
    assertThat(run.verdict(IDS, "--availability total")).startsWith("INVALID");
  }

  @ParameterizedTest
  @CsvSource({"500, 1, UNKNOWN", "1, 500, INVALID"})
  void the_typical_latency_under_faults_is_the_median_whatever_the_order_of_the_replies(
      int firstAndLastMillis, int middleMillis, String expected) {
    List.of(firstAndLastMillis, middleMillis, firstAndLastMillis).forEach(this::replyAfter);
    generate("timeout");
    run.busyPart = OptionalDouble.of(1);
    run.missed = Map.of(Fate.LOST, 1L);

    assertThat(run.verdict(IDS, "--availability total")).startsWith(expected);
  }

  /** Adds a request that gets a new ID. */
  private void replyAfter(long millis) {
    int index = run.events.history().size();
    long startNanos = TimeUnit.MILLISECONDS.toNanos(10L * (index + 1));
    run.events
        .history()
        .add(
            new Operation(
                index,
                index,
                "n0",
                "generate",
                Json.nothing(),
                startNanos,
                Operation.Outcome.OK,
                startNanos + TimeUnit.MILLISECONDS.toNanos(millis),
                Json.number(index),
                "",
                false));
  }

  @ParameterizedTest
  @CsvSource({"499, 0, false", "500, 0, true", "1, 5000, true"})
  void slowness_needs_a_late_reply_or_an_overloaded_machine(
      int latencyMillis, int setupMillis, boolean expected) {
    replyAfter(latencyMillis);
    run.waiting = Map.of("n0", "an acknowledgement");
    run.busyPart = OptionalDouble.of(1);
    run.setupMillis = setupMillis;
    RunRecord record = run.build(IDS, ALL_RULES);

    assertThat(SmallMachine.mayExplain(record, RunChecker.check(record), RuleSet.ALL))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"REFUSED, true", "CRASHED, true", "PRECONDITION_FAILED, false"})
  void slowness_may_explain_a_quick_error_unless_the_data_caused_it(
      Operation.ErrorKind error, boolean expected) {
    failWith(error);
    RunRecord record = run.build(IDS, ALL_RULES);

    assertThat(SmallMachine.mayExplain(record, RunChecker.check(record), RuleSet.ALL))
        .isEqualTo(expected);
  }

  /** Adds a first request that gets an error at once. */
  private void failWith(Operation.ErrorKind error) {
    run.events
        .history()
        .add(
            new Operation(
                0,
                0,
                "n0",
                "generate",
                Json.nothing(),
                0,
                Operation.Outcome.INFO,
                1,
                Json.nothing(),
                error,
                "no id",
                0));
  }

  @ParameterizedTest
  @ValueSource(strings = {ALL_RULES, MAELSTROM_RULES})
  void slowness_explains_only_the_rule_set_that_a_run_has_failed(String options) {
    replyAfter(500);
    run.waiting = Map.of("n0", "an acknowledgement");
    RunRecord record = run.build(IDS, options);
    RunVerdict verdict = RunChecker.check(record);

    assertThat(SmallMachine.mayExplain(record, verdict, RuleSet.ALL)).isTrue();
    assertThat(SmallMachine.mayExplain(record, verdict, RuleSet.MAELSTROM)).isFalse();
  }

  @Test
  void slowness_does_not_explain_an_abort() {
    generate("timeout");
    run.failure = Optional.of(new RunRecord.Failure(true, "n0 did not restart"));
    run.busyPart = OptionalDouble.of(1);
    RunRecord record = run.build(IDS, ALL_RULES);

    assertThat(RunChecker.check(record).validity()).isEqualTo(Validity.CRASHED);
    assertThat(SmallMachine.mayExplain(record, RunChecker.check(record), RuleSet.ALL)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"n1, c1, init_ok, CRASHED", "c1, n1, init_ok, CRASHED", "c1, n1, init, UNKNOWN"})
  void a_busy_machine_excuses_a_failed_setup_only_if_a_node_wrote_nothing(
      String src, String dest, String type, String expected) {
    run.events
        .sent(0, 0, "n0", "c0", Fate.DELIVERED, "{}")
        .sent(0, 0, src, dest, Fate.DELIVERED, "{\"type\":\"" + type + "\"}");
    run.failure = Optional.of(new RunRecord.Failure(true, "n1 did not reply to init"));
    run.busyPart = OptionalDouble.of(1);

    assertThat(run.verdict(IDS, ALL_RULES)).isEqualTo(expected);
  }

  @Test
  void an_imported_history_needs_data_to_check() {
    RunRecord imported =
        RunRecord.ofEvents(
            TestOptions.defaults(IDS, 2), List.of(), List.of(), List.of(), Optional.empty());

    assertThat(RunChecker.check(imported).validity()).isEqualTo(Validity.UNKNOWN);
    assertThat(run.verdict(IDS, ALL_RULES)).isEqualTo("VALID");
  }

  @Test
  void a_malformed_reply_is_a_rejection_even_in_a_truncated_run() {
    failWith(Operation.ErrorKind.MALFORMED_REPLY);
    run.length = RunRecord.Length.TRUNCATED;

    assertThat(run.verdict(IDS, ALL_RULES)).isEqualTo("INVALID never-ok malformed-reply");
    assertThat(RunChecker.check(run.build(IDS, ALL_RULES)).anomalies())
        .allMatch(WrongReplies::prove);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          invented   | 0 | true  | false
          invented   | 1 | false | true
          lost       | 0 | false | true
          lost-write | 0 | false | true
          unseen     | 0 | false | true
          stalled    | 0 | true  | true
          stale-read | 0 | true  | true
          """)
  void a_reply_proves_an_anomaly_unless_more_time_could_have_repaired_it(
      String type, int finalRound, boolean isProven, boolean dependsOnSpeed) {
    generate("1");
    run.inFinalRound(finalRound);
    Anomaly stricter = run.events.anomaly(type, "", 0);

    assertThat(WrongReplies.provenNanos(stricter).isPresent()).isEqualTo(isProven);
    assertThat(SmallMachine.dependOnSpeed(List.of(stricter), RuleSet.ALL))
        .isEqualTo(dependsOnSpeed);
    assertThat(SmallMachine.dependOnSpeed(List.of(stricter), RuleSet.MAELSTROM)).isTrue();
    assertThat(WrongReplies.beforeAbort(run.build(IDS, ALL_RULES), List.of(stricter), RuleSet.ALL))
        .isEmpty();
  }

  @Test
  void one_reply_proves_an_anomaly_although_its_other_operation_timed_out() {
    generate("timeout 1");

    assertThat(WrongReplies.provenNanos(run.events.anomaly("G1b", "", 0, 1)))
        .hasValue(run.events.history().getLast().completedNanos());
    assertThat(WrongReplies.provenNanos(run.events.anomaly("G1b", "", 0))).isEmpty();
  }

  @Test
  void an_earlier_reply_does_not_prove_an_anomaly_that_also_needs_a_final_read() {
    generate("1 2");
    run.inFinalRound(1);

    assertThat(WrongReplies.prove(run.events.anomaly("incomplete-node", "", 0, 1))).isFalse();
  }

  @Test
  void a_read_that_timed_out_after_a_loss_leaves_a_truncated_run_undecided() {
    run.events.succeeded(0, 0, "n0", "add", "1", "1").unanswered(10, 0, "n0", "read", "null");
    run.length = RunRecord.Length.TRUNCATED;
    run.dropped(Fate.LOST, 11, 11);

    assertThat(run.verdict("g-counter", ALL_RULES)).isEqualTo("UNKNOWN");
  }

  @Test
  void a_final_read_that_maelstrom_lacks_breaks_only_the_stricter_availability() {
    generate("1 abort");
    run.inFinalRound(2);

    assertThat(run.verdict(IDS, "--availability total " + ALL_RULES)).startsWith("INVALID");
    assertThat(run.verdict(IDS, "--availability total " + MAELSTROM_RULES)).startsWith("VALID");
  }

  @ParameterizedTest
  @CsvSource({"1, VALID", "2, INVALID never-ok"})
  void a_function_must_succeed_in_an_operation_that_maelstrom_would_invoke(
      int round, String expected) {
    generate("abort 1");
    run.inFinalRound(round);

    assertThat(run.verdict(IDS, MAELSTROM_RULES)).isEqualTo(expected);
  }

  @Test
  void commits_are_checked_only_in_a_run_without_faults() {
    RunRecord forgetful =
        BuggyNodes.test(
                "kafka", 1, "--rate 200 --key-count 2 --generator strict", BuggyNodes.log(List::of))
            .run(RunObserver.NONE);
    List<FaultEvent> pause = run.events.fault(0, "pause", true, "", "n0").run().faults();
    RunRecord paused =
        forgetful.withEvents(forgetful.history(), pause, List.of(), List.of(), Optional.empty());

    assertThat(RunChecker.check(forgetful).anomalyCounts()).containsOnlyKeys("lost-commit");
    assertThat(RunChecker.check(paused).validity()).isEqualTo(Validity.VALID);
  }

  /** A commit that is delivered again can replace a later commit of a higher offset. */
  @ParameterizedTest
  @CsvSource({
    "0, 0, --rules all, true",
    "1, 0, --rules all, false",
    "0, 1, --rules all, false",
    "0, 0, --patience 10, false"
  })
  void commits_are_checked_only_if_each_message_is_delivered_once(
      long duplicates, long retries, String options, boolean isChecked) {
    run.duplicates = duplicates;
    run.retries = retries;

    RunVerdict verdict = RunChecker.check(run.build("kafka", options));

    assertThat(verdict.results().containsKey("fault-free")).isEqualTo(isChecked);
  }

  @ParameterizedTest
  @CsvSource({"--max-stall 1, stalled", "--max-stale 1, stale-read"})
  void a_brief_check_enforces_the_limits_on_time_too(String limit, String anomaly) {
    RunRecord slow =
        BuggyNodes.test(
                "broadcast",
                1,
                "--time-limit 20 " + limit,
                node ->
                    node.on(
                        "read", read -> node.after(2_000, () -> read.reply("messages", List.of()))))
            .run(RunObserver.NONE);

    assertThat(RunChecker.check(slow, true, _ -> {}).anomalyCounts()).containsKey(anomaly);
  }

  @ParameterizedTest
  @CsvSource({"2, INVALID stalled", "4, VALID"})
  void a_recovery_deadline_does_not_lift_the_limit_on_stalls(int maxSeconds, String expected) {
    run.events
        .unanswered(0, 0, "n0", "generate", "null")
        .succeeded(3_000, 1, "n0", "generate", "null", "1");
    run.majorities = List.of(new ConnectedPeriod(Set.of("n0", "n1"), 0, Long.MAX_VALUE));

    assertThat(run.verdict(IDS, "--recovery-deadline 5 --max-stall " + maxSeconds))
        .isEqualTo(expected);
  }

  @Test
  void lost_messages_and_unsuccessful_operations_count_toward_the_messages_per_operation() {
    generate("1 abort timeout");
    run.receivedMessages = 3; // of 6

    assertThat(RunChecker.check(run.build(IDS, ALL_RULES)).metrics().messagesPerOperation())
        .hasValue(2);
  }

  @Test
  void the_final_reads_of_transactions_are_not_operations_of_maelstrom() {
    run.events.succeeded(0, 0, "n0", "txn", "[]", "[]").succeeded(10, 0, "n0", "txn", "[]", "[]");
    run.inFinalRound(1);

    RunVerdict verdict = RunChecker.check(run.build("txn-rw-register", ALL_RULES));

    // The record has 6 messages, and only its first operation counts.
    assertThat(verdict.metrics().messagesPerOperation()).hasValue(6);
  }

  /** The invented value 7 breaks only a stricter rule, which this search does not apply. */
  @ParameterizedTest
  @CsvSource({"[], 0.1", "[7], 0.1", "[], 0.99"})
  void a_search_tolerates_a_run_with_nothing_to_check_whatever_the_load(
      String values, double busyPart) {
    run.events.succeeded(0, 0, "n0", "read", "null", values);
    run.busyPart = OptionalDouble.of(busyPart);
    run.setupMillis = 9_000;

    assertThat(summary("broadcast").isUndecided()).isTrue();
  }

  @Test
  void a_search_does_not_tolerate_a_reply_that_breaks_the_checker_of_maelstrom() {
    run.events.succeeded(0, 0, "n0", "txn", "[[\"r\",1,null]]", "[[\"r\",1,[7]]]");

    assertThat(summary("txn-list-append").validity()).isEqualTo(Validity.UNKNOWN);
    assertThat(summary("txn-list-append").isUndecided()).isFalse();
  }

  @Test
  void a_search_does_not_tolerate_a_history_that_a_checker_cannot_handle() {
    run.events.succeeded(0, 0, "n0", "add", "1.5", "null");

    assertThat(summary("g-counter").findings()).containsExactly(RunSummary.BENCH_FAILED);
  }

  @Test
  void a_search_does_not_tolerate_a_message_storm() {
    generate("1");
    run.failure =
        Optional.of(
            new RunRecord.Failure(
                false, "aborted", "", Optional.of(RunRecord.Runaway.STORM), Optional.empty()));

    assertThat(summary(IDS).findings()).containsExactly("storm");
  }

  @Test
  void a_search_does_not_tolerate_a_failure_that_an_overloaded_machine_has_excused() {
    generate("timeout");
    assertThat(summary(IDS).findings()).containsExactly("never-ok");

    run.busyPart = OptionalDouble.of(1);
    run.setupMillis = 9_000;
    assertThat(summary(IDS).findings()).containsExactly("busy-machine");
  }

  @ParameterizedTest
  @CsvSource({
    "abort, --recovery-deadline 5, UNKNOWN",
    "abort 1, --recovery-deadline 5, VALID",
    "abort, --availability 0 --rules all, VALID"
  })
  void a_deadline_without_probes_is_undecided_if_a_function_never_succeeded(
      String results, String options, String expected) {
    generate(results);

    assertThat(run.verdict(WITHOUT_PROBES, options)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"0, INVALID", "1, UNKNOWN"})
  void an_overloaded_machine_excuses_an_observed_violation_only_if_no_reply_proves_it(
      int operation, Validity expected) {
    generate("1 timeout");
    run.busyPart = OptionalDouble.of(1);
    run.setupMillis = 9_000;
    var violation =
        new RunRecord.Violation(RunRecord.Violation.FAILED_RETRY, "", List.of(operation));

    assertThat(RunChecker.check(run.build(IDS, ALL_RULES).with(violation)).validity())
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"[7], true", "'[7,8]', false"})
  void the_metrics_have_the_validity_and_the_latency_that_limits_need(
      String values, boolean isValid) {
    run.events
        .succeeded(0, 0, "n0", "broadcast", "7", "7")
        .succeeded(10, 1, "n1", "read", "null", "[]")
        .succeeded(20, 1, "n1", "read", "null", values);

    RunMetrics metrics = RunChecker.check(run.build("broadcast", ALL_RULES)).metrics();

    assertThat(metrics.isValid()).isEqualTo(isValid);
    assertThat(metrics.maxMillis()).hasValue(9);
  }

  @Test
  void editing_the_report_of_a_verdict_keeps_its_validity() {
    generate("1 1");
    RunVerdict verdict = RunChecker.check(run.build(IDS, ALL_RULES));

    RunVerdict edited =
        verdict
            .with(Diagnostic.warning("slow", "n0 is slow"))
            .extendingWarning("slow", List.of("Ignore this."))
            .withoutWarning("slow")
            .startingWith(verdict.anomalies().getFirst());

    assertThat(edited.validities()).isEqualTo(verdict.validities());
  }

  @Test
  void a_history_is_proven_not_linearizable_by_the_reply_that_cannot_be_ordered() {
    generate("1 2");
    List<Operation> history = run.events.history();
    var anomaly =
        new Anomaly(
            AnomalyType.ofMaelstrom("not-linearizable"),
            "",
            history,
            List.of(),
            Subject.NONE,
            Optional.of(new Anomaly.NoOrder(List.of(), 0, List.of(1), List.of())));

    assertThat(WrongReplies.provenNanos(anomaly)).hasValue(history.getFirst().completedNanos());
  }

  private RunSummary summary(String workload) {
    RunRecord record = run.build(workload, MAELSTROM_RULES);
    return RunSummary.of(new CheckedRun(record, RunChecker.check(record)));
  }
}
