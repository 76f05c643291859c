package glomers.kafka.raft.diskless;

import glomers.core.log.ReplicatedLog;
import glomers.core.node.Context;
import glomers.kafka.raft.paper.Majority;
import glomers.kafka.topics.Command;
import glomers.kafka.topics.Command.AdmitVoter;
import glomers.kafka.topics.Entry;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Keeps quorums safe when nodes restart without a disk. Such a node has forgotten its votes and its
 * log (Michael et al., "Recovering Shared Objects Without Stable Storage", 2017). Each incarnation
 * is therefore a new voter, which counts only after an {@link AdmitVoter} entry has admitted it:
 *
 * <ol>
 *   <li><b>Joining.</b> A quorum of the other voters commits the entry. A node that applies it also
 *       has all earlier entries, including those that the previous incarnation helped to commit.
 *   <li><b>Founding.</b> If too few voters exist to commit anything, as in a new cluster, a leader
 *       needs the vote of every node. That vote admits them, so their entries take effect at once.
 * </ol>
 *
 * <p>For example, n0 and n1 commit an entry that n2 lacks, and n1 restarts. If n1 counted at once,
 * its vote would elect n2, and the entry would be lost. Instead, n1 counts only after n0 and n2
 * have stored its admission, and by then both have the entry.
 */
public final class VoterAdmission extends Majority implements ReplicatedLog.Listener<Entry> {

  private final String self;
  private final boolean isFirstNode;
  private final ReplicatedLog<Entry> log;

  private final Set<String> admitted = new TreeSet<>();
  private final Set<AdmitVoter> uncommitted = new HashSet<>();

  /** Admits the nodes' own names from the start: they are the IDs of voters that never forget. */
  public VoterAdmission(Context context, String self, ReplicatedLog<Entry> log) {
    super(context.members().size());
    this.self = self;
    this.log = log;
    isFirstNode = context.self().equals(context.members().getFirst());
    admitted.addAll(context.members());
    log.addListener(this);
  }

  @Override
  public String self() {
    return self;
  }

  /**
   * Counts only admitted voters. Two incarnations of a node never commit an entry together: the old
   * one stored only entries that precede the admission of the new one, which is already committed.
   */
  @Override
  protected boolean counts(String voter) {
    return admitted.contains(voter) || uncommitted.contains(AdmitVoter.founding(voter));
  }

  @Override
  public boolean canElect(Collection<String> voters) {
    return isQuorum(voters) || canFound(voters);
  }

  /** Returns whether all nodes have voted, and no committed entry can be missing from this log. */
  private boolean canFound(Collection<String> voters) {
    // Only one node may start a log, because two candidates that need every vote block each other.
    boolean startsNewLog = log.lastIndex() == 0 && isFirstNode;
    // Half of the nodes are no quorum, but they overlap with every quorum. If one of two nodes
    // restarts, for example, the other has every committed entry, and votes only for such a log.
    boolean halfRemembers = 2 * count(voters) == clusterSize;
    return voters.size() == clusterSize && (startsNewLog || halfRemembers);
  }

  @Override
  public List<Command> changesAfterElection(Collection<String> electors) {
    if (isQuorum(electors)) {
      // The others can elect a restarted node, and no reply would ever prompt its admission.
      return needsAdmission(self) ? List.of(AdmitVoter.joining(self)) : List.of();
    }
    return electors.stream()
        .filter(voter -> !counts(voter))
        .<Command>map(AdmitVoter::founding)
        .toList();
  }

  /** Returns whether the log has no entry yet that admits a voter. */
  boolean needsAdmission(String voter) {
    return !counts(voter) && !uncommitted.contains(AdmitVoter.joining(voter));
  }

  // ------------------------------------------------------------------------------- The log

  @Override
  public void onAppended(Entry entry) {
    if (entry.command() instanceof AdmitVoter admission) {
      uncommitted.add(admission);
    }
  }

  @Override
  public void onTruncated(Entry entry) {
    if (entry.command() instanceof AdmitVoter admission) {
      uncommitted.remove(admission);
    }
  }

  @Override
  public void onApplied(long offset, Entry entry) {
    if (entry.command() instanceof AdmitVoter admission) {
      uncommitted.remove(admission);
      admitted.add(admission.voter());
    }
  }

  public List<String> admittedVoters() {
    return List.copyOf(admitted);
  }

  public void restore(List<String> admittedVoters) {
    admitted.addAll(admittedVoters);
  }
}
