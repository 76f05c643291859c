package glomers.bench.play;

import glomers.bench.json.Json;
import glomers.bench.json.JsonSummary;
import glomers.bench.network.TracedMessage;
import glomers.bench.node.Guest;
import glomers.bench.node.JavaGuest;
import glomers.bench.node.ProgramSource;
import glomers.bench.plan.Plan;
import glomers.bench.plan.PlannedOperation;
import glomers.bench.play.GameState.Sent;
import glomers.bench.recording.HistoryWriter;
import glomers.bench.recording.RunRecord;
import glomers.core.log.LogView;
import glomers.core.log.RaftView;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The observable state of the nodes at one moment. It is obtained by querying the nodes in a
 * separate run, in which no in-flight message is delivered. This approach needs no support from the
 * program.
 *
 * <p>Entries that a node has received are visible only in this repository's solutions, and in Java
 * nodes that implement {@code LogView}.
 *
 * @param reads the result of a client's read at each node that replies promptly
 * @param fields the small fields of Java nodes
 * @param logs the messages in a node's {@link LogView}, committed or not
 * @param raft the state of each node that implements Raft
 */
record ObservedState(
    Map<String, ObjectNode> reads,
    Map<String, Map<String, String>> fields,
    Map<String, List<Stored>> logs,
    Map<String, RaftView.State> raft) {

  /** A message in a log. */
  record Stored(long offset, String key, JsonNode message) {}

  /** The number of the first client that queries a node. No other client has such a number. */
  private static final int FIRST_OBSERVER = 1_000_000;

  private static final String POLLED = "\"poll_ok\"";

  /** Allows for five nodes whose reads compete for one compare-and-set, at four turns each. */
  private static final long MAX_ANSWER_NANOS = 25 * Game.TURN_NANOS;

  private static final long MAX_WAIT_NANOS = TimeUnit.SECONDS.toNanos(5);

  static ObservedState of(Game game, GameState now) {
    Plan probed = still(now);
    for (int i = 0; i < game.nodes().size(); i++) {
      int client = FIRST_OBSERVER + i;
      probed =
          probed.withClient(
              client,
              game.nodes().get(i),
              new Requests(now.plan())
                  .toRead().stream()
                      .map(ask -> new PlannedOperation(now.nanos(), client, ask))
                      .toList());
    }

    Map<String, Map<String, String>> fields = new HashMap<>();
    Map<String, List<Stored>> logs = new HashMap<>();
    long lookNanos = now.run().record().timing().beganNanos() + now.nanos();
    Map<String, RaftView.State> raft = new TreeMap<>();
    Inspector look =
        (_, name, guest) -> {
          Inspector.raftState(guest).ifPresent(state -> raft.put(name, state));
          fields.put(name, fields(values(guest), game.nodes()));
          if (guest instanceof JavaGuest java && java.node().orElse(null) instanceof LogView view) {
            fields.get(name).putAll(view.status());
            logs.put(name, stored(view));
          }
        };
    ProgramSource inspected = Inspector.attach(game.program, List.of(lookNanos), look);
    RunRecord result = Game.run(probed, inspected, Cutoff.after(lookNanos + MAX_ANSWER_NANOS));
    Map<String, ObjectNode> reads = new HashMap<>();
    result.history().stream()
        .filter(one -> one.isOk() && one.process() >= FIRST_OBSERVER)
        .filter(one -> one.completedNanos() <= now.nanos() + MAX_ANSWER_NANOS)
        .forEach(
            one -> reads.put(one.node(), HistoryWriter.toJson(one))); // keep the last of several
    result.messages().stream()
        .filter(message -> isObserver(message.dest()) && message.json().contains(POLLED))
        .filter(message -> message.sentNanos() <= now.nanos() + MAX_ANSWER_NANOS)
        .forEach(message -> reads.put(message.sender(), polled(message)));
    return new ObservedState(reads, fields, logs, raft);
  }

  private static boolean isObserver(String name) {
    return name.matches("c\\d+") && Integer.parseInt(name.substring(1)) >= FIRST_OBSERVER;
  }

  /**
   * Extracts a poll's result directly from the reply. The history does not have it yet, because a
   * poll operation completes only after its offsets are committed.
   */
  private static ObjectNode polled(TracedMessage answer) {
    ObjectNode poll = Json.object().put("function", "poll").put("outcome", "ok");
    poll.putObject("output").set("msgs", JsonSummary.body(answer.json()).path("msgs"));
    return poll;
  }

  /** Returns a plan that replays the run so far, and never delivers the messages in flight. */
  private static Plan still(GameState now) {
    return now.plan()
        .withDecisions(Game.holding(now, Game.FOREVER_NANOS))
        .withEnd(now.nanos() + MAX_WAIT_NANOS)
        .withoutFinalPhase();
  }

  /** Returns when a reachable node next sends a message, or one second from now if none does. */
  static long nextWordNanos(Game game, GameState now) {
    List<String> reachable =
        game.nodes().stream().filter(node -> !now.cut().contains(node)).toList();
    Cutoff cutoff =
        Cutoff.atNextMessage(now.run().record().timing().beganNanos() + now.nanos(), reachable);
    return words(GameState.sent(Game.run(still(now), game.program, cutoff)), now).values().stream()
        .filter(sent -> !now.cut().contains(sent.message().sender()))
        .mapToLong(sent -> sent.message().sentNanos())
        .min()
        .orElse(now.nanos() + TimeUnit.SECONDS.toNanos(1));
  }

  /**
   * Returns the first message that each node sends on its own initiative, before it receives any
   * new message or client request.
   */
  private static Map<String, Sent> words(List<Sent> messages, GameState now) {
    Map<String, Sent> words = new HashMap<>();
    Set<String> prompted = new HashSet<>();
    for (Sent sent : messages) {
      TracedMessage message = sent.message();
      if (message.sentNanos() > now.nanos()) {
        if (!prompted.contains(message.sender())) {
          words.putIfAbsent(message.sender(), sent);
        }
        if (!message.fate().isMissed()) {
          prompted.add(message.dest());
        }
      }
    }
    return words;
  }

  /** Selects the small mutable fields, and those that name a node, such as the leader. */
  private static Map<String, String> fields(Map<Field, Object> values, List<String> nodes) {
    Map<String, String> small = new LinkedHashMap<>();
    values.forEach((field, any) -> {
      String value = String.valueOf(any);
      boolean canChange = !Modifier.isFinal(field.getModifiers());
      if (nodes.contains(value) || canChange && value.matches("true|[1-9]\\d{0,5}")) {
        small.put(field.getName(), value);
      }
    });
    return small;
  }

  private static List<Stored> stored(LogView view) {
    return view.uncommittedMessages().stream()
        .map(message -> new Stored(message.offset(), message.key(), message.message()))
        .toList();
  }

  /** Returns the accessible field values of a Java node. */
  private static Map<Field, Object> values(Guest guest) {
    Map<Field, Object> values = new LinkedHashMap<>();
    if (guest instanceof JavaGuest java && java.node().isPresent()) {
      Object node = java.node().get();
      for (Field field : node.getClass().getDeclaredFields()) {
        try {
          field.setAccessible(true);
          values.put(field, field.get(node));
        } catch (ReflectiveOperationException | RuntimeException e) {
          continue; // the field is inaccessible
        }
      }
    }
    return values;
  }
}
