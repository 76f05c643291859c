package glomers.kafka.raft.paper;

import java.util.Collection;

/**
 * Decides whose votes and copies count. A <em>voter</em> is a server for as long as it remembers
 * its votes and its log. The paper assumes stable storage, so each node is one voter forever. Only
 * nodes without a disk need other answers than the paper's.
 */
public interface Voters {

  /** Returns this node's voter ID. In the paper: the node's name. */
  String self();

  /** Returns whether these voters elect a leader. In the paper: whether they are a majority. */
  boolean canElect(Collection<String> voters);

  /** Returns whether a voter counts for the leader with these electors. In the paper: always. */
  boolean countsForLeader(String voter, Collection<String> electors);

  /** Returns whether the leader must append an entry that admits a voter. In the paper: never. */
  boolean needsAdmission(String voter);
}
