package glomers.bench.explain;

import static glomers.bench.text.PlainText.format;
import static java.util.stream.Collectors.joining;

import glomers.bench.json.JsonSummary;
import glomers.bench.network.Packet;
import glomers.bench.network.Services;
import glomers.bench.network.TracedMessage;
import glomers.bench.text.PlainText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/**
 * Counts a run's messages by route, type and outcome. The outcome is the reply or error that a
 * message received, or the reason why it received none. A reply is counted in the row of its
 * request.
 */
final class MessageTable {

  private static final int MAX_ROWS = 12;
  private static final int MAX_OUTCOMES = 6;
  private static final int MAX_NAMED_NODES = 2;
  private static final int MAX_ERROR_CHARS = 100;
  private static final int MAX_TYPE_CHARS = 40;

  /**
   * A request that arrived within this time before the end of the recording may not have had time
   * to get a reply.
   */
  private static final long REPLY_GRACE_NANOS = 500_000_000;

  private final RecordQueries run;
  private final Set<String> nodes = new TreeSet<>();
  private final Map<String, Row> rows = new LinkedHashMap<>();
  private final long endNanos;

  private MessageTable(RecordQueries run) {
    this.run = run;
    List<TracedMessage> all = run.record().messages();
    long lastSentNanos = all.getLast().sentNanos();
    this.endNanos = run.isComplete() ? Math.max(lastSentNanos, run.endNanos()) : lastSentNanos;
  }

  /** Returns the table with its heading; nothing if no messages were recorded. */
  static List<String> lines(RecordQueries run) {
    if (run.record().messages().isEmpty()) {
      return List.of();
    }
    MessageTable table = new MessageTable(run);
    run.messages().filter(message -> !message.traced().isCopy()).forEach(table::add);
    return table.lines();
  }

  private void add(Message message) {
    for (String name : List.of(message.sender(), message.dest())) {
      if (role(name).equals("node")) {
        nodes.add(name);
      }
    }
    // A reply is counted with its request, unless it got a reply itself, as when nodes answer
    // errors with errors.
    if (message.request().isPresent() && message.reply().isEmpty()) {
      return;
    }
    String dest = message.sender().equals(message.dest()) ? "itself" : role(message.dest());
    String key = role(message.sender()) + " " + dest + " " + message.isReply() + message.type();
    rows.computeIfAbsent(key, _ -> new Row(message, dest)).add(message);
  }

  private static String role(String name) {
    return Packet.isClient(name) ? "client" : Services.NAMES.contains(name) ? name : "node";
  }

  private List<String> lines() {
    List<Row> all =
        rows.values().stream()
            .filter(row -> !row.isSuccessfulSetup())
            .sorted(
                Comparator.comparing((Row row) -> !row.hasProblem())
                    .thenComparing(row -> row.first.traced().involvesClient())
                    .thenComparing(row -> -row.count))
            .toList();
    List<Row> shown = all.stream().limit(MAX_ROWS).toList();
    if (shown.isEmpty()) {
      return List.of();
    }
    List<String> lines = new ArrayList<>();
    lines.add(
        (run.isComplete()
                ? "Messages"
                : format("The first %,d messages", run.record().messages().size()))
            + " by type, with their replies:");
    int routeWidth = shown.stream().mapToInt(row -> row.route().length()).max().orElseThrow();
    int typeWidth = shown.stream().mapToInt(row -> row.type().length()).max().orElseThrow();
    String columns = "  %-" + routeWidth + "s  %-" + typeWidth + "s  %s";
    for (Row row : shown) {
      lines.add(format(columns, row.route(), row.type(), row.outcomes()));
    }
    if (all.size() > shown.size()) {
      lines.add(format("  … and %,d more rows", all.size() - shown.size()));
    }

    return lines;
  }

  /** Names the nodes if they are only a few of the cluster; otherwise returns the fallback. */
  private String few(Set<String> some, String fallback) {
    return some.size() <= MAX_NAMED_NODES && some.size() < nodes.size() && nodes.containsAll(some)
        ? String.join(" ", some)
        : fallback;
  }

  private final class Row {
    private final Message first;
    private final String destRole;
    private final Set<String> senders = new TreeSet<>();
    private final Set<String> receivers = new TreeSet<>();

    private final Map<String, Outcome> outcomes = new LinkedHashMap<>();
    private long count;
    private long recoveryCount;
    private long undeliveredReplies;

    Row(Message first, String destRole) {
      this.first = first;
      this.destRole = destRole;
    }

    void add(Message message) {
      count++;
      recoveryCount += run.isRecovery(message) ? 1 : 0;
      senders.add(message.sender());
      receivers.add(message.dest());
      if (message.reply().isPresent()) {
        addReply(message, message.reply().get());
      } else if (!message.hasArrived()) {
        outcome(message.fate(), false, message);
      } else if (message.isReply()) {
        outcome("matching no pending request", true, message);
      } else if (message.hasReplyType()) {
        outcome("without in_reply_to", true, message);
      } else if (message.id().isEmpty()) {
        outcome("delivered (no msg_id)", false, message);
      } else if (endNanos - message.arrivedNanos() < REPLY_GRACE_NANOS) {
        outcome("still pending at the end", false, message);
      } else {
        outcome("without a reply", true, message);
      }
    }

    private void addReply(Message request, Message reply) {
      JsonNode body = reply.body();
      if (reply.isError()) {
        String code = body.has("code") ? JsonSummary.brief(body.path("code")) : "without a code";
        outcome("error " + code, true, request).addErrorText(body.path("text"));
      } else {
        outcome(
            reply.type().isEmpty()
                ? "replies without a type"
                : PlainText.cut(reply.type(), MAX_TYPE_CHARS),
            false,
            request);
      }
      if (!reply.hasArrived()) {
        undeliveredReplies++;
      }
    }

    private Outcome outcome(String name, boolean isProblem, Message message) {
      Outcome outcome = outcomes.computeIfAbsent(name, _ -> new Outcome(name, isProblem));
      outcome.count++;
      outcome.receivers.add(message.dest());
      return outcome;
    }

    boolean hasProblem() {
      return outcomes.values().stream().anyMatch(outcome -> outcome.isProblem);
    }

    boolean isSuccessfulSetup() {
      return first.isSetup() && outcomes.keySet().equals(Set.of(first.type() + "_ok"));
    }

    String route() {
      return few(senders, role(first.sender()))
          + " → "
          + (destRole.equals("itself") || first.isFromClient()
              ? destRole
              : few(receivers, destRole));
    }

    String type() {
      String type =
          first.type().isEmpty() ? "(no type)" : PlainText.cut(first.type(), MAX_TYPE_CHARS);
      return first.isReply() ? type + " (a reply)" : type;
    }

    String outcomes() {
      List<Outcome> sorted =
          outcomes.values().stream().sorted(Comparator.comparing(one -> -one.count)).toList();
      String probes =
          recoveryCount > 0 ? format(" (%,d of them to probe recovery)", recoveryCount) : "";
      return format("%,d sent%s: ", count, probes)
          + sorted.stream()
              .limit(MAX_OUTCOMES)
              .map(one -> one.describe(receivers))
              .collect(joining(", ", "", sorted.size() > MAX_OUTCOMES ? ", …" : ""))
          + (undeliveredReplies == 0
              ? ""
              : format("; %,d of the replies did not arrive", undeliveredReplies));
    }
  }

  private final class Outcome {
    private final String name;
    private final boolean isProblem;
    private final Set<String> receivers = new TreeSet<>();

    private long count;
    private String errorText = "";
    private boolean hasOtherErrorTexts;

    Outcome(String name, boolean isProblem) {
      this.name = name;
      this.isProblem = isProblem;
    }

    void addErrorText(JsonNode value) {
      String text = value.isMissingNode() ? "" : JsonSummary.bare(value);
      hasOtherErrorTexts |= count > 1 && !text.equals(errorText);
      errorText = errorText.isEmpty() ? text : errorText;
    }

    String describe(Set<String> allReceivers) {
      String who = isProblem && !receivers.equals(allReceivers) ? few(receivers, "") : "";
      String detail =
          errorText.isEmpty()
              ? ""
              : (hasOtherErrorTexts ? "first: " : "") + PlainText.cut(errorText, MAX_ERROR_CHARS);
      return format("%,d %s", count, name)
          + (who.isEmpty() ? "" : " at " + who)
          + (detail.isEmpty() ? "" : " (" + detail + ")");
    }
  }
}
