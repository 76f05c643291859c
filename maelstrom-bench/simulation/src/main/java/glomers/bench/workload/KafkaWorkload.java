package glomers.bench.workload;

import static glomers.bench.client.ValueShape.ANY;
import static glomers.bench.client.ValueShape.INTEGER;
import static glomers.bench.client.ValueShape.listOf;
import static glomers.bench.client.ValueShape.mapTo;
import static glomers.bench.client.ValueShape.tuple;

import glomers.bench.checker.Checker;
import glomers.bench.checker.kafka.CommitChecker;
import glomers.bench.checker.kafka.KafkaChecker;
import glomers.bench.checker.stale.Freshness;
import glomers.bench.checker.stale.StaleLogChecker;
import glomers.bench.client.Attempt;
import glomers.bench.client.Invocation;
import glomers.bench.client.ValueShape;
import glomers.bench.engine.Decisions;
import glomers.bench.engine.Decisions.Kind;
import glomers.bench.history.Deaths;
import glomers.bench.history.Operation;
import glomers.bench.history.Operation.ErrorKind;
import glomers.bench.history.Operation.Outcome;
import glomers.bench.json.Json;
import glomers.bench.options.TestOptions;
import glomers.bench.options.TestOptions.NemesisKind;
import glomers.bench.workload.FinalPhase.Step;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Challenge 5: append-only logs that clients send to, poll and commit offsets for. Operations are
 * generated like those of {@code jepsen.tests.kafka} under Maelstrom's options: equal shares of
 * sends and polls, occasional key assignments (a third of which include all keys with unpolled
 * messages), and occasional client crashes.
 */
final class KafkaWorkload implements Workload {

  private static final double ASSIGN_PROBABILITY = 1 / 64.0;
  private static final double ASSIGN_UNSEEN_PROBABILITY = 1 / 3.0;
  private static final long CRASH_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(30);

  private static final long MAX_LAST_POLLS_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final long MAX_LAST_POLLS_OF_LARGE_VALUES_NANOS = TimeUnit.SECONDS.toNanos(60);
  private static final long MAX_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(400);

  /** How long a commit may take to reach other nodes, unless the recovery time is longer. */
  private static final double MIN_REPLICATION_SECONDS = 10;

  private static final ValueShape OFFSETS = mapTo(INTEGER);
  private static final ValueShape MESSAGES = mapTo(listOf(tuple(INTEGER, ANY)));
  private static final Invocation CRASH = new Invocation("crash", Json.nothing());
  private static final Invocation POLL = new Invocation("poll", Json.nothing());

  private final Padding padding;
  private final TransactionSource source;
  private final long maxCrashGapNanos;
  private final boolean isStrict;
  private final long commitDelayNanos;

  /**
   * Whether a client skips a poll's messages if their commit is refused, as Maelstrom's does. It
   * polls them again in a run with large values or disk faults. Maelstrom has neither, and they can
   * fill a correct node, which must then refuse commits.
   */
  private final boolean advancesBeforeCommit;

  private final SortedMap<String, Long> highestOffsets = new TreeMap<>();
  private final Map<String, Long> unseenSent = new TreeMap<>();
  private final Map<String, Long> polled = new TreeMap<>();

  /** The keys assigned to each client process, with the next offset to poll for each key. */
  private final Map<Integer, Map<String, Long>> assignments = new HashMap<>();

  /** The keys that the strict generator last assigned to each worker. */
  private final Map<Integer, List<String>> keysByWorker = new HashMap<>();

  private Optional<TransactionSource.Access> pending = Optional.empty();
  private long nextCrashNanos;

  KafkaWorkload(TestOptions options) {
    this.padding = new Padding(options.data().valueBytes());
    this.source = new TransactionSource(options.data(), 1);
    this.isStrict = StrictValues.areWanted(options.data());
    double replicationSeconds = Math.max(MIN_REPLICATION_SECONDS, options.load().recoverySeconds());
    this.commitDelayNanos = options.nodes().size() == 1 ? 0 : (long) (1e9 * replicationSeconds);
    this.advancesBeforeCommit =
        padding.bytes() == 0 && !options.adversity().nemeses().contains(NemesisKind.DISK);
    this.maxCrashGapNanos = Math.max(1, 2 * CRASH_INTERVAL_NANOS / options.load().concurrency());
  }

  @Override
  public Invocation next(long elapsedNanos, int worker, RandomGenerator random) {
    if (elapsedNanos >= nextCrashNanos) {
      nextCrashNanos = elapsedNanos + random.nextLong(maxCrashGapNanos);
      keysByWorker.remove(worker);
      return CRASH;
    }
    TransactionSource.Access access = pending.orElseGet(() -> source.next(random).getFirst());
    String key = Long.toString(access.key());
    if (random.nextDouble() < ASSIGN_PROBABILITY) {
      pending = Optional.of(access);
      Set<String> keys = new LinkedHashSet<>();
      if (!unseenSent.isEmpty() && random.nextDouble() < ASSIGN_UNSEEN_PROBABILITY) {
        keys.addAll(unseenSent.keySet());
      }
      keys.add(key);
      return assignment(keys, false);
    }
    pending = Optional.empty();
    if (access.isWrite()) {
      return send(key, access.value());
    }
    // Maelstrom's clients are seldom assigned a key, so most polls of a short run would be empty.
    List<String> keys = source.activeKeys().stream().map(String::valueOf).toList();
    return isStrict && !keys.equals(keysByWorker.put(worker, keys))
        ? assignment(keys, false)
        : POLL;
  }

  private static Invocation send(String key, long value) {
    return new Invocation("send", Json.object().put("key", key).set("msg", Json.number(value)));
  }

  private static Invocation assignment(Collection<String> keys, boolean seekToBeginning) {
    ObjectNode input = Json.object();
    keys.forEach(input.putArray("keys")::add);
    input.put("seekToBeginning", seekToBeginning);
    if (!seekToBeginning) {
      // Maelstrom's clients request the committed offsets, but ignore them and start each newly
      // assigned key at offset 0.
      input.put("startsAtZero", true); // absent from older plans
    }
    return new Invocation("assign", input);
  }

  @Override
  public void completed(Operation operation) {
    if (operation.isOk() && operation.function().equals("send")) {
      String key = operation.input().get("key").asString();
      note(unseenSent, key, operation.output().get("offset").asLong());
    } else if (operation.isOk() && operation.function().equals("poll")) {
      highest(operation.output().get("msgs")).forEach((key, offset) -> note(polled, key, offset));
    }
  }

  /** Records a sent or polled offset, and forgets a key that has been polled to its end. */
  private void note(Map<String, Long> offsets, String key, long offset) {
    highestOffsets.merge(key, offset, Math::max);
    offsets.merge(key, offset, Math::max);
    if (polled.getOrDefault(key, -1L) >= unseenSent.getOrDefault(key, -1L)) {
      unseenSent.remove(key);
      polled.remove(key);
    }
  }

  /** Returns the highest offset of each key for which a poll returned messages. */
  private static Map<String, Long> highest(JsonNode messages) {
    Map<String, Long> highest = new LinkedHashMap<>();
    messages.forEachEntry((key, entries) ->
        entries.forEach(entry -> highest.merge(key, entry.get(0).asLong(), Math::max)));
    return highest;
  }

  @Override
  public Map<String, ValueShape> inputs() {
    var send =
        new ValueShape(
            "an object with a key and a msg",
            input -> isKey(input.path("key")) && input.has("msg"));
    var assign =
        new ValueShape(
            "an object with a list of keys and a Boolean seekToBeginning",
            input ->
                input.path("keys").isArray()
                    && input.get("keys").valueStream().allMatch(KafkaWorkload::isKey)
                    && input.path("seekToBeginning").asBooleanOpt().isPresent());
    return Map.of("send", send, "assign", assign, "poll", ANY, "crash", ANY);
  }

  private static boolean isKey(JsonNode key) {
    return key.isString() || key.isNumber();
  }

  @Override
  public void invoke(Invocation invocation, Attempt attempt) {
    switch (invocation.function()) {
      case "send" -> send(invocation.input(), attempt);
      case "poll" -> poll(attempt);
      case "assign" -> assign(invocation.input(), attempt);
      case "crash" -> attempt.unknown(ErrorKind.CLIENT_CRASHED, "this client crashed on purpose");
      default -> throw new IllegalArgumentException("unknown function " + invocation.function());
    }
  }

  private void send(JsonNode input, Attempt attempt) {
    attempt.call(
        Json.request("send")
            .set("key", input.get("key"))
            .set("msg", padding.padded(input.get("msg"))),
        Map.of("offset", INTEGER),
        reply -> attempt.ok(Json.object().set("offset", reply.get("offset"))));
  }

  private Map<String, Long> nextOffsets(Attempt attempt) {
    return assignments.computeIfAbsent(attempt.process(), _ -> new LinkedHashMap<>());
  }

  /** Polls, and then commits the highest offsets returned, as Maelstrom's client does. */
  private void poll(Attempt attempt) {
    Map<String, Long> next = nextOffsets(attempt);
    attempt.asked(offsets(Json.object(), next));
    attempt.call(
        offsets(Json.request("poll"), next),
        Map.of("msgs", MESSAGES),
        reply -> {
          ObjectNode output = Json.object().set("msgs", padding.plain(reply.get("msgs")));
          Map<String, Long> highest = highest(output.get("msgs"));
          if (highest.isEmpty()) {
            attempt.ok(output);
            return;
          }
          Runnable advance =
              () -> highest.forEach((key, offset) -> next.merge(key, offset + 1, Math::max));
          if (advancesBeforeCommit) {
            advance.run();
          }
          attempt.call(
              offsets(Json.request("commit_offsets"), highest),
              Map.of(),
              _ -> {
                advance.run();
                attempt.ok(output);
              });
        });
  }

  private void assign(JsonNode input, Attempt attempt) {
    JsonNode keys = input.get("keys");
    if (input.get("seekToBeginning").asBoolean()) {
      attempt.ok(seek(attempt, keys, _ -> 0L));
      return;
    }
    attempt.call(
        Json.request("list_committed_offsets").set("keys", keys),
        Map.of("offsets", OFFSETS),
        reply -> {
          JsonNode committed = reply.get("offsets");
          boolean startsAtZero = input.path("startsAtZero").booleanValue(false);
          Function<String, Long> start = key -> startsAtZero ? 0 : committed.path(key).asLong(0);
          ObjectNode output =
              seek(attempt, keys, key -> nextOffsets(attempt).computeIfAbsent(key, start));
          attempt.ok(startsAtZero ? output.set("committed", committed) : output);
        });
  }

  /** Assigns exactly these keys to a client, and returns the starting offset of each. */
  private ObjectNode seek(Attempt attempt, JsonNode keys, Function<String, Long> start) {
    Map<String, Long> next = new LinkedHashMap<>();
    keys.forEach(key -> next.computeIfAbsent(key.asString(), start));
    assignments.put(attempt.process(), next);
    return offsets(Json.object(), next);
  }

  private static ObjectNode offsets(ObjectNode json, Map<String, Long> offsets) {
    ObjectNode numbers = json.putObject("offsets");
    offsets.forEach((key, offset) -> numbers.set(key, Json.number(offset)));
    return json;
  }

  @Override
  public boolean isIdempotent(String function) {
    return function.equals("assign");
  }

  @Override
  public Set<String> functionsThatMayAlwaysFail() {
    return Set.of("crash");
  }

  @Override
  public Set<String> lagAnomalies() {
    return Set.of("lost-write");
  }

  /** Polls stay in the history, because they commit offsets, and later polls add to them. */
  @Override
  public boolean areFinalReadsCumulative() {
    return true;
  }

  @Override
  public Optional<FinalPhase> finalPhase(Decisions decisions) {
    return Optional.of(
        new FinalPhase(
            worker -> lastPolls(decisions.about("last polls of worker " + worker)), false));
  }

  /**
   * Returns a worker's final operations. The worker restarts as a new client, and assigns itself
   * all keys from offset 0. It then polls until it has reached the highest offset that any client
   * observed for each key, but for at most ten seconds.
   */
  private FinalPhase.Questions lastPolls(Decisions.Subject pauses) {
    Map<String, Long> unseen = new HashMap<>(highestOffsets);
    var count = new AtomicLong();
    Decisions.Draw draw = random -> random.nextLong(MAX_PAUSE_NANOS);
    LongSupplier pause =
        () -> pauses.decide(Kind.PAUSE, count.getAndIncrement(), 0, MAX_PAUSE_NANOS / 2, draw);
    return (ended, elapsedNanos) -> {
      // A client survives a definite error, and polls on from its offsets, as on Maelstrom.
      String last =
          ended.isEmpty()
              ? "none"
              : ended.getLast().outcome() == Outcome.INFO ? "unknown" : ended.getLast().function();
      Map<String, Long> received =
          last.equals("poll") ? highest(ended.getLast().output().path("msgs")) : Map.of();
      received.forEach(
          (key, offset) -> unseen.computeIfPresent(key, (_, end) -> offset >= end ? null : end));
      // Maelstrom's time limit assumes small values. A log of large values needs more polls, so
      // polling may continue beyond that limit.
      boolean isStillReading = padding.bytes() > 0 && !received.isEmpty();
      long limitNanos =
          isStillReading ? MAX_LAST_POLLS_OF_LARGE_VALUES_NANOS : MAX_LAST_POLLS_NANOS;
      if (unseen.isEmpty() || elapsedNanos >= limitNanos) {
        return Optional.empty();
      }
      return Optional.of(
          switch (last) {
            case "none" -> new Step(CRASH, 0);
            case "assign" -> new Step(POLL, 0);
            case "poll" -> new Step(POLL, pause.getAsLong());
            // A new client must be assigned keys before it can poll.
            default ->
                new Step(
                    assignment(highestOffsets.keySet(), true),
                    ended.size() == 1 ? 0 : pause.getAsLong());
          });
    };
  }

  @Override
  public List<Invocation> recoveryProbes(long unused) {
    return List.of(send("0", unused), assignment(List.of("0"), false), POLL);
  }

  @Override
  public Checker checker(Deaths excuses) {
    return new KafkaChecker();
  }

  @Override
  public Optional<Checker> faultFreeChecker() {
    return Optional.of(new CommitChecker(commitDelayNanos));
  }

  /**
   * A replicated log needs a quorum, so staleness is checked only while a majority of the nodes has
   * not lost its state.
   */
  @Override
  public Optional<Checker> staleChecker(Freshness freshness) {
    return Optional.of(new StaleLogChecker(freshness.whereMajoritiesRemember()));
  }
}
