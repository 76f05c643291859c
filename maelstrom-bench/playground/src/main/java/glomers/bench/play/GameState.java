package glomers.bench.play;

import com.fasterxml.jackson.annotation.JsonProperty;
import glomers.bench.checker.Anomaly;
import glomers.bench.engine.Decisions.Kind;
import glomers.bench.explain.MessageText;
import glomers.bench.history.Operation;
import glomers.bench.json.JsonSummary;
import glomers.bench.network.Packet;
import glomers.bench.network.TracedMessage;
import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.plan.DecisionName;
import glomers.bench.plan.Plan;
import glomers.bench.recording.RunRecord;
import glomers.bench.seed.CheckedRun;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * The state of a game after a list of choices.
 *
 * @param plan the decisions so far
 * @param down the dead nodes
 * @param cut the partitioned nodes
 * @param run the complete run, assuming no further faults
 * @param sent the messages so far
 */
record GameState(Plan plan, Set<String> down, Set<String> cut, CheckedRun run, List<Sent> sent) {

  /** The anomalies which say that something never happens. Only the end of a run can show that. */
  private static final Set<String> ABSENCES = Set.of("unseen", "never-ok");

  /**
   * A message between nodes, or to or from a service.
   *
   * @param name the name of the plan's decision that delays this message
   */
  record Sent(DecisionName name, TracedMessage message) {

    private static final List<String> VALUES = List.of("value", "message", "msg", "delta");
    private static final Pattern NODE = Pattern.compile("n\\d+");

    boolean isFlying(long nanos) {
      return message.fate() == Fate.PENDING || message.endNanos() > nanos;
    }

    private JsonNode body() {
      // Remove the incarnation suffix from node names.
      return JsonSummary.body(message.json().replaceAll("@\\w+", ""));
    }

    String type() {
      return JsonSummary.type(body());
    }

    /** Returns the message's name, as a trace shows it. */
    @JsonProperty
    String words() {
      return MessageText.of(JsonSummary.body(message.json()));
    }

    /**
     * Returns the client values in the body: list elements, and the contents of fields with a
     * typical name such as {@code value}.
     */
    @JsonProperty
    List<String> values() {
      List<String> values = new ArrayList<>();
      collect(body(), values);
      return values;
    }

    private static void collect(JsonNode json, List<String> values) {
      for (String name : VALUES) {
        if (json.has(name)) {
          String key = json.has("key") ? JsonSummary.brief(json.path("key")) + "=" : "";
          values.add(key + JsonSummary.brief(json.path(name)));
        }
      }
      for (JsonNode part : json) {
        // A request's ID is a list too, and would fill the label before the request's value.
        if (part.isContainer() && part != json.get("id")) {
          collect(part, values);
        } else if (json.isArray() && !NODE.matcher(part.asString("")).matches()) {
          values.add(JsonSummary.brief(part));
        }
      }
    }
  }

  /** Returns the current time, measured from when the clients started. */
  long nanos() {
    return plan.endNanos();
  }

  boolean isBroken() {
    return run.verdict().validity().isFailure() || run.record().isRunaway();
  }

  /**
   * Returns whether the evidence for a broken run's failure is complete only after the current
   * time. An anomaly without operations is a conflict between the nodes' reports, or else is found
   * at the end of the run, as an abort is.
   */
  boolean failsLater() {
    RunRecord record = run.record();
    Optional<Anomaly> anomaly = run.verdict().decisiveAnomaly();
    List<Operation> evidence =
        anomaly
            .filter(one -> !ABSENCES.contains(one.type()))
            .map(Anomaly::operations)
            .orElse(List.of());
    if (!evidence.isEmpty()) {
      return evidence.stream().anyMatch(one -> one.isFinal() || one.completedNanos() > nanos());
    }
    boolean hasConflicted =
        anomaly.isPresent()
            && record.logs().conflicts().stream()
                .anyMatch(conflict -> conflict.second().timeNanos() <= nanos());
    return !hasConflicted && record.timing().endNanos() > nanos();
  }

  /** Returns the messages in flight. */
  List<Sent> flying() {
    return sent.stream().filter(one -> one.isFlying(nanos())).toList();
  }

  /** Returns the message that a choice refers to, if it is in flight. */
  Optional<Sent> about(Choice choice) {
    return flying().stream()
        .filter(one -> choice.message().equals(Optional.of(one.name())))
        .findFirst();
  }

  /** Returns a run's messages with their decision names. */
  static List<Sent> sent(RunRecord run) {
    Map<String, Long> counts = new HashMap<>();
    List<Sent> sent = new ArrayList<>();
    for (TracedMessage message : run.messages()) {
      if (!message.involvesClient() && !Packet.isClient(message.src())) {
        String link = message.link();
        long count = message.isCopy() ? counts.get(link) : counts.merge(link, 1L, Long::sum);
        int copy = message.isCopy() ? 1 : 0;
        sent.add(
            new Sent(new DecisionName(Kind.HOLD, link, count - 1, copy), message.withoutAlias()));
      }
    }
    return sent;
  }
}
