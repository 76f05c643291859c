package glomers.kafka;

import glomers.core.log.RaftView;
import glomers.core.message.Body;
import glomers.core.message.Init;
import glomers.core.message.KafkaVerbs.Request;
import glomers.core.message.KafkaVerbs.Send;
import glomers.core.message.Message;
import glomers.core.node.Context;
import glomers.core.node.NodeProgram;
import glomers.core.node.Options;
import glomers.core.runtime.NodeHost;
import glomers.core.runtime.Platform;
import glomers.core.runtime.wire.Inbound;
import glomers.core.testing.ForwardingContext;
import glomers.kafka.raft.RaftMessage;
import glomers.kafka.raft.RaftMessage.AppendEntries;
import glomers.kafka.raft.RaftMessage.AppendEntriesResult;
import glomers.kafka.raft.RaftMessage.RequestVoteResult;
import glomers.kafka.raft.server.InstrumentedRaftNode;
import glomers.kafka.raft.server.RaftServer;
import glomers.kafka.topics.Command;
import glomers.kafka.topics.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.node.StringNode;

/**
 * Runs the Raft node n0 on virtual time, while a test plays its peers. The nodes' names serve as
 * their server IDs, so they count as voters from the start. n0 begins as a candidate in term 2.
 */
final class ScriptedPeers {

  private final List<Message<?>> sent = new ArrayList<>();
  private final List<String> names;
  private final String serverId;
  private final NodeHost host;
  private InstrumentedRaftNode node;
  private long nowMillis;
  private long lastMsgId;

  ScriptedPeers(int nodes) {
    this(nodes, "n0");
  }

  /** Gives n0 another server ID, as after a restart without a disk. */
  ScriptedPeers(int nodes, String serverId) {
    this.serverId = serverId;
    names = IntStream.range(0, nodes).mapToObj(i -> "n" + i).toList();
    var program = NodeProgram.of(Request.class, RaftMessage.class, this::createNode);
    host = new NodeHost(program, Options.parse(List.of()), new RecordingPlatform());
    deliver("c0", new Init("n0", names));
  }

  private InstrumentedRaftNode createNode(Context context, Options options) {
    Context named =
        new ForwardingContext(context) {
          @Override
          public String incarnation() {
            return serverId;
          }
        };
    node = RaftServer.create(named, options);
    return node;
  }

  /** Returns a cluster in which n0 leads in term 2, and all nodes have committed its no-op. */
  static ScriptedPeers ofLeader(int nodes) {
    ScriptedPeers peers = new ScriptedPeers(nodes);
    List<String> followers = peers.names.subList(1, nodes);
    followers.forEach(peer -> peers.deliver(peer, new RequestVoteResult(2, true, "n0", peer)));
    followers.forEach(peer -> peers.deliver(peer, new AppendEntriesResult(2, true, 1, 1, peer)));
    peers.run(10);
    peers.sent.clear();
    return peers;
  }

  /** Returns a cluster in which n0 follows n1 in term 2, and has received these commands. */
  static ScriptedPeers ofFollower(int nodes, Command... commands) {
    ScriptedPeers peers = new ScriptedPeers(nodes);
    List<Entry> entries = Stream.of(commands).map(command -> new Entry(2, command)).toList();
    peers.deliver("n1", new AppendEntries(2, "n1", 0, 0, entries, 0));
    peers.sent.clear();
    return peers;
  }

  void deliver(String sender, Body body) {
    host.receive(new Inbound.Delivered(new Message<>(sender, "n0", body)));
  }

  /** Lets a client send a message of the given size. */
  void write(int bytes) {
    Send send = new Send("k", StringNode.valueOf("x".repeat(bytes)));
    var request =
        new Message<>("c1", "n0", send, OptionalLong.of(++lastMsgId), OptionalLong.empty());
    host.receive(new Inbound.Delivered(request));
  }

  /** Lets the client retry its last write. */
  void retry(int bytes) {
    lastMsgId--;
    write(bytes);
  }

  void run(long millis) {
    for (long i = 0; i < millis; i++) {
      nowMillis++;
      host.runTimers();
    }
  }

  /** Returns the messages of one type that n0 has sent to a peer since the last call. */
  <T extends Body> List<T> take(String peer, Class<T> type) {
    List<T> bodies =
        sent.stream()
            .filter(message -> message.dest().equals(peer) && type.isInstance(message.body()))
            .map(message -> type.cast(message.body()))
            .toList();
    sent.clear();
    return bodies;
  }

  RaftView.State state() {
    return node.raftState();
  }

  private final class RecordingPlatform implements Platform {
    private final RandomGenerator random = new SplittableRandom(1);

    @Override
    public void transmit(Message<?> message) {
      sent.add(message);
    }

    @Override
    public long nanoTime() {
      return nowMillis * 1_000_000;
    }

    @Override
    public long wallClockMillis() {
      return nowMillis;
    }

    @Override
    public RandomGenerator random() {
      return random;
    }

    @Override
    public void log(String line) {}
  }
}
