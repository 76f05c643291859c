package glomers.kafka.raft.paper;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/**
 * The volatile state on leaders (Figure 2), which lives for one term.
 *
 * @param electors the voters that elected this leader
 * @param progress the progress of each follower, by node name
 */
public record Leader(Collection<String> electors, Map<String, Progress> progress) implements Role {

  /** Returns a new map with the matchIndex of each follower whose voter ID is known. */
  public Map<String, Long> matchIndexByVoter() {
    Map<String, Long> match = new HashMap<>();
    for (Progress follower : progress.values()) {
      follower.voter().ifPresent(voter -> match.put(voter, follower.matchIndex()));
    }
    return match;
  }
}
