package glomers.kafka;

import glomers.bench.script.Call;
import glomers.bench.script.ScriptedCluster;
import glomers.core.message.KafkaVerbs.CommitOffsets;
import glomers.core.message.KafkaVerbs.CommitOffsetsOk;
import glomers.core.message.KafkaVerbs.ListCommittedOffsets;
import glomers.core.message.KafkaVerbs.ListCommittedOffsetsOk;
import glomers.core.message.KafkaVerbs.Poll;
import glomers.core.message.KafkaVerbs.PollOk;
import glomers.core.message.KafkaVerbs.Send;
import glomers.core.message.KafkaVerbs.SendOk;
import glomers.core.node.NodeProgram;
import glomers.core.runtime.Nodes;
import glomers.kafka.topics.Command;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.IntNode;

/** A scripted cluster of log nodes, with shorthands for requests and faults. */
public final class Scenario {

  private static final JsonMapper JSON = JsonMapper.shared();
  private static final Duration STEP = Duration.ofMillis(10);

  private final ScriptedCluster cluster;

  private Scenario(ScriptedCluster cluster) {
    this.cluster = cluster;
  }

  /** Returns the step with the given name. */
  public static NodeProgram<?, ?> step(String name) {
    return Nodes.programOf(KafkaProgram::main, "--step", name);
  }

  /** Wraps an existing cluster. */
  public static Scenario of(ScriptedCluster cluster) {
    return new Scenario(cluster);
  }

  /** Starts Raft nodes with a latency of 1 ms, and lets them elect a leader. */
  public static Scenario of(int nodes) {
    return of(step("raft"), nodes);
  }

  /** Starts a program's nodes, and lets them elect a leader. */
  public static Scenario of(NodeProgram<?, ?> program, int nodes) {
    return of(program, nodes, 7);
  }

  /** Starts a program's nodes with a seed and options, and lets them elect a leader. */
  public static Scenario of(NodeProgram<?, ?> program, int nodes, long seed, String... arguments) {
    Scenario scenario = new Scenario(ScriptedCluster.of(program, nodes, seed, arguments));
    scenario.cluster.latency(Duration.ofMillis(1));
    scenario.run(3_000);
    scenario.cluster.takeTrace();
    return scenario;
  }

  /** Returns the leader, which is the node that replicates entries. */
  public String leader() {
    conversation();
    var append = send(cluster.names().getFirst(), "leader", 0);
    runUntil(append::isDone, 3_000);
    return conversation().stream()
        .filter(line -> line.contains(" replicate "))
        .map(line -> line.substring(0, line.indexOf(' ')))
        .findFirst()
        .orElseThrow();
  }

  public ScriptedCluster cluster() {
    return cluster;
  }

  public void run(long millis) {
    cluster.run(Duration.ofMillis(millis));
  }

  /** Runs until the condition holds, and returns how long that took. Fails after the limit. */
  public Duration runUntil(BooleanSupplier condition, long maxMillis) {
    Duration start = cluster.now();
    Duration limit = start.plusMillis(maxMillis);
    while (!condition.getAsBoolean()) {
      if (cluster.now().compareTo(limit) >= 0) {
        throw new AssertionError("did not happen within " + maxMillis + " ms");
      }
      cluster.run(STEP);
    }
    return cluster.now().minus(start);
  }

  /**
   * Runs until a node sends a matching message, and returns that node. The message will arrive even
   * if the link is cut next.
   *
   * @throws OffScript if this seed never produces the message
   */
  public String runUntilSent(String beginning, String part, long maxMillis) {
    for (int i = 0; i < maxMillis; i++) {
      for (String line : conversation()) {
        if (line.startsWith(beginning) && line.contains(part)) {
          return line.substring(0, line.indexOf(' '));
        }
      }
      run(1);
    }
    throw new OffScript("no node has sent '" + beginning + " … " + part + "'");
  }

  /** Connects nodes in pairs, each given as {@code n0-n1}, and cuts all other links. */
  public void connectOnly(String... pairs) {
    cluster.heal();
    List<String> connected = List.of(pairs);
    for (String a : cluster.names()) {
      for (String b : cluster.names()) {
        boolean isConnected = connected.contains(a + "-" + b) || connected.contains(b + "-" + a);
        if (!a.equals(b) && !isConnected) {
          cluster.partition(List.of(a), List.of(b));
        }
      }
    }
  }

  public Call<SendOk> send(String node, String key, int message) {
    return cluster.ask(node, new Send(key, IntNode.valueOf(message)), SendOk.class);
  }

  public Call<SendOk> sendAs(String client, long msgId, String node, String key, int message) {
    Send send = new Send(key, IntNode.valueOf(message));
    return cluster.ask(client, msgId, node, send, SendOk.class);
  }

  /** Polls a key from offset 0, and returns {@code offset:message} for each message. */
  public List<String> poll(String node, String key) {
    PollOk answer = cluster.askNow(node, new Poll(Map.of(key, 0L)), PollOk.class);
    return answer.msgs().getOrDefault(key, List.of()).stream()
        .map(message -> message.offset() + ":" + message.msg())
        .toList();
  }

  public void commit(String node, String key, long offset) {
    var commit = cluster.ask(node, new CommitOffsets(Map.of(key, offset)), CommitOffsetsOk.class);
    runUntil(commit::isDone, 3_000);
  }

  public Map<String, Long> committed(String node, String... keys) {
    return cluster
        .askNow(node, new ListCommittedOffsets(List.of(keys)), ListCommittedOffsetsOk.class)
        .offsets();
  }

  /** Summarizes the messages between nodes since the last call, omitting heartbeats. */
  public List<String> conversation() {
    List<String> lines = new ArrayList<>();
    for (String line : cluster.takeTrace()) {
      int body = line.indexOf('{');
      String text = shorten(JSON.readTree(line.substring(body)));
      if (!text.isEmpty()) {
        lines.add(line.substring(0, body) + text);
      }
    }
    return lines;
  }

  private String shorten(JsonNode body) {
    String type = body.get("type").asString();
    return switch (type) {
      case "replicate" -> body.get("entries").isEmpty() ? "" : "replicate at " + body.get("from");
      case "append_entries" -> replicate(body.get("entries"), body.get("prevLogIndex"));
      case "append_entries_result" ->
          "has up to " + body.get("matchIndex") + commands(body.path("forward"));
      case "pre_vote" -> "asks for a pre-vote for term " + body.get("term");
      case "pre_vote_result" -> verdict(body) + " a pre-vote for term " + body.at("/request/term");
      case "request_vote" -> "asks for a vote for term " + body.get("term");
      case "request_vote_result" -> verdict(body) + " a vote for term " + body.get("term");
      case "forward" -> "forward" + commands(body.path("proposals"));
      default -> type;
    };
  }

  private static String verdict(JsonNode result) {
    return result.get("voteGranted").asBoolean() ? "grants" : "refuses";
  }

  /** The index before the first entry equals that entry's offset. */
  private static String replicate(JsonNode entries, JsonNode prevIndex) {
    List<String> texts = new ArrayList<>();
    for (JsonNode entry : entries) {
      Command command = Command.fromJson(entry.get(1));
      texts.add(command instanceof Command.NoOp ? "start of term " + entry.get(0) : text(command));
    }
    return texts.isEmpty() ? "" : "replicate " + texts + " at " + prevIndex;
  }

  private static String commands(JsonNode proposals) {
    List<String> texts = new ArrayList<>();
    proposals.path("commands").forEach(command -> texts.add(text(Command.fromJson(command))));
    return texts.isEmpty() ? "" : " " + texts;
  }

  private static String text(Command command) {
    return command instanceof Command.Publish publish
        ? publish.key() + "=" + publish.message()
        : command.toString();
  }

  /**
   * The cluster did not reach the state that a script needs. Unless it is caught, the test fails.
   */
  static final class OffScript extends RuntimeException {
    private static final long serialVersionUID = 1L;

    OffScript(String reason) {
      super(reason);
    }
  }
}
