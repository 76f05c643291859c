package glomers.kafka;

import glomers.core.message.KafkaVerbs.Request;
import glomers.core.message.PeerMessage;
import glomers.core.message.WireSize;
import glomers.core.node.Context;
import glomers.core.node.Hardship;
import glomers.core.node.MemoryLimit;
import glomers.core.node.NodeProgram;
import glomers.core.node.Options;
import glomers.core.node.Promises;
import glomers.core.node.Promises.Down;
import glomers.core.node.Promises.Durability;
import glomers.core.node.Tunable;
import glomers.core.runtime.Nodes;
import glomers.core.runtime.Step;
import glomers.kafka.raft.RaftMessage;
import glomers.kafka.raft.RaftNode;
import glomers.kafka.topics.Topics;
import java.time.Duration;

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
    Promises allButKills = Promises.DEFAULTS.toleratingStandardFaultsExcept(Hardship.KILL);
    Nodes.run(
        commandLine,
        new Step(
            "list",
            NodeProgram.of(
                Request.class,
                PeerMessage.class,
                MemoryLimit.around(KafkaProgram::newList, MemoryLogMeter::ofList))),
        new Step(
            "lin-kv",
            NodeProgram.of(Request.class, LinKvNode::new)
                .promising(
                    Promises.DEFAULTS
                        .toleratingStandardFaultsExcept(
                            Hardship.REPETITION, Hardship.REPETITION_ELSEWHERE)
                        .underKills(Down.ALL, Durability.CLUSTER))),
        new Step(
            "clocks",
            NodeProgram.of(
                    Request.class,
                    ClocksNode.Update.class,
                    MemoryLimit.around(KafkaProgram::newClocks, ClocksMeter::new))
                .promising(
                    Promises.DEFAULTS.toleratingStandardFaultsExcept(
                        Hardship.KILL, Hardship.REPETITION_ELSEWHERE))),
        new Step(
                "leader",
                NodeProgram.of(
                        Request.class,
                        LeaderNode.Protocol.class,
                        MemoryLimit.around(KafkaProgram::newLeader, ReplicaMeter::ofLeader))
                    .promising(allButKills)
                    .tunedBy(LINGER, MAX_POLL))
            .formerly("linger"),
        new Step("raft", raft()).formerly("elections", "pre-vote", "recovery"));
  }

  private static ListNode newList(Context context, Options options) {
    ignore(options, "--segment-entries");
    return new ListNode(context, Topics.maxPollRecords(options));
  }

  private static ClocksNode newClocks(Context context, Options options) {
    ignore(options, "--segment-entries");
    return new ClocksNode(context, Topics.maxPollRecords(options));
  }

  private static LeaderNode newLeader(Context context, Options options) {
    ignore(options, "--segment-entries", "--heartbeat-millis", "--election-timeout-millis");
    Duration linger = Duration.ofMillis(Math.max(1, options.number("--linger-millis", 6, 0)));
    return new LeaderNode(context, Topics.maxPollRecords(options), linger);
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
            Request.class,
            RaftMessage.class,
            MemoryLimit.around(RaftNode::new, ReplicaMeter::ofRaft))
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
