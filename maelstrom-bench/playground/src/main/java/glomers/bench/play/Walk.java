package glomers.bench.play;

import glomers.bench.nemesis.FaultSpan;
import glomers.bench.network.TracedMessage;
import glomers.bench.plan.Plan;
import glomers.bench.plan.PlannedOperation;
import glomers.bench.play.Choice.Act;
import glomers.bench.play.GameState.Sent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Translates a plan, or the choices of another game, into choices of this game. Messages are
 * matched by their content, because their decision names may differ.
 *
 * <p>A move is applied to a message with the same value or type between the same two nodes, if
 * there is one, and is left out otherwise. A replay on another solution stops at the first failure,
 * or after 60 moves.
 */
final class Walk {

  private static final int MAX_CHOICES = 60;

  /**
   * The maximum number of times to advance time while waiting for a message that has not been sent
   * yet.
   */
  private static final int MAX_WAITS = 5;

  /**
   * A choice to translate.
   *
   * @param about the message that the choice affected in the original run, if any
   */
  private record Step(long nanos, Choice choice, Optional<Sent> about) {

    /**
     * Returns the equivalent choice in the given state; empty if the choice's message has not been
     * sent yet.
     */
    Optional<Choice> at(GameState now) {
      return about.isEmpty()
          ? Optional.of(choice)
          : now.flying().stream()
              .filter(sent -> isLike(sent, about.get()))
              .min(Comparator.comparing(sent -> !sent.name().equals(about.get().name())))
              .map(sent -> Choice.about(choice.act(), sent.name()));
    }

    private static boolean isLike(Sent one, Sent other) {
      return one.name().subject().equals(other.name().subject())
          && (one.name().equals(other.name()) && one.type().equals(other.type())
              || !Collections.disjoint(one.values(), other.values()));
    }
  }

  private Walk() {}

  /** Translates a plan up to a time. A message that a partition dropped becomes a lost message. */
  static List<Choice> through(Plan plan, Game game, long untilNanos) {
    return through(
        steps(plan, game).stream().filter(step -> step.nanos <= untilNanos).toList(), game);
  }

  /** Translates the choices of another game, ignoring that game's message timing. */
  static List<Choice> again(List<Choice> choices, Game before, Game game) {
    List<Step> steps = new ArrayList<>();
    for (int i = 0; i < choices.size(); i++) {
      Choice choice = choices.get(i);
      Optional<Sent> about = before.after(choices.subList(0, i)).about(choice);
      while (about.isPresent()
          && !steps.isEmpty()
          && steps.getLast().choice.act() == Act.WAIT
          && before
              .after(choices.subList(0, (int) steps.getLast().nanos))
              .about(choice)
              .isEmpty()) {
        steps.removeLast();
      }
      steps.add(new Step(i, choice, about));
    }
    return through(steps, game);
  }

  /** Applies steps until the run fails. */
  private static List<Choice> through(List<Step> steps, Game game) {
    List<Choice> choices = new ArrayList<>();
    for (Step step : steps.subList(0, Math.min(steps.size(), MAX_CHOICES))) {
      List<Choice> waiting = new ArrayList<>(choices);
      Optional<Choice> next = step.at(game.after(waiting));
      for (int i = 0; i < MAX_WAITS && next.isEmpty(); i++) {
        waiting.add(Choice.of(Act.WAIT, ""));
        next = step.at(game.after(waiting));
      }
      if (next.isPresent()) {
        choices = waiting;
        choices.add(next.get());
      }
      if (choices.size() >= MAX_CHOICES || game.after(choices).isBroken()) {
        break;
      }
    }
    return choices;
  }

  private static List<Step> steps(Plan plan, Game game) {
    List<Step> steps = new ArrayList<>();
    for (PlannedOperation one : plan.operations()) {
      if (!one.invocation().function().equals("assign")) {
        Choice ask = Choice.ask(plan.clients().get(one.client()), one.invocation());
        steps.add(new Step(one.atNanos(), ask, Optional.empty()));
      }
    }
    for (FaultSpan span : plan.faults()) {
      if (!span.kind().takesNodesDown()) {
        continue; // the playground has no such action
      }
      for (String node : span.nodes()) {
        Choice kill = Choice.of(Act.KILL, node);
        steps.add(new Step(span.startNanos(), kill, Optional.empty()));
        if (span.stopNanos() < plan.endNanos()) {
          steps.add(new Step(span.stopNanos(), kill, Optional.empty()));
        }
      }
    }
    for (Sent sent : game.sentIn(plan)) {
      TracedMessage message = sent.message();
      if (message.sentNanos() >= 0 && message.sentNanos() <= plan.endNanos()) {
        Act act = message.fate().isMissed() ? Act.LOSE : Act.ARRIVE;
        steps.add(new Step(message.endNanos(), Choice.about(act, sent.name()), Optional.of(sent)));
      }
    }
    steps.sort(Comparator.comparingLong(Step::nanos));
    return steps;
  }
}
