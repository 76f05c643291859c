package glomers.bench.nemesis;

import glomers.bench.history.ConnectedPeriod;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/** Tracks which groups of nodes were connected during which periods. Not thread-safe. */
final class ConnectionWatch {

  private final LongSupplier elapsedNanos;
  private final UnaryOperator<Set<Set<String>>> grouping;
  private final List<ConnectedPeriod> past = new ArrayList<>();
  private final Map<Set<String>, Long> sinceNanosByGroup = new LinkedHashMap<>();

  /**
   * Creates a watch. The grouping function, a method of {@link Connections}, receives the previous
   * groups and returns the current ones.
   */
  ConnectionWatch(LongSupplier elapsedNanos, UnaryOperator<Set<Set<String>>> grouping) {
    this.elapsedNanos = elapsedNanos;
    this.grouping = grouping;
  }

  /** Updates the groups. Call it whenever a node or the network has changed. */
  void update() {
    changeTo(grouping.apply(Set.copyOf(sinceNanosByGroup.keySet())));
  }

  /** Returns all connected periods, ordered by end time. Ongoing periods end now. */
  List<ConnectedPeriod> periods() {
    changeTo(Set.of());
    return List.copyOf(past);
  }

  private void changeTo(Set<Set<String>> groups) {
    long now = elapsedNanos.getAsLong();
    sinceNanosByGroup.forEach((group, since) -> {
      if (!groups.contains(group)) {
        past.add(new ConnectedPeriod(group, since, now));
      }
    });
    sinceNanosByGroup.keySet().retainAll(groups);
    groups.forEach(group -> sinceNanosByGroup.putIfAbsent(group, now));
  }
}
