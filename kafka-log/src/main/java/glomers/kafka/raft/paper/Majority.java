package glomers.kafka.raft.paper;

import java.util.Collection;

/**
 * The paper's quorum rule: more than half of the cluster elects a leader (§5.2), or commits an
 * entry (§5.3). Any two majorities share a server, so every election involves a server that has
 * each committed entry.
 */
public abstract class Majority implements Membership {

  protected final int clusterSize;

  protected Majority(int clusterSize) {
    this.clusterSize = clusterSize;
  }

  @Override
  public final boolean isQuorum(Collection<String> servers) {
    return 2 * count(servers) > clusterSize;
  }

  protected final long count(Collection<String> servers) {
    return servers.stream().filter(this::counts).count();
  }

  /** Returns whether a server's votes and copies count. With disks, as in the paper, all do. */
  protected abstract boolean counts(String server);
}
