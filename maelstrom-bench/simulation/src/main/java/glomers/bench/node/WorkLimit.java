package glomers.bench.node;

/**
 * The work after which a simulation counts as a runaway, for a program that cannot fall back to
 * processes. The limit applies to every run of the program, including replays and experiments.
 *
 * @param maxWork the nodes' steps, plus a share of the bytes that they send
 * @param maxChainedMessages how many messages a node may send in long chains of immediate
 *     reactions, without replying to a client
 */
public record WorkLimit(long maxWork, long maxChainedMessages) {

  public static final WorkLimit NONE = new WorkLimit(Long.MAX_VALUE, Long.MAX_VALUE);

  public boolean limitsChains() {
    return maxChainedMessages < Long.MAX_VALUE;
  }
}
