package glomers.bench.search;

import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * One of several equal parts of a sweep, for independent machines. It contains every {@code
 * count}-th run, starting with the {@code number}-th.
 *
 * @param number which part, from 1 on
 * @param count how many parts there are
 */
public record Shard(int number, int count) {

  /** A sweep that is not split. */
  public static final Shard WHOLE = new Shard(1, 1);

  /**
   * A part.
   *
   * @throws IllegalArgumentException if there is no such part
   */
  public Shard {
    if (number < 1 || number > count) {
      throw new IllegalArgumentException("there is no shard " + number + " of " + count);
    }
  }

  /**
   * Reads {@code 3/20}.
   *
   * @throws IllegalArgumentException if it is no shard, with what is wrong
   */
  public static Shard parse(String text) {
    if (!text.matches("\\d{1,9}/\\d{1,9}")) {
      throw new IllegalArgumentException("'" + text + "' does not have that form");
    }
    String[] numbers = text.split("/");
    return new Shard(Integer.parseInt(numbers[0]), Integer.parseInt(numbers[1]));
  }

  /** The places of its own runs among so many, of which the first is 0. */
  public IntStream places(int total) {
    return LongStream.iterate(number - 1, place -> place < total, place -> place + count)
        .mapToInt(Math::toIntExact);
  }

  /** Its name, to be appended to a line; empty for a whole sweep. */
  public String remark() {
    return count == 1 ? "" : ", shard " + number + "/" + count;
  }
}
