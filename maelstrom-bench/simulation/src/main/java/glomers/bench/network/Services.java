package glomers.bench.network;

import glomers.bench.engine.Decisions;
import glomers.bench.json.Json;
import glomers.core.message.ErrorCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The services that every Maelstrom test has. */
public final class Services {

  public static final List<String> NAMES = List.of("lin-kv", "seq-kv", "lww-kv", "lin-tso");

  private Services() {}

  @FunctionalInterface
  interface Service {

    /**
     * Carries out a request.
     *
     * @param client who asks
     * @param request the request's body
     * @return the answer's body, without {@code in_reply_to}
     */
    ObjectNode handle(String client, JsonNode request);
  }

  public static void attachAll(Network network, Decisions decisions) {
    attach(network, "lin-kv", new LinearizableKv());
    attach(network, "seq-kv", new SequentialKv(decisions.about("seq-kv")));
    attach(network, "lww-kv", new LastWriteWinsKv(decisions.about("lww-kv")));
    attach(network, "lin-tso", new TimestampOracle());
  }

  private static void attach(Network network, String name, Service service) {
    network.attach(
        name,
        packet -> {
          ObjectNode request = packet.body();
          if (request.path("type").asString("").equals("error")) {
            return; // two that answer each other's errors would never stop
          }
          ObjectNode reply = service.handle(packet.src(), request);
          if (request.has("msg_id")) {
            reply.set("in_reply_to", request.get("msg_id"));
          }
          network.send(name, packet.src(), reply);
        });
  }

  private static ObjectNode error(ErrorCode code, String text) {
    return Json.body("error").put("code", code.code()).put("text", text);
  }

  private static ObjectNode unknownVerb(JsonNode request) {
    return error(
        ErrorCode.NOT_SUPPORTED,
        "this service does not support the message type " + request.path("type"));
  }

  /** {@code lin-tso}: gives out the whole numbers from 0, each once. */
  static final class TimestampOracle implements Service {
    private long next;

    @Override
    public ObjectNode handle(String client, JsonNode request) {
      return request.path("type").asString("").equals("ts")
          ? Json.body("ts_ok").put("ts", next++)
          : unknownVerb(request);
    }
  }

  /**
   * Answers a key-value request.
   *
   * @param current the present value of its key, if there is one
   * @param maySetMissing whether {@code create_if_not_exists} is understood
   * @param write gets the value that the key has from now on, if that is a new one
   */
  private static ObjectNode answer(
      JsonNode request,
      Optional<JsonNode> current,
      boolean maySetMissing,
      Consumer<JsonNode> write) {
    String verb = request.path("type").asString("");
    if (verb.equals("write")) {
      write.accept(request.path("value"));
      return Json.body("write_ok");
    }
    boolean isCas = verb.equals("cas");
    if (!isCas && !verb.equals("read")) {
      return unknownVerb(request);
    }
    boolean isCreated =
        isCas && maySetMissing && request.path("create_if_not_exists").asBoolean(false);
    if (current.isEmpty() && !isCreated) {
      return error(ErrorCode.KEY_DOES_NOT_EXIST, "key does not exist");
    }
    if (!isCas) {
      return Json.body("read_ok").set("value", current.get());
    }
    JsonNode from = request.path("from");
    if (current.isPresent() && !current.get().equals(from)) {
      return error(
          ErrorCode.PRECONDITION_FAILED, "current value " + current.get() + " is not " + from);
    }
    write.accept(request.path("to"));
    return Json.body("cas_ok");
  }

  /** {@code lin-kv}: every request takes effect on the one newest state. */
  static final class LinearizableKv implements Service {
    private final Map<JsonNode, JsonNode> values = new HashMap<>();

    @Override
    public ObjectNode handle(String client, JsonNode request) {
      JsonNode key = request.path("key");
      Optional<JsonNode> current = Optional.ofNullable(values.get(key));
      return answer(request, current, true, value -> values.put(key, value));
    }
  }

  /**
   * {@code seq-kv}: sequentially consistent, nearly. All clients see one order of states, but each
   * may lag behind: a request that changes nothing runs on any state not older than the newest its
   * client has seen; one that changes something runs on the newest.
   *
   * <p>Of states only the last {@value #MAX_STATES} are kept, in a ring. As on Maelstrom a client
   * that lags further behind gets what stands in its state's place now, and may get an older one
   * the next time: who has not written for so long can read backwards.
   */
  static final class SequentialKv implements Service {
    private static final int MAX_STATES = 32;

    private final Decisions.Subject lags;

    /** For each key its values, by the number of the state that they first appear in. */
    private final Map<JsonNode, TreeMap<Long, JsonNode>> versionsByKey = new HashMap<>();

    private final Map<String, Long> seenByClient = new HashMap<>();
    private long newest;
    private long requests;

    SequentialKv(Decisions.Subject lags) {
      this.lags = lags;
    }

    @Override
    public ObjectNode handle(String client, JsonNode request) {
      TreeMap<Long, JsonNode> versions =
          versionsByKey.computeIfAbsent(request.path("key"), unused -> new TreeMap<>());
      long maxLag = newest - seenByClient.getOrDefault(client, 0L);
      long lag =
          Math.min(
              maxLag,
              lags.decide(
                  Decisions.Kind.LAG, requests++, 0, 0, random -> random.nextLong(maxLag + 1)));
      Optional<JsonNode> then = valueIn(versions, newest - lag % MAX_STATES);
      List<JsonNode> changes = new ArrayList<>();
      ObjectNode reply = answer(request, then, true, changes::add);
      changes.removeIf(value -> then.equals(Optional.of(value)));
      if (changes.isEmpty()) {
        seenByClient.put(client, newest - lag);
        return reply;
      }
      Optional<JsonNode> now = valueIn(versions, newest);
      newest++;
      seenByClient.put(client, newest);
      reply = answer(request, now, true, value -> versions.put(newest, value));
      // Of the versions that all reachable states have behind them only the last can still be read.
      Long oldest = versions.floorKey(newest - MAX_STATES + 1);
      while (oldest != null && versions.firstKey() < oldest) {
        versions.pollFirstEntry(); // TeaVM's maps, cleared up to a key, lose all
      }
      return reply;
    }

    private static Optional<JsonNode> valueIn(TreeMap<Long, JsonNode> versions, long state) {
      return Optional.ofNullable(versions.floorEntry(state)).map(Map.Entry::getValue);
    }
  }

  /**
   * {@code lww-kv}: two replicas. Before each request one replica, picked at random, is merged into
   * one picked at random; the request then runs on a third pick. Of two values for a key the one
   * with the higher Lamport timestamp stays.
   */
  static final class LastWriteWinsKv implements Service {
    private final Decisions.Subject picks;
    private final List<Map<JsonNode, Stamped>> replicas = List.of(new HashMap<>(), new HashMap<>());
    private final long[] clocks = new long[2];
    private long requests;

    private record Stamped(long timestamp, JsonNode value) {}

    LastWriteWinsKv(Decisions.Subject picks) {
      this.picks = picks;
    }

    @Override
    public ObjectNode handle(String client, JsonNode request) {
      // One bit for each of the three.
      int pick =
          (int)
              picks.decide(Decisions.Kind.REPLICAS, requests++, 0, 0, random -> random.nextInt(8));
      merge(pick & 1, pick >> 1 & 1);
      int asked = pick >> 2 & 1;
      Map<JsonNode, Stamped> values = replicas.get(asked);
      JsonNode key = request.path("key");
      Optional<JsonNode> current = Optional.ofNullable(values.get(key)).map(Stamped::value);
      return answer(
          request, current, false, value -> values.put(key, new Stamped(clocks[asked]++, value)));
    }

    private void merge(int from, int to) {
      if (from != to) {
        clocks[to] = Math.max(clocks[to], clocks[from]);
        BinaryOperator<Stamped> later =
            (own, other) -> own.timestamp > other.timestamp ? own : other;
        replicas.get(from).forEach((key, other) -> replicas.get(to).merge(key, other, later));
      }
    }
  }
}
