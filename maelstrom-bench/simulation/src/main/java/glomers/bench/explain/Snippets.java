package glomers.bench.explain;

import static glomers.bench.text.PlainText.format;

import glomers.bench.json.JsonSummary;
import glomers.bench.node.BlockedThread;
import glomers.bench.node.Origin;
import glomers.bench.node.OriginLog;
import glomers.bench.recording.Origins;
import glomers.bench.verdict.Event;
import glomers.bench.verdict.Explanation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Selects the one or two source lines that a failure's report quotes. */
final class Snippets {

  private static final int MAX_SNIPPETS = 2;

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
    explanations.forEach(one -> one.blocked().ifPresent(snippets::add));
    for (Explanation explanation : explanations) {
      for (Event event : explanation.events()) {
        if (event instanceof Event.Sent sent) {
          snippets.add(new Message(sent.message()));
        }
      }
    }
    if (snippets.byPlace.isEmpty()) {
      decisive.forEach(snippets::add);
    }
    return snippets.byPlace.values().stream().limit(MAX_SNIPPETS).toList();
  }

  private void add(BlockedThread thread) {
    add(
        thread.origin().stack().getFirst(),
        format("a %s was waiting %s", thread.noun(), thread.reason().phrase()));
  }

  private void add(Message sent) {
    Origin origin = run.handlers().originOf(sent);
    String occasion =
        origin.isAfterTimer()
            ? ", after a timer"
            : run.handlers()
                .trigger(sent)
                .filter(input -> !input.src().equals(sent.dest()) || !sent.isReply())
                .map(input -> format(", after receiving %s from %s", name(input), input.src()))
                .orElse("");
    add(origin, format("%s sent %s to %s%s", sent.src(), name(sent), sent.dest(), occasion));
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
    byPlace.putIfAbsent(frame.place(), Snippet.of(frame, label, origins));
  }
}
