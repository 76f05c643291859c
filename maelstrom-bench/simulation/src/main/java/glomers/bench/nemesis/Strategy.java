package glomers.bench.nemesis;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * What the adaptive nemesis does in one run. A deep bug needs the same kind of fault several times
 * in a row, so a run finds far more bugs if it follows one strategy than if it mixes all of them. A
 * strategy samples its rule for each message type once per run.
 */
enum Strategy {

  /** Isolates each new leader before, or just after, it has replicated anything. */
  UNSTABLE_LEADERS(6, 1) {
    @Override
    Rule rule(Trigger trigger, RandomGenerator random) {
      return trigger != Trigger.LEADERSHIP
          ? Rule.IGNORE
          : Rule.cutting(
                  oneOf(
                      random,
                      Cut.MINORITY,
                      Cut.MINORITY,
                      Cut.FEW_PEERS,
                      Cut.FEW_PEERS,
                      Cut.FROM_NODE))
              .after(oneOf(random, 0, 0, 2));
    }
  },

  /** Lets each leader work for a while, then isolates it and crashes the previous target. */
  LONG_TERMS(1, 5) {
    @Override
    Rule rule(Trigger trigger, RandomGenerator random) {
      return trigger != Trigger.LEADERSHIP
          ? Rule.IGNORE
          : Rule.cutting(oneOf(random, Cut.NODE, Cut.MINORITY, Cut.FEW_PEERS))
              .after(30)
              .crashing(Crash.PREVIOUS_NODE);
    }
  },

  /**
   * Restricts each election to a bare majority, and crashes voters that the next election needs.
   */
  BARE_MAJORITIES(1, 2) {
    @Override
    Rule rule(Trigger trigger, RandomGenerator random) {
      return switch (trigger) {
        case CANDIDACY -> Rule.cutting(oneOf(random, Cut.MAJORITY, Cut.BRIDGE)).withoutReplay();
        case LEADERSHIP ->
            Rule.cutting(oneOf(random, Cut.NODE, Cut.MINORITY, Cut.FEW_PEERS))
                .after(oneOf(random, 0.5, 2.0, 6.0));
        case PEER_MESSAGE ->
            random.nextInt(3) == 0 ? Rule.IGNORE : Rule.REPLAY.crashing(Crash.NODE).withoutReplay();
        default -> Rule.IGNORE;
      };
    }
  },

  /** Delivers stale replies from earlier elections to each candidate. */
  STALE_REPLIES(1, 0) {
    @Override
    Rule rule(Trigger trigger, RandomGenerator random) {
      return switch (trigger) {
        case CANDIDACY -> Rule.cutting(oneOf(random, Cut.NONE, Cut.NODE, Cut.LINKS));
        case LEADERSHIP ->
            Rule.cutting(oneOf(random, Cut.NODE, Cut.MINORITY)).after(10).withoutReplay();
        default -> Rule.IGNORE;
      };
    }
  },

  /** Injects a fault just after a node has acknowledged a client's request. */
  AFTER_REPLIES(1, 1) {
    @Override
    Rule rule(Trigger trigger, RandomGenerator random) {
      return trigger != Trigger.CLIENT_REPLY
          ? Rule.IGNORE
          : Rule.cutting(oneOf(random, Cut.NODE, Cut.MINORITY, Cut.FROM_NODE))
              .crashing(oneOf(random, Crash.NODE, Crash.ALL, Crash.ALL))
              .withProbability(oneOf(random, 0.3, 1.0));
    }
  },

  /** Samples an arbitrary rule per message type, for protocols that no other strategy suits. */
  ARBITRARY(3, 2) {
    @Override
    Rule rule(Trigger trigger, RandomGenerator random) {
      Rule rule = random.nextInt(6) == 0 ? Rule.REPLAY : Rule.cutting(oneOf(random, Cut.values()));
      return rule.after(oneOf(random, 0.0, 0.5, 2.0))
          .crashing(oneOf(random, Crash.NOBODY, Crash.NOBODY, Crash.NODE, Crash.ALL))
          .withProbability(oneOf(random, 0.0, 0.0, 0.0, 0.3, 1.0));
    }
  };

  /** The nodes that a rule crashes, if kills are enabled. */
  enum Crash {
    NOBODY,
    /** The node at which the rule is aimed. */
    NODE,
    /** The node at which the previous fault was aimed. */
    PREVIOUS_NODE,
    /** As many nodes as the limit allows, which simulates a power failure. */
    ALL
  }

  /**
   * The reaction to an event, which targets the node that caused the event.
   *
   * @param probability the probability that the event triggers the reaction
   * @param lag the mean number of messages per node that are sent before the reaction
   * @param cut the new state of the network; empty to leave it as it is
   * @param replays whether held messages are released, and old ones delivered to the node again
   */
  record Rule(double probability, double lag, Optional<Cut> cut, Crash crash, boolean replays) {

    static final Rule REPLAY = new Rule(1, 0, Optional.empty(), Crash.NOBODY, true);
    static final Rule IGNORE = REPLAY.withProbability(0);

    static Rule cutting(Cut cut) {
      return new Rule(1, 0, Optional.of(cut), Crash.NOBODY, true);
    }

    Rule withProbability(double other) {
      return new Rule(other, lag, cut, crash, replays);
    }

    Rule after(double messagesPerNode) {
      return new Rule(probability, messagesPerNode, cut, crash, replays);
    }

    Rule crashing(Crash whom) {
      return new Rule(probability, lag, cut, whom, replays);
    }

    Rule withoutReplay() {
      return new Rule(probability, lag, cut, crash, false);
    }
  }

  private final int weight;
  private final int weightWithNodeFaults;

  Strategy(int weight, int weightWithNodeFaults) {
    this.weight = weight;
    this.weightWithNodeFaults = weightWithNodeFaults;
  }

  /**
   * Samples a strategy. If node faults are enabled, strategies that let a leader work for a while
   * are more likely, because crashes and clock faults affect such a leader most.
   */
  static Strategy sample(boolean hasNodeFaults, RandomGenerator random) {
    List<Strategy> tickets = new ArrayList<>();
    for (Strategy strategy : values()) {
      tickets.addAll(
          Collections.nCopies(
              hasNodeFaults ? strategy.weightWithNodeFaults : strategy.weight, strategy));
    }
    return tickets.get(random.nextInt(tickets.size()));
  }

  /** Samples the rule for one type of message. */
  abstract Rule rule(Trigger trigger, RandomGenerator random);

  /**
   * Samples the rule that applies when none of the strategy's own rules has triggered a fault for a
   * long time.
   */
  static Rule timeoutRule(RandomGenerator random) {
    Cut cut =
        oneOf(
            random,
            Cut.NONE,
            Cut.MINORITY,
            Cut.MAJORITY,
            Cut.FEW_PEERS,
            Cut.LINKS,
            Cut.TYPES_PER_LINK);
    return Rule.cutting(cut).crashing(oneOf(random, Crash.NOBODY, Crash.NOBODY, Crash.NODE));
  }

  @SafeVarargs
  private static <T> T oneOf(RandomGenerator random, T... values) {
    return values[random.nextInt(values.length)];
  }
}
