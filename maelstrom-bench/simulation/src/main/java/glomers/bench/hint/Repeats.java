package glomers.bench.hint;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What a node sends again and again. */
final class Repeats {

  private static final long MIN_PER_OPERATION = 100;
  private static final int MIN_REPEATED = 5;
  private static final double MAX_GAP_NANOS = 20e6;

  /** So long an answer may wait for a node that is busy. */
  private static final long MAX_UNREAD_NANOS = 2_000_000_000;

  private Repeats() {}

  /** What was sent often from one to another, whatever its number; the most frequent first. */
  private static Stream<List<Said>> often(Stream<Said> messages) {
    return messages.collect(groupingBy(Said::news, LinkedHashMap::new, toList())).values().stream()
        .filter(same -> same.size() >= MIN_REPEATED)
        .sorted(Comparator.comparing(same -> -same.size()));
  }

  /** {@code n0 → n1 gossip 7; n0 → n1 gossip 7; n0 → n1 gossip 7; …} */
  static Optional<String> storm(FailedRun run) {
    long operations = run.operations().count();
    if (run.serverMessages() < MIN_PER_OPERATION * operations) {
      return Optional.empty();
    }
    boolean goRound = goRound(run);
    return often(run.amongServers().filter(said -> !said.isAnswer()))
        .filter(same -> goRound || gapNanos(same) < MAX_GAP_NANOS)
        .findFirst()
        .map(same -> {
          Said first = same.getFirst();
          String mend =
              first.isToService()
                  ? "What was refused once is refused again: read the value anew"
                  : first.isRequest()
                      ? "Repeat a request only until it is answered, and give the answer time to arrive"
                      : "{dest} already had it. Pass on only what is new to you";
          return first.tell(
              "%,d messages among the nodes for %,d operations. {src} sent {dest} the same one %,d times, every %.1f ms: {text}. %s",
              run.serverMessages(), operations, same.size(), gapNanos(same) / 1e6, mend);
        });
  }

  /** The usual time between two, however long it was quiet in between. */
  private static double gapNanos(List<Said> same) {
    return IntStream.range(1, same.size())
        .mapToLong(i -> same.get(i).sentNanos() - same.get(i - 1).sentNanos())
        .sorted()
        .skip((same.size() - 1) / 2)
        .findFirst()
        .orElseThrow();
  }

  /** Whether most messages repeat old news after newer ones: a rhythm repeats the newest. */
  private static boolean goRound(FailedRun run) {
    Map<String, String> newest = new HashMap<>();
    Set<String> known = new HashSet<>();
    List<Said> told = run.amongNodes().filter(said -> !said.isAnswer()).toList();
    long old = 0;
    for (Said said : told) {
      boolean isNewest =
          said.text().equals(newest.put(said.src() + said.dest() + said.type(), said.text()));
      boolean isNews = known.add(said.news());
      old += isNews || isNewest || said.isRequest() ? 0 : 1;
    }
    return 2 * old > told.size();
  }

  /**
   * {@code n0 → n1 gossip, msg_id 5; n1 → n0 gossip_ok, in_reply_to 5; n0 → n1 gossip, msg_id 5}
   */
  static Optional<String> afterTheAnswer(FailedRun run) {
    Map<String, Said> answers = new HashMap<>();
    run.amongServers()
        .filter(said -> said.isAnswer() && said.hasArrived())
        .forEach(said -> answers.putIfAbsent(said.exchange(), said));
    return often(
            run.amongServers()
                .filter(said -> said.isRequest() && answers.containsKey(said.exchange()))
                .filter(said ->
                    said.sentNanos() > answers.get(said.exchange()).endNanos() + MAX_UNREAD_NANOS))
        .findFirst()
        .map(List::getFirst)
        .map(said ->
            said.tell("{src} goes on to send {dest} {text}, though {dest} answered that at ")
                + answers.get(said.exchange()).tell("{sent}")
                + ": it does not match the answer's in_reply_to to the msg_id of its request");
  }
}
