package glomers.bench.explain;

import static glomers.bench.text.PlainText.format;
import static java.util.stream.Collectors.joining;

import glomers.bench.engine.Decisions;
import glomers.bench.node.origin.BlockedThread;
import glomers.bench.node.origin.Origin;
import glomers.bench.node.origin.OriginLog;
import glomers.bench.plan.DecisionName;
import glomers.bench.recording.Origins;
import glomers.bench.verdict.Explanation;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Selects the one or two source lines that a failure's report quotes.
 *
 * <p>It prefers the line of a crash, of a blocked handler, or of an event that the reasons name.
 * Otherwise it selects the first line at which the record shows the value wrong, such as a write
 * that stores it twice.
 */
final class Snippets {

  private static final int MAX_SNIPPETS = 2;
  private static final int MAX_CALLERS = 2;

  /** The name of a preemption's decision, such as {@code n0/1 at main.go:12}. */
  private static final Pattern PREEMPTION = Pattern.compile("([^/ ]+)\\S* at (.+):(\\d{1,9})");

  private final RecordQueries run;
  private final Origins origins;
  private final Map<String, Snippet> byPlace = new LinkedHashMap<>();

  private Snippets(RecordQueries run) {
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
      RecordQueries run, List<Explanation> explanations, List<Message> decisive) {
    if (explanations.stream().anyMatch(one -> one.topic() == Explanation.Topic.UNREAD_INPUT)) {
      return List.of(); // no line of the program has seen the message
    }
    Snippets snippets = new Snippets(run);
    snippets.add(snippets.origins.of(OriginLog.REJECTED_LINE), "wrote the rejected line");
    snippets.addStoppedLine();
    snippets.addCrash();
    explanations.stream()
        .flatMap(one -> one.blocked().stream())
        .forEach(thread -> snippets.add(ofWaiter(thread, snippets.origins)));
    if (explanations.stream().anyMatch(one -> one.topic() == Explanation.Topic.RACE)) {
      snippets.addPreemptions();
    }
    // A preemption or a logged exception does not show where the wrong data came from.
    int incidental =
        run.record().failure().isEmpty()
                && explanations.stream().allMatch(one -> one.blocked().isEmpty())
            ? snippets.byPlace.size()
            : 0;
    List<Message> named =
        explanations.stream()
            .flatMap(one -> run.messagesOf(one).stream())
            // The request that set off a runaway has a correct reply.
            .filter(one -> !one.isFromClient() || !run.record().isRunaway())
            .toList();
    // A request may be repeated only because its handler does not reply.
    if (explanations.stream().anyMatch(one -> one.topic() == Explanation.Topic.REPETITION)
        && !named.isEmpty()
        && named.getFirst().isUnanswered()) {
      snippets.add(named.getFirst());
      snippets.addHandler(named.getFirst());
    }
    named.forEach(snippets::add);
    named.stream().filter(Message::isBetweenNodes).forEach(snippets::addHandler);
    if (snippets.byPlace.size() == incidental) {
      for (Message message : decisive) {
        if (message.isBetweenNodes()
            && message.request().isEmpty()
            && run.record().failure().isEmpty()) {
          snippets.addHandler(message); // the data got as far as that line
        }
        snippets.add(message);
      }
    }
    return snippets.byPlace.values().stream().limit(MAX_SNIPPETS).toList();
  }

  private void addStoppedLine() {
    for (Origin.Frame line : origins.of(OriginLog.STOPPED_LINE).stack()) {
      run.record().failure().ifPresent(end -> add(line, end.ended() + " stopped at this line"));
    }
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
                    + (!run.record().finalState().exceptions().containsKey(node)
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

  static Snippet ofWaiter(BlockedThread thread, Origins origins) {
    return Snippet.of(
        thread.origin().stack().getFirst(),
        format("a %s was waiting %s", thread.noun(), thread.reason().phrase()),
        origins);
  }

  /** Adds the line that sent a message or, for a client's request, the line that handled it. */
  private void add(Message message) {
    run.senderOf(message)
        .ifPresentOrElse(
            _ -> add(ofSender(run, message)), () -> message.request().ifPresent(this::addHandler));
    if (message.isFromClient()) {
      message.reply().ifPresentOrElse(this::add, () -> addHandler(message));
    }
  }

  private void addHandler(Message received) {
    run.handlerOf(received)
        .ifPresent(line ->
            add(
                line,
                format(
                    "%s reached this line while handling %s from %s",
                    received.dest(), name(received), received.sender())));
  }

  /** Quotes the line that sent a message, which must be known. */
  static Snippet ofSender(RecordQueries run, Message sent) {
    Origins origins = run.record().origins();
    Origin.Frame site = run.senderOf(sent).orElseThrow();
    Origin origin = run.handlers().originOf(sent);
    String occasion =
        origin.isAfterTimer()
            ? ", after a timer"
            : run.handlers()
                .trigger(sent)
                .filter(input -> !input.sender().equals(sent.dest()) || !sent.isReply())
                // The last of several replies that a handler has collected says nothing about its
                // result.
                .filter(input -> !input.isReply() || !sent.isReply())
                .map(input -> format(", after receiving %s from %s", name(input), input.sender()))
                .orElse("");
    String callers =
        run.sendSites()
            .callers(origin, site)
            .limit(MAX_CALLERS)
            .map(origins::place)
            .collect(joining(", from "));
    String label = format("%s sent %s to %s%s", sent.sender(), name(sent), sent.dest(), occasion);
    String calledFrom = callers.isEmpty() ? "" : " (called from " + callers + ")";
    return Snippet.of(site, label + calledFrom + waitAt(site, sent, run), origins);
  }

  /** Reports a thread that was still waiting at the line of a request which got no reply. */
  private static String waitAt(Origin.Frame site, Message sent, RecordQueries run) {
    return run
        .record()
        .finalState()
        .blockedThreads()
        .getOrDefault(sent.sender(), List.of())
        .stream()
        .filter(_ -> sent.isRequest() && sent.reply().filter(Message::hasArrived).isEmpty())
        .filter(thread -> thread.origin().stack().contains(site))
        .findFirst()
        .map(thread -> format("; a %s was still waiting here when the run ended", thread.noun()))
        .orElse("");
  }

  private static String name(Message message) {
    return message.isError() || message.type().isEmpty() ? message.text() : message.typeName();
  }

  private void add(Origin origin, String label) {
    run.sendSites().of(origin).ifPresent(frame -> add(frame, label));
  }

  private void add(Origin.Frame frame, String label) {
    add(Snippet.of(frame, label, origins));
  }

  private void add(Snippet snippet) {
    byPlace.putIfAbsent(snippet.place(), snippet);
  }
}
