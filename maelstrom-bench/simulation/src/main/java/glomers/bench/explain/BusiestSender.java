package glomers.bench.explain;

import static glomers.bench.text.PlainText.count;
import static glomers.bench.text.PlainText.format;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import glomers.bench.recording.RunRecord;
import glomers.bench.text.PlainText;
import glomers.bench.text.Seconds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;

/**
 * Shows where the messages of a run come from, if the run has no anomaly but exceeds a limit.
 *
 * <p>It quotes the line that sent the most messages at the start of the run.
 */
public final class BusiestSender {

  private BusiestSender() {}

  /** Describes and quotes the line that sent the most messages. Returns nothing without origins. */
  public static List<String> lines(RunRecord record) {
    RecordQueries run = new RecordQueries(record);
    List<Message> busiest =
        largestGroup(
            run.serverMessages()
                .filter(one -> !one.isReply() && run.senderOf(one).isPresent())
                .toList(),
            run::placeOf);
    if (busiest.isEmpty()) {
      return List.of();
    }
    long replies = busiest.stream().filter(one -> one.reply().isPresent()).count();
    List<String> lines = new ArrayList<>();
    lines.add(
        format(
            "  - %s sent %,d of the first %,d messages between servers%s.",
            run.placeOf(busiest.getFirst()).orElseThrow(),
            busiest.size(),
            run.serverMessages().count(),
            replies == 0 ? "" : format(", and the replies to them make up another %,d", replies)));
    List<Message> copies = largestGroup(busiest, one -> List.of(one.link(), one.payload()));
    if (copies.size() > 1) {
      lines.add(PlainText.line("  - " + describeRepeats(copies)));
    }
    lines.addAll(Snippets.ofSender(run, copies.getLast()).lines());
    return lines;
  }

  private static List<Message> largestGroup(List<Message> messages, Function<Message, Object> key) {
    return messages.stream()
        .collect(groupingBy(key, LinkedHashMap::new, toList()))
        .values()
        .stream()
        .max(Comparator.comparingInt(List::size))
        .orElse(List.of());
  }

  private static String describeRepeats(List<Message> copies) {
    Message first = copies.getFirst();
    return format(
            "%s, again %s later, and %s in all.",
            first.asSent(),
            Seconds.of(copies.get(1).sentNanos() - first.sentNanos()),
            count(copies.size(), "time"))
        + first
            .reply()
            .filter(Message::hasArrived)
            .map(reply ->
                format(
                    " The reply to the first arrived after %s.",
                    Seconds.of(reply.arrivedNanos() - first.sentNanos())))
            .orElse("");
  }
}
