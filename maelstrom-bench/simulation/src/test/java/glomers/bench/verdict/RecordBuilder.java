package glomers.bench.verdict;

import glomers.bench.fixture.Scenes;
import glomers.bench.history.ConnectedPeriod;
import glomers.bench.network.NetworkStatistics.Counts;
import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.network.Traffic;
import glomers.bench.options.TestOptions;
import glomers.bench.recording.NodeLogs;
import glomers.bench.recording.Origins;
import glomers.bench.recording.RunRecord;
import glomers.bench.recording.Unanswered;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;

/** Builds the record of a run of two nodes, with only the facts that decide its verdict. */
final class RecordBuilder {
  private static final long MILLI = 1_000_000;

  final Scenes events = new Scenes();
  RunRecord.Length length = RunRecord.Length.COMPLETE;
  Map<Fate, Long> missed = Map.of();
  Map<String, String> waiting = Map.of();
  Map<String, String> exceptions = Map.of();
  Optional<RunRecord.Failure> failure = Optional.empty();
  Optional<RunRecord.Unresolved> unresolved = Optional.empty();
  OptionalDouble busyPart = OptionalDouble.empty();
  long setupMillis;
  long duplicates;
  long retries;
  long receivedMessages = 6;
  List<ConnectedPeriod> majorities = List.of();
  private Optional<Traffic.DropPeriod> drops = Optional.empty();

  /** Records the first and the last dropped message, on the clock of the history. */
  void dropped(Fate fate, long firstMillis, long lastMillis) {
    missed = Map.of(fate, 2L);
    drops =
        Optional.of(
            new Traffic.DropPeriod(
                (setupMillis + firstMillis) * MILLI, (setupMillis + lastMillis) * MILLI));
  }

  /** Moves the latest operation to a round of the final phase. */
  void inFinalRound(int round) {
    events.history().add(events.history().removeLast().inFinalRound(round));
  }

  RunRecord build(String workload, String options) {
    RunRecord run = events.run();
    var counts = new Counts(6, receivedMessages, 600);
    return new RunRecord(
        TestOptions.defaults(workload, 2).with(options),
        run.history(),
        run.faults(),
        run.messages(),
        0,
        new Traffic(counts, counts, missed, duplicates, retries, Map.of(), drops),
        new RunRecord.Timing(
            setupMillis * MILLI,
            setupMillis * MILLI + run.timing().elapsedNanos(),
            busyPart,
            majorities,
            List.of(),
            run.timing().memoryLosses(),
            length),
        new RunRecord.FinalState(waiting, exceptions, Map.of(), unresolved, Unanswered.NONE),
        failure,
        Optional.empty(),
        NodeLogs.NONE,
        List.of(),
        Origins.NONE);
  }

  /** Returns the verdict, followed by the types of its anomalies. */
  String verdict(String workload, String options) {
    RunVerdict verdict = RunChecker.check(build(workload, options));
    return (verdict.validity() + " " + String.join(" ", verdict.anomalyCounts().keySet())).strip();
  }
}
