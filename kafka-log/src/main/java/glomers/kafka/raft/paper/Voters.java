package glomers.kafka.raft.paper;

import java.util.Collection;
import java.util.function.Predicate;

/**
 * Decides whose votes and copies count. A <em>voter</em> is a server for as long as it remembers
 * its votes and its log. The paper assumes stable storage, so each node is one voter forever.
 */
public interface Voters {

  /** Returns this node's voter ID. In the paper: the node's name. */
  String self();

  /** Returns whether these voters elect a leader. In the paper: whether they are a majority. */
  boolean canElect(Collection<String> voters);

  /** Returns which voters count for the leader with these electors. In the paper: all. */
  Predicate<String> countingFor(Collection<String> electors);

  /** Returns whether the leader must log a voter's admission. With disks: only in a new log. */
  boolean needsAdmission(String voter);
}
