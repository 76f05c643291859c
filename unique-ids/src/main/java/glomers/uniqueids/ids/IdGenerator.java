package glomers.uniqueids.ids;

import java.util.HexFormat;

/**
 * Generates IDs of the form {@code time-incarnation-sequence}, for example {@code
 * 019a2b3c4d5e-n1@1oif63x2i8glb-2a}.
 *
 * <p>IDs are unique for three reasons:
 *
 * <ul>
 *   <li>IDs from different nodes differ in the node name, which is unique in the cluster and is the
 *       prefix of the incarnation ID.
 *   <li>IDs from different incarnations of one node differ in the 64 random bits of the incarnation
 *       ID; see {@link glomers.core.node.Context#incarnation}.
 *   <li>IDs from the same incarnation differ in the sequence number.
 * </ul>
 *
 * <p>IDs sort roughly by creation time, because they start with a fixed-width timestamp. Within an
 * incarnation the timestamp never decreases, even if the clock jumps back. Uniqueness does not
 * depend on the clock.
 *
 * <p>This class is not thread-safe.
 */
public final class IdGenerator {

  /** Twelve hexadecimal digits (48 bits) hold millisecond timestamps until the year 10889. */
  private static final int TIME_DIGITS = 12;

  private final HexFormat hex = HexFormat.of();
  private final String incarnation;
  private long latestMillis;
  private long sequence;

  /** Creates a generator for one incarnation. */
  public IdGenerator(String incarnation) {
    this.incarnation = incarnation;
  }

  /** Returns a new ID. */
  public String next(long wallClockMillis) {
    latestMillis = Math.max(latestMillis, wallClockMillis);
    String time = hex.toHexDigits(latestMillis, TIME_DIGITS);
    return time + "-" + incarnation + "-" + Long.toHexString(sequence++);
  }
}
