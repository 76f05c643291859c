package glomers.bench.play;

import glomers.bench.explain.KeptFaults;
import glomers.bench.explain.Trial;
import glomers.bench.nemesis.FaultSpan;
import glomers.bench.plan.DecisionName;
import glomers.bench.plan.Plan;
import glomers.bench.seed.CheckedRun;
import glomers.bench.verdict.Validity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the faults of a player that make a run fail. A set of faults is the cause if the run passes
 * without them, although it keeps all other faults.
 *
 * <p>Each experiment simulates the run again while the player waits. The first candidate is
 * therefore the move after which the run began to fail, which is usually the only cause.
 */
final class Blame {

  /** A cause with more faults than this is described as a whole, and is not narrowed further. */
  private static final int MAX_NARROWED = 6;

  /**
   * A fault of the plan, which is either a span or a decision.
   *
   * @param move the index of the choice that injected the fault
   */
  private record Fault(int move, Optional<FaultSpan> span, Optional<DecisionName> decision) {}

  private final Game game;
  private final List<Choice> choices;
  private final GameState now;
  private final Map<Plan, Trial> trials = new HashMap<>();

  /** The index of the choice since which the run has been failing; -1 if it has always failed. */
  private final int breakingMove;

  /** All faults of the run, in the order of their moves. */
  private final List<Fault> faults;

  /** The faults that the program does not claim to tolerate. */
  private final List<Fault> unpromised;

  /** The faults without which the run passes; empty if there are none, or if they are unknown. */
  private final List<Fault> cause;

  /** Whether the failure may depend on the unpromised faults. */
  private final boolean isExcused;

  /**
   * Searches for the cause of a game's failure, if the game has failed.
   *
   * @param moments the state before the first choice, and after each choice
   */
  Blame(Game game, List<Choice> choices, List<GameState> moments) {
    this.game = game;
    this.choices = choices;
    this.now = moments.getLast();
    int move = choices.size();
    while (move >= 0 && moments.get(move).isBroken()) {
      move--;
    }
    this.breakingMove = move;
    this.faults = now.isBroken() ? faultsOf(moments) : List.of();
    this.unpromised = select(faults, fault -> !game.isPromised(choices.get(fault.move())));

    // Each experiment with a runaway program would use up the budget of work again.
    boolean canExperiment = !now.run().record().isRunaway();
    List<Fault> excuse = canExperiment ? causeAmong(unpromised) : List.of();
    this.isExcused =
        !unpromised.isEmpty()
            && (!canExperiment || !excuse.isEmpty() || !validityWithout(unpromised).isFailure());
    this.cause = canExperiment && excuse.isEmpty() ? causeAmong(faults) : excuse;
  }

  private static List<Fault> faultsOf(List<GameState> moments) {
    Plan plan = moments.getLast().plan();
    List<Fault> faults = new ArrayList<>();
    for (FaultSpan span : plan.faults()) {
      int move = moveBefore(moments, moment -> moment.nanos() > span.startNanos());
      faults.add(new Fault(move, Optional.of(span), Optional.empty()));
    }
    for (DecisionName name : KeptFaults.messageFaults(plan)) {
      int move = moveBefore(moments, moment -> moment.plan().decisions().containsKey(name));
      faults.add(new Fault(move, Optional.empty(), Optional.of(name)));
    }
    faults.sort(Comparator.comparingInt(Fault::move));
    return faults;
  }

  /** Returns the index of the choice that leads to the first state with a property. */
  private static int moveBefore(List<GameState> moments, Predicate<GameState> property) {
    return (int) moments.stream().takeWhile(property.negate()).count() - 1;
  }

  private static List<Fault> select(List<Fault> faults, Predicate<Fault> filter) {
    return faults.stream().filter(filter).toList();
  }

  /**
   * Returns some suspects without which the run passes; empty if there are none. The candidates are
   * the last suspect up to the breaking move, that suspect with all later ones, and all suspects.
   */
  private List<Fault> causeAmong(List<Fault> suspects) {
    int earlier = select(suspects, fault -> fault.move() <= breakingMove).size();
    int first = Math.max(0, earlier - 1);
    for (List<Fault> candidate :
        List.of(
            suspects.subList(first, earlier), suspects.subList(first, suspects.size()), suspects)) {
      if (passesWithout(candidate)) {
        return candidate.size() > MAX_NARROWED ? candidate : narrowed(candidate);
      }
    }
    return List.of();
  }

  /** Puts back each fault of a cause with which the run still passes. */
  private List<Fault> narrowed(List<Fault> candidate) {
    List<Fault> needed = candidate;
    for (Fault fault : candidate) {
      List<Fault> fewer = select(needed, other -> other != fault);
      if (passesWithout(fewer)) {
        needed = fewer;
      }
    }
    return needed;
  }

  private boolean passesWithout(List<Fault> removed) {
    return !removed.isEmpty() && validityWithout(removed) == Validity.VALID;
  }

  private Validity validityWithout(List<Fault> removed) {
    return trial(allBut(removed).applyTo(now.plan())).validity();
  }

  private Trial trial(Plan plan) {
    return trials.computeIfAbsent(plan, game::trial);
  }

  private KeptFaults allBut(List<Fault> removed) {
    List<Fault> kept = select(faults, fault -> !removed.contains(fault));
    return new KeptFaults(
        kept.stream().flatMap(fault -> fault.span().stream()).toList(),
        kept.stream().flatMap(fault -> fault.decision().stream()).toList());
  }

  /** Returns the run with an explanation that names no fault outside the cause. */
  CheckedRun explainedRun() {
    KeptFaults kept = cause.isEmpty() ? KeptFaults.NONE : allBut(cause);
    return game.explained(now.run(), false, this::trial, kept);
  }

  /**
   * Returns the names of the blamed faults that the program does not claim to tolerate. The result
   * is empty if the run also fails without all such faults.
   */
  List<String> untolerated() {
    List<Fault> blamed = select(cause, unpromised::contains);
    Stream<Fault> named = (blamed.isEmpty() ? unpromised : blamed).stream();
    return isExcused
        ? named.map(fault -> game.nameOfFault(choices.get(fault.move()))).distinct().toList()
        : List.of();
  }

  /** Returns the run's plan with only the faults that the program claims to tolerate. */
  Plan promisedPlan() {
    return allBut(unpromised).applyTo(now.plan());
  }
}
