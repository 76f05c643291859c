package glomers.kafka.raft;

import glomers.core.log.ReplicatedLog;
import glomers.core.node.Context;
import glomers.kafka.topics.Command;
import glomers.kafka.topics.Command.AdmitVoter;
import glomers.kafka.topics.Entry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Keeps quorums safe when nodes restart without a disk, by hiding some voters from the {@link
 * Majority}. With disks this class hides nobody, and a reader can skip it.
 *
 * <p>The paper assumes stable storage. With a disk, a node is always the same <em>voter</em>.
 * Without a disk, a crashed node forgets its votes and its log, so every incarnation is a new voter
 * that does not count towards a quorum at first. The leader appends an {@link AdmitVoter} entry for
 * it, and the voter counts on every node that knows this entry to be committed. Such a node also
 * has all earlier entries, including those that the previous incarnation helped to commit. Michael
 * et al., "Recovering Shared Objects Without Stable Storage", 2017, describe the problem.
 */
final class VoterAdmission implements Quorum {

  private final Context context;
  private final Majority majority;
  private final ReplicatedLog<Entry> log;
  private final String self;
  private final int clusterSize;

  /** The voters whose admission this node has applied. */
  private final Set<String> admitted = new TreeSet<>();

  // State on leaders, reinitialized after an election.
  private final Map<String, String> votersByNode = new HashMap<>();
  private final Set<String> unanimousElectors = new HashSet<>();
  private final Set<String> proposed = new HashSet<>();

  VoterAdmission(Context context, boolean hasDisk, ReplicatedLog<Entry> log) {
    this.context = context;
    this.log = log;
    self = hasDisk ? context.self() : context.incarnation();
    clusterSize = context.members().size();
    majority = new Majority(clusterSize);
    log.addListener(this::onApplied);
  }

  /** Returns this node's voter ID: its name with a disk, and its incarnation without one. */
  String self() {
    return self;
  }

  /** Returns whether a voter's votes and copies count towards a quorum. */
  boolean counts(String voter) {
    return context.members().contains(voter) || admitted.contains(voter) || isFounder(voter);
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
  boolean isBlank() {
    return log.lastIndex() == 0 && !counts(self);
  }

  // ------------------------------------------------------------------------------- quorums

  /**
   * Returns whether these voters, at most one per node, elect a leader. A majority that counts is
   * enough. So is a unanimous vote if no node knows of a log, or if exactly half of the voters
   * count: every majority includes one of that half, so no committed entry is lost.
   */
  @Override
  public boolean elects(Collection<String> voters) {
    List<String> counted = voters.stream().filter(this::counts).toList();
    boolean isUnanimous = voters.size() == clusterSize;
    return majority.elects(counted)
        || isUnanimous && (isBlank() || 2 * counted.size() == clusterSize);
  }

  @Override
  public long highestStoredIndex(Map<String, Long> storedByNode) {
    Map<String, Long> counted = new HashMap<>();
    storedByNode.forEach((node, index) ->
        counted.put(node, voterOf(node).filter(this::countsForLeader).isPresent() ? index : 0));
    return majority.highestStoredIndex(counted);
  }

  /** Returns whether the leader and these other voters form a quorum. */
  boolean isQuorumWith(Collection<String> others) {
    return majority.elects(
        Stream.concat(Stream.of(self), others.stream().filter(this::countsForLeader)).toList());
  }

  /** After a unanimous vote every node is in the leader's term, so all electors count at once. */
  private boolean countsForLeader(String voter) {
    return counts(voter) || unanimousElectors.contains(voter);
  }

  // ------------------------------------------------------------------------------- admission

  /** Starts a leader's term, and returns the commands that admit its electors. */
  List<Command> onElected(Map<String, String> electorsByNode) {
    votersByNode.clear();
    votersByNode.putAll(electorsByNode);
    unanimousElectors.clear();
    if (electorsByNode.size() == clusterSize) {
      unanimousElectors.addAll(electorsByNode.values());
    }
    proposed.clear();
    List<Command> admissions = new ArrayList<>();
    for (String voter : electorsByNode.values()) {
      boolean isFounding = log.lastIndex() == 1; // only this leader's no-op
      admissions.addAll(isFounding ? propose(voter) : admissionOf(voter));
    }
    return admissions;
  }

  /** Returns the command that admits a voter, or no command if the voter does not need one. */
  List<Command> admissionOf(String voter) {
    return counts(voter) ? List.of() : propose(voter);
  }

  private List<Command> propose(String voter) {
    return proposed.add(voter) ? List.of(new AdmitVoter(voter)) : List.of();
  }

  private void onApplied(long offset, Entry entry) {
    if (entry.command() instanceof AdmitVoter(String voter)) {
      admitted.add(voter);
    }
  }

  /** Returns the voter ID under which this leader knows a node. */
  Optional<String> voterOf(String node) {
    return Optional.ofNullable(node.equals(context.self()) ? self : votersByNode.get(node));
  }

  /** Records a follower's voter ID, and returns whether it has changed. */
  boolean updateVoter(String follower, String voter) {
    return !voter.equals(votersByNode.put(follower, voter));
  }

  List<String> admittedVoters() {
    return List.copyOf(admitted);
  }

  void restore(List<String> admittedVoters) {
    admitted.addAll(admittedVoters);
  }
}
