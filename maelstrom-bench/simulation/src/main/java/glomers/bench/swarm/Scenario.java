package glomers.bench.swarm;

/**
 * A combination of conditions that independent sampling would almost never produce. Each seed has
 * at most one scenario, which overrides some of its random choices.
 */
enum Scenario {
  /** Messages are slow and chunked, and their senders restart while they are in transit. */
  LATE_MESSAGES,

  /**
   * Clients continuously write more data per round trip than fits into one message between nodes.
   */
  SUSTAINED_WRITES,

  /** Messages take longer than typical timeouts. */
  HIGH_LATENCY,

  /** Nodes with a disk restart between a request and its retry. */
  RETRIES_ACROSS_RESTARTS,

  /**
   * Nodes restart again while they are catching up on values that each need a message of their own,
   * and duplicates of those messages arrive after the restart.
   */
  INTERRUPTED_CATCH_UP,

  /** All conditions are sampled independently. */
  NONE
}
