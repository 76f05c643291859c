package glomers.bench.play;

import glomers.bench.plan.DecisionName;
import glomers.bench.play.Choice.Act;
import glomers.bench.play.GameState.Sent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Adapts a lesson's run to the cluster that the player has chosen. The last node stands in for a
 * missing one, another message of the same sender stands in for one that was not sent, and a move
 * that would have no effect is left out.
 */
final class PreparedRun {

  /** The cluster for which the lessons' runs are written. Its nodes have no disk. */
  private static final List<String> NODES = List.of("n0", "n1", "n2");

  private final Game game;

  private PreparedRun(Game game) {
    this.game = game;
  }

  /** Returns the moves of a lesson's run that can be made in a game. */
  static List<Choice> adapt(List<Choice> moves, Game game, boolean hasDisk) {
    if (game.nodes().equals(NODES) && !hasDisk) {
      return moves;
    }
    var run = new PreparedRun(game);
    List<Choice> adapted = new ArrayList<>();
    for (Choice move : moves) {
      run.adapt(move, game.after(adapted)).ifPresent(adapted::add);
    }
    return adapted;
  }

  private Optional<Choice> adapt(Choice move, GameState now) {
    Act act = move.act();
    return switch (act) {
      case ARRIVE, LOSE, TWICE ->
          counterpart(move.message().orElseThrow(), now).map(name -> Choice.about(act, name));
      case ALL -> Optional.of(move).filter(_ -> !now.flying().isEmpty());
      case ASK, KILL, CUT ->
          Optional.of(new Choice(act, counterpart(move.node()), Optional.empty(), move.ask()))
              .filter(_ -> act != Act.CUT || game.nodes().size() > 1);
      case WAIT, REPLAY -> Optional.of(move);
    };
  }

  /** Returns the node that plays the part of a lesson's node. A service keeps its name. */
  private String counterpart(String name) {
    int index = NODES.indexOf(name);
    return index < 0 ? name : game.nodes().get(Math.min(index, game.nodes().size() - 1));
  }

  /** Returns the message in flight that most resembles a lesson's message. */
  private Optional<DecisionName> counterpart(DecisionName message, GameState now) {
    String[] ends = message.subject().split(">");
    String sender = counterpart(ends[0]);
    String receiver = counterpart(ends[1]);
    return now.flying().stream()
        .filter(sent -> sent.message().sender().equals(sender))
        .min(
            Comparator.comparing((Sent sent) -> !sent.message().dest().equals(receiver))
                .thenComparing(sent -> sent.name().number() != message.number()))
        .map(Sent::name);
  }
}
