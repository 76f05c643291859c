package glomers.bench.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.history.Operation;
import glomers.bench.history.Operation.ErrorKind;
import glomers.bench.history.Operation.Outcome;
import glomers.bench.json.Json;
import glomers.bench.network.Traffic;
import glomers.bench.node.log.LogLine;
import glomers.bench.options.TestOptions;
import glomers.bench.recording.NodeLogs;
import glomers.bench.recording.Origins;
import glomers.bench.recording.RunRecord;
import glomers.bench.recording.Unanswered;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class SmallMachineTest {

  /**
   * Returns the diagnostic for ten operations. Some of them time out, and the others have the given
   * latency.
   */
  private static Optional<String> diagnostic(
      int nodes, double busyPart, double startSeconds, int unanswered, double latencySeconds) {
    List<Operation> history =
        IntStream.range(0, 10)
            .mapToObj(i ->
                new Operation(
                    i,
                    i,
                    "n0",
                    "echo",
                    Json.nothing(),
                    0,
                    i < unanswered ? Outcome.INFO : Outcome.OK,
                    (long) (latencySeconds * 1e9),
                    Json.nothing(),
                    i < unanswered ? ErrorKind.NO_ANSWER : ErrorKind.NONE,
                    i < unanswered ? "no answer within 5 s" : "",
                    0))
            .toList();
    RunRecord run =
        new RunRecord(
            TestOptions.defaults("echo", nodes),
            history,
            List.of(),
            List.of(),
            0,
            Traffic.NONE,
            new RunRecord.Timing(
                (long) (startSeconds * 1e9),
                (long) 20e9,
                OptionalDouble.of(busyPart),
                List.of(),
                List.of(),
                List.of(),
                RunRecord.Length.COMPLETE),
            new RunRecord.FinalState(
                Map.of(), Map.of(), Map.of(), Optional.empty(), Unanswered.NONE),
            Optional.empty(),
            Optional.empty(),
            NodeLogs.NONE,
            List.of(),
            Origins.NONE);
    return SmallMachine.diagnostic(nodes, run).map(Diagnostic::sentence);
  }

  @Test
  void an_overloaded_machine_is_reported_with_the_measurements() {
    assertThat(diagnostic(25, 0.97, 8.4, 4, 2).orElseThrow())
        .contains("97 % busy, the 25 nodes started in 8.4 s, 40 % of the operations timed out");
    assertThat(diagnostic(25, 0.97, 8.4, 0, 0.01).orElseThrow())
        .contains("started in 8.4 s. Try fewer");
  }

  @Test
  void the_advice_for_a_single_node_run_does_not_suggest_fewer_nodes() {
    assertThat(diagnostic(1, 0.97, 8.4, 4, 2).orElseThrow()).endsWith("Try a lower --rate");
    assertThat(diagnostic(1, 0.97, 8.4, 0, 0.01).orElseThrow()).doesNotContain("fewer", "--rate");
  }

  @Test
  void an_idle_machine_or_isolated_timeouts_are_not_reported_as_overload() {
    assertThat(diagnostic(25, 0.5, 8.4, 4, 2)).isEmpty();
    assertThat(diagnostic(25, 0.97, 2, 4, 0.01)).isEmpty();
    assertThat(diagnostic(25, 0.97, 2, 0, 0.01)).isEmpty();
  }

  private static RunRecord timedOutSetup(List<LogLine> log) {
    return new RunRecord(
        TestOptions.defaults("echo", 2),
        List.of(),
        List.of(),
        List.of(),
        0,
        Traffic.NONE,
        new RunRecord.Timing(
            (long) 10.8e9,
            (long) 10.9e9,
            OptionalDouble.of(0.98),
            List.of(),
            List.of(),
            List.of(),
            RunRecord.Length.COMPLETE),
        new RunRecord.FinalState(Map.of(), Map.of(), Map.of(), Optional.empty(), Unanswered.NONE),
        Optional.of(new RunRecord.Failure(true, "n0 did not reply to init")),
        Optional.empty(),
        new NodeLogs(log, log.size()),
        List.of(),
        Origins.NONE);
  }

  private static Optional<String> diagnosticOfTimedOutSetup(List<LogLine> log) {
    return SmallMachine.diagnostic(2, timedOutSetup(log)).map(Diagnostic::sentence);
  }

  @Test
  void nodes_that_an_overloaded_machine_never_ran_have_no_verdict() {
    List<LogLine> started =
        List.of(new LogLine(0, "n0", "started"), new LogLine(0, "n1", "started"));

    assertThat(RunChecker.check(timedOutSetup(List.of())).validity()).isEqualTo(Validity.UNKNOWN);
    assertThat(RunChecker.check(timedOutSetup(started)).validity()).isEqualTo(Validity.CRASHED);
  }

  @Test
  void a_setup_timeout_is_blamed_on_the_machine_only_if_a_node_never_ran() {
    assertThat(diagnosticOfTimedOutSetup(List.of()).orElseThrow())
        .contains("98 % busy")
        .doesNotContain("10.8");
    assertThat(
            diagnosticOfTimedOutSetup(
                List.of(new LogLine(0, "n0", "started"), new LogLine(0, "n1", "started"))))
        .isEmpty();
  }

  @Test
  void a_busy_machine_excuses_neither_a_later_crash_nor_a_run_without_any_reply() {
    var run = new RecordBuilder();
    run.busyPart = OptionalDouble.of(0.99);
    assertThat(SmallMachine.diagnostic(2, run.build("unique-ids", "--rules all"))).isEmpty();

    run.events.fault(0, "pause", true, "", "n0").unanswered(0, 0, "n0", "generate", "null");
    assertThat(run.verdict("unique-ids", "--rules all")).startsWith("INVALID");

    run.failure = Optional.of(new RunRecord.Failure(true, "n0 hangs"));
    assertThat(run.verdict("unique-ids", "--rules all")).startsWith("CRASHED");
  }

  @Test
  void a_single_node_cannot_have_been_starved_by_other_nodes() {
    assertThat(SmallMachine.diagnostic(1, timedOutSetup(List.of()))).isEmpty();
  }
}
