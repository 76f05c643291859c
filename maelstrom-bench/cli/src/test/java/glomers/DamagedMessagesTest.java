package glomers;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.junit.Seeds;
import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.node.Options;
import glomers.core.runtime.NodeHost;
import glomers.core.runtime.Platform;
import glomers.core.runtime.wire.MessageCodec;
import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Runs every step, and delivers damaged copies of its real peer messages just before the originals.
 * In each copy, one field or element is removed, is null or has another type. A node that fails
 * throws an exception here.
 */
@Tag("seeded")
final class DamagedMessagesTest {
  private static final JsonMapper JSON = JsonMapper.shared();
  private static final List<String> NODES = List.of("n0", "n1", "n2");
  private static final long TICK_NANOS = 20_000_000;
  private static final int MAX_MESSAGE_BYTES = 2_000;
  private static final int TICKS_PER_SECOND = 50;

  /**
   * The requests of each workload. A {@code #} stands for a new number, and a {@code $} for a new
   * value.
   */
  private static final Map<String, List<String>> REQUESTS =
      Map.of(
          "broadcast",
              List.of(
                  "'type':'topology','topology':{'n0':['n1','n2'],'n1':['n0'],'n2':['n0']}",
                  "'type':'broadcast','message':$",
                  "'type':'read'"),
          "g-counter", List.of("'type':'add','delta':#", "'type':'read'"),
          "kafka",
              List.of(
                  "'type':'send','key':'k','msg':$",
                  "'type':'poll','offsets':{'k':0}",
                  "'type':'commit_offsets','offsets':{'k':0}",
                  "'type':'list_committed_offsets','keys':['k']"),
          "txn-rw-register", List.of("'type':'txn','txn':[['w',#,$],['r',1,null]]"));

  static Stream<Solution> stepsWithPeers() {
    return Solution.all().filter(step -> step.program().peerMessageType() != PeerMessage.class);
  }

  @ParameterizedTest
  @MethodSource("stepsWithPeers")
  void no_damaged_message_ends_a_node_or_keeps_it_from_serving(Solution step) {
    for (long seed = 0; seed < Seeds.times(1); seed++) {
      var cluster = new Cluster(step, seed);
      cluster.sendRequests(0);
      cluster.run(5);
      // A node that has missed large values catches up through other message types.
      cluster.isolated = "n2";
      cluster.sendRequests(MAX_MESSAGE_BYTES / 2);
      cluster.sendRequests(MAX_MESSAGE_BYTES / 2);
      cluster.run(3);
      cluster.isolated = "";
      cluster.run(10);

      Set<Long> requests = cluster.sendRequests(0);
      cluster.run(5);

      assertThat(cluster.served).as("seed %d", seed).containsAll(requests);
      assertThat(cluster.log).anyMatch(line -> line.startsWith("@rejected"));
      assertThat(cluster.log).noneMatch(line -> line.startsWith("failed on"));
    }
  }

  private static final class Cluster implements Platform {
    private final Solution step;
    private final MessageCodec codec;
    private final RandomGenerator random;
    private final Map<String, NodeHost> hosts = new LinkedHashMap<>();
    private final Queue<JsonNode> inTransit = new ArrayDeque<>();
    private final Set<String> damaged = new HashSet<>();
    private final Set<Long> served = new HashSet<>();
    private final List<String> log = new ArrayList<>();
    private String isolated = "";
    private long nowNanos;
    private long lastMsgId;

    Cluster(Solution step, long seed) {
      this.step = step;
      this.codec = MessageCodec.forProgram(step.program());
      this.random = new SplittableRandom(seed);
      List<String> arguments =
          Set.of("hub", "raft", "deltas").contains(step.step())
              ? List.of("--max-message-bytes", Integer.toString(MAX_MESSAGE_BYTES))
              : List.of();
      for (String node : NODES) {
        hosts.put(node, new NodeHost(step.program(), Options.parse(arguments), this));
        request(node, "'type':'init','node_id':'" + node + "','node_ids':['n0','n1','n2']");
      }
    }

    /** Sends each of the workload's requests to each node, and returns their IDs. */
    Set<Long> sendRequests(int valueLength) {
      Set<Long> ids = new HashSet<>();
      for (String keys : REQUESTS.get(step.workload())) {
        for (String node : NODES) {
          String value = "'#" + "x".repeat(valueLength) + "'";
          ids.add(request(node, keys.replace("$", value).replace("#", Long.toString(lastMsgId))));
        }
      }
      return ids;
    }

    private long request(String node, String keys) {
      String line =
          "{'src':'c1','dest':'%s','body':{'msg_id':%s,%s}}".formatted(node, ++lastMsgId, keys);
      deliver(JSON.readTree(line.replace('\'', '"')));
      return lastMsgId;
    }

    void run(int seconds) {
      for (int tick = 0; tick < seconds * TICKS_PER_SECOND; tick++) {
        nowNanos += TICK_NANOS;
        hosts.values().forEach(NodeHost::runTimers);
        for (int left = inTransit.size(); left > 0; left--) {
          route(inTransit.remove());
        }
      }
    }

    private void route(JsonNode message) {
      String dest = message.get("dest").asString();
      JsonNode body = message.get("body");
      String type = body.get("type").asString();
      if (dest.equals("c1")) {
        if (type.endsWith("_ok")) {
          served.add(body.get("in_reply_to").asLong());
        }
      } else if (!dest.equals(isolated) && !message.get("src").asString().equals(isolated)) {
        damageChildren(message, JsonPointer.compile("/body"), type);
        deliver(message);
      }
    }

    /** Damages each position below a container, once for each message type and container size. */
    private void damageChildren(JsonNode message, JsonPointer container, String type) {
      JsonNode parent = message.at(container);
      List<JsonPointer> children =
          parent.isArray()
              ? IntStream.range(0, parent.size()).mapToObj(container::appendIndex).toList()
              : parent.propertyNames().stream().map(container::appendProperty).toList();
      for (JsonPointer child : children) {
        if (damaged.add(type + child + " of " + parent.size())) {
          deliver(replaced(message, child, MissingNode.getInstance()));
          for (JsonNode other : JSON.readTree("[null, 7, \"x\", true, [], {}]")) {
            if (other.getNodeType() != message.at(child).getNodeType()) {
              deliver(replaced(message, child, other));
            }
          }
        }
        damageChildren(message, child, type);
      }
    }

    /** Returns a copy with another value at a position, or without it if the value is missing. */
    private static JsonNode replaced(JsonNode message, JsonPointer position, JsonNode value) {
      JsonNode copy = message.deepCopy();
      int index = position.last().getMatchingIndex();
      String key = position.last().getMatchingProperty();
      switch (copy.at(position.head())) {
        case ArrayNode array when value.isMissingNode() -> array.remove(index);
        case ArrayNode array -> array.set(index, value);
        case JsonNode object when value.isMissingNode() -> object.asObject().remove(key);
        case JsonNode object -> object.asObject().set(key, value);
      }
      return copy;
    }

    private void deliver(JsonNode message) {
      NodeHost host = hosts.get(message.get("dest").asString());
      codec.decodeLines(JSON.writeValueAsBytes(message)).forEach(host::receive);
    }

    @Override
    public void transmit(Message<?> message) {
      var line = new ByteArrayOutputStream();
      codec.encode(message, line);
      inTransit.add(JSON.readTree(line.toByteArray()));
    }

    @Override
    public long nanoTime() {
      return nowNanos;
    }

    @Override
    public long wallClockMillis() {
      return nowNanos / 1_000_000;
    }

    @Override
    public RandomGenerator random() {
      return random;
    }

    @Override
    public void log(String line) {
      log.add(line);
    }
  }
}
