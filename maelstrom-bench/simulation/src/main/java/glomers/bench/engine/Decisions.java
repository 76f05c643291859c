package glomers.bench.engine;

import java.util.random.RandomGenerator;

/**
 * The source of every nondeterministic choice in a run. A decision is named by its kind, its
 * subject (such as a link or a node) and its index for that subject. It depends only on that name,
 * never on earlier decisions, so removing one decision leaves all others unchanged.
 */
@FunctionalInterface
public interface Decisions {

  /** The subject of a decision that concerns the whole cluster. */
  String ALL_NODES = "all nodes";

  enum Kind {
    /** Whether a message between nodes is lost: 1 or 0. */
    LOSS("isLost"),
    /** Whether a message is duplicated: 1 or 0. */
    COPY("comesTwice"),
    /** How long a message or its duplicate is delayed before transmission, in nanoseconds. */
    HOLD("heldBackMillis"),
    /** A message's latency, in nanoseconds. */
    LATENCY("travelMillis"),
    /** How long a message occupies its receiver's queue, in nanoseconds. */
    HANDLING("handlingMillis"),
    /** How long a node takes to react to a message, in nanoseconds. */
    REACTION("reactionMillis"),
    /** How late a node's timer fires, in nanoseconds. */
    LATENESS("lateMillis"),
    /**
     * The delay before a node is sent {@code init} (number 0) or {@code topology} (1), in
     * nanoseconds.
     */
    START("startMillis"),
    /** How many states a service's reply lags behind. */
    LAG("lagStates"),
    /** Which replicas a service merges and queries, encoded as one number. */
    REPLICAS("replicas"),
    /** How long a client waits between two final polls, in nanoseconds. */
    PAUSE("pauseMillis"),
    /**
     * Whether a restarted node receives all setup requests again (1) or, as on Maelstrom, only
     * {@code init} (0).
     */
    SETUP("isSetUpAgain"),
    /** How many nanoseconds a sync of a node's disk takes. */
    SYNC("syncMillis"),
    /** How many of the latest unsynced records a killed node loses. */
    UNSYNCED("lostRecords"),
    /** How many bytes of each lost record remain on the disk as a torn write. */
    TORN("tornBytes"),
    /** The seed for the order in which a traced node's threads run; 0 for a fixed rotation. */
    THREAD_ORDER("threadOrder"),
    /** How long a thread of a traced node pauses at a preemption point, in nanoseconds. */
    PREEMPTION("preemptedMillis"),
    /** How many instructions the thread executes after the preemption point before it pauses. */
    PREEMPTION_STEPS("afterInstructions"),
    /** The {@link SchedulerVersion} that runs a node's threads and ends their sleeps. */
    SCHEDULER_VERSION("schedulerVersion"),
    /** The time between the first starts of two consecutive nodes, in nanoseconds. */
    STAGGER("staggerMillis");

    /** This kind's key in a plan file. Plan files give times in milliseconds. */
    public final String key;

    Kind(String key) {
      this.key = key;
    }
  }

  /** Samples a decision randomly. */
  @FunctionalInterface
  interface Draw {
    /** Samples the value. The generator is valid only during this call. */
    long from(RandomGenerator random);
  }

  /** Makes the decisions for one subject: a link, a node or a service. */
  @FunctionalInterface
  interface Subject {

    /**
     * Makes a decision.
     *
     * @param copy 1 if the decision concerns a duplicate that the network added, otherwise 0
     * @param usual the default value, which applies when nothing unusual happens
     */
    long decide(Kind kind, long number, int copy, long usual, Draw draw);
  }

  /** Returns the subject with the given name. Call it once per name, and keep the result. */
  Subject about(String name);

  /** Returns whether these decisions must be replayed with {@link SchedulerVersion#FIRST}. */
  default boolean needFirstScheduler() {
    return schedulerVersion() == SchedulerVersion.FIRST;
  }

  /** Returns the scheduler version of these decisions, without marking the plan of a new run. */
  default long schedulerVersion() {
    return schedulerVersion(SchedulerVersion.SLOW_POLLING);
  }

  /**
   * Returns a plan's scheduler version or, for a new run, the given one, which its plan records.
   */
  default long schedulerVersion(long current) {
    return about(ALL_NODES)
        .decide(Kind.SCHEDULER_VERSION, 0, 0, SchedulerVersion.SLOW_POLLING, _ -> current);
  }

  /** Returns random decisions. Each has its own generator, derived from its name. */
  static Decisions drawnFrom(Chance chance) {
    return name -> {
      var seriesByKind = new Chance.Series[Kind.values().length];
      return (kind, number, copy, usual, draw) -> {
        Chance.Series series = seriesByKind[kind.ordinal()];
        if (series == null) {
          series = chance.series(kind + " of " + name);
          seriesByKind[kind.ordinal()] = series;
        }
        return draw.from(series.at(2 * number + copy));
      };
    };
  }
}
