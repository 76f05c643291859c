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
     * Handles a request.
     *
     * @param client the requesting client
     * @param request the request's body
     * @return the reply's body, without {@code in_reply_to}
     */
    ObjectNode handle(String client, JsonNode request);
  }

  public static void attachAll(Network network, Decisions decisions) {
    attachAll(network, decisions, false);
  }

  /**
   * Attaches the services to a network.
   *
   * @param numbersByLink whether the decisions of {@code seq-kv} identify a request by its index on
   *     its link, instead of among all requests. The requests of several processes arrive in a
   *     different order in each run
   */
  public static void attachAll(Network network, Decisions decisions, boolean numbersByLink) {
    attach(network, "lin-kv", new LinearizableKv());
    attach(network, "seq-kv", new SequentialKv(decisions, numbersByLink));
    attach(network, "lww-kv", new LastWriteWinsKv(decisions.about("lww-kv")));
    attach(network, "lin-tso", new TimestampOracle());
  }

  private static void attach(Network network, String name, Service service) {
    network.attach(
        name,
        packet -> {
          ObjectNode request = packet.body();
          if (request.path("type").asString("").equals("error")) {
            return; // replying to an error could start an endless exchange between two services
          }
          ObjectNode reply = service.handle(packet.src(), request);
          // As on Maelstrom, the field is null if the request has no ID.
          reply.set("in_reply_to", request.get("msg_id"));
          network.send(name, packet.src(), reply);
        });
  }

  private static ObjectNode error(ErrorCode code, String text) {
    return Json.body("error").put("code", code.code()).put("text", text);
  }

  private static ObjectNode unknownType(JsonNode request) {
    return error(
        ErrorCode.NOT_SUPPORTED,
        "this service does not support the message type " + request.path("type"));
  }

  /** {@code lin-tso}: issues each integer once, starting at 0. */
  static final class TimestampOracle implements Service {
    private long next;

    @Override
    public ObjectNode handle(String client, JsonNode request) {
      return request.path("type").asString("").equals("ts")
          ? Json.body("ts_ok").put("ts", next++)
          : unknownType(request);
    }
  }

  /**
   * Replies to a key-value request.
   *
   * @param current the key's current value, if any
   * @param maySetMissing whether {@code create_if_not_exists} is understood
   * @param write receives the key's new value, if it changes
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
      return unknownType(request);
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

  /** {@code lin-kv}: applies every request to the latest state. */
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
   * {@code seq-kv}: almost sequentially consistent. All clients see the same order of states, but
   * each may lag behind. A request that changes nothing runs on any state at least as new as the
   * last one its client saw; an update runs on the latest state.
   *
   * <p>Only the last {@value #MAX_STATES} states are kept, in a ring buffer. As on Maelstrom, a
   * client that lags further behind reads whichever state now occupies its slot, and may read an
   * older one next. So a client that has not written for that long can see non-monotonic reads.
   */
  static final class SequentialKv implements Service {
    private static final int MAX_STATES = 32;

    /** Makes the decisions about a sequence of requests, and counts them. */
    private static final class Lags {
      private final Decisions.Subject subject;
      private long requests;

      Lags(Decisions.Subject subject) {
        this.subject = subject;
      }

      long next(long maxLag) {
        return Math.min(
            maxLag,
            subject.decide(
                Decisions.Kind.LAG, requests++, 0, 0, random -> random.nextLong(maxLag + 1)));
      }
    }

    private final Decisions decisions;
    private final boolean numbersByLink;
    private final Map<String, Lags> lagsBySubject = new HashMap<>();

    /** The versions of each key, indexed by the number of the state in which each was written. */
    private final Map<JsonNode, TreeMap<Long, JsonNode>> versionsByKey = new HashMap<>();

    private final Map<String, Long> seenByClient = new HashMap<>();
    private long newest;

    SequentialKv(Decisions decisions, boolean numbersByLink) {
      this.decisions = decisions;
      this.numbersByLink = numbersByLink;
    }

    @Override
    public ObjectNode handle(String client, JsonNode request) {
      TreeMap<Long, JsonNode> versions =
          versionsByKey.computeIfAbsent(request.path("key"), unused -> new TreeMap<>());
      long maxLag = newest - seenByClient.getOrDefault(client, 0L);
      String subject = numbersByLink ? client + ">seq-kv" : "seq-kv";
      long lag =
          lagsBySubject
              .computeIfAbsent(subject, _ -> new Lags(decisions.about(subject)))
              .next(maxLag);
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
      // Discard the versions that were overwritten before the oldest state in the ring buffer.
      Long oldest = versions.floorKey(newest - MAX_STATES + 1);
      while (oldest != null && versions.firstKey() < oldest) {
        versions.pollFirstEntry(); // TeaVM's headMap().clear() would clear the whole map
      }
      return reply;
    }

    private static Optional<JsonNode> valueIn(TreeMap<Long, JsonNode> versions, long state) {
      return Optional.ofNullable(versions.floorEntry(state)).map(Map.Entry::getValue);
    }
  }

  /**
   * {@code lww-kv}: a last-write-wins store with two replicas. Before each request, a random
   * replica is merged into a random replica; the request then runs on a third random choice. A
   * merge keeps the value with the higher Lamport timestamp.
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
      // The decision has one bit each for the merge source, the merge target and the serving
      // replica.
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
