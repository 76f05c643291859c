package glomers.bench.play;

import glomers.bench.play.Choice.Act;
import glomers.bench.play.GameState.Sent;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * A random search for choices that make a program fail.
 *
 * @param choices the choices that cause a failure; empty if none were found
 * @param runs the number of runs tried
 */
record Search(List<Choice> choices, int runs) {

  /** The maximum number of choices that one attempt adds. */
  private static final int MAX_MORE = 8;

  /** Extends a list of choices at random, using only faults that the program claims to tolerate. */
  static Search from(Game game, List<Choice> start, int maxRuns, RandomGenerator random) {
    int runs = 0;
    while (runs < maxRuns) {
      List<Choice> choices = new ArrayList<>(start);
      GameState now = game.after(start);
      do {
        choices.add(any(game, now, random));
        now = game.next(now, choices.getLast());
        runs++;
      } while (!now.isBroken() && choices.size() < start.size() + MAX_MORE && runs < maxRuns);
      if (now.isBroken() && game.isPromiseBroken(choices, now)) {
        return new Search(needed(game, choices, start.size()), runs);
      }
    }
    return new Search(List.of(), runs);
  }

  /** Removes the choices that are not needed to reproduce the failure. */
  private static List<Choice> needed(Game game, List<Choice> choices, int first) {
    List<Choice> needed = choices;
    for (int i = choices.size() - 1; i >= first; i--) {
      List<Choice> fewer = new ArrayList<>(needed);
      fewer.remove(i);
      GameState end = game.after(fewer);
      if (end.isBroken() && game.isPromiseBroken(fewer, end)) {
        needed = fewer;
      }
    }
    return needed;
  }

  private static Choice any(Game game, GameState now, RandomGenerator random) {
    List<Choice> all = new ArrayList<>(List.of(Choice.of(Act.WAIT, "")));
    for (Sent sent : now.flying()) {
      all.add(Choice.about(Act.ARRIVE, sent.name()));
      all.add(Choice.about(Act.LOSE, sent.name()));
      if (sent.name().copy() == 0 && game.isAmongNodes(sent.name())) {
        all.add(Choice.about(Act.TWICE, sent.name()));
      }
    }
    for (String node : game.nodes()) {
      var asks = new Requests(now.plan()).next();
      all.add(Choice.ask(node, asks.get(random.nextInt(asks.size()))));
      all.add(Choice.of(Act.KILL, node));
      all.add(Choice.of(Act.CUT, node));
    }
    all.removeIf(choice -> !game.isPromised(choice));
    return all.get(random.nextInt(all.size()));
  }
}
