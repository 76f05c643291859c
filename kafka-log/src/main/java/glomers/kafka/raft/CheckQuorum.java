package glomers.kafka.raft;

import java.util.HashSet;
import java.util.Set;

/**
 * Makes a leader step down if no quorum replies within an election timeout (dissertation, §6.2).
 * Otherwise a leader that can send but not receive would commit nothing, while its heartbeats kept
 * the followers from electing another.
 */
final class CheckQuorum {

  private final VoterAdmission admission;
  private final ElectionTimer electionTimer;

  /** The voters that have replied since the last successful check. */
  private final Set<String> responders = new HashSet<>();

  CheckQuorum(VoterAdmission admission, ElectionTimer electionTimer) {
    this.admission = admission;
    this.electionTimer = electionTimer;
  }

  void onReply(String voter) {
    responders.add(voter);
  }

  /** Restarts the leader's election timer if a quorum has replied. */
  void check() {
    if (admission.isQuorumWith(responders)) {
      responders.clear();
      electionTimer.onLeaderContact();
    }
  }
}
