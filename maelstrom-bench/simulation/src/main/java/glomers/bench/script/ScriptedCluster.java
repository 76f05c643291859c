package glomers.bench.script;

import glomers.bench.engine.Chance;
import glomers.bench.engine.Decisions;
import glomers.bench.engine.VirtualEventLoop;
import glomers.bench.network.Latency;
import glomers.bench.network.LinkFaults;
import glomers.bench.network.Network;
import glomers.bench.network.Packet;
import glomers.bench.network.Partition;
import glomers.bench.network.Services;
import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.node.NodeOutput;
import glomers.bench.node.ProgramSource;
import glomers.bench.node.RoundTrip;
import glomers.bench.node.ServerNode;
import glomers.bench.node.log.LogSink;
import glomers.bench.text.PlainText;
import glomers.bench.text.Seconds;
import glomers.core.message.Body;
import glomers.core.message.Init;
import glomers.core.message.InitOk;
import glomers.core.message.Message;
import glomers.core.message.Request;
import glomers.core.node.NodeProgram;
import glomers.core.runtime.wire.Inbound;
import glomers.core.runtime.wire.MessageCodec;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * A cluster on virtual time, with Maelstrom's services, that a test drives step by step. If a node
 * crashes unexpectedly, the test fails.
 */
public final class ScriptedCluster {

  private static final long PAST_THE_NETWORK = -1;

  /** Matches the JDK's frames in a logged stack trace, and all frames below the node's code. */
  private static final String OTHER_FRAMES =
      "\n +at (java\\..*|glomers\\.core\\.runtime\\.(NodeHost\\.|HandlerRunner\\.run\\()(?s:.*))";

  private final VirtualEventLoop loop = new VirtualEventLoop();
  private final Network network;
  private final MessageCodec codec;
  private final Map<String, ServerNode> nodes = new LinkedHashMap<>();
  private final Map<String, Set<String>> unheard = new HashMap<>();
  private final Map<String, Map<Long, Call<?>>> calls = new HashMap<>();
  private final List<Packet> trace = new ArrayList<>();
  private long lastMsgId;
  private long messagesBetweenNodes;

  /**
   * What {@link #checkLog} has found. The crash that follows would describe it on a single line.
   */
  private String loggedFailure;

  private ScriptedCluster(NodeProgram<?, ?> program, int size, long seed, String... arguments) {
    List<String> names = IntStream.range(0, size).mapToObj(i -> "n" + i).toList();
    Chance chance = new Chance(seed);
    Decisions decisions = Decisions.drawnFrom(chance);
    ServerNode.Factory factory = ProgramSource.of(program).nodes(0, List.of(arguments));
    codec = MessageCodec.forProgram(program);
    network = new Network(loop, names, Latency.NONE, LinkFaults.NONE, false, decisions);
    network.observe(this::see);
    Services.attachAll(network, decisions);
    for (String name : names) {
      LogSink log = line -> checkLog(name, line);
      var output = new NodeOutput(name, loop, network, log, (_, sentence) -> fail(sentence));
      ServerNode node = factory.create(output, chance, decisions);
      nodes.put(name, node);
      network.attach(name, node);
    }
    names.forEach(this::restart);
  }

  private void fail(String sentence) {
    String message = loggedFailure == null ? sentence : loggedFailure;
    loggedFailure = null;
    throw new AssertionError(message);
  }

  /**
   * Creates and initializes a cluster of nodes n0, n1 and so on.
   *
   * @param seed seeds the randomness of the nodes and the network
   */
  public static ScriptedCluster of(
      NodeProgram<?, ?> program, int size, long seed, String... arguments) {
    return new ScriptedCluster(program, size, seed, arguments);
  }

  /** Sets a constant latency between nodes, in whole milliseconds. */
  public ScriptedCluster latency(Duration latency) {
    network.setLatency(new Latency(latency.toMillis(), Latency.Distribution.CONSTANT));
    return this;
  }

  /** Sets an exponentially distributed latency between nodes, which reorders messages. */
  public ScriptedCluster exponentialLatency(Duration mean) {
    network.setLatency(new Latency(mean.toMillis(), Latency.Distribution.EXPONENTIAL));
    return this;
  }

  /** Sets the probabilities that a message between nodes is lost, and that it is duplicated. */
  public ScriptedCluster linkFaults(double loss, double duplication) {
    network.setLinkFaults(new LinkFaults(loss, duplication, 0));
    return this;
  }

  /** Drops all messages between the two groups of nodes, in both directions. */
  public void partition(Collection<String> some, Collection<String> others) {
    some.forEach(node -> blockInbound(node, others));
    others.forEach(node -> blockInbound(node, some));
  }

  /** Drops all messages from other nodes to this node. Its own messages are still delivered. */
  public void isolateInbound(String node) {
    blockInbound(node, nodes.keySet());
  }

  private void blockInbound(String node, Collection<String> senders) {
    unheard.computeIfAbsent(node, unused -> new HashSet<>()).addAll(senders);
    network.setPartition(new Partition(unheard));
  }

  public void isolate(String node) {
    partition(List.of(node), nodes.keySet().stream().filter(other -> !other.equals(node)).toList());
  }

  public void heal() {
    unheard.clear();
    network.setPartition(Partition.NONE);
  }

  /** Kills a node. It loses its memory and timers, and messages to it are dropped. */
  public void crash(String node) {
    nodes.get(node).kill();
  }

  /** Pauses a node. It keeps its memory, and messages to it are queued. */
  public void pause(String node) {
    nodes.get(node).pause();
  }

  /** Resumes a paused node, which handles its queued messages before its timers. */
  public void resume(String node) {
    nodes.get(node).resume();
  }

  /**
   * Restarts and initializes a crashed node with empty memory. With {@code --data}, virtual time
   * advances while it waits for its disk.
   */
  public void restart(String node) {
    nodes.get(node).start();
    Call<InitOk> init = ask(node, new Init(node, names()), InitOk.class);
    while (!init.isDone() && loop.step(Long.MAX_VALUE)) {
      // Each step runs one action.
    }
    init.reply();
  }

  /** Sends a client's request, which arrives at once. */
  public <T extends Body> Call<T> ask(String node, Request request, Class<T> replyType) {
    return ask("c1", ++lastMsgId, node, request, replyType);
  }

  /** Sends a request with the given client name and {@code msg_id}. */
  public <T extends Body> Call<T> ask(
      String client, long msgId, String node, Request request, Class<T> replyType) {
    Call<T> call = new Call<>(replyType);
    if (!network.knows(client)) {
      network.attach(client, packet -> complete(client, packet));
    }
    calls.computeIfAbsent(client, unused -> new HashMap<>()).put(msgId, call);
    var json = new ByteArrayOutputStream();
    codec.encode(
        new Message<>(client, node, request, OptionalLong.of(msgId), OptionalLong.empty()), json);
    byte[] delivered = RoundTrip.ofEncoded(json.toByteArray());
    // Bypass the network, where the request could queue behind a message in transit.
    nodes.get(node).receive(new Packet(PAST_THE_NETWORK, client, node, delivered));
    // Run all actions that are due now, so that an immediate reply is available to the caller.
    while (!call.isDone() && loop.step(loop.nowNanos())) {
      // Each step runs one action.
    }
    return call;
  }

  private void complete(String client, Packet packet) {
    if (codec.decode(packet.json(), 0, packet.json().length) instanceof Inbound.Response response) {
      Call<?> call = calls.get(client).get(response.inReplyTo());
      if (call != null) {
        call.complete(response);
      }
    }
  }

  /** Sends a request and returns the reply, which must arrive without any time passing. */
  public <T extends Body> T askNow(String node, Request request, Class<T> replyType) {
    return ask(node, request, replyType).reply();
  }

  public void run(Duration span) {
    loop.runUntil(loop.nowNanos() + span.toNanos());
  }

  public Duration now() {
    return Duration.ofNanos(loop.nowNanos());
  }

  /**
   * Counts the messages that nodes have sent to each other and to services, including lost ones.
   */
  public long messagesBetweenNodes() {
    return messagesBetweenNodes;
  }

  /** Returns the messages between nodes since the last call, as {@code n0 -> n1 {"type":…}}. */
  public List<String> takeTrace() {
    List<String> taken = trace.stream().map(ScriptedCluster::line).toList();
    trace.clear();
    return taken;
  }

  private static String line(Packet packet) {
    String text = new String(packet.json(), StandardCharsets.UTF_8);
    String body = text.substring(text.indexOf("\"body\":") + 7, text.length() - 1);
    return packet.src() + " -> " + packet.dest() + " " + body;
  }

  public List<String> names() {
    return List.copyOf(nodes.keySet());
  }

  /** Records the messages that are not addressed to clients. */
  private void see(Packet packet, Fate fate, long nowNanos) {
    if (fate == Fate.PENDING && !packet.involvesClient() && nodes.containsKey(packet.src())) {
      messagesBetweenNodes++;
      trace.add(packet);
    }
  }

  /** Fails the test if a node logs a failure, which would otherwise go unnoticed. */
  private void checkLog(String node, String line) {
    if (line.contains(" failed on ")) {
      String trace = line.substring(line.indexOf(' ') + 1).replaceAll(OTHER_FRAMES, "");
      String shown = PlainText.lines(trace).replace("\n", "\n  ");
      loggedFailure = node + " logged a failure at " + Seconds.of(loop.nowNanos()) + ": " + shown;
      throw new AssertionError(loggedFailure);
    }
  }
}
