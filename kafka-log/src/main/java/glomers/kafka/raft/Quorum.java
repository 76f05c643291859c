package glomers.kafka.raft;

import java.util.Collection;
import java.util.Map;

/**
 * Decides which sets of servers may elect a leader or commit an entry. Any two such sets must have
 * a server in common that remembers what it promised. {@link Majority} is the rule of the paper.
 */
interface Quorum {

  /** Returns whether these voters, at most one per node, elect a leader. */
  boolean elects(Collection<String> voters);

  /** Returns the highest index that a quorum has stored, given an index for every node. */
  long highestStoredIndex(Map<String, Long> storedByNode);
}
