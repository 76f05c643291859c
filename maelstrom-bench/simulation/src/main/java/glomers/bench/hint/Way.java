package glomers.bench.hint;

import static glomers.bench.text.PlainText.format;

import glomers.bench.checker.Subject;
import glomers.bench.history.Operation;
import glomers.bench.network.TracedMessage;
import glomers.bench.story.Trail;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** The way of a broadcast value to the node that heard of it last; told counts all messages. */
record Way(JsonNode value, String last, int hops, double millis, long told) {

  private static final int MAX_FOLLOWED = 9;

  private static final int MIN_NODES = 10;

  /** More than 25 nodes need if each tells four others. */
  private static final int MAX_HOPS = 4;

  /** What the course allows 25 nodes. */
  private static final double MAX_MILLIS = 400;

  private static final int MAX_MESSAGES_PER_OPERATION = 30;

  /** {@code n0 → n1 7; n1 → n2 7; n2 → n3 7; …}, or {@code n0 → n2 7; n1 → n2 7; n3 → n2 7; …} */
  static Optional<String> tooLong(FailedRun run) {
    int nodes = run.nodes().size();
    if (nodes < MIN_NODES) {
      return Optional.empty();
    }
    boolean areMany = run.serverMessages() > MAX_MESSAGES_PER_OPERATION * run.operations().count();
    List<Way> some =
        run.done("broadcast")
            .limit(MAX_FOLLOWED)
            .map(one -> of(one, run))
            .sorted(Comparator.comparing(Way::hops))
            .toList();
    for (Way way : some.subList(some.size() / 2, some.size())) {
      if (way.hops > MAX_HOPS && way.millis > MAX_MILLIS) {
        return Optional.of(
            format(
                "A value takes %d hops of %.0f ms until the last node has it: %s came to %s in %.0f ms. Nodes need not talk along the topology that they are offered: choose one with fewer hops",
                way.hops, way.millis / way.hops, way.value, way.last, way.millis));
      }
      if (areMany && way.told >= 2 * nodes) {
        return Optional.of(
            format(
                "Each node is told each value about %.0f times: %s was in %,d messages to %d nodes. Once is enough, if each node has one other that tells it",
                (double) way.told / nodes, way.value, way.told, nodes));
      }
    }
    return Optional.empty();
  }

  private static Way of(Operation write, FailedRun run) {
    Trail trail = new Trail(Subject.ofValue(write.input()), run.result);
    String last =
        run.nodes().stream()
            .filter(trail::isKnownTo)
            .max(Comparator.comparing(trail::knownNanos))
            .orElse(write.node());
    int hops = 0;
    for (String at = last; trail.newsTo(at).isPresent(); at = trail.newsTo(at).get().src()) {
      hops++;
    }
    double millis = (trail.knownNanos(last) - write.invokedNanos()) / 1e6;
    long told = trail.carriers().stream().filter(TracedMessage::hasArrived).count();
    return new Way(write.input(), last, hops, millis, told);
  }
}
