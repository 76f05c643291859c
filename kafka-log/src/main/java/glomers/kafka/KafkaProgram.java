package glomers.kafka;

import glomers.core.message.KafkaVerbs.Request;
import glomers.core.message.PeerMessage;
import glomers.core.message.WireSize;
import glomers.core.node.Context;
import glomers.core.node.Hardship;
import glomers.core.node.MemoryLimit;
import glomers.core.node.Node;
import glomers.core.node.NodeProgram;
import glomers.core.node.Options;
import glomers.core.node.Promises;
import glomers.core.node.Promises.Down;
import glomers.core.node.Promises.Durability;
import glomers.core.node.Tunable;
import glomers.core.runtime.Nodes;
import glomers.core.runtime.Step;
import glomers.kafka.limits.LogMeter;
import glomers.kafka.limits.OwnerMeter;
import glomers.kafka.raft.RaftMessage;
import glomers.kafka.raft.RaftNode;
import glomers.kafka.topics.Topics;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/** Challenges 5a, 5b and 5c, from the simplest solution to one that survives every fault. */
public final class KafkaProgram {

  private static final Tunable LINGER = new Tunable.Number("--linger-millis", 0, 50);
  private static final Tunable MAX_POLL = new Tunable.Number("--max-poll-records", 100, 1_000);
  private static final Tunable MAX_MESSAGE =
      new Tunable.Number("--max-message-bytes", 200_000, WireSize.MAX_MESSAGE_BYTES);
  private static final Tunable SEGMENT = new Tunable.Number("--segment-entries", 1, 100);

  private KafkaProgram() {}

  /** Runs the step that {@code --step} names, or the last one, on STDIN and STDOUT. */
  public static void main(String[] commandLine) {
    Promises network = Promises.DEFAULTS.alsoTolerating(Hardship.ONE_WAY);
    Promises retries = network.alsoTolerating(Hardship.REPETITION);
    Promises retriesAnywhere = retries.alsoTolerating(Hardship.REPETITION_ELSEWHERE);
    Nodes.run(
        commandLine,
        new Step("list", NodeProgram.of(Request.class, PeerMessage.class, KafkaProgram::newList)),
        new Step(
            "lin-kv",
            NodeProgram.of(Request.class, LinKvNode::new)
                .promising(
                    network
                        .alsoTolerating(Hardship.KILL)
                        .underKills(Down.ALL, Durability.CLUSTER))),
        new Step(
            "owner",
            NodeProgram.of(Request.class, OwnerNode.Forward.class, KafkaProgram::newOwner)
                .promising(retriesAnywhere)),
        new Step(
            "clocks",
            NodeProgram.of(Request.class, ClocksNode.Update.class, KafkaProgram::newClocks)
                .promising(retries)),
        new Step(
                "leader",
                NodeProgram.of(Request.class, LeaderNode.Protocol.class, KafkaProgram::newLeader)
                    .promising(
                        retriesAnywhere
                            .alsoTolerating(Hardship.KILL)
                            .underKills(Down.ALL_BUT_FIRST, Durability.CLUSTER))
                    .tunedBy(LINGER, MAX_POLL))
            .formerly("linger"),
        new Step("raft", raft()).formerly("elections", "pre-vote", "recovery"));
  }

  private static Node<Request, PeerMessage> newList(Context context, Options options) {
    ignore(options, "--segment-entries");
    var node = new ListNode(context, Topics.maxPollRecords(options));
    var meter = new LogMeter(node.log, node.committed, Optional.empty(), false);
    return new MemoryLimit<>(context, options, node, meter);
  }

  private static Node<Request, OwnerNode.Forward> newOwner(Context context, Options options) {
    var node = new OwnerNode(context, Topics.maxPollRecords(options));
    var log = new LogMeter(node.log, node.committed, Optional.empty(), false);
    Predicate<String> isOwned = key -> node.ownerOf(key).equals(context.self());
    var meter = new OwnerMeter(context, log, node.offsetByRequest.keySet(), isOwned);
    return new MemoryLimit<>(context, options, node, meter);
  }

  private static Node<Request, ClocksNode.Update> newClocks(Context context, Options options) {
    ignore(options, "--segment-entries");
    var node = new ClocksNode(context, Topics.maxPollRecords(options));
    var meter = new LogMeter(node.log, node.committed, Optional.of(node.replies), true);
    return new MemoryLimit<>(context, options, node, meter);
  }

  private static Node<Request, LeaderNode.Protocol> newLeader(Context context, Options options) {
    ignore(options, "--segment-entries", "--heartbeat-millis", "--election-timeout-millis");
    Duration linger = Duration.ofMillis(Math.max(1, options.number("--linger-millis", 6, 0)));
    var leader = new LeaderNode(context, Topics.maxPollRecords(options), linger);
    var node = new InstrumentedLeaderNode(context, leader);
    return new MemoryLimit<>(context, options, node, node.meter());
  }

  /** Accepts options that only {@code raft} uses, because earlier releases accepted them. */
  private static void ignore(Options options, String... names) {
    for (String name : names) {
      options.text(name, "");
    }
  }

  /** Returns the last step. */
  static NodeProgram<Request, RaftMessage> raft() {
    return NodeProgram.of(
            Request.class, RaftMessage.class, MemoryLimit.around(RaftNode::new, RaftNode::meter))
        .promising(KafkaProgram::raftGuarantees)
        .tunedBy(LINGER, MAX_POLL, MAX_MESSAGE, SEGMENT);
  }

  private static Promises raftGuarantees(Options options) {
    return Promises.DEFAULTS
        .toleratingStandardFaults()
        .alsoTolerating(Hardship.ONE_WAY, Hardship.CLOCK)
        .underKills(Down.MINORITY, Durability.CLUSTER)
        .freshWithin(Duration.ofSeconds(3))
        .upToLatency(Duration.ofSeconds(1))
        .withJournal(options);
  }
}
