package glomers.bench.checker;

import glomers.bench.text.PlainText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The possible values of a counter: a known sum plus any subset of the indeterminate additions. The
 * values are stored as contiguous ranges. Each large addition can double the number of ranges, so
 * beyond a limit only the minimum and the maximum are kept.
 */
final class ReachableSums {

  private static final int MAX_RANGES = 10_000;
  private static final int MAX_NAMED = 8;

  /** Maps each range's first value to its last. Ranges neither touch nor overlap. */
  private TreeMap<Long, Long> ranges = new TreeMap<>();

  private boolean isComplete = true;

  ReachableSums(long known) {
    ranges.put(known, known);
  }

  /** Includes an addition that may or may not have taken effect. */
  void addPossible(long delta) {
    long least = Math.addExact(ranges.firstKey(), Math.min(0, delta));
    long greatest = Math.addExact(ranges.lastEntry().getValue(), Math.max(0, delta));
    TreeMap<Long, Long> merged = new TreeMap<>();
    if (isComplete) {
      TreeMap<Long, Long> both = new TreeMap<>(ranges);
      ranges.forEach((first, last) -> both.merge(first + delta, last + delta, Math::max));
      both.forEach((first, last) -> {
        Map.Entry<Long, Long> before = merged.lastEntry();
        boolean isGap = before == null || first > before.getValue() + 1;
        merged.merge(isGap ? first : before.getKey(), last, Math::max);
      });
      isComplete = merged.size() <= MAX_RANGES;
    }
    ranges = isComplete ? merged : new TreeMap<>(Map.of(least, greatest));
  }

  /** Returns whether a sum is definitely reachable. */
  boolean contains(long sum) {
    return mayContain(sum)
        && (isComplete || sum == ranges.firstKey() || sum == ranges.firstEntry().getValue());
  }

  /** Returns whether a sum cannot be ruled out. */
  boolean mayContain(long sum) {
    Map.Entry<Long, Long> range = ranges.floorEntry(sum);
    return range != null && sum <= range.getValue();
  }

  /**
   * Describes the possible sums as a clause to append to the report of an impossible value, for
   * example {@code instead of 5 to 6 or 12}.
   */
  String insteadOf(OptionalLong value) {
    if (isComplete && ranges.size() <= MAX_NAMED) {
      return " instead of " + words();
    }
    long least = ranges.firstKey();
    long greatest = ranges.lastEntry().getValue();
    if (value.isEmpty() || value.getAsLong() < least || value.getAsLong() > greatest) {
      return " instead of a sum from " + least + " to " + greatest;
    }
    return PlainText.format(
        ", which no combination of the additions produces (the nearest possible sums are %d and %d)",
        ranges.floorEntry(value.getAsLong()).getValue(), ranges.higherKey(value.getAsLong()));
  }

  private String words() {
    return ranges().stream()
        .map(range -> range.stream().distinct().map(String::valueOf))
        .map(ends -> ends.collect(Collectors.joining(" to ")))
        .collect(Collectors.joining(" or "));
  }

  /**
   * Returns the ranges as ascending pairs of first and last value, or one enclosing range if there
   * are too many.
   */
  List<List<Long>> ranges() {
    List<List<Long>> list = new ArrayList<>();
    ranges.forEach((first, last) -> list.add(List.of(first, last)));
    return list;
  }
}
