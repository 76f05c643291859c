package glomers.bench.history;

import java.util.Set;

/**
 * A period in which the same nodes were continuously up and connected to each other.
 *
 * @param nodes the nodes
 * @param fromNanos the start of the period, since the start of the run
 * @param toNanos the end of the period
 */
public record ConnectedPeriod(Set<String> nodes, long fromNanos, long toNanos) {

  public String names() {
    return String.join(" ", nodes);
  }
}
