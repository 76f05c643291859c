package glomers.bench.play;

import static glomers.bench.text.PlainText.format;

import glomers.bench.checker.Anomaly;
import glomers.bench.explain.Trace;
import glomers.bench.history.Operation;
import glomers.bench.nemesis.FaultEvent;
import glomers.bench.nemesis.FaultSpan;
import glomers.bench.plan.Plan;
import glomers.bench.play.Choice.Act;
import glomers.bench.play.GameState.Sent;
import glomers.bench.recording.RunRecord;
import glomers.bench.seed.CheckedRun;
import glomers.bench.text.Seconds;
import glomers.bench.verdict.RunChecker;
import glomers.bench.verdict.RunVerdict;
import glomers.core.log.RaftView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A recorded run that the player steps through. The run is simulated once, exactly as planned, and
 * each step marks one line of its trace. The last step shows the verdict.
 */
final class Replay {

  /**
   * What the page needs to know about a replay.
   *
   * @param recording the encoded {@link Recording}, which the page sends back unchanged
   * @param captions a description of each step
   * @param diagram the trace, with a line for each step except the last
   * @param moves choices that resemble the run, with which a link plays it on another program
   */
  record View(String recording, List<String> captions, TraceDiagram diagram, List<Choice> moves) {}

  static final Choice STEP = Choice.of(Act.REPLAY, "");

  private static final int MAX_STEPS = 100;

  private final Game game;
  private final Plan plan;
  private final CheckedRun run;
  private final Trace trace;
  private final List<Sent> sent;

  /** The time of the start, and after each step. */
  private final List<Long> times = new ArrayList<>(List.of(-1L));

  private final View view;
  private final List<Map<String, RaftView.State>> raftStates;

  Replay(String recording, Game game) {
    Recording source = Recording.decode(recording);
    this.game = game;
    this.plan = source.toPlan(game.arguments());
    RunRecord record = Game.run(plan, game.program);
    RunVerdict verdict = RunChecker.check(record, true, _ -> {});
    Optional<Anomaly> reported =
        verdict.anomalies().stream().filter(one -> one.type().equals(source.anomaly())).findFirst();
    this.run =
        game.explained(
            new CheckedRun(record, reported.map(verdict::startingWith).orElse(verdict)),
            plan.decisions().size() <= MAX_STEPS);
    this.sent = GameState.sent(record);

    List<String> captions = new ArrayList<>();
    this.trace = run.trace();
    List<Trace.Line> lines = trace.mostRelevant(MAX_STEPS);
    for (Trace.Line line : lines) {
      times.add(Math.max(0, line.timeNanos()));
      captions.add(
          format("%s  %s: %s", Seconds.of(line.timeNanos()), line.ends(), line.what())
              + (line.fate().isEmpty() ? "" : " (" + line.fate() + ")"));
    }
    times.add(Math.max(times.getLast(), endNanos()));
    captions.add("the verdict");
    this.view =
        new View(
            recording,
            captions,
            TraceDiagram.of(run, lines),
            Walk.through(plan, game, Long.MAX_VALUE));
    this.raftStates = inspectNodes();
  }

  /** Simulates the plan again, and returns the nodes' Raft states at the time of each step. */
  private List<Map<String, RaftView.State>> inspectNodes() {
    List<Map<String, RaftView.State>> states = new ArrayList<>();
    times.forEach(_ -> states.add(new TreeMap<>()));
    // A line has the time at which a node sent a message, so look just after that handler.
    List<Long> moments =
        times.stream().map(nanos -> run.record().timing().beganNanos() + nanos + 1).toList();
    Inspector inspector =
        (step, node, guest) ->
            Inspector.raftState(guest).ifPresent(state -> states.get(step).put(node, state));
    Game.run(plan, Inspector.attach(game.program, moments, inspector));
    return states;
  }

  /**
   * Returns what the page shows of the nodes after some steps. It has no reads, because a read that
   * the recorded run did not make could contradict those that it made.
   */
  ObservedState observedAfter(int steps) {
    return new ObservedState(Map.of(), Map.of(), Map.of(), raftStates.get(steps));
  }

  /** Returns when the last operation of a failure's trace completed, or else the end of the run. */
  private long endNanos() {
    RunRecord record = run.record();
    return record.history().stream()
        .filter(one -> run.verdict().decisiveAnomaly().isPresent())
        .filter(one -> trace.shows(one))
        .mapToLong(Operation::completedNanos)
        .max()
        .orElse(record.timing().endNanos());
  }

  View view() {
    return view;
  }

  Plan plan() {
    return plan;
  }

  int length() {
    return times.size() - 1;
  }

  long nanosAfter(int steps) {
    return Math.max(0, times.get(steps));
  }

  /** Returns choices that resemble the first steps, from which the player can go on freely. */
  List<Choice> asChoices(int steps) {
    return Walk.through(plan, game, times.get(steps));
  }

  /** Returns the state after some steps. Its plan has only what had begun by then. */
  GameState after(int steps) {
    long nanos = times.get(steps);
    List<FaultSpan> begun =
        plan.faults().stream()
            .filter(span -> span.startNanos() <= nanos)
            .map(span -> span.at(span.startNanos(), Math.min(span.stopNanos(), healedNanos())))
            .toList();
    Set<String> down = new TreeSet<>();
    Set<String> cut = new TreeSet<>();
    for (FaultSpan span : begun) {
      if (span.stopNanos() > nanos) {
        down.addAll(span.kind().takesMemory() ? span.nodes() : List.of());
        game.nodes().stream()
            .filter(node -> isolates(span, node))
            .limit(game.nodes().size() - 1L)
            .forEach(cut::add);
      }
    }
    Plan prefix =
        plan.withOperations(
                plan.operations().stream().filter(one -> one.atNanos() <= nanos).toList())
            .withFaults(begun)
            .withEnd(nanosAfter(steps));
    List<Sent> earlier = sent.stream().filter(one -> one.message().sentNanos() <= nanos).toList();
    return new GameState(prefix, down, cut, run, earlier);
  }

  /** Returns when the last fault ended, which may precede its planned end. */
  private long healedNanos() {
    List<FaultEvent> events = run.record().faults();
    return events.isEmpty() || events.getLast().isStart()
        ? Game.FOREVER_NANOS
        : events.getLast().timeNanos();
  }

  private boolean isolates(FaultSpan span, String node) {
    return game.nodes().stream()
        .allMatch(other -> other.equals(node) || span.partition().cuts(node, other));
  }

  /** Returns the operations that had begun, except for final ones that the trace omits. */
  List<Operation> operationsAfter(int steps) {
    return run.record().history().stream()
        .filter(one -> one.invokedNanos() <= times.get(steps))
        .filter(one -> !one.isFinal() || trace.shows(one))
        .toList();
  }
}
