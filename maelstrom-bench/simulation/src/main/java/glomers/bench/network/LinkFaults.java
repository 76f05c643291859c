package glomers.bench.network;

import glomers.bench.flag.Flag;
import java.util.OptionalDouble;

/**
 * Random faults that may affect any message between two nodes, duplication of client requests, and
 * delays of requests to services.
 *
 * @param lossProbability the probability that a message is lost
 * @param duplicateProbability the probability of a duplicate, which has its own latency
 * @param reorderProbability the probability that a message is delayed behind later ones
 * @param retryProbability the probability that a client's request arrives again later with the same
 *     {@code msg_id}, as if the client had missed the reply
 * @param serviceDelaySeconds the longest delay of a request to a service, if some are delayed
 */
public record LinkFaults(
    @Flag(value = "--loss", label = "P", preset = "0", max = 1) double lossProbability,
    @Flag(value = "--duplicate", label = "P", preset = "0", max = 1) double duplicateProbability,
    @Flag(value = "--reorder", label = "P", preset = "0", max = 1) double reorderProbability,
    @Flag(value = "--retry", label = "P", preset = "0", max = 1) double retryProbability,
    @Flag(value = "--service-delay", label = "SECONDS", isPositive = true, max = 1e6)
        OptionalDouble serviceDelaySeconds) {

  /** Creates faults that do not affect services. */
  public LinkFaults(
      double lossProbability,
      double duplicateProbability,
      double reorderProbability,
      double retryProbability) {
    this(
        lossProbability,
        duplicateProbability,
        reorderProbability,
        retryProbability,
        OptionalDouble.empty());
  }

  /** Creates faults that affect only messages between nodes. */
  public LinkFaults(
      double lossProbability, double duplicateProbability, double reorderProbability) {
    this(lossProbability, duplicateProbability, reorderProbability, 0);
  }

  public static final LinkFaults NONE = new LinkFaults(0, 0, 0);

  /**
   * Enables every kind of link fault during a replay. The plan then determines which faults occur.
   */
  public static final LinkFaults AS_PLANNED = new LinkFaults(1, 1, 1, 1);

  /** The maximum delay of a reordered message. */
  public static final long MAX_HOLD_NANOS = 200_000_000;
}
