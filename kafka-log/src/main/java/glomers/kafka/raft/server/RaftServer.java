package glomers.kafka.raft.server;

import glomers.core.log.ReplicatedLog;
import glomers.core.node.Context;
import glomers.core.node.Options;
import glomers.kafka.limits.RaftMeter;
import glomers.kafka.raft.Elections;
import glomers.kafka.raft.Forwarding;
import glomers.kafka.raft.QuorumCheck;
import glomers.kafka.raft.RaftNode;
import glomers.kafka.raft.RaftOptions;
import glomers.kafka.raft.diskless.AdmittingNode;
import glomers.kafka.raft.diskless.VoterAdmission;
import glomers.kafka.raft.paper.ElectionTimer;
import glomers.kafka.raft.paper.Raft;
import glomers.kafka.raft.paper.Replicator;
import glomers.kafka.raft.storage.Storage;
import glomers.kafka.segments.SegmentedLog;
import glomers.kafka.topics.Clients;
import glomers.kafka.topics.Entry;
import glomers.kafka.topics.Topics;
import glomers.kafka.topics.WriteTimeout;
import java.util.function.Function;

/** Assembles the step. Each part depends only on parts that are created before it. */
public final class RaftServer {

  private RaftServer() {}

  /** Creates a node, and recovers its state from the journal if it has one. */
  public static InstrumentedRaftNode create(Context context, Options commandLine) {
    RaftOptions options = RaftOptions.parse(commandLine);

    // A node needs a new ID after each restart if it forgets what its peers rely on.
    boolean keepsItsId = commandLine.hasDisk() || context.peers().isEmpty();
    String serverId = keepsItsId ? context.self() : context.incarnation();

    // The state, and its recovery.
    int segmentEntries = commandLine.count("--segment-entries", 1_024, 1);
    var segments = new SegmentedLog(context, segmentEntries, Topics.maxPollRecords(commandLine));
    var topics = new Topics(segments);
    ReplicatedLog<Entry> log = topics.log();
    var admission = new VoterAdmission(context, serverId, log);
    var storage = new Storage(context, commandLine.hasDisk(), topics, segments, admission);

    // The algorithm.
    var timer = new ElectionTimer(context, options.electionTimeout());
    Function<String, Replicator> newReplicator =
        peer -> {
          var link = new LargeBatchLink(context, peer, options, timer);
          return new Replicator(context, options, log, serverId, link::send);
        };
    var raft = new Raft(context, log, storage, admission, timer, newReplicator);
    var elections = new Elections(context, raft, admission, timer);
    var quorumCheck = new QuorumCheck(raft, admission, timer);
    var queueing = new QueueingDelay(context);
    var clients =
        new Clients(context, topics, () -> WriteTimeout.forLatency(queueing.upperBound()));
    var forwarding =
        new Forwarding(context, raft, topics.recentRequests(), clients, options.heartbeat());
    var node =
        new RaftNode(
            context, topics, raft, elections, quorumCheck, forwarding, options.heartbeat());

    // The wrappers, of which the algorithm knows nothing.
    var ordered = options.splitsBatches() ? new ReorderBuffer(node, log) : node;
    var wrapped = new AdmittingNode(new PollQueue(context, ordered), raft, admission);
    var meter = new RaftMeter(context, topics, clients, segments);
    return new InstrumentedRaftNode(
        context, queueing.observing(wrapped), topics, raft, timer, meter);
  }
}
