package glomers.bench.play;

import static glomers.bench.text.PlainText.format;

import glomers.bench.checker.Anomaly;
import glomers.bench.explain.Trace;
import glomers.bench.history.Operation;
import glomers.bench.play.Choice.Act;
import glomers.bench.play.GameState.Sent;
import glomers.bench.run.FaultEvent;
import glomers.bench.run.FaultSpan;
import glomers.bench.run.Plan;
import glomers.bench.run.RunChecker;
import glomers.bench.run.RunRecord;
import glomers.bench.run.RunVerdict;
import glomers.bench.search.SeedRun;
import glomers.bench.text.Seconds;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * A recorded run that the player steps through. The run is simulated once, exactly as planned, and
 * each step shows its state at one line of its trace. The last step shows the verdict.
 */
final class Replay {

  /**
   * What the page needs to know about a replay.
   *
   * @param recording the encoded {@link Recording}, which the page sends back unchanged
   * @param captions a description of each step
   * @param moves choices that resemble the run, with which a link plays it on another program
   */
  record View(String recording, List<String> captions, List<Choice> moves) {}

  static final Choice STEP = Choice.of(Act.REPLAY, "");

  private static final int MAX_STEPS = 100;

  /** The page needs only the latest messages, and a run may have hundreds of thousands. */
  private static final int MAX_SENT = 2_000;

  private final Game game;
  private final Plan plan;
  private final SeedRun run;
  private final Trace trace;
  private final List<Sent> sent;

  /** The time of the start, and after each step. */
  private final List<Long> times = new ArrayList<>(List.of(-1L));

  private final View view;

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
            new SeedRun(record, reported.map(verdict::startingWith).orElse(verdict)),
            plan.decisions().size() <= MAX_STEPS);
    this.sent = GameState.sent(record);

    List<String> captions = new ArrayList<>();
    this.trace = run.trace();
    for (Trace.Line line : trace.mostRelevant(MAX_STEPS)) {
      if (line.relevance() != Trace.Relevance.BACKGROUND) {
        times.add(Math.max(0, line.timeNanos()));
        captions.add(
            format("%s  %s: %s", Seconds.of(line.timeNanos()), line.ends(), line.what())
                + (line.fate().isEmpty() ? "" : " (" + line.fate() + ")"));
      }
    }
    times.add(Math.max(times.getLast(), endNanos()));
    captions.add("the verdict");
    this.view = new View(recording, captions, Walk.through(plan, game, Long.MAX_VALUE));
  }

  /** Returns when the last operation of a failure's trace completed, or else the end of the run. */
  private long endNanos() {
    RunRecord record = run.record();
    return record.history().stream()
        .filter(one -> run.verdict().decisiveAnomaly().isPresent())
        .filter(one -> trace.shows(one))
        .mapToLong(Operation::completedNanos)
        .max()
        .orElse(record.elapsedNanos() - record.beganNanos());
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
    return new GameState(
        prefix,
        down,
        cut,
        run,
        earlier.subList(Math.max(0, earlier.size() - MAX_SENT), earlier.size()));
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
