package glomers.kafka.raft.paper;

import glomers.kafka.raft.RaftMessage.AppendEntriesResult;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The volatile state on leaders (Figure 2), which lives for one term.
 *
 * @param progress the progress of each follower
 * @param voterIds the latest voter ID of each node that has voted for this leader or replied to it
 * @param counts whether a voter counts towards this leader's quorums. In the paper: always
 */
public record Leader(
    Map<String, Progress> progress, Map<String, String> voterIds, Predicate<String> counts)
    implements Role {

  void onResult(String follower, AppendEntriesResult result) {
    Progress known = progress.get(follower);
    String previousVoter = voterIds.put(follower, result.voter());
    if (!result.voter().equals(previousVoter)) { // a restart without a disk loses the log
      known = new Progress(known.nextIndex(), 0);
    }
    progress.put(follower, known.after(result));
  }

  boolean countsCopiesOf(String node) {
    return voterIds.containsKey(node) && counts.test(voterIds.get(node));
  }
}
