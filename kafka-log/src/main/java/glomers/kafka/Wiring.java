package glomers.kafka;

import glomers.core.message.KafkaVerbs.Request;
import glomers.core.message.PeerMessage;
import glomers.core.message.WireSize;
import glomers.core.node.Context;
import glomers.core.node.MemoryLimit;
import glomers.core.node.NodeProgram;
import glomers.core.node.Options;
import glomers.core.node.Tunable;
import glomers.kafka.limits.LogMeter;
import glomers.kafka.limits.OwnerMeter;
import glomers.kafka.raft.RaftMessage;
import glomers.kafka.raft.server.InstrumentedRaftNode;
import glomers.kafka.topics.Topics;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/** Turns each step's node into a program, with its options, memory limit and guarantees. */
final class Wiring {

  // The options that the bench may vary when it tests the guarantees.
  private static final Tunable LINGER = new Tunable.Number("--linger-millis", 0, 50);
  private static final Tunable MAX_POLL = new Tunable.Number("--max-poll-records", 100, 1_000);
  private static final Tunable MAX_MESSAGE =
      new Tunable.Number("--max-message-bytes", 200_000, WireSize.MAX_MESSAGE_BYTES);
  private static final Tunable SEGMENT = new Tunable.Number("--segment-entries", 1, 100);

  /** The constructor of a node whose only option is the size of a poll's reply. */
  interface Factory<N> {
    N create(Context context, int maxPollRecords);
  }

  /** The constructor of {@link LeaderNode}. */
  interface LeaderFactory {
    LeaderNode create(Context context, int maxPollRecords, Duration linger);
  }

  private Wiring() {}

  static NodeProgram<Request, PeerMessage> list(Factory<ListNode> newNode) {
    return NodeProgram.of(
        Request.class,
        PeerMessage.class,
        (context, options) -> {
          var node = newNode.create(context, Topics.maxPollRecords(options));
          var meter = new LogMeter(node.log, node.committed, Optional.empty(), false);
          return new MemoryLimit<>(context, options, node, meter);
        });
  }

  static NodeProgram<Request, PeerMessage> linKv(Function<Context, LinKvNode> newNode) {
    return NodeProgram.of(Request.class, newNode::apply).promising(Guarantees.linKv());
  }

  static NodeProgram<Request, OwnerNode.Forward> owner(Factory<OwnerNode> newNode) {
    var program =
        NodeProgram.of(
            Request.class,
            OwnerNode.Forward.class,
            (context, options) -> {
              var node = newNode.create(context, Topics.maxPollRecords(options));
              var log = new LogMeter(node.log, node.committed, Optional.empty(), false);
              Predicate<String> isOwned = key -> node.ownerOf(key).equals(context.self());
              var meter = new OwnerMeter(context, log, node.offsetByRequest.keySet(), isOwned);
              return new MemoryLimit<>(context, options, node, meter);
            });
    return program.promising(Guarantees.owner());
  }

  static NodeProgram<Request, ClocksNode.Update> clocks(Factory<ClocksNode> newNode) {
    var program =
        NodeProgram.of(
            Request.class,
            ClocksNode.Update.class,
            (context, options) -> {
              var node = newNode.create(context, Topics.maxPollRecords(options));
              var meter = new LogMeter(node.log, node.committed, Optional.of(node.replies), true);
              return new MemoryLimit<>(context, options, node, meter);
            });
    return program.promising(Guarantees.clocks());
  }

  static NodeProgram<Request, LeaderNode.Protocol> leader(LeaderFactory newNode) {
    var program =
        NodeProgram.of(
            Request.class,
            LeaderNode.Protocol.class,
            (context, options) -> {
              Duration linger =
                  Duration.ofMillis(Math.max(1, options.number("--linger-millis", 6, 0)));
              var leader = newNode.create(context, Topics.maxPollRecords(options), linger);
              var node = new InstrumentedLeaderNode(context, leader);
              return new MemoryLimit<>(context, options, node, node.meter());
            });
    return program.promising(Guarantees.leader()).tunedBy(LINGER, MAX_POLL);
  }

  static NodeProgram<Request, RaftMessage> raft(
      BiFunction<Context, Options, InstrumentedRaftNode> newNode) {
    return NodeProgram.of(
            Request.class,
            RaftMessage.class,
            MemoryLimit.around(newNode, InstrumentedRaftNode::meter))
        .promising(Guarantees::raft)
        .tunedBy(LINGER, MAX_POLL, MAX_MESSAGE, SEGMENT);
  }
}
