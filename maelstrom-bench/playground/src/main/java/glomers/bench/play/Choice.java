package glomers.bench.play;

import glomers.bench.client.Invocation;
import glomers.bench.plan.DecisionName;
import glomers.core.node.Hardship;
import java.util.Optional;

/**
 * An action that the player can take next. The page sends it back unchanged.
 *
 * @param act the kind of action
 * @param node the affected node; an empty string if there is none
 * @param message the affected message, if any
 * @param ask the client request to send, if any
 */
record Choice(Act act, String node, Optional<DecisionName> message, Optional<Invocation> ask) {

  enum Act {
    ARRIVE,
    /** Delivers all messages in flight. */
    ALL,
    /** Advances time until a node sends a message. Messages in flight stay in flight. */
    WAIT,
    ASK,
    LOSE(Hardship.LOSS),
    TWICE(Hardship.DUPLICATION),
    /** Kills a node, or restarts a dead one. */
    KILL(Hardship.KILL),
    /** Isolates a node, or reconnects an isolated one. */
    CUT(Hardship.PARTITION),
    /** Advances a {@link Replay} to its next event. */
    REPLAY;

    /** The fault that this action injects; empty if the action is harmless. */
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
