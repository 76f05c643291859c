package glomers.kafka.raft;

import glomers.core.log.ReplicatedLog;
import java.util.Collection;
import java.util.Map;

/** The quorum of the paper: more than half of the servers (§5.2, §5.3). */
record Majority(int clusterSize) implements Quorum {

  @Override
  public boolean elects(Collection<String> voters) {
    return 2 * voters.size() > clusterSize;
  }

  @Override
  public long highestStoredIndex(Map<String, Long> storedByNode) {
    return ReplicatedLog.reachedByMajority(
        storedByNode.values().stream().mapToLong(Long::longValue));
  }
}
