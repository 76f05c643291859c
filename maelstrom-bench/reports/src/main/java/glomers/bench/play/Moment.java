package glomers.bench.play;

import com.fasterxml.jackson.annotation.JsonProperty;
import glomers.bench.engine.Decisions.Kind;
import glomers.bench.json.JsonWords;
import glomers.bench.network.TracedMessage;
import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.run.DecisionName;
import glomers.bench.run.Plan;
import glomers.bench.run.RunResult;
import glomers.bench.run.Validity;
import glomers.bench.search.SeedRun;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * What has come of some choices.
 *
 * @param plan all that was decided, up to now
 * @param down the nodes that are dead
 * @param cut those that are cut off
 * @param run how it goes on if nothing else goes wrong
 * @param sent all messages up to now
 */
record Moment(Plan plan, Set<String> down, Set<String> cut, SeedRun run, List<Sent> sent) {

  /**
   * A message between nodes, or to or from a service.
   *
   * @param name how a plan calls it, where it is about how long it is held back
   */
  record Sent(DecisionName name, TracedMessage message) {

    private static final int MAX_CHARS = 28;
    private static final List<String> VALUES = List.of("value", "message", "msg", "delta");
    private static final Pattern NODE = Pattern.compile("n\\d+");

    boolean isFlying(long nanos) {
      return message.fate() == Fate.PENDING || message.endNanos() > nanos;
    }

    private JsonNode body() {
      // Of a node's incarnation its name is enough.
      return JsonWords.body(message.json().replaceAll("@\\w+", ""));
    }

    String type() {
      return JsonWords.type(body());
    }

    /** Its type, and what it says: the whole of it, or else the values that it brings. */
    @JsonProperty
    String words() {
      String words = JsonWords.message(body());
      List<String> values = values();
      return words.length() <= MAX_CHARS
          ? words
          : (type() + " " + JsonWords.cut(String.join(" ", values))).strip();
    }

    /** The values of clients that it brings: they stand in lists, or are called so. */
    List<String> values() {
      List<String> values = new ArrayList<>();
      collect(body(), values);
      return values;
    }

    private static void collect(JsonNode json, List<String> values) {
      for (String name : VALUES) {
        if (json.has(name)) {
          String key = json.has("key") ? JsonWords.brief(json.path("key")) + "=" : "";
          values.add(key + JsonWords.brief(json.path(name)));
        }
      }
      for (JsonNode part : json) {
        if (part.isContainer()) {
          collect(part, values);
        } else if (json.isArray() && !NODE.matcher(part.asString("")).matches()) {
          values.add(JsonWords.brief(part));
        }
      }
    }
  }

  /** What time it is, since clients began. */
  long nanos() {
    return plan.endNanos();
  }

  boolean isBroken() {
    Validity validity = run.judgement().validity();
    return validity == Validity.INVALID || validity == Validity.CRASHED;
  }

  /** What is under way. */
  List<Sent> flying() {
    return sent.stream().filter(one -> one.isFlying(nanos())).toList();
  }

  /** The message that a choice is about, if it is under way. */
  Optional<Sent> about(Choice choice) {
    return flying().stream()
        .filter(one -> choice.message().equals(Optional.of(one.name())))
        .findFirst();
  }

  /** What was sent, each with its name. */
  static List<Sent> sent(RunResult run) {
    Map<String, Long> counts = new HashMap<>();
    List<Sent> sent = new ArrayList<>();
    for (TracedMessage message : run.messages()) {
      if (!message.involvesClient()) {
        String link = message.src() + ">" + message.dest();
        long count = message.isCopy() ? counts.get(link) : counts.merge(link, 1L, Long::sum);
        int copy = message.isCopy() ? 1 : 0;
        sent.add(new Sent(new DecisionName(Kind.HOLD, link, count - 1, copy), message));
      }
    }
    return sent;
  }
}
