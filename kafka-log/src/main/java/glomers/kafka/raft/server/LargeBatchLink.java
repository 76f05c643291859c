package glomers.kafka.raft.server;

import glomers.core.node.Context;
import glomers.kafka.raft.RaftMessage.AppendEntries;
import glomers.kafka.raft.RaftMessage.ExpectDelay;
import glomers.kafka.raft.RaftOptions;
import glomers.kafka.raft.paper.ElectionTimer;
import java.time.Duration;

/**
 * Keeps a batch of several megabytes from causing an election. All of the leader's messages leave
 * through one pipe, so such a batch delays the heartbeats to every follower.
 */
record LargeBatchLink(Context context, String follower, RaftOptions options, ElectionTimer timer) {

  /** Sends a request. If it is large, first suspends all election timers for its transfer time. */
  void send(AppendEntries request) {
    Duration transferTime = request.transferTime();
    if (transferTime.compareTo(options.electionTimeout().dividedBy(2)) > 0) {
      timer.resetAfter(transferTime);
      var notice = new ExpectDelay(request.term(), transferTime.toMillis());
      context.peers().forEach(peer -> context.send(peer, notice));
    }
    context.send(follower, request);
  }
}
