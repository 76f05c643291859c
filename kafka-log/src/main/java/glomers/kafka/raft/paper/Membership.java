package glomers.kafka.raft.paper;

import glomers.kafka.topics.Command;
import java.util.Collection;
import java.util.List;

/** Says which servers form a quorum. {@link Majority} has the paper's rule. */
public interface Membership {

  /** Returns this server's ID. A node that loses its storage comes back as a different server. */
  String self();

  /** Returns whether these servers are a majority, counting only the cluster's members. */
  boolean isQuorum(Collection<String> servers);

  /** Returns whether the votes of these servers elect a leader. Those of a quorum always do. */
  boolean canElect(Collection<String> servers);

  /** Returns the membership changes that the winner of these votes must log, if any. */
  List<Command> changesAfterElection(Collection<String> electors);
}
