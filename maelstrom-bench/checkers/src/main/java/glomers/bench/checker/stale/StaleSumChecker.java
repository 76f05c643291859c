package glomers.bench.checker.stale;

import glomers.bench.checker.Checker;
import glomers.bench.checker.Subject;
import glomers.bench.checker.Verdict;
import glomers.bench.checker.stale.Freshness.CheckedPeriod;
import glomers.bench.history.Operation;
import glomers.bench.history.Operation.Outcome;
import glomers.bench.json.Json;
import glomers.bench.text.PlainText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Checks that counters catch up. A read must include every addition that it is required to reflect,
 * and may include any other addition that had begun and did not fail. The lowest valid value
 * therefore includes all optional decrements, and the highest valid value includes all optional
 * increments. For a grow-only counter, only the lower bound applies: the sum of the required
 * additions.
 *
 * @param freshness determines which additions a read must reflect
 */
public record StaleSumChecker(Freshness freshness) implements Checker {

  /** The totals of the positive and of the negative additions. */
  private record Sums(long increments, long decrements) {
    static final Sums NONE = new Sums(0, 0);

    Sums plus(Operation add) {
      long delta = add.input().asLong();
      return new Sums(increments + Math.max(0, delta), decrements + Math.min(0, delta));
    }
  }

  @Override
  public Verdict check(List<Operation> history) {
    NavigableMap<Long, Sums> begun = new TreeMap<>(Map.of(Long.MIN_VALUE, Sums.NONE));
    for (Operation operation : history) {
      if (isAdd(operation) && operation.outcome() != Outcome.FAIL) {
        begun.put(operation.invokedNanos(), begun.lastEntry().getValue().plus(operation));
      }
    }
    StaleReads found = new StaleReads();
    for (CheckedPeriod period :
        freshness.checkedPeriods(history, StaleSumChecker::isAdd, StaleSumChecker::isSum)) {
      List<Operation> due = new ArrayList<>();
      List<Sums> runningSums = new ArrayList<>(List.of(Sums.NONE));
      period.replay(
          add -> {
            due.add(add);
            runningSums.add(runningSums.getLast().plus(add));
          },
          read -> {
            if (!due.isEmpty()) {
              found.checked();
              Sums possible = begun.floorEntry(read.completedNanos()).getValue();
              lack(read.output().asLong(), runningSums.getLast(), possible, due.getLast())
                  .ifPresent(
                      lack -> found.add(period.side(), read, lack, due.reversed(), Subject.NONE));
            }
          });
    }
    return found.toVerdict();
  }

  /** Describes how a read's value is stale; empty if it is not. */
  private static Optional<String> lack(long value, Sums known, Sums possible, Operation lastKnown) {
    long least = known.increments() + possible.decrements();
    long most = known.decrements() + possible.increments();
    // A value that is too high is stale only if it could be missing a decrement.
    if (value >= least && (value <= most || known.decrements() >= 0)) {
      return Optional.empty();
    }
    long bound = value < least ? least : most;
    boolean isExact = bound == known.increments() + known.decrements();
    String limit = isExact ? "" : value < bound ? "at least " : "at most ";
    String text = "returned %d instead of %s%d, the sum of the additions acknowledged up to %s";
    return Optional.of(PlainText.format(text, value, limit, bound, lastKnown.ended()));
  }

  /** Selects the reads that returned an integer. {@code CounterChecker} reports the other reads. */
  private static boolean isSum(Operation operation) {
    return !isAdd(operation) && Json.whole(operation.output()).isPresent();
  }

  private static boolean isAdd(Operation operation) {
    return operation.function().equals("add");
  }
}
