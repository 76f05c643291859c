package glomers.bench.store;

import glomers.bench.json.Json;
import glomers.bench.network.NetworkStatistics.Counts;
import glomers.bench.network.TracedMessage;
import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.network.Traffic;
import glomers.bench.node.origin.Origin;
import glomers.bench.options.StoredOptions;
import glomers.bench.options.TestOptions;
import glomers.bench.plan.Plan;
import glomers.bench.plan.PlanFile;
import glomers.bench.plan.PlanFormatException;
import glomers.bench.recording.NodeLogs;
import glomers.bench.recording.Origins;
import glomers.bench.recording.RunRecord;
import glomers.bench.recording.RunRecord.Violation;
import glomers.bench.recording.Unanswered;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Stores a {@link RunRecord} in {@code results.json}. The events, their origins and the plan are
 * excluded, because they have their own files. All other components are serialized automatically,
 * including any that are added later.
 */
final class StoredRecords {

  /** The record's key in {@code results.json}. */
  static final String KEY = "judged";

  /**
   * The anomalies that cannot be rechecked for runs from the earliest releases, which stored no
   * record.
   */
  private static final Set<String> NEED_STORED_RECORD =
      Set.of("stale-read", "stalled", "still-waiting", "exception");

  /**
   * The anomalies that cannot be rechecked for runs from releases that stored only a partial
   * record.
   */
  private static final Set<String> NEED_COMPLETE_RECORD =
      Set.of(Violation.NOT_REPEATABLE, Violation.FAILED_RETRY, "invariant");

  /** Identifies a storm in the records of releases that stored no {@code runaway}. */
  private static final String OLD_STORM_SENTENCE = "the simulation was aborted at ";

  /** Keeps the files of different releases comparable line by line. Further keys follow these. */
  private static final String KEY_ORDER =
      "options history faults messages omittedMessages majorities sides memoryLosses waiting "
          + "network failure beganNanos elapsedNanos exceptions busyPart plan logs violations blockedThreads";

  private StoredRecords() {}

  static JsonNode toJson(RunRecord record) {
    ObjectNode json = Json.object();
    List.of(KEY_ORDER.split(" ")).forEach(json::putNull);
    return json.setAll(
        (ObjectNode)
            Json.tree(
                record
                    .withOrigins(Origins.NONE, record.finalState().blockedThreads())
                    .withEvents(List.of(), List.of(), List.of(), List.of(), Optional.empty())));
  }

  static Optional<TestOptions> options(ObjectNode results) {
    return results
        .path(KEY)
        .optional("options")
        .map(stored -> {
          JsonNode options = stored.deepCopy();
          StoredOptions.upgrade(options);
          return Json.convert(options, TestOptions.class);
        });
  }

  static boolean isComplete(ObjectNode results) {
    return results.path(KEY).has("violations");
  }

  /**
   * Reads a record. Components that an earlier release did not store are reconstructed from the
   * run's other data.
   */
  static RunRecord read(StoredRun run, TestOptions options) {
    ObjectNode stored =
        run.results().path(KEY) instanceof ObjectNode object ? object : Json.object();
    ObjectNode json =
        isComplete(run.results()) ? stored.deepCopy() : reconstruct(run, options).setAll(stored);
    json.set("options", Json.tree(options));
    // The stored placeholder has the shape of its release, and origins.json replaces it anyway.
    json.set("origins", Json.tree(Origins.NONE));
    upgrade(json, run);
    RunRecord record = Json.convert(json, RunRecord.class);
    return record
        .withOrigins(run.origins(), record.finalState().blockedThreads())
        .withEvents(run.history(), run.faults(), run.messages(), run.logs(), Optional.empty());
  }

  /** Adds the components that earlier releases did not record. */
  private static void upgrade(ObjectNode record, StoredRun run) {
    if (record.path("failure") instanceof ObjectNode failure
        && failure.path("sentence").asString("").startsWith(OLD_STORM_SENTENCE)) {
      failure.set("runaway", Json.tree(RunRecord.Runaway.STORM));
    }
    record.putIfAbsent("unanswered", Json.tree(Unanswered.NONE));
    if (record.path("unanswered").path("call") instanceof ObjectNode call) {
      call.putIfAbsent("isConfirmed", call.booleanNode(false));
    }
    if (!record.has("length")) {
      record.set("length", Json.tree(lengthOfPlan(run.folder())));
    }
    record.withObjectProperty("logs").putIfAbsent("races", record.arrayNode());
    for (JsonNode threads : record.withObjectProperty("blockedThreads")) {
      threads.forEach(
          thread -> ((ObjectNode) thread).putIfAbsent("origin", Json.tree(Origin.UNKNOWN)));
    }
  }

  /** Returns the length that a run's plan records. A run without a readable plan is complete. */
  private static RunRecord.Length lengthOfPlan(RunFolder folder) {
    try {
      Plan plan = PlanFile.read(folder.path().resolve(RunFolder.PLAN), _ -> {});
      return RunRecord.Length.of(plan);
    } catch (IOException | PlanFormatException _) {
      return RunRecord.Length.COMPLETE;
    }
  }

  private static ObjectNode reconstruct(StoredRun run, TestOptions options) {
    ObjectNode results = run.results();
    ObjectNode json =
        (ObjectNode)
            toJson(
                RunRecord.ofEvents(options, run.history(), run.faults(), List.of(), run.failure()));
    json.remove(List.of("unanswered", "length"));
    json.put("omittedMessages", results.path("omitted-message-count").asLong(0));
    json.set(
        "logs",
        Json.tree(
            new NodeLogs(List.of(), results.path("log-line-count").asLong(run.logs().size()))));
    json.set("network", Json.tree(traffic(run)));
    json.set("violations", Json.value(violations(results)));
    return json;
  }

  private static Traffic traffic(StoredRun run) {
    JsonNode net = run.results().path("net");
    List<TracedMessage> copies =
        run.messages().stream()
            .filter(message -> message.isCopy() && message.hasArrived())
            .toList();
    long retries = copies.stream().filter(TracedMessage::involvesClient).count();
    // Earlier releases counted a message as lost if an adaptive partition dropped it.
    boolean hasAdaptiveDrops =
        run.options()
            .filter(one ->
                one.adversity().isAdaptive() && one.adversity().linkFaults().lossProbability() == 0)
            .isPresent();
    Map<Fate, Long> missed = new TreeMap<>();
    missed.put(Fate.CUT, net.path("dropped-by-partition-count").asLong(0));
    missed.merge(
        hasAdaptiveDrops ? Fate.CUT : Fate.LOST, net.path("lost-count").asLong(0), Long::sum);
    missed.put(Fate.GONE, net.path("undeliverable-count").asLong(0));
    return new Traffic(
        counts(net.path("clients")),
        counts(net.path("servers")),
        missed,
        copies.size() - retries,
        retries,
        Map.of(),
        Optional.empty());
  }

  private static Counts counts(JsonNode group) {
    return new Counts(
        group.path("send-count").asLong(0),
        group.path("recv-count").asLong(0),
        group.path("byte-count").asLong(0));
  }

  private static List<Violation> violations(ObjectNode results) {
    List<Violation> violations = new ArrayList<>();
    for (JsonNode anomaly : results.path("anomalies")) {
      String type = anomaly.path("type").asString();
      if (NEED_COMPLETE_RECORD.contains(type)
          || !results.has(KEY) && NEED_STORED_RECORD.contains(type)) {
        List<Integer> operations =
            anomaly.path("operations").valueStream().map(one -> one.path("index").asInt()).toList();
        violations.add(new Violation(type, anomaly.path("description").asString(), operations));
      }
    }
    return violations;
  }
}
