package glomers.bench.explain;

import static glomers.bench.text.PlainText.format;

import glomers.bench.node.origin.BlockedThread;
import glomers.bench.verdict.Event;
import glomers.bench.verdict.Explanation;
import glomers.bench.verdict.Explanation.Topic;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What may keep a node from replying: its first exception, and the threads that were blocked when
 * the run ended.
 */
final class Obstacles {

  /** A lock that is merely held during a round trip is free again within this time. */
  private static final long MIN_STUCK_NANOS = 2_000_000_000;

  private final RecordQueries run;
  private final String node;
  private final List<BlockedThread> threads;

  private Obstacles(RecordQueries run, String node, List<BlockedThread> threads) {
    this.run = run;
    this.node = node;
    this.threads = threads;
  }

  /**
   * Selects the handlers of unanswered requests, and the threads that wait as no idle thread does.
   * If no such handler is known, an idle-looking wait counts if threads accumulate at its line.
   *
   * @param isSilent whether the node has stopped sending entirely, which makes every wait a suspect
   */
  static Obstacles at(RecordQueries run, String node, boolean isSilent) {
    List<BlockedThread> all =
        run.record().finalState().blockedThreads().getOrDefault(node, List.of());
    Predicate<BlockedThread> owesReply =
        thread ->
            run.handlers()
                .handled(thread)
                .filter(one -> one.isFromClient() && one.reply().isEmpty())
                .isPresent();
    Map<List<String>, Long> counts = countByLocation(all);
    Predicate<BlockedThread> isSuspect =
        all.stream().anyMatch(owesReply)
            ? owesReply
            : one -> isSilent || counts.get(one.location()) > 1;
    return new Obstacles(
        run,
        node,
        all.stream().filter(isSuspect.or(one -> !one.reason().isNormalWhenIdle())).toList());
  }

  /** Describes where the node of a request that never got a reply was waiting at the end. */
  static List<String> ofHungRequest(RecordQueries run) {
    return run.record()
        .finalState()
        .unanswered()
        .request()
        .map(hung ->
            BlockedThread.describe(at(run, hung.node(), false).threads, "In " + hung.node()))
        .orElse(List.of());
  }

  private static Map<List<String>, Long> countByLocation(List<BlockedThread> threads) {
    return threads.stream()
        .collect(Collectors.groupingBy(BlockedThread::location, Collectors.counting()));
  }

  /** Finds a node with a thread that waits for a lock, and has received nothing for a long time. */
  static Optional<Explanation> stuckLock(RecordQueries run) {
    for (String node : run.record().options().nodes()) {
      List<BlockedThread> stuck =
          run.record().finalState().blockedThreads().getOrDefault(node, List.of()).stream()
              .filter(one -> one.reason().isLock())
              .filter(one ->
                  run.handlers()
                      .input(one.origin())
                      .filter(input ->
                          !input.isSetup()
                              && input.arrivedNanos() + MIN_STUCK_NANOS < run.endNanos())
                      .isPresent())
              .toList();
      if (!stuck.isEmpty()) {
        String sentence = format("A %s of %s was blocked.", stuck.getFirst().noun(), node);
        return Optional.of(at(run, node, false).explain(Topic.OTHER, sentence, List.of()));
      }
    }
    return Optional.empty();
  }

  /** Returns an explanation that has these obstacles as the details of a sentence. */
  Explanation explain(Topic topic, String sentence, List<Event> events) {
    List<String> lines = new ArrayList<>(List.of(sentence));
    List<Event> allEvents = new ArrayList<>(events);
    Optional.ofNullable(run.record().finalState().exceptions().get(node))
        .ifPresent(exception -> lines.add("It logged an exception: " + exception));
    lines.addAll(BlockedThread.describe(threads));
    Optional<BlockedThread> first = mostTelling();
    first.ifPresent(thread ->
        lastReply(thread)
            .ifPresent(reply -> {
              lines.add(
                  format(
                      "The %s at %s had last received %s from %s.",
                      thread.noun(), thread.location().getFirst(), reply.text(), reply.sender()));
              allEvents.add(reply.request().orElseThrow().event());
            }));
    return new Explanation(topic, Onset.text(lines), allEvents, Optional.empty(), first);
  }

  /**
   * The thread that causes a deadlock is usually alone at its line, and got further than those that
   * it blocks.
   */
  private Optional<BlockedThread> mostTelling() {
    Map<List<String>, Long> counts = countByLocation(threads);
    return threads.stream()
        .filter(one -> !one.origin().stack().isEmpty())
        .min(
            Comparator.comparing((BlockedThread one) -> counts.get(one.location()))
                .thenComparing(one -> lastReply(one).isEmpty())
                .thenComparing(one -> one.reason().isLock())
                .thenComparingLong(one -> one.origin().input().orElse(Long.MAX_VALUE)));
  }

  private Optional<Message> lastReply(BlockedThread thread) {
    return run.handlers().input(thread.origin()).filter(input -> input.request().isPresent());
  }
}
