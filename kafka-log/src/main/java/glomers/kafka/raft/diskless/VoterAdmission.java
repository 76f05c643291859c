package glomers.kafka.raft.diskless;

import glomers.core.log.ReplicatedLog;
import glomers.core.node.Context;
import glomers.kafka.raft.paper.Voters;
import glomers.kafka.topics.Command.AdmitVoter;
import glomers.kafka.topics.Entry;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Keeps quorums safe when nodes restart without a disk. With disks, every voter counts.
 *
 * <p>Without a disk, a crashed node forgets its votes and its log, so every incarnation is a new
 * voter that does not count towards a quorum at first. The leader appends an {@link AdmitVoter}
 * entry for it, and the voter counts on every node that knows this entry to be committed. Such a
 * node also has all earlier entries, including those that the previous incarnation helped to
 * commit. Michael et al., "Recovering Shared Objects Without Stable Storage", 2017, describe the
 * problem.
 */
public final class VoterAdmission implements Voters {

  private final Context context;
  private final ReplicatedLog<Entry> log;
  private final String self;
  private final int clusterSize;

  /** The voters whose admission this node has applied. */
  private final Set<String> admitted = new TreeSet<>();

  public VoterAdmission(Context context, boolean hasDisk, ReplicatedLog<Entry> log) {
    this.context = context;
    this.log = log;
    self = hasDisk ? context.self() : context.incarnation();
    clusterSize = context.members().size();
    log.addListener(this::onApplied);
  }

  @Override
  public String self() {
    return self;
  }

  /** Returns whether a voter's votes and copies count towards a quorum. */
  public boolean counts(String voter) {
    boolean hasDisk = context.members().contains(voter); // only then is the ID a node's name
    return hasDisk || admitted.contains(voter) || isFounder(voter);
  }

  /**
   * Returns whether the voter helped to found the log. The first leader admits its electors right
   * after its no-op. They count before that is committed, because they have nothing to forget.
   */
  private boolean isFounder(String voter) {
    long lastFounderIndex = Math.min(clusterSize + 1, log.lastIndex());
    for (long index = log.lastApplied() + 1; index <= lastFounderIndex; index++) {
      if (log.get(index).command().equals(new AdmitVoter(voter))) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether this node has no disk and knows of no log. */
  public boolean isBlank() {
    return log.lastIndex() == 0 && !counts(self);
  }

  /**
   * Returns whether these voters, at most one per node, elect a leader. A majority that counts is
   * enough. So is a unanimous vote if no node knows of a log, or if exactly half of the voters
   * count: every majority includes one of that half, so no committed entry is lost.
   */
  @Override
  public boolean canElect(Collection<String> voters) {
    long counted = voters.stream().filter(this::counts).count();
    boolean isUnanimous = voters.size() == clusterSize;
    return 2 * counted > clusterSize || isUnanimous && (isBlank() || 2 * counted == clusterSize);
  }

  /** After a unanimous vote every node is in the leader's term, so all electors count at once. */
  @Override
  public Predicate<String> countingFor(Collection<String> electors) {
    return voter -> counts(voter) || electors.size() == clusterSize && electors.contains(voter);
  }

  @Override
  public boolean needsAdmission(String voter) {
    boolean isFounding = log.lastIndex() == 1; // the log has only the first leader's no-op
    return isFounding || !counts(voter);
  }

  private void onApplied(long offset, Entry entry) {
    if (entry.command() instanceof AdmitVoter(String voter)) {
      admitted.add(voter);
    }
  }

  public List<String> admittedVoters() {
    return List.copyOf(admitted);
  }

  public void restore(List<String> admittedVoters) {
    admitted.addAll(admittedVoters);
  }
}
