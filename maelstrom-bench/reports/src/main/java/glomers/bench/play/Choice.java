package glomers.bench.play;

import glomers.bench.client.Invocation;
import glomers.bench.run.DecisionName;
import glomers.core.node.Hardship;
import java.util.Optional;

/**
 * What a person lets happen next. The page sends it back as it got it.
 *
 * @param act what
 * @param node to whom; empty if to no node
 * @param message to which message; nothing if to none
 * @param ask what a client asks; nothing if none does
 */
record Choice(Act act, String node, Optional<DecisionName> message, Optional<Invocation> ask) {

  enum Act {
    ARRIVE,
    /** All that is under way arrives. */
    ALL,
    /** Time passes until a node says something; what is under way stays there. */
    WAIT,
    ASK,
    LOSE(Hardship.LOSS),
    TWICE(Hardship.DUPLICATION),
    /** Kills a node; a dead one starts again. */
    KILL(Hardship.KILL),
    /** Cuts a node off; one that was is connected again. */
    CUT(Hardship.PARTITION);

    /** What a program has to survive for it; nothing if it does no harm. */
    final Optional<Hardship> hardship;

    Act() {
      hardship = Optional.empty();
    }

    Act(Hardship hardship) {
      this.hardship = Optional.of(hardship);
    }
  }

  static Choice of(Act act, String node) {
    return new Choice(act, node, Optional.empty(), Optional.empty());
  }

  static Choice about(Act act, DecisionName message) {
    return new Choice(act, "", Optional.of(message), Optional.empty());
  }

  static Choice ask(String node, Invocation what) {
    return new Choice(Act.ASK, node, Optional.empty(), Optional.of(what));
  }
}
