package glomers.core.log;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import java.util.Comparator;

/**
 * A position between two entries of a log, together with the term of the preceding entry.
 *
 * <p>By Raft's Log Matching Property, two logs that contain the same position are identical up to
 * it (Ongaro, Ousterhout, "In Search of an Understandable Consensus Algorithm", 2014, section 5.3).
 * Positions are ordered the way elections compare logs: the log with the greater end position is
 * more up-to-date (section 5.4.1).
 *
 * @param term the term of the preceding entry, or 0 at the start of the log
 * @param offset the number of preceding entries
 */
@JsonFormat(shape = JsonFormat.Shape.ARRAY)
@JsonPropertyOrder({"term", "offset"})
public record Position(long term, long offset) implements Comparable<Position> {

  /** The position at the start of every log. */
  public static final Position START = new Position(0, 0);

  private static final Comparator<Position> UP_TO_DATE =
      Comparator.comparingLong(Position::term).thenComparingLong(Position::offset);

  @Override
  public int compareTo(Position other) {
    return UP_TO_DATE.compare(this, other);
  }
}
