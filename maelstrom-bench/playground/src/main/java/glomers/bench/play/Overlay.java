package glomers.bench.play;

import glomers.bench.json.JsonSummary;
import glomers.bench.network.TracedMessage;
import glomers.bench.play.GameState.Sent;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the overlay network of a broadcast step: the links that a run without faults uses until one
 * value has reached every node. Later messages do not count, because anti-entropy with random peers
 * eventually uses every link.
 */
final class Overlay {

  private Overlay() {}

  /**
   * Returns the two ends of each link. The result is empty for other workloads, and for a learner's
   * program, which has no steps.
   */
  static List<List<String>> of(Game game) {
    if (!game.workload().equals("broadcast") || game.program.steps().isEmpty()) {
      return List.of();
    }
    Choice request = game.firstRequest();
    String value = JsonSummary.brief(request.ask().orElseThrow().input());
    List<Sent> sent = game.sentAfter(request);
    long spreadNanos =
        game.nodes().stream()
            .filter(node -> !node.equals(request.node()))
            .mapToLong(node -> arrivalNanos(value, node, sent))
            .max()
            .orElse(0);
    return sent.stream()
        .filter(one -> one.message().sentNanos() <= spreadNanos && game.isAmongNodes(one.name()))
        .map(one -> Stream.of(one.message().sender(), one.message().dest()).sorted().toList())
        .distinct()
        .toList();
  }

  /** Returns when a node first receives a value, or {@link Long#MAX_VALUE} if it never does. */
  private static long arrivalNanos(String value, String node, List<Sent> sent) {
    return sent.stream()
        .filter(one -> one.message().dest().equals(node) && one.values().contains(value))
        .map(Sent::message)
        .mapToLong(TracedMessage::endNanos)
        .findFirst()
        .orElse(Long.MAX_VALUE);
  }
}
