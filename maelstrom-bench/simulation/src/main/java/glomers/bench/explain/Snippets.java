package glomers.bench.explain;

import static glomers.bench.text.PlainText.format;

import glomers.bench.engine.Decisions;
import glomers.bench.json.JsonSummary;
import glomers.bench.node.BlockedThread;
import glomers.bench.node.Origin;
import glomers.bench.node.OriginLog;
import glomers.bench.plan.DecisionName;
import glomers.bench.recording.Origins;
import glomers.bench.verdict.Event;
import glomers.bench.verdict.Explanation;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Selects the one or two source lines that a failure's report quotes. */
final class Snippets {

  private static final int MAX_SNIPPETS = 2;

  /** The name of a preemption's decision, such as {@code n0/1 at main.go:12}. */
  private static final Pattern PREEMPTION = Pattern.compile("([^/ ]+)\\S* at (.+):(\\d{1,9})");

  private final RecordedRun run;
  private final Origins origins;
  private final Map<String, Snippet> byPlace = new LinkedHashMap<>();

  private Snippets(RecordedRun run) {
    this.run = run;
    this.origins = run.record().origins();
  }

  /**
   * Prefers the lines of what the explanations are about. If they are about no line, selects those
   * of the anomaly's messages.
   *
   * @param decisive the messages that show the anomaly, most telling first
   */
  static List<Snippet> select(
      RecordedRun run, List<Explanation> explanations, List<Message> decisive) {
    Snippets snippets = new Snippets(run);
    snippets.add(snippets.origins.of(OriginLog.REJECTED_LINE), "wrote the rejected line");
    snippets.addCrash();
    explanations.forEach(one -> one.blocked().ifPresent(snippets::add));
    if (explanations.stream().anyMatch(one -> one.control().isPresent())) {
      snippets.addPreemptions();
    }
    for (Explanation explanation : explanations) {
      for (Event event : explanation.events()) {
        if (event instanceof Event.Sent sent) {
          run.messages()
              .filter(one -> one.traced().equals(sent.message()))
              .findFirst()
              .ifPresent(snippets::add);
        }
      }
    }
    if (snippets.byPlace.isEmpty()) {
      for (Message message : decisive) {
        if (message.isBetweenNodes()) {
          snippets.addHandler(message); // the data got as far as that line
        }
        snippets.add(message);
      }
    }
    return snippets.byPlace.values().stream().limit(MAX_SNIPPETS).toList();
  }

  /**
   * Adds the line at which the node that ended the run crashed, or else that of a logged exception.
   */
  private void addCrash() {
    origins.crashes().keySet().stream()
        .min(Comparator.comparing(node -> !run.hasExited(node)))
        .ifPresent(node ->
            add(
                origins.crashes().get(node),
                node
                    + (!run.record().exceptions().containsKey(node)
                        ? " exited here"
                        : run.hasExited(node)
                            ? " failed here"
                            : " logged an exception from this line")));
  }

  /** Adds the preemptions that shrinking has left, unless there are too many to single one out. */
  private void addPreemptions() {
    List<DecisionName> names =
        run.record()
            .plan()
            .map(plan -> plan.named(Set.of(Decisions.Kind.PREEMPTION)))
            .orElse(List.of());
    for (DecisionName name : names) {
      Matcher point = PREEMPTION.matcher(name.subject());
      if (names.size() <= MAX_SNIPPETS && point.matches()) {
        origins
            .find(point.group(2), Integer.parseInt(point.group(3)))
            .ifPresent(line -> add(line, format("a thread of %s was preempted", point.group(1))));
      }
    }
  }

  private void add(BlockedThread thread) {
    add(
        thread.origin().stack().getFirst(),
        format("a %s was waiting %s", thread.noun(), thread.reason().phrase()));
  }

  /** Adds the line that sent a message, and the line that received it. */
  private void add(Message message) {
    run.senderOf(message)
        .ifPresentOrElse(
            line -> add(line, describe(message)),
            () -> message.request().ifPresent(this::addHandler));
    if (message.isFromClient() && message.reply().isPresent()) {
      add(message.reply().get());
    } else {
      addHandler(message);
    }
  }

  private void addHandler(Message received) {
    run.handlerOf(received)
        .ifPresent(line ->
            add(
                line,
                format(
                    "%s reached this line while handling %s from %s",
                    received.dest(), name(received), received.src())));
  }

  private String describe(Message sent) {
    Origin origin = run.handlers().originOf(sent);
    String occasion =
        origin.isAfterTimer()
            ? ", after a timer"
            : run.handlers()
                .trigger(sent)
                .filter(input -> !input.src().equals(sent.dest()) || !sent.isReply())
                .map(input -> format(", after receiving %s from %s", name(input), input.src()))
                .orElse("");
    return format("%s sent %s to %s%s", sent.src(), name(sent), sent.dest(), occasion);
  }

  private static String name(Message message) {
    return message.isError() || message.type().isEmpty()
        ? message.text()
        : JsonSummary.cut(message.type());
  }

  private void add(Origin origin, String label) {
    run.sendSites().of(origin).ifPresent(frame -> add(frame, label));
  }

  private void add(Origin.Frame frame, String label) {
    byPlace.putIfAbsent(origins.place(frame), Snippet.of(frame, label, origins));
  }
}
