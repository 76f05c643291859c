package glomers.counter.quiescent;

import glomers.core.crdt.GCounter;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The replicated state: an immutable pair of two CRDTs, which is itself a CRDT.
 *
 * @param counter the sum of each incarnation's adds
 * @param incarnations a grow-only set, so that a restart changes the state even without an add
 */
record CounterState(GCounter counter, Set<String> incarnations) {

  static CounterState of(GCounter counter, Collection<String> unusedSlots) {
    return new CounterState(counter, union(counter.slots().keySet(), unusedSlots));
  }

  /** Returns the join of both states. Merging is commutative, associative and idempotent. */
  CounterState merge(CounterState other) {
    return new CounterState(counter.merge(other.counter), union(incarnations, other.incarnations));
  }

  CounterState plus(String incarnation, long delta) {
    return of(counter.plus(incarnation, delta), incarnations);
  }

  /** Returns the incarnations that have added nothing, which a {@link GCounter} omits. */
  List<String> unusedSlots() {
    return incarnations.stream().filter(slot -> counter.slot(slot) == 0).toList();
  }

  private static Set<String> union(Collection<String> some, Collection<String> others) {
    Set<String> union = new TreeSet<>(some);
    union.addAll(others);
    return union;
  }
}
