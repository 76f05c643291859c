package glomers.bench.runner;

import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * One of several equal parts of a sweep, for independent machines. It contains every {@code
 * count}-th run, starting with the {@code number}-th.
 *
 * @param number the number of this part, starting at 1
 * @param count how many parts there are
 */
public record Shard(int number, int count) {

  /** A sweep that is not split. */
  public static final Shard WHOLE = new Shard(1, 1);

  /**
   * Validates the shard.
   *
   * @throws IllegalArgumentException if the number is out of range
   */
  public Shard {
    if (number < 1 || number > count) {
      throw new IllegalArgumentException("there is no shard " + number + " of " + count);
    }
  }

  /**
   * Parses a shard such as {@code 3/20}.
   *
   * @throws IllegalArgumentException if the text is not a valid shard
   */
  public static Shard parse(String text) {
    if (!text.matches("\\d{1,9}/\\d{1,9}")) {
      throw new IllegalArgumentException("'" + text + "' does not have that form");
    }
    String[] numbers = text.split("/");
    return new Shard(Integer.parseInt(numbers[0]), Integer.parseInt(numbers[1]));
  }

  /** Returns the zero-based indices of this shard's runs among the given total. */
  public IntStream places(int total) {
    return LongStream.iterate(number - 1, place -> place < total, place -> place + count)
        .mapToInt(Math::toIntExact);
  }

  /** Returns the shard's name as a suffix for a line; empty for a whole sweep. */
  public String diagnostic() {
    return count == 1 ? "" : ", shard " + number + "/" + count;
  }
}
